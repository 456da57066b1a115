"""Python functions as programs of a property. benchmarks/handlers runs the mistakes under more seeds."""
import contextlib
import os
import pathlib
import re
import shutil
import sys
import time

import pytest
from confluent_kafka import Producer
from conftest import HERE, LOGQUAKE, ROOT, run

import logquake

BILLING = ROOT / "examples/property-tests/billing.toml"
PYTEST = [sys.executable, "-m", "pytest", "-p", "logquake.pytest_plugin", "--hypothesis-seed=1"]


def environment(**more):
    return {**os.environ, "PYTHONPATH": str(ROOT / "fixtures/python"), **more}


def limit_cases(test_file, count):
    """These settings have Hypothesis's default deadline."""
    test_file.write_text(f"{test_file.read_text()}import hypothesis\n"
                         f"TestBilling.settings = hypothesis.settings(max_examples={count}, stateful_step_count=20)\n")


def test_the_saved_case_fails_with_the_bug_and_passes_with_the_fix(example):
    source = example / "test_billing.py"
    limit_cases(source, 10)
    correct = source.read_text()
    passed = run(*PYTEST, source, env=environment())  # from another folder
    assert passed.returncode == 0 and "PASSED: " in passed.stdout, passed.stdout

    commit = "        consumer.commit(record, asynchronous=False)\n"
    source.write_text(correct.replace(commit, "").replace("        with database,", commit + "        with database,"))
    failed = run(*PYTEST, source, env=environment()).stdout
    assert "never reached table bank.ledger" in failed and re.search(r"test_billing.py:\d+  consumer.commit", failed), failed
    reproduce = re.search(r"reproduce: (.*)", failed)[1].split()
    assert run(*reproduce).returncode == 1
    assert "needs --allow-programs" in run(*reproduce[:-1]).stderr

    source.write_text(correct)
    assert run(*reproduce).returncode == 0


@pytest.mark.parametrize(("bug", "harm"), [("no-deduplication", "more than once"), ("own-transaction", "never reached"),
                                           ("plain-send", "more than once"), ("transactional-send", None)])
def test_a_property_finds_the_mistake(example, bug, harm):
    shutil.copytree(HERE / "handlers", example, dirs_exist_ok=True)
    done = run(*PYTEST, "test_mistakes.py", cwd=example, env=environment(BUG=bug, SHRINK="no", CASES="100" if harm else "5"))
    assert done.returncode == (1 if harm else 0) and (harm or "PASSED: ") in done.stdout, done.stdout


def test_the_portable_example_passes_and_fails_without_its_write(example):
    source = example / "test_portable.py"
    limit_cases(source, 30)
    passed = run(*PYTEST, source, env=environment())
    assert passed.returncode == 0, passed.stdout

    source.write_text(source.read_text().replace("for record in records:", "for record in records[1:]:"))
    failed = run(*PYTEST, source, env=environment())
    assert failed.returncode == 1 and "never reached table bank.ledger" in failed.stdout, failed.stdout


@logquake.handler(copies=1)
async def broken(platform):
    print("connecting to", platform.database_url)
    raise ValueError(os.environ["WHY"])


@logquake.handler
def sender(platform):
    producer = Producer({"bootstrap.servers": platform.bootstrap_servers})
    producer.produce("payments", b"{}")
    producer.poll()
    time.sleep(3600)


def test_a_handler_that_raises_fails_with_its_log_and_without_passwords():
    with pytest.raises(logquake.RunFailed) as failure, \
            logquake.SteppedRun(BILLING, handlers=[broken.with_env(WHY="no such account")],
                                settings={"database.0.password": "hunter2secret"}) as stepped:
        stepped.work(20)
    text = str(failure.value)
    assert "ValueError: no such account" in text and "postgresql://" in text and "hunter2secret" not in text, text
    assert "handler_process" not in text, text


def test_a_handler_does_not_allow_the_programs_of_its_scenario():
    scenario = BILLING.read_text() + '[[program]]\nname = "other"\ncommand = ["true"]\n'
    for handlers in ([broken], [broken], []):
        logquake.SteppedRun(BILLING, handlers=[broken]).close()
        with pytest.raises(logquake.StepError, match="needs --allow-programs"):
            logquake.SteppedRun(toml=scenario, handlers=handlers)
    assert run(LOGQUAKE, "steps", input='{"call": "start", "toml": "", "handlers": "[cluster]"}\n').stdout.count("expected only") == 1


def test_a_handler_that_cannot_start_names_the_portable_example():
    with pytest.raises(logquake.StepError, match="test_portable.py"):
        logquake.SteppedRun(BILLING, handlers=[logquake.handler(command=[str(pathlib.Path("missing").absolute())])(broken.function)])


def test_a_handler_has_the_documented_metrics_of_programs():
    documented = set(re.findall(r"^\| `(\w+_program_\w+)` \|", (ROOT / "docs/metrics.md").read_text(), re.MULTILINE))
    with contextlib.closing(logquake.SteppedRun(BILLING, handlers=[sender])) as stepped:
        stepped.advance(10)
        metrics = stepped.state().metrics
    assert {name for name in metrics if "_program_" in name and "{" not in name} == documented
    assert metrics['logquake_program_batches_acknowledged_total{program="sender"}'] == 2


def test_a_closure_is_refused():
    with pytest.raises(TypeError, match="top of its module"):
        logquake.handler(lambda _: None)
