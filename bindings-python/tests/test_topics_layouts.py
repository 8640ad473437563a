"""The layouts, spellings and folders of topics files: each is read as it is meant, or rejected with its cause."""

import pytest
from test_topics_files import BROKERS, declared, resource

from podstripe import PlacementError, load, place

COMPACT = {"cleanup.policy": "compact", "retention.ms": "-1"}
EVENTS = resource("events", spec="partitions: 3, replicas: 3")


def folder(**files):
    """Returns files as the command passes those of a folder. In a name, `_` is a dot and `__` a slash."""
    paths = {name.replace("__", "/").replace("_", "."): text for name, text in files.items()}
    return [{"path_in_folder": f"./topics/{path}", "text": text} for path, text in paths.items()]


def notes(topics):
    return " ".join(it.message for it in place(BROKERS, topics, seed=1).notes)


@pytest.mark.parametrize(
    "text",
    [
        "- {name: a, partitions: 6, replication_factor: 3, cleanup_policy: compact, retention_ms: -1}",
        "- {topic: a, numPartitions: 6, replication: 3, cleanupPolicy: compact, RETENTION-MS: '-1'}",
        "- {name: b, topicName: a, partitions_count: 6, rf: 3, config: {cleanup_policy: compact, retention.ms: -1}}",
        "topics:\n  a: {partitions: 6, replicas: 3, cleanup.policy: compact, retention_hours: -1}",
        "topics:\n  alias: {name: a, partitions: 6, replicas: 3, options: {cleanupPolicy: compact, retentionMs: -1}}",
        "a: {partitions: 6, replicas: 3, cleanup.policy: compact, retention.ms: -1, sla: gold}",
        "- a: {partitions: 6, replicas: 3, cleanup.policy: compact, retention.ms: -1}",
        "topics:\n- topic: {name: a, partitions: 6, replicas: 3, cleanup.policy: compact, retention.ms: -1}",
        "defaults: {partitions: 6, replicas: 3, config: {cleanup.policy: compact, retention.ms: -1}}\ntopics: [a]",
        "defaults: {partitions: 1, replicas: 3, retention_ms: 5}\ntopics: {a: {partitions: 6, configs: {"
        "cleanup.policy: compact, retention.ms: -1}}}",
        "default_partitions: 6\ndefaultReplicationFactor: 3\n"
        "default_config: {cleanup.policy: compact, retention.ms: -1}\nkafka_topics: {a: }",
        "- {name: a, configs: [{name: num.partitions, value: 6}, {name: replication.factor, value: 3}, "
        "{name: cleanup.policy, value: compact}, {retention.ms: -1}]}",
        "x-common: &common {partitions: 6, replicas: 3}\nkeep: &keep {cleanup.policy: compact, retention.ms: -1}\n"
        "topics:\n- {<<: *common, name: a, config: *keep}",
        "name: shop\nversion: 1\nconsumer_groups: [{name: g, replicas: 2}]\ntopics:\n"
        "- {name: a, partitions: 6, replicas: 3, cleanup_policy: compact, retention_ms: -1, partition_key: id, "
        "owner: ops, state: present}\n- {name: b, state: absent}\n- {name: c, enable: off}",
    ],
)
@pytest.mark.parametrize("is_in_folder", [False, True])
def test_the_spellings_of_a_plain_list_win_over_the_defaults(text, is_in_folder):
    topics = folder(t_yaml=text) if is_in_folder else text
    assert declared(topics, default_partitions=12, default_replication_factor=2) == {"a": (6, 3, COMPACT)}


@pytest.mark.parametrize(
    ("field", "configs"),
    [("retention_days: 7", "604800000"), ("retentionMinutes: 1", "60000"), ("retention.ms: 86_400_000", "86400000")],
)
def test_a_retention_with_a_unit_is_converted(field, configs):
    assert declared(f"- {{name: 1_0, partitions: 1, replicas: 1, {field}}}") == {
        "1_0": (1, 1, {"retention.ms": configs})
    }


