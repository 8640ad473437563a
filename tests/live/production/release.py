"""Five brokers of any Kafka release on loopback, with TLS, mutual TLS, SASL and ACLs.

With KRaft, brokers 1 to 3 are also the voters. The topic `orders` does not follow the canary rule yet.
"""

import json
import os
import socket
import subprocess
from contextlib import ExitStack, suppress
from pathlib import Path

import terminal
from certificates import write_stores
from cluster import kafka_classpath, server_java, until
from confluent_kafka import KafkaError, KafkaException
from confluent_kafka.admin import (
    AclBinding,
    AdminClient,
    NewTopic,
    ScramCredentialInfo,
    ScramMechanism,
    UserScramCredentialUpsertion,
)
from servers import CLUSTER_ID

NEWEST = "4.4.0"
RACKS = {1: "a", 2: "b", 3: "a", 4: "b", 5: "a"}
VOTERS = (1, 2, 3)
PODS = {"stable": [1, 2], "canary": [3, 4, 5]}
TOPICS = {"orders": [[1, 2], [2, 3], [3, 4], [4, 5]], "payments": [[2, 1], [3, 4]]}
LISTENERS = {"PLAIN": "PLAINTEXT", "TLS": "SSL", "MUTUAL": "SSL", "SASL": "SASL_SSL"}
SECURITY = "org.apache.kafka.common.security"

READER = [
    ("BROKER", "kafka-cluster", "DESCRIBE", "ALLOW"),
    ("TOPIC", "*", "DESCRIBE", "ALLOW"),
    ("TOPIC", "*", "DESCRIBE_CONFIGS", "ALLOW"),
]
ACLS = {
    "admin": [],
    "nobody": [],
    "reader": READER,
    "narrow": [("TOPIC", "orders", "ALL", "ALLOW")],
    "denied": [*READER, ("TOPIC", "payments", "ALL", "DENY")],
}


