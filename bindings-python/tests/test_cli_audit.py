"""`podstripe audit`, `preflight` and `blast-radius`: words, numbers and exit codes."""

import json
import re
from collections.abc import Sequence
from pathlib import Path

import pytest
from test_cli import CANARY, FLEET, FLEET_PODS, KAFKA, KIP, MAIN_JOB, podstripe
from test_cli_errors import assert_one_line
from test_cli_terminal import on_terminal, plain

import podstripe as library

DESCRIBE, BROKERS = KAFKA / "describe.txt", KAFKA / "list-endpoints.txt"
AILING = ("audit", "--brokers", KAFKA / "list-endpoints-fenced.txt", "--current", KAFKA / "describe-under-min-isr.txt")
PLANNED = ("--topic", "orders", "--partitions", 20, "--replication-factor", 3)
FLEET_PLAN = ("--topic", "orders", "--partitions", 200, "--replication-factor", 3, "--seed", 42, "--reassignment-json")


@pytest.fixture(scope="module")
def placed() -> str:
    return podstripe(*MAIN_JOB, "--reassignment-json").out


@pytest.fixture(scope="module")
def fleet() -> str:
    return podstripe("place", "--brokers", FLEET, *FLEET_PLAN).out


@pytest.mark.parametrize("name", ["audit", "preflight", "blast-radius"])
def test_help_fits_a_terminal(name: str) -> None:
    ended = podstripe(name, "--help")
    assert ended.code == 0 and "Examples:\n" in ended.out
    assert all(len(line) <= 80 for line in ended.out.splitlines())
    assert f"\n  {name} " in podstripe("--help").out


class TestAudit:
    JOB = ("audit", "--brokers", KIP, "--current", "-", *CANARY)

    def test_a_nearly_full_log_directory(self, placed: str, tmp_path: Path) -> None:
        free = {"/a": 5, "/b": 80}
        dirs = [{"logDir": path, "totalBytes": 100, "usableBytes": free[path], "logs": []} for path in free]
        (tmp_path / "dirs.json").write_text(json.dumps([{"broker": 1, "logDirs": dirs}]))
        ended = podstripe(*self.JOB, "--log-dirs", tmp_path / "dirs.json", stdin=placed)
        assert ended.code == 1 and "/a is 95% full while /b is 20% full" in " ".join(ended.out.split())
        for percent, code in ((94, 1), (95, 0)):
            limited = (*self.JOB, "--log-dirs", tmp_path / "dirs.json", "--max-disk-percent", percent)
            assert podstripe(*limited, stdin=placed).code == code

    def test_a_cluster_that_is_fine(self, placed: str) -> None:
        ended = podstripe(*self.JOB, stdin=placed)
        assert (ended.code, ended.err) == (0, "")
        assert ended.out.startswith("fine: 20 partitions on 6 brokers\n\n  availability    not checked: needs topics ")
        assert "\n  isolation       holds: the 3 brokers in isolated pods host only 2 of 20 partitions\n" in ended.out
        assert re.search(r"^  canary +4 +2 +\d$", ended.out, re.M)

    def test_what_is_wrong(self) -> None:
        ended = podstripe(*AILING)
        assert (ended.code, ended.err) == (1, "")
        assert ended.out.startswith(
            "findings: 2 problems that cause 6 errors and 3 warnings "
            "(worst: brokers 5, 4, 3 are fenced: 3 partitions are offline and 2...)\n"
        )
        assert "\nx availability    3 of 5 partitions are offline and 2 more under-replicated\n" in ended.out
        assert "\n  x error    OFFLINE_PARTITION          orders-0: " in ended.out
        assert "\n  a          3         3        0  fenced\n" in ended.out

    def test_a_rule_that_does_not_hold(self) -> None:
        ended = podstripe("audit", "--brokers", KIP, "--current", DESCRIBE, *CANARY[:3], 4)
        assert ended.code == 1
        assert "\nx isolation       broken: replicas are in the wrong pod for 6 of 10 partitions\n" in ended.out
        assert ended.out.count("CANARY_OUTSIDE_POD") == 2 and ended.out.count("ORDINARY_INSIDE_POD") == 4

    def test_json_is_the_library_s(self, placed: str) -> None:
        brokers = library.read_brokers(KIP.read_text()).brokers
        audited = library.audit(brokers, placed, canary=library.Canary("canary", 10), min_insync_replicas=4)
        ended = podstripe(*self.JOB, "--min-insync-replicas", 4, "--json", stdin=placed)
        # More than the three replicas that there are.
        assert (ended.code, ended.out) == (1, audited.to_json() + "\n")

    def test_options_change_what_is_found(self, placed: str) -> None:
        assert "REPLICATION_FACTOR" in podstripe(*self.JOB, "--replication-factor", 2, stdin=placed).out
        assert "RACKS_NARROW" in (narrow := podstripe("audit", *self.narrow(), stdin=self.PLAN).out), narrow
        assert "RACKS_NARROW" not in podstripe("audit", *self.narrow(), "--disable-rack-aware", stdin=self.PLAN).out

    PLAN = '{"version": 1, "partitions": [{"topic": "t", "partition": 0, "replicas": [0, 3]}]}'

    def narrow(self) -> tuple[object, ...]:
        return ("--brokers", BROKERS, "--current", "-")


