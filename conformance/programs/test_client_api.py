"""The checker `client-api` finds each injected bug, and passes the same run without it."""
import json
import re
from pathlib import Path

import pytest
from conftest import ROOT, Cli

CLIENTS = ROOT / "examples/clients"


def invoke(action: str, argument: str, at: str = "3s") -> str:
    return f'[[fault]]\nat = "{at}"\ninvoke = {{ action = "{action}", argument = "{argument}" }}\n'


RESTART = invoke("stop-program", "driver-1")
RETRIES = "".join(invoke("fail-requests", f"Produce {effect}")
                  for effect in ["drop=connection", "error=NOT_ENOUGH_REPLICAS", "drop=request", "hold=1s"])
# Each setting is a role, its faults, and values for --set.
PRODUCER = ("producer", RETRIES + invoke("stop-program", "driver", "6s"))
CONSUMER = ("consumer", RESTART, "program.0.env.COMMIT=sync")
AUTO_COMMIT = ("consumer", invoke("stop-program", "driver-1", "6s"), "length=12s")
COPIER = ("copier", RESTART)
ABORTED_INPUT = ("consumer", "", "workload.0.properties/transactional.id=input", "workload.0.abort_every=2")

BUGS = {
    "acks-unsent": (PRODUCER, "lost: .* does not have it"),
    "wrong-offset": (PRODUCER, "lost: .* at offset 999"),
    "forgets": (PRODUCER, "flush: "),
    "no-idempotence": (PRODUCER, "duplicate: "),
    "overtakes": ((*PRODUCER, "expect.0.ignore=flush"), "order: "),
    "no-retries": (PRODUCER, "send-error: "),
    "gives-up": (PRODUCER, "fatal-error: "),
    "hangs": (("producer", ""), "progress: .* no result"),
    "repeats": (CONSUMER, "rewind: .* without a rebalance"),
    "skips": (CONSUMER, "skip: .* without a rebalance"),
    "starts-over": (CONSUMER, "rewind: .* after a rebalance"),
    "starts-at-end": (CONSUMER, "skip: .* after a rebalance"),
    "commits-behind": (AUTO_COMMIT, "handover: .* again after a graceful rebalance"),
    "fakes-commit": (CONSUMER, "commit: "),
    "stalls": (("consumer", ""), "progress: .* has not been given"),
    "reads-open": (ABORTED_INPUT, "read: .* not committed"),
    "commit-aborts": (COPIER, "transaction: .* is aborted"),
    "abort-commits": (("copier", "", "length=30s"), "transaction: .* is committed, but"),
    "drops-offsets": (COPIER, "transaction: .* two committed copies"),
}
ALLOWED = {
    "retries": PRODUCER,
    "a restart": CONSUMER,
    "a restart with auto-commit": AUTO_COMMIT,
    "a copier's restart": COPIER,
    "aborted input": ABORTED_INPUT,
    "seeks": (*CONSUMER, "program.0.env.EXTRA=seek"),
    "a new group starts at the end": (*CONSUMER, "program.0.env.RESET=latest"),
    "an error that is not retriable": ("producer", invoke("fail-requests", "Produce error=INVALID_RECORD")),
    "a batch that is too large": ("producer", "", "topic.0.properties/max.message.bytes=2000"),
}


@pytest.fixture
def run(cli: Cli, tmp_path: Path):
    """Runs a standard scenario without anything random, and returns the JSON result."""

    def run_one(bug: str, role: str, faults: str, *settings: str, code: int):
        text = (CLIENTS / f"{role}.toml").read_text().partition("[faults]")[0]
        text = text.replace("server.properties", str(CLIENTS / "server.properties"))
        (tmp_path / "case.toml").write_text(text + faults)
        command = ["python3", str(CLIENTS / "python/driver.py"), "faulty_library"]
        settings = ("length=8s", "program.0.copies=1", "expect.0.recovery=20s", f"program.0.env.BUG={bug}",
                    f"program.0.command={json.dumps(command)}", f"program.0.env.PYTHONPATH={Path(__file__).parent}",
                    *settings)
        result = cli("run", "case.toml", "--allow-programs", "--format=json", "--keep=error",
                     *(f"--set={each}" for each in settings), code=code)
        return json.loads(result.stdout)

    return run_one


@pytest.mark.parametrize("bug", BUGS)
def test_finds_an_injected_bug(run, bug: str) -> None:
    setting, message = BUGS[bug]
    assert re.match(message, run(bug, *setting, code=1)["violations"][0]["message"])


@pytest.mark.parametrize("case", ALLOWED)
def test_passes_a_correct_library(run, case: str) -> None:
    assert "consumed records checked" in json.dumps(run("none", *ALLOWED[case], code=0))


def test_a_send_may_fail_after_its_timeout(run) -> None:
    late_error = invoke("fail-requests", "Produce error=NOT_ENOUGH_REPLICAS delay=2s")
    run("no-retries", "producer", late_error, "expect.0.timeout=1s", code=0)
    run("no-retries", "producer", late_error, "expect.0.timeout=4s", code=1)


def test_records_may_repeat_after_a_failed_commit_or_a_kill(run) -> None:
    role, stop, length = AUTO_COMMIT
    run("none", role, invoke("fail-requests", "OffsetCommit error=UNKNOWN_MEMBER_ID for=2s", "5s") + stop, length, code=0)
    run("none", role, '[[fault]]\nat = "6s"\nrestart.node = "driver-1"\n', length, code=0)


def test_ignores_only_the_named_check(run) -> None:
    run("repeats", *CONSUMER, "expect.0.ignore=rewind", code=0)
    run("repeats", *CONSUMER, "expect.0.ignore=skip", code=1)


def test_a_malformed_report_gives_no_verdict(run) -> None:
    assert "is malformed" in json.dumps(run("garbles", *PRODUCER, code=2))


def test_a_slow_consumer_gives_no_verdict(run) -> None:
    assert "still catching up" in json.dumps(run("slow", "consumer", "", code=2))


def test_deleted_records_give_no_verdict(run) -> None:
    assert "were deleted" in json.dumps(run("none", "consumer", invoke("delete-records", "in-0"), code=2))


def test_a_dropped_request_is_not_executed_and_a_held_one_is(run) -> None:
    run("no-idempotence", "producer", invoke("fail-requests", "Produce drop=request"), code=0)
    held = run("no-idempotence", "producer", invoke("fail-requests", "Produce hold=9s"), "length=15s", code=1)
    assert held["violations"][0]["message"].startswith("duplicate: ")


def test_draws_every_effect_but_holds_transactions_only_on_request(cli: Cli) -> None:
    def plan(*options: str) -> str:
        return cli("check", CLIENTS / "copier.toml", "--seed=1", "--set=length=20m", *options, code=0).stdout

    usual = plan()
    for effect in ["Fetch hold=", "EndTxn delay=", "JoinGroup drop=request", "OffsetFetch error=NOT_COORDINATOR"]:
        assert effect in usual
    assert "EndTxn hold=" not in usual and "UNKNOWN_SERVER_ERROR" not in usual
    assert "EndTxn hold=" in plan("--set=retriable_faults.hold_transactions=true")