@pytest.mark.parametrize(
    ("typed", "value"),
    [("86_400_000", "86400000"), ("864e5", "86400000"), ("86400000.0", "86400000"), ("010", "8"), ("0x10", "16"),
     ("+5", "5"), (".5", "0.5"), ("yes", "true"), ("Off", "false"), ("'010'", "010"), ("compact", "compact"),
     ("1.0-IV0", "1.0-IV0"), ("2.8.1", "2.8.1"), ("9_223_372_036_854_775_807", "9223372036854775807")],
)  # fmt: skip
def test_kubectl_and_topicctl_read_yaml_1_1(typed, value):
    strimzi = resource("no", spec=f"partitions: 0o10, replicas: 1.0, config: {{x: {typed}}}")
    topicctl = f"meta: {{name: no}}\nspec: {{partitions: 8, replicationFactor: 1, settings: {{x: {typed}}}}}"
    assert declared(strimzi) == declared(topicctl) == {"no": (8, 1, {"x": value})}


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("- {name: a, partitons: 6}", "partitons: .* did you mean partitions"),
        ("- {name: a, replica_lists: [[1]]}", "write replicaAssignment"),
        ("- {name: a, retention: 7d}", "retention: .* did you mean retention.ms"),
        ("- {name: a, compacted: true}", "did you mean cleanup.policy"),
        ("- {name: a, confg: {x: 1}}", "under configs"),
        ("- {name: a, confluent.value.schema.validation: true}", "under configs"),
        ("- {name: a, partitions: 1, overrides: {prod: {replicas: 3}}}", "overrides.prod.replicas"),
        ("- {name: a, retention_ms: 1, config: {retention.ms: 2}}", "given twice"),
        ("- {name: a, rf: 1, replicas: 2}", "given too, with another value"),
        ("- {name: a, topic: b}", "is given too"),
        ("prefix: dev\ntopics: [{name: a}]", "write each name in full"),
        ("replication_factor: 3\ntopics: [{name: a}]", "replicationFactor under defaults"),
        ("settings: {topics: {defaults: {replication: 3}}}\ntopics: {a: }", "settings.topics.defaults.replication"),
        ("topics: [{name: a}]\nprod: {topics: [{name: b}]}", "prod.topics"),
        ("topics: {core: {a: {}, b: {}}}", "it may not be a topic"),
        ("topics: [{name: team, topics: [a]}]", "cannot be in groups"),
        ('{"name": "a", "config": {\n  // "retention.ms": "1000",\n  "x": 1}}', "line 2"),
        ("- name: a\n  // retention.ms: 1000", "line 2: .* a comment must start with #"),
        ("- {name: a, _partitions: 50}", "did you mean partitions"),
        ("- {nmae: a, partitions: 1}", "did you mean name"),
        ("topcis: [{name: a, partitions: 1}]", "did you mean topics"),
        ("- {name: a, policy: compact}", "did you mean cleanup.policy"),
        ("- {name: a, retention.ms: 7d}", "expected a whole number of milliseconds"),
        ("- {name: a, cleanup.policy: true}", "expected delete, compact or both"),
        (resource("a").replace("spec:", "sepc:"), "sepc is not a known field"),
        (resource("a", spec="cofnig: {x: 1}"), "did you mean spec.config"),
        ("defualts: {rf: 3}\ntopics: [{name: a}]", "did you mean defaults"),
        ("base: {rf: 3, retention.ms: -1}\ntopics: [a]", "base is not a known field"),
        ("- {name: a, configs: {retention.mss: 5}}", "did you mean retention.ms"),
        ("defaults: {replication_factor: 3}", "only to the topics of their own document"),
        ("- {name: '${ENV}.a'}", "render the template"),
        ("- {name: a, retention_ms: '{{ week }}'}", "retention.ms is a placeholder"),
        ("{{- range .Values.topics }}\nkind: KafkaTopic\n{{- end }}", "line 1 has a placeholder; .*helm template"),
        ("provisioning: {topics: [{name: a, partitions: 6}]}", "provisioning.topics: .* Helm values"),
        ("kafka: {partitions: 3, replicationFactor: 3}", "nested in other settings"),
        ("apiVersion: cluster.redpanda.com/v1\nkind: Topic\nspec: {}", "a Topic of cluster.redpanda.com/v1"),
        ("apiVersion: kafka.jikkou.io/v1\nkind: KafkaTopicList\nitems: []", "a KafkaTopicList of kafka.jikkou.io"),
        (
            "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nspec: {values: {topics: [{partitions: 3}]}}",
            "nested",
        ),
        ("kind: Kustomization\npatches: [{path: a.yaml}]", "changes its resources with patches; run kubectl kustomize"),
        (resource("a", spec="replicationFactor: 3"), "did you mean spec.replicas"),
        (resource("a", spec="retention.ms: 3"), "did you mean retention.ms in spec.config"),
        (resource("a") + "config: {retention.ms: 3}", "did you mean spec.config"),
        (resource("a").replace("KafkaTopic", "KafkaTopc"), "expected KafkaTopic"),
    ],
)
@pytest.mark.parametrize("is_in_folder", [False, True])
def test_what_would_be_planned_wrongly_is_rejected_with_its_cause(text, words, is_in_folder):
    with pytest.raises(PlacementError, match=words):
        topics = folder(events_yaml=EVENTS, t_yaml=text) if is_in_folder else text
        declared(topics, default_partitions=1, default_replication_factor=1)


