"""What `repr`, `print` and a notebook show: it is short for any cluster, and names stay text."""

import dataclasses
import json
import random
import re
from pathlib import Path
from xml.etree import ElementTree

import pytest
from IPython.core.formatters import DisplayFormatter
from IPython.core.interactiveshell import InteractiveShell
from test_tables import listing
from traitlets.config import Config

import podstripe
from podstripe import Broker, Canary, LargeTable, Table, Topic, fleet, kafka, load
from podstripe._answer import Answer, Record

MAX_LINES, MAX_BYTES = 60, 50_000
EXAMPLES = Path(__file__).parents[2] / "examples"
NOTEBOOK = EXAMPLES / "notebook/tour.ipynb"
HOSTILE = "<script>alert(1)</script>$x$\n\x1b[2J"
FORMATTER = DisplayFormatter()


def cluster_of(brokers, topics, partitions, *, rack="zone-{}".format, pod="canary"):
    """Returns a cluster with sizes and disks, a rule that it breaks, and a broker that lags."""
    draw = random.Random(brokers)
    logs = {id: [] for id in range(brokers)}
    listed = []
    for name in (f"a-rather-long-name-of-a-topic-{at}" for at in range(topics)):
        rows = []
        for partition in range(partitions):
            first = draw.randrange(brokers)
            replicas = [(first + step) % brokers for step in range(3)]
            isr = [id for id in replicas if id != 1]
            rows.append({"partition": partition, "leader": isr[0], "replicas": replicas, "isr": isr})
            log = {"partition": f"{name}-{partition}", "size": draw.randrange(10**9), "offsetLag": 0, "isFuture": False}
            for id in replicas:
                logs[id].append(log)
        listed.append({"name": name, "configs": {"min.insync.replicas": "2"}, "partitions": rows})
    used = {id: sum(log["size"] for log in held) for id, held in logs.items()}
    total = 3 * max(used.values())
    dirs = [{"broker": id, "logDirs": [{"logDir": "/d", "error": None, "partitions": logs[id]}]} for id in logs]
    snapshot = {
        "podstripeSnapshot": 2,
        "brokers": [{"id": id, "rack": rack(id % 3)} for id in logs],
        "topics": listed,
        "logDirs": {"version": 1, "brokers": dirs},
        "disks": [{"broker": id, "logDir": "/d", "totalBytes": total, "usableBytes": total - used[id]} for id in logs],
        "groups": [{"id": "readers", "topics": [topic["name"] for topic in listed]}],
    }
    if brokers < 7:
        return load(json.dumps(snapshot))
    size = max(3, brokers // 10)
    pods = {pod: list(range(brokers - size, brokers)), "stable": list(range(brokers - size))}
    return load(json.dumps(snapshot), pods=pods, canary=Canary(pod, 10))


def results_of(cluster):
    """Returns a result of every kind."""
    partitions = min(cluster.summary.partitions, 20_000)
    plan = cluster.isolate() if cluster.rules else cluster.change_replication_factor(2, allow_fewer_replicas=True)
    new = [Topic("wide", partitions, 3), *(Topic(f"new-{at}", 1, 3) for at in range(partitions // 10))]
    placed = cluster.place(new, seed=1)
    snapshot, name = cluster.to_json(), cluster.topics[0].name
    members = [f"member-{at}" for at in range(len(cluster.brokers))]
    rule = Canary("canary", 10)
    return [
        *(cluster, cluster.summary, cluster.brokers, cluster.topics, cluster.partitions, cluster.replicas),
        *(plan, cluster.drain(0), cluster.balance_leaders(), cluster.generate(seed=1), cluster.elect()),
        *(cluster.validate(plan), cluster.impact(plan), cluster.batches(plan), cluster.rollback(plan)),
        *(cluster.diff(cluster.after(plan)), cluster.audit(), cluster.take_down(0), cluster.add_brokers(3)),
        *(cluster.blast_radius(), cluster.blast_radius(0), cluster.rollout(), cluster.preflight()),
        cluster.can_restart(0),
        *(cluster.recommend(), cluster.compare([{"interval": 10, "podSize": 3}]), cluster.find_strays()),
        *(placed, placed.topics, placed.topics["wide"], placed.topics["wide"].flat, placed.findings, placed.load),
        *(cluster.explain(new[0], seed=1), cluster.topic_hashes(), cluster.create_step(placed)),
        *(podstripe.parse(snapshot), podstripe.merge([snapshot]), podstripe.read_brokers(snapshot)),
        podstripe.read_metadata(EXAMPLES / "data/kafka-4.4/kcat.json"),
        podstripe.apply_step(snapshot, 0, plan=cluster.save_plan(plan), throttle="50MB"),
        podstripe.assign_partitions([{"id": it} for it in members], [{"name": name, "partitions": partitions}]),
        podstripe.key_growth(partitions, 2 * partitions, canary=rule),
        podstripe.partition_for(members, partitions, canary=rule, preserve_keys=False),
    ]


def parts_of(value):
    """Yields an object and those that it holds. Of a table, it takes the first and the last row."""
    yield value
    if dataclasses.is_dataclass(value):
        inner = [getattr(value, field.name) for field in dataclasses.fields(value)]
    else:
        inner = [*value[:1], *value[-1:]] if isinstance(value, Table | LargeTable) else []
    for each in inner:
        if isinstance(each, Record | Table) or dataclasses.is_dataclass(each):
            yield from parts_of(each)


def displays_of(value):
    return {"repr": repr(value), "print": str(value), **FORMATTER.format(value)[0]}


def assert_short(value):
    for kind, text in displays_of(value).items():
        lines = text.count("\n") + 1 + len(re.findall("<tr|<p[ >]", text))
        assert lines <= MAX_LINES and len(text.encode()) <= MAX_BYTES, f"{kind} of {type(value).__name__}: {text[:500]}"


def page_of(value):
    return ElementTree.fromstring(value._repr_html_())


def texts_of(value):
    return [element.text for element in page_of(value).iter() if element.text and element.tag != "style"]


@pytest.mark.parametrize(
    ("brokers", "topics", "partitions"),
    [
        (3, 2, 3),
        (24, 300, 10),
        (300, 3, 1000),
        pytest.param(300, 10_000, 20, marks=[pytest.mark.exhaustive, pytest.mark.slow]),
        pytest.param(60, 2, 100_000, marks=[pytest.mark.exhaustive, pytest.mark.slow]),
    ],
)
def test_no_display_floods(brokers, topics, partitions):
    for result in results_of(cluster_of(brokers, topics, partitions)):
        for part in parts_of(result):
            assert_short(part)


def public_dataclasses():
    named = {name: getattr(module, name) for module in (podstripe, fleet, kafka) for name in module.__all__}
    return {name: it for name, it in named.items() if isinstance(it, type) and dataclasses.is_dataclass(it)}


def test_every_public_dataclass_with_a_list_shortens_it():
    lists = re.compile(r"Rows\[|tuple\[|dict\[|Sequence\[|Mapping\[")
    for name, cls in public_dataclasses().items():
        # These two are native, and are in the sample.
        if name not in ("Placement", "TopicPlacement") and any(
            lists.search(str(field.type)) for field in dataclasses.fields(cls)
        ):
            assert cls.__repr__ in (Record.__repr__, Answer.__repr__), name


def test_the_sample_has_every_result():
    # These answer one small question, or need a running cluster. They display as any other `Answer` does.
    others = {"CopyTime", "FollowerStart", "HashAnswer"}
    others |= {"DeployStep", "LeaseStep", "ProbeStep", "ProbeVerdict", "PublishStep"}
    sampled = {type(result).__name__ for result in results_of(cluster_of(9, 2, 3))}
    assert {name for name, cls in public_dataclasses().items() if issubclass(cls, Answer)} - sampled == others


def test_names_stay_text():
    cluster = cluster_of(9, 2, 10, rack=(HOSTILE + "{}").format, pod=HOSTILE)
    for result in [cluster, cluster.isolate(), cluster.place(Topic("t", 10, 3)), cluster.brokers, cluster.replicas]:
        assert not [it for it in page_of(result).iter() if it.tag.endswith("script")]
        assert "<script>" in "".join(page_of(result).itertext())
        assert "\x1b" not in repr(result) + str(result) + result._repr_html_()


def test_a_long_table_shows_its_size_its_ends_and_its_main_columns():
    replicas = load([Broker(1, "a")], current=listing([[1]] * 1234)).replicas
    lines = repr(replicas).splitlines()
    assert lines[:3] == [
        "replicas: 1,234 rows",
        "topic  partition  broker  rack  is_preferred  bytes  write_rate",
        "t              0       1  a     True           None        None",
    ]
    assert [line.split()[1] for line in lines[-6:-1]] == ["1229", "1230", "1231", "1232", "1233"]
    assert lines[7] == "..." and lines[-1] == "other columns: pod, is_leader, in_sync, log_dir"


def test_an_empty_table_names_its_columns():
    columns = "code, severity, message, topic, partition, brokers, cause, pod, topics"
    assert repr(load([Broker(1)]).notes) == f"notes: 0 rows\ncolumns: {columns}"


def test_a_cluster_shows_its_health_and_each_broker():
    cluster = cluster_of(9, 2, 10).take_down(4)
    texts = texts_of(cluster)
    assert cluster.audit().overview.headline in texts
    assert {"Disk use", "zone-0", "pod canary", "down"} <= set(texts)
    hints = [text for text in texts if re.match(r"broker \d: (\d+%|unknown)", text)]
    assert len(hints) == 9 and any(hint.startswith("broker 4: unknown") for hint in hints)


def test_of_many_brokers_only_the_highest_is_named():
    audit = cluster_of(100, 3, 200).audit()
    assert len([text for text in texts_of(audit) if re.search(rf"broker {audit.fullest_disk.broker}: 33%", text)]) == 1


def test_a_cluster_without_topics_says_that_its_health_is_not_checked():
    texts = texts_of(load([Broker(1, "a")]))
    assert "1 broker, topics unknown" in texts and "not checked: " in texts


def test_a_plan_shows_its_summary_and_the_brokers_before_and_after():
    plan = cluster_of(9, 2, 10).drain(0)
    texts = texts_of(plan)
    assert {plan.overview.headline, "Disk use before", "Disk use after", "zone-0"} <= set(texts)
    assert f"broker 0: {plan.disks[0].percent_before_number:.0f}% → 0%" in texts


def test_a_plan_without_sizes_counts_replicas_or_leaders():
    cluster = load([Broker(id, None) for id in (1, 2, 3)], current=listing([[1, 2], [1, 2]]))
    assert {"Replicas after", "broker 3: 0 → 2"} <= set(texts_of(cluster.drain(1)))
    assert {"Preferred leaders after", "broker 1: 2 → 1"} <= set(texts_of(cluster.balance_leaders()))


def test_a_placement_shows_its_diagram():
    placed = cluster_of(9, 2, 10).place(Topic("t", 10, 3), seed=1)
    leader = placed.topics["t"].replicas[9][0]
    assert {f"partition 9: broker {leader} leads", "leader, isolated partition"} <= set(texts_of(placed))


def test_the_example_notebook_runs(monkeypatch, tmp_path):
    monkeypatch.chdir(NOTEBOOK.parent)
    shell = InteractiveShell(ipython_dir=str(tmp_path), config=Config({"HistoryManager": {"enabled": False}}))
    cells = [it for it in json.loads(NOTEBOOK.read_bytes())["cells"] if it["cell_type"] == "code"]
    for cell in cells:
        executed = shell.run_cell("".join(cell["source"]))
        executed.raise_error()
        assert "text/html" in displays_of(executed.result)
        assert_short(executed.result)
    names = shell.user_ns
    assert names["plan"].verdict == names["isolation"].verdict == "fine"
    assert names["isolated"].audit().isolation.holds
