#!/usr/bin/env python3
"""One of Kafka's command-line tools, by the name under which this file is called.

The process that the cluster keeps for its tools runs it: see Live.java.
"""

import json
import os
import socket
import sys
from pathlib import Path

CLASSES = {
    "kafka-broker-api-versions.sh": "org.apache.kafka.tools.BrokerApiVersionsCommand",
    "kafka-cluster.sh": "org.apache.kafka.tools.ClusterTool",
    "kafka-configs.sh": "org.apache.kafka.tools.ConfigCommand",
    "kafka-consumer-groups.sh": "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
    "kafka-delete-records.sh": "org.apache.kafka.tools.DeleteRecordsCommand",
    "kafka-leader-election.sh": "org.apache.kafka.tools.LeaderElectionCommand",
    "kafka-log-dirs.sh": "org.apache.kafka.tools.LogDirsCommand",
    "kafka-metadata-quorum.sh": "org.apache.kafka.tools.MetadataQuorumCommand",
    "kafka-reassign-partitions.sh": "org.apache.kafka.tools.reassign.ReassignPartitionsCommand",
    "kafka-storage.sh": "kafka.tools.StorageTool",
    "kafka-topics.sh": "org.apache.kafka.tools.TopicCommand",
}


def main() -> int:
    arguments = sys.argv[1:]
    # The tool runs in another folder.
    for i, option in enumerate(arguments[:-1]):
        if option.endswith(("-file", "-config")) and Path(arguments[i + 1]).is_file():
            arguments[i + 1] = str(Path(arguments[i + 1]).resolve())
    with socket.socket(socket.AF_UNIX) as tools:
        tools.connect(os.environ["KAFKA_TOOLS"])
        tools.sendall(json.dumps([CLASSES[Path(sys.argv[0]).name], *arguments]).encode())
        tools.shutdown(socket.SHUT_WR)
        answer = json.loads(tools.makefile("rb").read())
    sys.stdout.write(answer["out"])
    sys.stderr.write(answer["err"])
    return int(answer["status"])


if __name__ == "__main__":
    sys.exit(main())