class Release:
    def __init__(self, version, mode, home, classes):
        self.is_kraft, self.home, self.classes = mode == "kraft", home, classes
        self.install(version)
        self.processes = {}
        names = [(node, listener) for node in RACKS for listener in (*LISTENERS, "CONTROLLER")]
        with ExitStack() as sockets:
            self.ports = {
                name: sockets.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for name in names
            }

    def install(self, version):
        """Sets the release of the brokers that start from now on."""
        self.version = version
        self.classpath = os.pathsep.join((self.jars(), str(self.classes)))

    def restart(self, node):
        self.processes[node].terminate()
        self.processes[node].wait(120)
        self.launch(node, "Server", "kafka.Kafka", f"{node}.properties")

    def jars(self):
        if self.version == NEWEST:
            return kafka_classpath()
        goal = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath"
        options = [f"-Dkafka.version={self.version}", f"-Dmdep.outputFile={self.home / 'classpath'}"]
        subprocess.run(["mvn", "-q", "-B", "-f", Path(__file__).with_name("pom.xml"), goal, *options], check=True)
        return (self.home / "classpath").read_text()

    def address(self, listener, node=1):
        return f"127.0.0.1:{self.ports[node, listener]}"

    def settings(self, node):
        listeners = ",".join(f"{name}://{self.address(name, node)}" for name in LISTENERS)
        users = " ".join(f'user_{user}="dummy"' for user in ACLS)
        logins = {
            "PLAIN": f"plain.PlainLoginModule required {users}",
            "SCRAM-SHA-256": "scram.ScramLoginModule required",
            "SCRAM-SHA-512": "scram.ScramLoginModule required",
            "OAUTHBEARER": 'oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="broker"',
        }
        settings = {
            "broker.rack": RACKS[node],
            "log.dirs": self.home / f"data-{node}",
            "log.cleaner.dedupe.buffer.size": 4_000_000,
            "num.network.threads": 1,
            "listeners": listeners,
            "advertised.listeners": listeners,
            "inter.broker.listener.name": "PLAIN",
            "listener.security.protocol.map": ",".join(["CONTROLLER:PLAINTEXT", *map(":".join, LISTENERS.items())]),
            "listener.name.mutual.ssl.client.auth": "required",
            "ssl.keystore.location": "tls/broker.p12",
            "ssl.keystore.password": "dummypass",
            "ssl.truststore.location": "tls/ca.jks",
            "sasl.enabled.mechanisms": ",".join(logins),
            **{
                f"listener.name.sasl.{name.lower()}.sasl.jaas.config": f"{SECURITY}.{login};"
                for name, login in logins.items()
            },
            "super.users": "User:ANONYMOUS;User:admin;User:CN=admin",
        }
        if not self.is_kraft:
            return settings | {
                "broker.id": node,
                "zookeeper.connect": self.address("CONTROLLER"),
                "zookeeper.connection.timeout.ms": 120_000,
                "authorizer.class.name": "kafka.security.authorizer.AclAuthorizer",
            }
        if node in VOTERS:
            settings["listeners"] += f",CONTROLLER://{self.address('CONTROLLER', node)}"
        return settings | {
            "node.id": node,
            "process.roles": "broker,controller" if node in VOTERS else "broker",
            "controller.listener.names": "CONTROLLER",
            "controller.quorum.voters": ",".join(f"{id}@{self.address('CONTROLLER', id)}" for id in VOTERS),
            "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        }

    def write(self, name, settings):
        (self.home / f"{name}.properties").write_text("".join(f"{key}={value}\n" for key, value in settings.items()))
        return f"{name}.properties"

    def launch(self, name, *arguments):
        with (self.home / f"{name}.log").open("ab") as log:
            command = [*server_java(), "-cp", self.classpath, *arguments]
            self.processes[name] = subprocess.Popen(
                command, cwd=self.home, stdin=subprocess.PIPE, stdout=log, stderr=log
            )

    def start(self):
        write_stores(self.home / "tls")
        (self.home / "pods.json").write_text(json.dumps(PODS))
        files = {node: self.write(node, self.settings(node)) for node in RACKS}
        if self.is_kraft:
            for node, file in files.items():
                self.launch(node, "kafka.tools.StorageTool", "format", "-t", CLUSTER_ID, "-c", file)
            assert not any(process.wait(120) for process in self.processes.values()), (self.home / "1.log").read_text()
        else:
            port = {"clientPortAddress": "127.0.0.1", "clientPort": self.ports[1, "CONTROLLER"]}
            file = self.write("zookeeper", {**port, "dataDir": self.home / "zookeeper", "admin.enableServer": "false"})
            self.launch("zookeeper", "Server", "org.apache.zookeeper.server.ZooKeeperServerMain", file)
        for node, file in files.items():
            self.launch(node, "Server", "kafka.Kafka", file)
        self.connect()
        until("all brokers are live", self.is_live, 180)
        self.populate()

    def connect(self):
        self.admin = AdminClient(
            {"bootstrap.servers": self.address("PLAIN"), "log_level": 0, "reconnect.backoff.max.ms": 500}
        )

    def is_live(self):
        for name, process in self.processes.items():
            assert process.poll() is None, (self.home / f"{name}.log").read_text()[-4000:]
        with suppress(KafkaException):
            return self.admin.list_topics(timeout=1).brokers.keys() == RACKS.keys()

    def complete(self, call, resources):
        """Makes an admin call, again if the client dropped it because metadata briefly omitted a broker."""
        for is_repeated in (False, True, True, True):
            try:
                return [future.result(60) for future in getattr(self.admin, call)(resources).values()]
            except KafkaException as failure:
                code = failure.args[0].code()
                if is_repeated and code == KafkaError.TOPIC_ALREADY_EXISTS:
                    return []
                if code not in (KafkaError._DESTROY_BROKER, KafkaError._TRANSPORT):
                    raise
        raise AssertionError(f"{call} lost its connection four times")

    def populate(self):
        for mechanism in (ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512):
            credential = UserScramCredentialUpsertion("admin", ScramCredentialInfo(mechanism, 4096), b"dummy")
            self.complete("alter_user_scram_credentials", [credential])
        acls = [
            AclBinding(kind, name, "LITERAL", f"User:{user}", "*", operation, permission)
            for user, rules in ACLS.items()
            for kind, name, operation, permission in rules
        ]
        self.complete("create_acls", acls)
        for name, rows in TOPICS.items():
            self.complete("create_topics", [NewTopic(name, len(rows), replica_assignment=rows)])
        replicas = 2 * sum(map(len, TOPICS.values()))
        until(
            "all replicas exist", lambda: sum(len([*self.home.glob(f"data-*/{name}-*")]) for name in TOPICS) == replicas
        )

    def run(self, *arguments, server, properties=""):
        """Runs the command with these client properties."""
        (self.home / "client.properties").write_text(properties, encoding="latin-1")
        connection = ["--bootstrap-server", server, "--command-config", "client.properties"]
        command = [terminal.BIN / "podstripe", *map(str, arguments), *connection]
        ended = subprocess.run(command, cwd=self.home, capture_output=True, text=True, timeout=150)
        assert "dummy" not in ended.stdout + ended.stderr
        return ended

    def close(self):
        self.admin = None
        for process in self.processes.values():
            process.kill()
            process.wait()
