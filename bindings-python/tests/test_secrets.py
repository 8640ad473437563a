"""No error or note repeats a secret from a file that was given by mistake."""

from __future__ import annotations

import json
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest
from test_cli import podstripe

from podstripe import Cluster, PlacementError, assign_partitions, load, parse

DATA = Path(__file__).parents[2] / "examples/data"
SNAPSHOT = DATA / "kafka-4.4/snapshot.json"
KEY = "MIIEvQIBADANBgkqhkiG9w0BAQEFAAhunter2SCBKcwggSjAgEAAoIBAQC7VJTUt9"
URL = "https://alice:hunter2@kafka.test/brokers.json"
LINES = [
    "ssl.key.password=hunter2",
    "ssl.key.password hunter2",
    "password: hunter2",
    'sasl.jaas.config=org.apache.PlainLoginModule required username="a" password="hunter2";',
    "export KAFKA_PASSWORD=hunter2",
    "PASSWORD=a,hunter2",
    "hunter2",
    KEY,
    URL,
]
FILES = [
    *(f"{line}\n" for line in LINES),
    *(line for line in LINES if line != "hunter2"),
    "ssl.truststore.password=hunter2\nsecurity.protocol=SSL\n",
    "node.id=x\nssl.key.password=hunter2\n",
    'KafkaClient {\n  org.apache.PlainLoginModule required\n  password="hunter2";\n};\n',
    f"-----BEGIN PRIVATE KEY-----\n{KEY}\n-----END PRIVATE KEY-----\n",
    "apiVersion: v1\nkind: Secret\nmetadata: {name: kafka}\nstringData:\n  password: hunter2\n",
    "apiVersion: v1\nkind: Config\nusers:\n- name: a\n  user:\n    token: hunter2\n",
    "password=hunter2\nurl: x\n",
    f"{URL}: 1\n",
    '{"username": "alice", "password": "hunter2"}',
    '{"type": "service_account", "name": "a", "private_key": "hunter2"}',
    '{"kafka": {"password": "hunter2"}}',
    '{"passwords": ["hunter2"]}',
    '["password=hunter2"]',
    '[{"name": "PASSWORD", "value": "hunter2"}]',
    '{"password": hunter2}',
    "alice,hunter2\n",
    "machine kafka.test login alice password hunter2\n",
    f'canary-interval = "{URL}"\n',
    'brokers = {password = "hunter2"}\n',
]
CALLS: dict[str, Callable[[Cluster, Any], Any]] = {
    "parse": lambda _, it: parse(it),
    "inputs": lambda _, it: load(it),
    **{
        name: lambda cluster, it, name=name: load(cluster, **{name: it})
        for name in ("brokers", "current", "log_dirs", "groups", "voters", "racks", "pods", "rules", "kafka_version")
    },
    "plan": lambda cluster, it: cluster.validate(it),
    "after": lambda cluster, it: cluster.after(it),
    "topics": lambda cluster, it: cluster.place(it),
    "members": lambda cluster, it: assign_partitions(it, current=cluster),
}


def said(call: Callable[[], Any]) -> str:
    """Returns the error or the notes of a call."""
    try:
        result = call()
    except PlacementError as error:
        return f"{error} {error.to_json()}"
    return " ".join(note.message for note in result.notes)


@pytest.fixture(scope="module")
def cluster() -> Cluster:
    return load(SNAPSHOT)


@pytest.mark.parametrize("name", CALLS)
def test_a_wrong_file_is_not_repeated(cluster: Cluster, name: str) -> None:
    # Any word may be the name of a topic.
    inputs: list[Any] = [text for text in FILES if name != "topics" or not text.strip().isalnum()]
    for text in FILES:
        with suppress(ValueError):
            inputs.append(json.loads(text))
    messages = [said(lambda it=it: CALLS[name](cluster, it)) for it in inputs]
    assert [message for message in messages if "hunter2" in message] == []


@pytest.mark.parametrize(
    "text",
    [
        *(f"kafka-4.4/{name}.txt" for name in ("describe", "kcat", "list-endpoints", "list-running", "generate")),
        *(f"other-tools/{name}.txt" for name in ("api-versions", "rpk-cluster-info", "zookeeper")),
        "id,rack\n1,a\n2,b\n",
        "node.id=1\nbroker.rack=a\n",
        'canary-interval = 10\ncanary-name = "canary"\n',
    ],
)
def test_a_foreign_line_is_not_repeated(text: str) -> None:
    lines = ((DATA / text).read_text() if text.endswith(".txt") else text).splitlines()
    texts = [[*lines[:at], line, *lines[at:]] for at in (0, 1, 2, 7, len(lines)) for line in LINES]
    messages = [said(lambda it=it: parse("\n".join(it))) for it in texts]
    assert [message for message in messages if "hunter2" in message] == []


@pytest.mark.parametrize(
    "options",
    [
        ("show", "--json"),
        ("audit", "--snapshot"),
        ("audit", "--json", "--snapshot", SNAPSHOT, "--rules"),
        ("place", "--json", "--snapshot", SNAPSHOT, "--topics-file"),
    ],
)
def test_the_command_does_not_repeat_a_file_or_a_url(tmp_path: Path, options: tuple[object, ...]) -> None:
    file = tmp_path / "client.properties"
    file.write_text("ssl.truststore.password=hunter2\nsecurity.protocol=SSL\n")
    for argument in (file, URL, "https://kafka.test/brokers?token=hunter2"):
        ended = podstripe(*options, argument)
        assert ended.code == 2 and "hunter2" not in ended.out + ended.err


def test_a_connection_string_is_not_repeated() -> None:
    ended = podstripe("audit", "--bootstrap-server", "SASL_SSL://alice:hunter2@127.0.0.1:1")
    assert ended.code == 2 and "expected HOST:PORT" in ended.err and "hunter2" not in ended.err


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("id,rack\n1,a\nb2,b\n", 'line 3: expected the broker\'s id from 0 to 2147483647, got "b2"'),
        ("Topic: t Partition: 0 Replicas: 1,2O", 'line 1: expected a broker id from 0 to 2147483647, got "2O"'),
        ("Topic: my topic Partition: 0 Replicas: 1", 'line 1: the topic name "my topic" contains'),
        ('canary-interval = 3\ncanary-nmae = "a"\n', "line 2: unknown setting 'canary-nmae'"),
    ],
)
def test_a_typo_is_shown(text: str, message: str) -> None:
    assert message in said(lambda: parse(text))


def test_a_typo_in_a_topics_file_is_shown(cluster: Cluster) -> None:
    assert 'got "six"' in said(lambda: cluster.place("- {name: a, partitions: six}"))