@pytest.mark.parametrize(
    "text",
    [
        "apiVersion: v2\nname: streams\nversion: 1.0.0\n",
        "name: demo\nservices: {kafka: {environment: {KAFKA_NUM_PARTITIONS: 3}}}\n",
        "name: ci\non: push\njobs: {test: {steps: [{name: topics}]}}\n",
        "- {name: install, hosts: all, tasks: [{name: a}]}\n",
        "groupId: billing\ntopics: {input: orders}\nbootstrap: {servers: k}\n",
        '{"version": 1, "podstripePlan": 1, "partitions": []}',
        '{"name": "sink", "config": {"connector.class": "S3", "topics": "events"}}',
        "- {name: billing, acls: [{topic: events}]}\n",
        "topics: {input: a, output: b}",
        "# kind: KafkaTopic\n",
        "",
        "apiVersion: v1\nkind: Service\nmetadata:\n  name: {{ .Release.Name }}\n",
        None,
    ],
)
def test_a_file_without_topics_is_named_in_a_folder(text):
    files = folder(events_yaml=EVENTS, other_yaml=text)
    assert list(declared(files, default_partitions=1, default_replication_factor=1)) == ["events"]
    assert "have no topics: ./topics/other.yaml" in notes(files)
    with pytest.raises(PlacementError, match="none of the files has topics"):
        declared(files[1:])


def test_a_file_without_topics_is_an_error_if_it_was_chosen():
    with pytest.raises(PlacementError, match="this is the description of a Helm chart"):
        declared("apiVersion: v2\nname: streams\nversion: 1.0.0\n")
    with pytest.raises(PlacementError, match="this is not a KafkaTopic"):
        declared(folder(events_yaml=EVENTS, topics_yaml="streams: [{id: a}]"))


def test_an_empty_config_is_named_and_a_count_may_have_a_point():
    text = '[{"name": "a", "partitions": 2.0, "replicas": "1.0", "cleanup_policy": null}]'
    assert declared(text) == {"a": (2, 1, {})} and "ignored fields of topics: cleanup_policy" in notes(text)


@pytest.mark.parametrize("text", ["- {name: a, sla: gold}", "- a", "a:", "a: {replicas: 1}", "site: x\ntopics: [a]"])
def test_a_mere_name_is_a_topic_only_if_its_file_was_chosen_or_says_so(text):
    for topics in (text + "\n", folder(topics_yaml=text)):
        assert list(declared(topics, default_partitions=1, default_replication_factor=1)) == ["a"]
    with pytest.raises(PlacementError, match="unclear whether this declares topics"):
        declared(folder(events_yaml=EVENTS, other_yaml=text))


def test_a_topic_whose_name_begins_like_a_version_field_is_read():
    files = folder(events_yaml=EVENTS, t_yaml="podstripe-audit: {partitions: 1, replicas: 1}")
    assert list(declared(files)) == ["events", "podstripe-audit"]


def test_resources_of_other_kinds_may_have_counts_of_their_own():
    kafka = "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nspec: {kafka: {replicas: 3, config: {num.partitions: 3}}}"
    queue = "apiVersion: sns.aws.upbound.io/v1\nkind: Topic\nspec: {}"
    assert list(declared(folder(events_yaml=EVENTS, kafka_yaml=kafka, queue_yaml=queue))) == ["events"]


