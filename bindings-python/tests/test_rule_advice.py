"""Messages that depend on a rule or on an assumed setting."""

from podstripe import Broker, Canary, Topic, load

BROKERS = [Broker(at, "abc"[at % 3], "canary" if at <= 3 else "stable") for at in range(1, 10)]
RULE = Canary("canary", 2)


def topic(*rows, **configs):
    partitions = [{"partition": at, "leader": ids[0], "replicas": ids, "isr": ids} for at, ids in enumerate(rows)]
    return {"name": "t", "partitions": partitions, "configs": configs}


def test_a_growth_without_canaries_speaks_of_the_new_partitions():
    cluster = load(BROKERS, current=[topic([4, 5, 6], [1, 2, 3])], canary=RULE)
    [finding] = (it for it in cluster.add_partitions("t", 1).findings if it.code == "NO_ISOLATED_PARTITION")
    assert finding.severity == "info" and "no new partition matches a rule" in finding.message


def test_narrow_racks_under_a_rule_advise_isolating_first():
    plan = load(BROKERS, current=[topic([4, 5, 6], [1, 2, 6])], canary=RULE).drain([1])
    [cause] = [it for it in plan.causes if it.code == "RACKS_NARROW"]
    assert "isolate it first" in cause.advice


def test_an_assumed_min_isr_is_not_stated_as_a_fact():
    def message(**options):
        cluster = load(BROKERS, current=[topic([4, 5, 6], **{"min.insync.replicas": "2"})], **options)
        [finding] = [it for it in cluster.place([Topic("new", 1, 1)]).findings if it.code == "CANNOT_TAKE_WRITES"]
        return finding.message

    assert "is 2 for most topics, and so presumably for this one, but" in message()
    assert "is 2 but" in message(min_insync_replicas=2)
