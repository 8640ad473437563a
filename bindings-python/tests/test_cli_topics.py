"""The options of `place` for topics files and `--balance`."""

import json

import pytest
from test_balance import brokers_in, snapshot
from test_cli import podstripe

from podstripe import load, topics_in

TOPIC = ("--topic", "t", "--partitions", 1, "--replication-factor", 3)


@pytest.fixture
def place(tmp_path):
    (tmp_path / "cluster.json").write_text(snapshot(brokers_in("abcabc"), {"orders": [([1, 2, 3], 5)]}))
    return lambda *options, **more: podstripe("place", "--snapshot", tmp_path / "cluster.json", *options, **more)


@pytest.fixture
def folder(tmp_path):
    for name, text in {
        "orders.yaml": "name: orders\npartitions: 3\n",
        "team/new.json": '[{"name": "new", "configs": {"retention.ms": 5}}]',
        ".github/job.yml": "jobs: {}\n",
        "README.md": "Our topics.\n",
    }.items():
        (tmp_path / "topics" / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / "topics" / name).write_text(text)
    return tmp_path / "topics"


def test_a_folder_of_files_is_planned_with_defaults(place, folder, tmp_path):
    options = ("--topics-file", folder, "--partitions", 2, "--replication-factor", 3)
    ended = place(*options, "--balance", "--save", tmp_path / "plan.json")
    assert ended.code == 0 and "topics: 1 to create, 1 to grow\n" in ended.out
    assert "info KEYS_MOVE" in ended.out and "on the least loaded brokers" in ended.out
    assert json.loads((tmp_path / "plan.json").read_text())["topicConfigs"] == {"new": {"retention.ms": "5"}}
    refused = place(*options, "--reassignment-json")
    assert (refused.code, refused.out) == (1, "") and "configs" in refused.err and "--allow-errors" in refused.err
    allowed = place(*options, "--reassignment-json", "--allow-errors")
    assert (allowed.code, len(json.loads(allowed.out)["partitions"])) == (0, 4)
    assert "the files change 2" in place(*options, "--replica-assignment").err


@pytest.mark.parametrize("pattern", ["catalog.yaml", "docs", "docs/catalog.yaml", "cat*.yaml", "topics/docs/"])
def test_a_file_that_only_a_person_can_judge_is_ignored_by_name(place, folder, pattern):
    (folder / "docs").mkdir()
    (folder / "docs/catalog.yaml").write_text("- {name: payments, tier: gold}\n")
    options = ("--topics-file", folder, "--partitions", 2, "--replication-factor", 3, "--json")
    for others in ((), ("--ignore-file", "log.yaml"), ("--ignore-file", ""), ("--ignore-file", "topics")):
        ended = place(*options, *others)
        assert ended.code == 2 and "ignore the file (--ignore-file)" in ended.err
    placed = json.loads(place(*options, "--ignore-file", pattern).out)
    assert [it["name"] for it in placed["topics"]] == ["orders", "new"]
    assert any("docs/catalog.yaml" in it["message"] for it in placed["notes"])


def test_a_file_that_is_named_by_itself_is_never_ignored(place, folder):
    options = ("--topics-file", folder, "--ignore-file", "team", "--partitions", 2, "--replication-factor", 3, "--json")
    for more, expected in (((), ["orders"]), (("--topics-file", folder / "team/new.json"), ["orders", "new"])):
        assert [it["name"] for it in json.loads(place(*options, *more).out)["topics"]] == expected


def test_an_ignored_file_is_not_read_and_may_be_part_of_a_kustomization(folder):
    (folder / "dump.json").write_bytes(b"\xff\x00")
    (folder / "kustomization.yaml").write_text("resources: [orders.yaml, team/new.json, dump.json]\n")
    topics = topics_in(folder, ignore="dump.json")
    placed = load("1,2,3").place(topics, default_partitions=1, default_replication_factor=1, rack_aware=False)
    assert list(placed.topics) == ["orders", "new"]


def test_errors_name_the_file_or_the_option(place, folder):
    assert place("--topics-file", folder).err.endswith("give a default (--partitions)\n")
    assert "cannot be used together" in place("--topics-file", folder, "--topic", "t").err
    assert "also an input" in place("--topics-file", folder / "orders.yaml", "--save", folder / "orders.yaml").err
    (folder / "zero.yaml").write_text("name: zero\npartitions: 0\n")
    ended = place("--topics-file", folder)
    assert ended.code == 2 and ended.err.startswith(
        f"podstripe: {folder / 'zero.yaml'}: partitions: topic zero: expected"
    )