def test_a_kustomization_that_changes_no_topic_is_skipped():
    files = folder(
        kustomization_yaml="namespace: kafka\nresources: [./base/]\npatches: []",
        base__kustomization_yaml="resources: [events.yaml]",
        base__events_yaml=EVENTS,
    )
    assert list(declared(files)) == ["events"]


@pytest.mark.parametrize(
    ("kustomization", "words"),
    [
        ("resources: [events.yaml]", "leaves out topics/retired.yaml"),
        ("resources: [events.yaml, retired.yaml, ../base]", "includes base, which is not in the folder"),
        ("resources: [events.yaml, retired.yaml]\nnamePrefix: prod-", "changes its resources with namePrefix"),
        ("commonAnnotations: {strimzi.io/managed: 'false'}", "with commonAnnotations"),
    ],
)
def test_a_kustomization_must_leave_the_topics_as_they_are(kustomization, words):
    with pytest.raises(PlacementError, match=words):
        declared(folder(events_yaml=EVENTS, kustomization_yaml=kustomization, retired_yaml=resource("retired")))


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("- [[" + ":," * 1_000_000 + "a]]", "in brackets is too long"),
        (
            f"defaults: {{config: {{x: {'a' * 30_000}}}}}\ntopics: [{', '.join(map(str, range(3000)))}]",
            "bytes of configs",
        ),
    ],
    ids=["brackets", "defaults"],
)
def test_a_small_file_cannot_take_much_memory(text, words):
    with pytest.raises(PlacementError, match=words):
        declared(text)


def test_a_missing_count_takes_the_given_default_and_then_the_clusters():
    topics = ["- {name: a, partitions: -1, replicas: -1}", {"name": "b"}, {"name": "c", "configs": {"x": 2}}]
    options = {"default_partitions": 5, "cluster_partitions": 7, "cluster_replication_factor": 2}
    assert declared(topics, default_configs={"x": 1}, **options) == {
        "a": (5, 2, {"x": "1"}),
        "b": (5, 2, {"x": "1"}),
        "c": (5, 2, {"x": "2"}),
    }
    assert [it.message for it in place(BROKERS, topics, **options).notes if it.code == "DEFAULT_USED"] == [
        "topics a, b, c: the partition count is 5, which is the given default",
        "topics a, b, c: the replication factor is 2, which is the cluster's default",
    ]


@pytest.mark.parametrize(
    "field",
    [
        "settlement: daily",
        "isRequired: true",
        "businessSegment: retail",
        "data.classification: pii",
        "log.level: info",
        "message.schema: avro",
        "segment: retail",
        "consumers: [{name: x, replicas: 2}]",
    ],
)
def test_a_field_that_only_resembles_a_setting_gets_a_note(field):
    assert field.partition(":")[0] in notes(f"- {{name: a, partitions: 3, replicas: 3, {field}}}")