class TestPreflight:
    JOB = ("preflight", "--brokers", KIP, *CANARY, *PLANNED, "--without-internal-topics")

    def test_the_report(self) -> None:
        ended = podstripe(*self.JOB)
        assert (ended.code, ended.err) == (1, "")
        assert ended.out.startswith(
            "findings: 1 problem that causes 2 warnings "
            "(the non-canary part of the cluster has 3 brokers, RF 3: if one of them...)\n"
        )
        assert "\n  canary        3  50       3         3      1  has a rule\n" in ended.out
        assert "\n       3  canary         3         3      1      0  + fits\n" in ended.out
        assert "  canary  all fenced         x fails     " in ended.out
        assert "  canary  all shutting down  ! spills    " in ended.out
        assert "\n  orders          20         2  10        10\n" in ended.out
        assert "\n  canary        3           2         6              2\n" in ended.out
        assert "  most even     interval 2, or 3 brokers in the pod\n" in ended.out

    def test_a_pod_that_is_too_small(self) -> None:
        ended = podstripe("preflight", "--brokers", KIP, *CANARY, "--replication-factor", "3,4")
        assert ended.code == 1
        assert "x error    POD_TOO_SMALL" in ended.out
        assert (
            "       4  canary         3         3      1         x fails for topics with 10 partitions or more\n"
            in ended.out
        )

    def test_without_rules_there_is_little_to_say(self) -> None:
        ended = podstripe("preflight", "--brokers", KIP)
        assert (ended.code, ended.out.splitlines()[0]) == (0, "fine: topics can be created on 6 brokers without a rule")
        # The load is mentioned only as a skipped check.
        assert "exposure" not in ended.out and "load" not in ended.out.replace("the load on pods", "", 1)

    def test_topics_as_they_stand(self) -> None:
        ended = podstripe("preflight", "--brokers", KIP, *CANARY[:3], 2, "--current", DESCRIBE)
        assert "\n  pay-ments.v1                  4         2  50        50\n" in ended.out
        assert "\n  __consumer_offsets           50        25  50        50  internal\n" in ended.out

    def test_json_is_the_library_s(self) -> None:
        looked = library.preflight(
            library.read_brokers(KIP.read_text()).brokers,
            canary=library.Canary("canary", 10),
            topics=[library.Topic("orders", 20, 3)],
            internal_topics=False,
        )
        assert podstripe(*self.JOB, "--json").out == looked.to_json() + "\n"


@pytest.mark.parametrize(("fail_on", "code"), [("error", 0), ("warning", 1), ("never", 0)])
def test_the_exit_code_follows_the_severity_that_is_chosen(fail_on: str, code: int) -> None:
    # Mixed replication factors are a warning; there is no error.
    rows = [{"topic": "t", "partition": at, "replicas": [1, 2][: at % 2 + 1]} for at in range(60)]
    current = json.dumps({"version": 1, "partitions": rows})
    job = ("audit", "--brokers", KIP, "--current", "-", "--fail-on", fail_on)
    assert podstripe(*job, stdin=current).code == code


def test_an_empty_listing_is_accepted_when_it_is_said_to_be_one() -> None:
    """A filter such as --unavailable-partitions prints nothing on a healthy cluster."""
    job = ("audit", "--brokers", KIP, "--current", "-")
    refused = podstripe(*job, stdin="")
    assert (refused.code, refused.err) == (
        2,
        "podstripe: standard input: the input is empty (pass --allow-empty to allow this)\n",
    )
    accepted = podstripe(*job, "--allow-empty", stdin="")
    assert (accepted.code, accepted.out.splitlines()[0]) == (0, "fine: 0 partitions on 6 brokers")
    assert "no partitions matched, so nothing was checked" in accepted.out


