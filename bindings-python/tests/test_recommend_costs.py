"""`recommend` lets no small benefit buy a large cost, and its findings agree with an audit of its result."""

import random

import pytest
from uneven_clusters import generate

AUDITED = {"DIRECTORY_NEARLY_FULL", "LEADER_SKEW", "POD_IDLE", "REPLICA_SKEW"}
# In 166, the estimate of the first choice is too low.
QUICK = {0, 1, 2, 3, 106, 166}


def uneven(seed):
    """Returns a cluster of 6 to 60 brokers. Low seeds give small ones."""
    rng = random.Random(seed)
    count, racks = rng.randint(6, 16 if seed < 100 else 60), rng.choice([2, 3, 3, 3, 4])
    sizes = [2] * min(racks, count // 2)
    weights = [rng.uniform(1, 3) for _ in sizes]
    for rack in rng.choices(range(len(sizes)), weights, k=count - sum(sizes)):
        sizes[rack] += 1
    return generate(seed, sizes, 24, rng.uniform(0.1, 0.8), mixed=rng.random() < 0.5)


def codes(result):
    return {finding.code: finding.severity for finding in result.findings}


@pytest.mark.parametrize(
    "seed", [pytest.param(seed, marks=() if seed in QUICK else pytest.mark.slow) for seed in range(200)]
)
@pytest.mark.exhaustive
def test_the_first_choice_is_small_and_agrees_with_an_audit(seed):
    cluster = uneven(seed).load()
    count, choices = len(cluster.brokers), cluster.recommend().choices
    # Of the pods with most brokers, which only get worse with their size, a few are enough.
    sizes = range(3, min(count - 2, count // 2 + 3))
    others = [choice for size in sizes for choice in cluster.recommend(pod_size=size).choices[:1]]
    assert bool(choices) == bool(others)
    for best in choices[:1]:
        assert 2 * len(best.pod_brokers) <= count or len(best.pod_brokers) == len(others[0].pod_brokers)
        assert best.drawback is None and all(other.drawback for other in choices[1:])
        adopted = cluster.adopt(best)
        audited = codes(adopted.after(adopted.isolate()).audit())
        for code in ("DISK_SKEW", "DISK_USE_HIGH", "HOT_LEADER", "LARGE_PARTITION", "RACK_DEPENDENCY"):
            audited.pop(code, None)
        # A choice only warns of the disks that an audit calls errors.
        audited = {code: "warning" if code == "DIRECTORY_NEARLY_FULL" else it for code, it in audited.items()}
        assert audited == {code: severity for code, severity in codes(best).items() if code in AUDITED}


def test_a_pod_that_strains_the_other_brokers_has_a_warning():
    cluster = generate(1, (7, 5, 3), 40, 0.25).load()
    best, large = cluster.recommend().choices[0], cluster.recommend(pod_size=11).choices[0]
    assert len(best.pod_brokers) == 4 and "warning" not in codes(best).values()
    assert codes(large)["DISK_GROWTH"] == "warning"
    assert large.fullest_disk_before.percent == "25"
    assert large.peak_load_percent_number == pytest.approx(4 * large.fullest_disk.percent_number, abs=0.5)


def test_a_pod_that_takes_more_from_one_rack_reports_it():
    cluster = generate(1, (3, 3, 3), 40, 0.1)
    cluster.replicas = {key: ids for key, ids in cluster.replicas.items() if key[0] not in ("t0", "t1")}
    cluster.fill_disks_to(0.1)
    even, lopsided = (cluster.load().recommend(pod_size=size).choices[0] for size in (3, 4))
    assert "RACKS_UNBALANCED" not in codes(even) and "RACKS_UNBALANCED" in codes(lopsided)
    assert lopsided.rack_balance.after_percent_number > 1.25 * lopsided.rack_balance.before_percent_number