@pytest.mark.parametrize(
    ("files", "cause"),
    [
        ({"users_yaml": "- {name: logins, replicas: 3}"}, "unclear whether"),
        ({"users_yaml": "- {name: logins, owner: ops}"}, "unclear whether"),
        ({"users_yaml": "- {name: user-created, email: a@example.com}"}, "unclear whether"),
        ({"users_yaml": "- logins"}, "unclear whether"),
        ({"users_yaml": "- {name: signups, pii: true}"}, "unclear whether"),
        ({"services_yaml": "- {name: service-health, tier: gold}"}, "unclear whether"),
        ({"groups_yaml": "- {name: groups.created.v1, schema: g.avsc}"}, "unclear whether"),
        ({"connectors_yaml": "- name: connect-offsets"}, "unclear whether"),
        ({"api-quotas_yaml": "{name: limits, tier: gold}"}, "unclear whether"),
        ({"consumers_yaml": "- {name: billing, topics: [billing.retry]}"}, "unclear whether"),
        ({"services_yaml": "- {name: billing-events, sla: gold}"}, "unclear whether"),
        ({"teams_yaml": "- {name: payments, owner: ops}\n- {name: team.members.v1}"}, "unclear whether"),
        ({"teams_yaml": "- team-events"}, "unclear whether"),
        ({"teams_yaml": "- {topic: billing, owner: ops}"}, "unclear whether"),
        ({"teams_yaml": "- {name: payments, topics: [events, billing]}"}, r"topics\[1\]: it is unclear whether"),
        ({"teams_yaml": "billing: {replicas: 1}"}, "unclear whether"),
        ({"teams_yaml": "site: x\ntopics: [billing]"}, "unclear whether"),
        ({"quotas_yaml": "- {name: billing, partitons: 3}"}, "did you mean partitions"),
        ({"users__logins_yaml": "{name: logins, email: a@example.com}"}, "unclear whether"),
        ({"topic-owners_yaml": "- {name: payments-team, slack: payments}"}, "unclear whether"),
        ({"t_yaml": "topics: [{name: a}]\ncompacted_topics: [b]"}, "list all topics under topics"),
        ({"t_yaml": "- {name: billing, version: 2}"}, "unclear whether"),
        ({"t_yaml": "- {name: billing, services: [shop], roles: [reader], members: [ops]}"}, "unclear whether"),
        ({"t_yaml": "billing: {acls: [{user: shop}]}"}, "unclear whether"),
        ({"t_yaml": "group: payments\ntopics: [billing]"}, "unclear whether"),
        ({"consumers_yaml": "topics: [billing]"}, "unclear whether"),
        ({"billing_yaml": "replicas: 3"}, "name: missing"),
        ({"shop-topics_yaml": "billing: {sla: gold}"}, "this is not a KafkaTopic"),
        ({"t_yaml": "defaults: {enabled: off}\ntopics: [{name: a, partitions: 1}]"}, "cannot disable"),
        ({"t_yaml": "- {name: a, partitions: 1, messageTTL: 5}"}, "did you mean retention"),
    ],
)
def test_a_topic_is_neither_skipped_nor_created_on_a_guess(files, cause):
    with pytest.raises(PlacementError, match=cause):
        declared(folder(events_yaml=EVENTS, **files), default_partitions=3, default_replication_factor=3)


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("a_yaml", "name: a\nreplicas: 3\nemail: sales@example.com"),
        ("t_yaml", "name: a\nacls: [{user: billing, role: read}]"),
        ("t_yaml", "- {name: a, permissions: {billing: read}, contact: ops}"),
        ("services_yaml", "- name: a"),
        ("services_yaml", "- {name: a, email: a@example.com}"),
        ("consumer_yaml", "- name: a"),
        ("billing-consumer_yaml", "name: billing-consumer\ntopics: [a]"),
        ("groups_yaml", "name: groups\ntopics: [a]"),
        ("teams_yaml", "- {name: a, replicationFactor: 3}"),
        ("a_yaml", "{name: a, version: 1.0.0, sla: gold}"),
        ("t_yaml", "- {name: a, replicas: 3, geoReplication: true}"),
    ],
)
def test_a_topic_without_counts_is_read_from_a_folder(name, text):
    files = folder(events_yaml=EVENTS, **{name: text})
    assert declared(files, default_partitions=6, default_replication_factor=3)["a"] == (6, 3, {})


