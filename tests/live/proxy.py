"""A loopback proxy that makes a broker's client listener misbehave, as a bad build would."""

import random
import socket
import time
from contextlib import suppress
from threading import Thread

PRODUCE, FETCH, METADATA, DESCRIBE_CONFIGS, DESCRIBE_CLUSTER = 0, 1, 3, 32, 60


def compact(text):
    """Encodes a short string as flexible versions of the protocol do."""
    return bytes([len(text) + 1]) + text


def read_frame(stream):
    size = stream.read(4)
    if len(size) < 4:
        raise EOFError
    return size + stream.read(int.from_bytes(size))


class Proxy:
    """Passes each response through `fault(api_key, frame)`, which returns a frame, or `None` to disconnect.

    A request for which `rejects(request)` holds never reaches the broker. With `faults`, only the responses to the
    requests that it matches are changed.
    """

    def __init__(self, broker_port, fault=None, rejects=None, faults=None):
        self.broker_port, self.fault = broker_port, fault or (lambda _, frame: frame)
        self.rejects, self.faults = rejects or (lambda _: False), faults or (lambda _: True)
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]
        Thread(target=self.accept, daemon=True).start()

    def accept(self):
        with suppress(OSError):
            while True:
                Thread(target=self.serve, args=self.listener.accept()[:1], daemon=True).start()

    def serve(self, client):
        with suppress(OSError, EOFError), client, socket.create_connection(("127.0.0.1", self.broker_port)) as broker:
            for each in (client, broker):
                each.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            with client.makefile("rb") as requests, broker.makefile("rb") as responses:
                while True:
                    if self.rejects(request := read_frame(requests)):
                        return
                    broker.sendall(request)
                    response = read_frame(responses)
                    if (
                        self.faults(request)
                        and (response := self.fault(int.from_bytes(request[4:6]), response)) is None
                    ):
                        return
                    client.sendall(response)

    def close(self):
        with suppress(OSError):
            self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()


def closing_on(api_key, share=1):
    dice = random.Random(1095)
    return lambda key, frame: None if key == api_key and dice.random() < share else frame


def of_client(client_id, api_key):
    """Matches one kind of request from the clients whose id starts like this."""
    return lambda request: int.from_bytes(request[4:6]) == api_key and request[14:].startswith(client_id.encode())


def delaying(seconds, share=1):
    dice = random.Random(1095)

    def fault(_, frame):
        time.sleep(seconds if dice.random() < share else 0)
        return frame

    return fault


def flipping_a_bit(key, frame):
    """Changes a byte of the last record in a fetch response."""
    if key != FETCH or len(frame) < 1000:
        return frame
    return frame[:-100] + bytes([frame[-100] ^ 1]) + frame[-99:]
