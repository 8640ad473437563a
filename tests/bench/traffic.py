"""Measures the CPU time of watching the traffic of a large cluster: python tests/bench/traffic.py [PARTITIONS]

The brokers are simulated. Requests and responses are encoded and decoded as on a real connection, and every second has
a step of the probe. The brokers' own work is not counted.
"""

import sys
import time

from kafka.protocol.admin import ListGroupsRequest, ListGroupsResponse
from kafka.protocol.consumer import ListOffsetsRequest, ListOffsetsResponse, OffsetFetchResponse

from podstripe import _native, probe_step
from podstripe.kafka._internals import Address
from podstripe.kafka._probe.offsets import Watcher

BROKERS, CANARIES, SIZE, GROUPS, SECONDS = 60, range(54, 60), 20, 2_000, 120


def snapshot(names):
    def row(number, id):
        leader = CANARIES[(number + id) % 6] if id % 10 == 9 else (number + id) % CANARIES[0]
        return {"partition": id, "leader": leader, "replicas": [leader], "isr": [leader]}

    topics = [{"name": name, "partitions": [row(int(name), id) for id in range(SIZE)]} for name in names]
    return _native.call("snapshot", {"brokers": [{"id": id} for id in range(BROKERS)], "topics": topics})


class Simulated(Watcher):
    """Topic n gets n records a second in each partition. Group n reads the topic that is nth from the last."""

    def __init__(self, topics):
        super().__init__({})
        self.topics, self.second, self.broker_seconds = topics, 0, 0.0
        self._connections.addresses = {id: Address(id, "", 0) for id in range(BROKERS)}

    async def _ask(self, broker, request):
        request.encode(version=request._max_version)
        started = time.process_time()
        response = self._answer(broker, request)
        data = response.encode(version=request._max_version)
        self.broker_seconds += time.process_time() - started
        return type(response).decode(data, version=request._max_version)

    def _answer(self, broker, request):
        if isinstance(request, ListGroupsRequest):
            return ListGroupsResponse(groups=[(str(id), "consumer", "Stable") for id in range(broker, GROUPS, BROKERS)])
        if isinstance(request, ListOffsetsRequest):
            topic = ListOffsetsResponse.ListOffsetsTopicResponse

            def rows(it):
                end, row = self.second * int(it.name), topic.ListOffsetsPartitionResponse
                return [row(partition_index=each.partition_index, offset=end) for each in it.partitions]

            return ListOffsetsResponse(topics=[topic(name=it.name, partitions=rows(it)) for it in request.topics])
        if not request.group_id.isdigit():
            return OffsetFetchResponse()
        number, topic = self.topics - 1 - int(request.group_id), OffsetFetchResponse.OffsetFetchResponseTopic
        row, offset = topic.OffsetFetchResponsePartition, self.second * number
        rows = [row(partition_index=id, committed_offset=offset, metadata="") for id in range(SIZE)]
        return OffsetFetchResponse(topics=[topic(name=str(number), partitions=rows)])

    def reading(self, work, second):
        self.second = second
        leaders = {it.topic: dict(zip(it.partitions, it.leaders, strict=True)) for it in work.topics}
        return self._loop.run(self._read, leaders, work.survey) | {"at_millis": second * 1000}


def main(partitions):
    watcher = Simulated(partitions // SIZE)
    cluster = snapshot(map(str, range(watcher.topics)))
    memory, readings, chosen_at, started = None, [], None, time.process_time()
    for second in range(SECONDS):
        options = {"started": 0, "canaries": list(CANARIES), "watches_traffic": True}
        step = probe_step(cluster, second, memory=memory, offsets=readings, **options)
        if chosen_at is None and not step.watching.survey:
            survey = time.process_time() - started - watcher.broker_seconds
            cluster, chosen_at = snapshot([it.topic for it in step.watching.topics]), second
            started, watcher.broker_seconds = time.process_time(), 0
        memory, readings = step.memory, [] if second % 3 else [watcher.reading(step.watching, second)]
    share = (time.process_time() - started - watcher.broker_seconds) / (SECONDS - chosen_at)
    print(f"{partitions} partitions: {survey:.1f} s of CPU for the survey, then {share:.1%} of a core")
    print(step.evidence.traffic.message)
    watcher.close()


if __name__ == "__main__":
    main(int(sys.argv[1]) if len(sys.argv) > 1 else 200_000)