class TestBlastRadius:
    JOB = ("blast-radius", "--brokers", KIP, "--current", "-", "--pod", "canary", "--min-insync-replicas", 2)

    def test_the_numbers_come_first(self, placed: str) -> None:
        ended = podstripe(*self.JOB, stdin=placed)
        assert (ended.code, ended.err) == (0, "")
        first, *lines = ended.out.splitlines()
        assert first == (
            "pod canary can affect 2 of 20 partitions (10%): leader of 2; 2 offline and 2 below min ISR if it fails"
            ", assuming that all replicas are in sync"
        )
        assert "  indirectly  group and transaction coordinators unknown" in lines
        assert "  quorum      not checked: needs the ids of its voters" in lines
        assert "3 brokers: 4,5,6" in lines
        assert re.search(r"^  partitions currently led +2  20   10$", ended.out, re.M)
        assert re.search(r"^  partitions as preferred leader +2  20   10$", ended.out, re.M)
        assert "\n  stable        3      18  90   18  90       18  90             18       0 " in ended.out
        assert "\n         2        10  50              0  + 10.0 / 10.0\n" in ended.out

    @pytest.mark.parametrize(
        ("options", "sentence"),
        [
            (("--rack", "a", "--brokers", BROKERS), "rack a can affect 10 of 10 partitions (100%): leader of 4; "),
            (("--broker-list", "5,4"), "brokers 4,5 can affect 5 of 10 partitions (50%): leader of 2; "),
            (("--broker-list", 4), "broker 4 can affect 5 of 10 partitions (50%): leader of 1; "),
            (("--brokers", BROKERS), "10 partitions: one rack can affect up to 100%"),
        ],
    )
    def test_sets(self, options: Sequence[object], sentence: str) -> None:
        ended = podstripe("blast-radius", "--current", DESCRIBE, *options)
        assert (ended.code, ended.err) == (0, "")
        assert ended.out.startswith(sentence)

    def test_coordinators_of_groups(self) -> None:
        leaders = (1, 2, 6, 5, 1, 4)
        rows = [{"topic": "__consumer_offsets", "partition": at, "replicas": [id]} for at, id in enumerate(leaders)]
        current = json.dumps({"version": 1, "partitions": rows})
        ended = podstripe(*self.JOB, "--group", "f-re", "--group", "billing", stdin=current)
        assert (ended.code, ended.err) == (0, "")
        assert re.search(r"^  f-re +2 +6  canary$", ended.out, re.M)
        assert re.search(r"^  billing +1 +2  stable$", ended.out, re.M)

    def test_groups_need_their_topic(self, placed: str) -> None:
        ended = podstripe(*self.JOB, "--group", "f-re", stdin=placed)
        assert (ended.code, ended.out) == (2, "")
        assert "the input lacks __consumer_offsets" in ended.err and ended.err.endswith("(--group)\n")

    def test_bytes(self) -> None:
        job = ("blast-radius", "--current", DESCRIBE, "--broker-list", "4,5", "--log-dirs", KAFKA / "log-dirs.txt")
        assert re.search(r"bytes hosted +1877594 +of 5633301 bytes\n", podstripe(*job).out)

    def test_brokers_without_a_pod_are_named(self, fleet: str) -> None:
        ended = podstripe("blast-radius", "--brokers", FLEET, "--pods", FLEET_PODS, "--current", "-", stdin=fleet)
        assert "! without a pod  broker 30, so eligible for the partitions of every pod\n" in ended.out
        assert "\n  without a pod: 1 broker: 30\n" in ended.out

    def test_json_is_the_library_s(self, placed: str) -> None:
        answer = library.blast_radius(
            placed,
            brokers=library.read_brokers(KIP.read_text()).brokers,
            pod="canary",
            min_insync_replicas=2,
            what_if={"intervals": [10], "pod_sizes": [3]},
        )
        ended = podstripe(*self.JOB, "--intervals", 10, "--pod-sizes", 3, "--json", stdin=placed)
        assert (ended.code, ended.out) == (0, answer.to_json() + "\n")
        assert json.loads(ended.out)["whatIf"][0]["podSize"] == 3