@pytest.mark.parametrize(
    "files",
    [
        {"teams_yaml": "- {name: payments, members: [ops]}"},
        {"users__app_yaml": "{name: app, principal: 'User:app'}"},
        {"order_json": '{"type": "record", "name": "Order", "fields": []}'},
        {"topic-acls_yaml": "- {principal: 'User:a', topic: legacy-, operation: read}"},
        {"access_yaml": "- {principal: 'User:a', topic: orders, operation: read}"},
        {"package_json": '{"name": "topics", "version": "1.0.0"}'},
    ],
)
def test_another_thing_with_a_name_is_skipped(files):
    assert list(declared(folder(events_yaml=EVENTS, **files))) == ["events"]


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("teams.yaml", "- {name: payments, owner: finance}"),
        ("teams.yaml", "- payments\n- search"),
        ("teams.yaml", "payments: {owner: finance}\nsearch:"),
        ("teams.yaml", "- {name: payments, topics: [events]}"),
        ("team.yaml", "{name: checkout-team, owner: ops, email: a@example.com}"),
        ("quotas.yaml", "- {name: billing, producer_byte_rate: 1000}"),
        ("client-quotas.json", '[{"name": "com.example.billing", "consumer_byte_rate": 1000}]'),
        ("clusters.yaml", "- {name: prod, bootstrap: 'kafka:9092'}"),
        ("cluster.yaml", "{name: prod, bootstrap: 'kafka:9092'}"),
        ("users.yaml", "- {name: shop, email: shop@example.com}"),
        ("groups.yaml", "- billing"),
        ("consumers.yaml", "- {name: billing, topics: [events]}"),
        ("consumers.yaml", "- {name: order-events-reader, groupId: billing}"),
        ("teams.yaml", "- {name: payments, topics: ['payments.*']}"),
        ("users.yaml", "- {name: event-processor, authentication: scram}"),
        ("clusters.yaml", "- {name: prod, replicas: 3, bootstrapServers: 'kafka:9092'}"),
        ("roles.yaml", "- {name: reader, permissions: [read]}"),
        ("schemas.yaml", "- {name: orders-value, topic: orders, file: orders.avsc}"),
        ("schemas.yaml", "- {name: orders-value, compatibility: BACKWARD}"),
        ("services.yaml", "- {name: shop, port: 8080}"),
    ],
)
def test_a_file_that_is_named_after_other_things_is_skipped_with_a_note(name, text):
    files = [*folder(events_yaml=EVENTS), {"path_in_folder": f"topics/{name}", "text": text}]
    assert list(declared(files)) == ["events"]
    assert f"have no topics: topics/{name}" in notes(files)


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("teams.yaml", "- {name: order-events, replicas: 3, repo: shop}"),
        ("teams.yaml", "- {name: payments, topics: ['${env}.orders']}"),
    ],
)
def test_such_a_file_is_not_skipped_if_it_may_declare_a_topic(name, text):
    with pytest.raises(PlacementError, match="it is unclear whether this declares topics"):
        declared([*folder(events_yaml=EVENTS), {"path_in_folder": f"topics/{name}", "text": text}])


USER = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaUser\nmetadata: {name: app}"
RENAMED = resource("events", spec="topicName: events, partitions: 3, replicas: 3")


def kustomized(change, topic=EVENTS, patch=USER):
    """Returns a folder whose kustomization includes a topic through another one."""
    return folder(
        kustomization_yaml=f"resources: [base]\n{change}",
        patch_yaml=patch,
        base__kustomization_yaml="resources: [events.yaml]",
        base__events_yaml=topic,
    )


@pytest.mark.parametrize(
    "change",
    [
        "patches: [{path: p, target: {kind: KafkaUser}}]",
        "patches: [{path: ./patch.yaml}]",
        "patchesStrategicMerge: [patch.yaml]",
        "patches: [{patch: '{kind: KafkaUser, metadata: {name: app}}'}]",
        "namePrefix: prod-\nnameSuffix: -v2",
    ],
)
def test_a_kustomization_may_change_everything_but_topics(change):
    assert list(declared(kustomized(change, RENAMED))) == ["events"]


@pytest.mark.parametrize(
    ("change", "patch"),
    [
        ("patches: [{path: p, target: {kind: KafkaTopic}}]", USER),
        ("patches: [{path: p, target: {kind: Kafka.*}}]", USER),
        ("patches: [{path: patch.yaml, target: {name: events}}]", USER),
        ("patches: [{path: missing.yaml}]", USER),
        ("patches: [{path: patch.yaml}]", f"{USER}\n---\n{EVENTS}"),
        ("patchesStrategicMerge: ['{kind: KafkaTopic, metadata: {name: events}}']", USER),
        ("nameSuffix: -v2", USER),
    ],
)
def test_a_kustomization_that_may_change_a_topic_needs_rendering(change, patch):
    with pytest.raises(PlacementError, match=f"changes its resources with {change[:7]}"):
        declared(kustomized(change, patch=patch))


def test_a_prefix_concerns_only_the_resources_of_its_kustomization():
    users = {"users__kustomization_yaml": "resources: [app.yaml]\nnamePrefix: prod-", "users__app_yaml": USER}
    assert list(declared(folder(events_yaml=EVENTS, **users))) == ["events"]


@pytest.mark.parametrize(("value", "differs"), [("0.0001", False), ("0.001", True)])
def test_a_small_ratio_equals_kafkas_spelling_of_it(value, differs):
    partitions = [{"partition": 0, "replicas": [1]}]
    current = [{"name": "a", "configs": {"min.cleanable.dirty.ratio": "1.0E-4"}, "partitions": partitions}]
    placed = load(BROKERS, current=current).place(f"- {{name: a, min.cleanable.dirty.ratio: {value}}}")
    assert ("TOPIC_DIFFERS" in placed.warnings) == differs
