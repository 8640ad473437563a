"""A field of a topics file that is not used is an error only if ignoring it could change the topic."""

import pytest
from test_topics_files import declared, resource
from test_topics_layouts import notes

from podstripe import PlacementError

WEEK = {"retention.ms": "604800000"}
COMPACT = {"cleanup.policy": "compact"}


def topic(fields, configs):
    return f"- {{name: a, partitions: 6, replicationFactor: 3, {fields}, configs: {configs}}}"


@pytest.mark.parametrize(
    ("field", "configs"),
    [
        ("geoReplication: true", {}),
        ("geoReplication: {regions: 2}", {}),
        ("replicateTo: [dc2]", {}),
        ("replication: async", {}),
        ("partitioning: {strategy: hash}", {}),
        ("maxPartitions: 24", {}),
        ("partitons: 6", {}),
        ("dataRetentionClass: gdpr", {}),
        ("retainForAudit: true", {}),
        ("retention_policy: see GDPR-12", {}),
        ("compacted: false", {}),
        ("configVersion: 3", {}),
        ("schemaConfig: {compatibility: BACKWARD}", {}),
        ("uiConfig: " + "{uiConfig: " * 25 + "1" + "}" * 25, {}),
        ("metricsPrefix: shop", {}),
        ("labels: {retentionDays: 30}", {}),
        ("options: fast", {}),
        ("properties: [critical]", {}),
        ("retention: 7d", WEEK),
        ("retention: 168 hours", WEEK),
        ("retention: short", WEEK),
        ("ttlDays: 7", WEEK),
        ("log.retention.hours: 168", WEEK),
        ("legalRetentionYears: 10", WEEK),
        ("retention: forever", {"retention.ms": "-1"}),
        ("compacted: true", COMPACT),
        ("compression: lz4", {"compression.type": "lz4"}),
    ],
)
def test_a_field_that_cannot_change_the_topic_gets_a_note(field, configs):
    assert declared(topic(field, configs)) == {"a": (6, 3, configs)}
    assert f"ignored fields of topics: {field.partition(':')[0]}" in notes(topic(field, configs))


@pytest.mark.parametrize("field", ["retentionDays: 7", "retention_ms: 604800000", "rf: 3", "numPartitions: '6'"])
def test_a_value_may_be_repeated_in_another_spelling(field):
    assert declared(topic(field, WEEK)) == {"a": (6, 3, WEEK)}


@pytest.mark.parametrize("names", [("partitions", "numPartitions"), ("replicationFactor", "rf")])
@pytest.mark.parametrize("values", [(-1, 3), (3, -1), (2, 3)])
def test_two_spellings_of_a_count_must_agree(names, values):
    fields = ", ".join(f"{name}: {value}" for name, value in zip(names, values, strict=True))
    with pytest.raises(PlacementError, match="is given too, with another value"):
        declared(f"defaults: {{partitions: 6, replicas: 3}}\ntopics: [{{name: a, {fields}}}]")


@pytest.mark.parametrize(
    ("field", "configs"),
    [
        ("retention: long", {}),
        ("retention: one week", {}),
        ("retainForever: true", {}),
        ("dataRetention: P7D", {}),
        ("dataRetentionDays: 30", {}),
        ("useLogCompaction: true", {}),
        ("payloadCompression: zstd", {}),
        ("extraConfigs: {segment.ms: 1000}", {}),
        ("options: [retention.ms=1000]", {}),
        ("properties: {retention: 7d}", {}),
        ("confluent.key.schema.validation: true", {}),
        ("replicaLayout: [[1, 2, 3]]", {}),
        ("partitons: 12", {}),
        ("teamPrefix: shop", {}),
        ("retention: 30d", WEEK),
        ("retention: forever", WEEK),
        ("retention: {days: 7, bytes: 1000}", WEEK),
        ("localRetention: 1d", WEEK),
        ("compacted: false", COMPACT),
        ("compression: zstd", {"compression.type": "lz4"}),
    ],
)
def test_a_field_that_could_change_the_topic_is_rejected(field, configs):
    with pytest.raises(PlacementError, match=f"{field.partition(':')[0]}.*would not be used"):
        declared(topic(field, configs))


@pytest.mark.parametrize("key", ["properties", "options", "settings", "configuration"])
def test_labels_beside_configs_are_not_sent_to_kafka(key):
    labels = "owner: payments, pii: true, name: Orders, data.class: gdpr"
    text = (
        f"- {{name: a, partitions: 6, replicas: 3, {key}: {{{labels}, retentionDays: 7, confluent.tier.enable: true}}}}"
    )
    assert declared(text) == {"a": (6, 3, WEEK | {"confluent.tier.enable": "true"})}
    assert f"{key}.data.class, {key}.name, {key}.owner, {key}.pii" in notes(text)


def test_a_field_must_agree_with_the_default_that_the_topic_takes():
    text = "defaults: {{partitions: 6, replicas: 3, retentionDays: 7}}\ntopics: [{{name: a, retention: {}}}]"
    assert declared(text.format("1w")) == {"a": (6, 3, WEEK)}
    for other in ("1d", "short"):
        with pytest.raises(PlacementError, match="did you mean retention"):
            declared(text.format(other))


def test_a_field_beside_the_topics_matters_only_if_a_topic_lacks_that_setting():
    text = "replication_factor: 1\ntopics:\n- {name: a, partitions: 6, replicas: 3}\n"
    assert declared(text) == {"a": (6, 3, {})}
    with pytest.raises(PlacementError, match="replicationFactor under defaults"):
        declared(text + "- {name: b, partitions: 6}", default_replication_factor=3)


def test_a_field_beside_the_topics_gets_a_note_if_the_defaults_have_that_setting():
    text = "retention: {}\ndefaults: {{partitions: 6, replicas: 3, retentionDays: 7}}\ntopics: [a]"
    assert declared(text.format("short")) == {"a": (6, 3, WEEK)}
    assert "retention" in notes(text.format("short"))
    with pytest.raises(PlacementError, match="would not be used"):
        declared(text.format("1d"))


def test_a_resource_may_repeat_a_count():
    assert declared(resource("a", spec="replicationFactor: 3, partitions: 6, replicas: 3")) == {"a": (6, 3, {})}