class TestOnATerminal:
    def test_colours_and_shapes(self) -> None:
        shown = on_terminal(*AILING, columns=100, code=1)
        assert "\x1b[1;31mfindings: 2 problems" in shown and "✖ error" in shown
        assert "\x1b[1;31m3 of 5 partitions are offline" in shown

    @pytest.mark.parametrize("columns", [100, 160])
    def test_everything_fits(self, columns: int, fleet: str, tmp_path: Path, monkeypatch) -> None:
        # A remedy repeats the inputs, and a path cannot wrap.
        monkeypatch.chdir(tmp_path)
        plan = Path("plan.json")
        plan.write_text(fleet)
        cluster = ("--brokers", FLEET, "--pods", FLEET_PODS, *CANARY)
        jobs = [
            ("blast-radius", *cluster, "--current", plan, "--pod", "canary"),
            ("preflight", *cluster, "--current", plan),
            ("audit", *cluster, "--current", plan),
        ]
        for job in jobs:
            rows = plain(on_terminal(*job, columns=columns, code=int(job[0] != "blast-radius"))).splitlines()
            assert max(map(len, rows)) <= columns, (job[0], max(rows, key=len))

    def test_sizes_that_have_no_room_are_counted(self, fleet: str, tmp_path: Path) -> None:
        plan = tmp_path / "plan.json"
        plan.write_text(fleet)
        job = ("blast-radius", "--brokers", FLEET, "--current", plan, "--all")
        assert "hidden columns: pod of 15, " in plain(on_terminal(*job, columns=100))
        assert "hidden columns" not in plain(on_terminal(*job, columns=200))


BAD = {
    "no brokers to audit": (("audit", "--current", DESCRIBE), "Missing option '--brokers'"),
    "nothing to audit": (("audit", "--brokers", BROKERS), "Missing option '--current'"),
    "another text": (
        ("audit", "--brokers", BROKERS, "--current", BROKERS),
        "list-endpoints.txt: the input contains brokers",
    ),
    "a minimum of nought": (
        ("audit", "--brokers", BROKERS, "--current", DESCRIBE, "--min-insync-replicas", 0),
        "got 0 (--min-insync-replicas)",
    ),
    "a topic without partitions": (
        ("preflight", "--brokers", KIP, "--topic", "t"),
        "number of partitions (--partitions)",
    ),
    "partitions of no topic": (("preflight", "--brokers", KIP, "--partitions", 3), "--partitions needs --topic"),
    "two factors of a topic": (
        ("preflight", "--brokers", KIP, *PLANNED[:4], "--replication-factor", "2,3"),
        "--replication-factor: expected one number with --topic",
    ),
    "a factor of nought": (
        ("preflight", "--brokers", KIP, "--replication-factor", "3,0"),
        "from 1 to 32767, got 0 (--replication-factor)",
    ),
    "no set": (("blast-radius", "--current", DESCRIBE), "expected --broker-list, or --brokers to report on each pod"),
    "two sets": (
        ("blast-radius", "--current", DESCRIBE, "--pod", "a", "--rack", "b"),
        "--pod and --rack cannot be used together",
    ),
    "a pod without brokers": (("blast-radius", "--current", DESCRIBE, "--pod", "a"), "--pod needs --brokers"),
    "a picture without brokers": (
        ("blast-radius", "--current", DESCRIBE, "--broker-list", 1, "--plot", "x.svg"),
        "--plot needs --brokers",
    ),
    "another pod": (
        ("blast-radius", "--current", DESCRIBE, "--brokers", KIP, "--pod", "canry"),
        'did you mean "canary"? (--pod)',
    ),
    "a strange broker": (
        ("blast-radius", "--current", DESCRIBE, "--brokers", BROKERS, "--broker-list", 77),
        "broker 77 is not registered, and has no replica (--broker-list)",
    ),
    "no list": (
        ("blast-radius", "--current", DESCRIBE, "--brokers", BROKERS, "--pod-sizes", "3,,4"),
        "expected an integer, got ''",
    ),
    "a pod of more than all": (
        ("blast-radius", "--current", DESCRIBE, "--brokers", BROKERS, "--pod-sizes", "3,7"),
        "from 1 to 6, got 7 (--pod-sizes)",
    ),
}


@pytest.mark.parametrize(("arguments", "message"), BAD.values(), ids=BAD)
def test_bad_input(arguments: tuple[object, ...], message: str) -> None:
    ended = podstripe(*arguments)
    assert_one_line(ended.code, ended.out, ended.err)
    assert message in ended.err