def test_balance_is_a_setting_that_an_option_overrides(place, tmp_path):
    (tmp_path / "podstripe.toml").write_text("balance = true\n")
    settings = {"PODSTRIPE_CONFIG": str(tmp_path / "podstripe.toml")}
    results = [json.loads(place(*TOPIC, "--json", *flag, **settings).out) for flag in ([], ["--no-balance"])]
    assert [it["algorithm"] for it in results] == ["balanced", "striped"]
    ended = podstripe("explain", "--snapshot", tmp_path / "cluster.json", *TOPIC, **settings)
    assert ended.code == 2 and "--no-balance" in ended.err


def test_brokers_can_be_chosen_and_excluded(place):
    out = place(*TOPIC, "--broker-list", "1,2,3,4", "--exclude-brokers", 1, "--replica-assignment").out
    assert sorted(out.strip().split(":")) == ["2", "3", "4"]


def test_nothing_in_a_folder_is_left_out_without_a_word(place, folder, tmp_path):
    (tmp_path / "shared").mkdir()
    (tmp_path / "shared/linked.yaml").write_text("name: linked\n")
    (folder / "shared").symlink_to(tmp_path / "shared")
    (folder / "team/loop").symlink_to(folder)
    (folder / "next.yaml.j2").write_text("name: next\n")
    result = json.loads(place("--topics-file", folder, "--partitions", 1, "--replication-factor", 3, "--json").out)
    assert [it["name"] for it in result["topics"]] == ["orders", "linked", "new"]
    skipped = next(it["message"] for it in result["notes"] if it["code"] == "LINES_SKIPPED")
    assert skipped.endswith(", ".join(str(folder / name) for name in (".github", "README.md", "next.yaml.j2")))


@pytest.mark.parametrize(
    ("topic", "failing"),
    [
        ("partitions: 1", []),
        ("partitions: 2", ["difference"]),
        ("replicas: 2", ["difference", "warning"]),
        ("min.insync.replicas: 2", ["difference", "warning"]),
        ("retention.ms: 5", ["difference", "warning"]),
    ],
    ids=["equal", "growth", "factor", "config", "unknown config"],
)
def test_a_difference_is_a_warning_but_a_growth_fails_only_with_the_option(topic, failing, place):
    def code(*options):
        return place("--topics-file", "-", *options, stdin=f"- {{name: orders, {topic}}}".encode()).code

    assert [it for it in ("never", "error", "difference", "warning") if code("--fail-on", it)] == failing
    assert code() == int("warning" in failing)


def test_a_missing_topic_is_a_difference_unless_its_plan_is_saved(place, tmp_path):
    options, text = ("--topics-file", "-", "--fail-on", "difference"), "- {name: new, partitions: 1, replicas: 3}"
    ended = place(*options, stdin=text)
    assert (ended.code, ended.err) == (1, "podstripe: the cluster differs from the files\n")
    assert place(*options, "--save", tmp_path / "plan.json", stdin=text).code == 0


def test_a_difference_comes_with_its_command(place, tmp_path):
    (tmp_path / "t.yaml").write_text("- {name: orders, replicas: 2, min.insync.replicas: '1,$(x)'}")
    commands = [
        "kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type topics --entity-name=orders "
        "--add-config 'min.insync.replicas=[1,$(x)]'",
        "podstripe change-replication-factor --bootstrap-server HOST:PORT --disable-rack-aware --topic=orders "
        "--replication-factor 2 --save replicas-2.json",
        "podstripe apply replicas-2.json --bootstrap-server HOST:PORT --disable-rack-aware",
    ]
    options = ("--topics-file", tmp_path / "t.yaml", "--disable-rack-aware")
    assert "".join(f"  {it}\n" for it in commands) in place(*options).out
    assert all(it in place(*options, "--json").err for it in commands)


def test_topic_configs_are_defaults_of_new_topics(place, folder):
    configs = ("--topic-config", "retention.ms=9", "--topic-config", "x=1", "--json")
    files = json.loads(place("--topics-file", folder, *TOPIC[2:], *configs).out)
    assert [it.get("configs") for it in files["topics"]] == [None, {"retention.ms": "5", "x": "1"}]
    assert json.loads(place(*TOPIC, *configs).out)["topics"][0]["configs"] == {"retention.ms": "9", "x": "1"}
    assert "only to new topics" in place("--topic", "orders", "--total-partitions", 2, *configs).err


def test_the_count_of_an_existing_topic_asks_for_the_total(place):
    assert place("--topic", "orders", "--partitions", 9).err.endswith("give their new total (--total-partitions)\n")


def test_many_topics_of_one_shape_share_a_row(place):
    topics = json.dumps([{"name": f"t{at}", "partitions": 1 + (at == 99), "replicas": 3} for at in range(100)])
    out = place("--topics-file", "-", stdin=topics.encode()).out
    assert "t0, t1, t2 and 96 more" in out and "t99" in out and "t50" not in out
