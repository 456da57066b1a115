"""logquake.steps and logquake.stateful."""
import concurrent.futures
import contextlib
import dataclasses
import inspect
import os
import pathlib
import signal
import subprocess
import sys
import time

import hypothesis
import pytest
from conftest import HERE, LOGQUAKE, MISTAKES, ROOT, replayed_fingerprint, run
from hypothesis import strategies as st
from hypothesis.stateful import run_state_machine_as_test
from logquake.fault_steps import FaultSteps
from logquake.protocol import Connection, ProgramError, StepError
from logquake.stateful import PlatformMachine
from logquake.steps import RunFailed, SteppedRun

from logquake import strategies

ORDERS = ROOT / "examples/property-tests/orders.toml"
WITH_PACKAGE = {**os.environ, "PYTHONPATH": str(ROOT / "fixtures/python")}


def children_of(pid):
    return [int(each) for each in pathlib.Path(f"/proc/{pid}/task/{pid}/children").read_text().split()]


def test_the_released_example_passes(released_example):
    done = run(sys.executable, "-m", "pytest", "--hypothesis-seed=1", cwd=released_example, env=WITH_PACKAGE)
    assert done.returncode == 0, done.stdout


def test_the_example_passes_and_fails_with_acks_1(example):
    command = [sys.executable, "-m", "pytest", "--hypothesis-seed=1", "test_orders.py"]
    passed = run(*command, cwd=example, env=WITH_PACKAGE)
    assert passed.returncode == 0, passed.stdout

    scenario = example / "orders.toml"
    scenario.write_text(scenario.read_text().replace('"acks=all"', '"acks=1"'))
    failed = run(*command, cwd=example, env=WITH_PACKAGE)
    assert failed.returncode == 1 and "(acks=1)" in failed.stdout and "reproduce: " in failed.stdout, failed.stdout


@pytest.mark.parametrize(("name", "harm", "cause"), MISTAKES)
def test_a_state_machine_finds_the_mistake_in_eight_steps(name, harm, cause):
    class Mistake(PlatformMachine):
        scenario = ROOT / f"examples/mistakes/{name}.toml"
        forbid = harm

    with pytest.raises(RunFailed) as failure:
        run_state_machine_as_test(hypothesis.seed(int(os.environ.get("PROPERTY_SEED", "1")))(Mistake))
    case = failure.value.case
    assert cause in case.text and len(case.steps) <= 8, case.text
    assert run(LOGQUAKE, "replay", case.name).returncode == 1


def test_the_fingerprint_is_that_of_cpp_and_of_replay(fingerprint_in_cpp):
    with SteppedRun(ORDERS, seed=5) as stepped:
        for words in (HERE / "steps.txt").read_text(encoding="utf-8").splitlines():
            stepped.step(words)
        assert stepped.finish().fingerprint == fingerprint_in_cpp == replayed_fingerprint(stepped.save("a.toml").name)


def test_a_saved_failure_works_with_shrink_why_and_the_page():
    with pytest.raises(RunFailed), SteppedRun(ORDERS, settings={"workload.0.properties": "acks=1"}) as stepped:
        stepped.work(3)
        partition = stepped.state().partitions["orders-0"]
        for follower in set(partition.isr) - {partition.leader}:
            stepped.step(f"cut {partition.leader} {follower}")
        lost = stepped.produce("orders").records[0]
        stepped.step(f"power-off {partition.leader}")
        stepped.advance(30)
        name = stepped.save("lost.toml").name

    assert run(LOGQUAKE, "replay", name, "--out", "again").returncode == 1
    assert "loses power" in pathlib.Path("again/report.html").read_text(encoding="utf-8")
    assert "acknowledged" in run(LOGQUAKE, "why", "again", f"orders-0 {lost.offset}").stdout
    assert "acks=1" in run(LOGQUAKE, "shrink", "again", "--out", "small").stdout
    assert "work 3" not in pathlib.Path("small/scenario.toml").read_text()


SAMPLES = {"float | timedelta": 1, "float | Fraction": 0.5, "int": 1, "Sequence[str]": ["broker-3"], "Sequence[int]": [1, 2],
           "Mapping[str, object]": {"retention.ms": 1}, "bool": True}


def sample(parameter):
    kind = parameter.annotation.removesuffix(" | None")
    if kind == "str":
        return {"destination": "broker-2", "path": "*"}.get(parameter.name, "broker-1")
    return SAMPLES[kind] if kind in SAMPLES else kind.split("'")[1]


@pytest.mark.parametrize("name", [name for name in vars(FaultSteps) if not name.startswith("_")])
def test_each_fault_method_is_a_step_of_the_program(name):
    parameters = list(inspect.signature(getattr(FaultSteps, name)).parameters.values())[1:]
    given = {each.name: sample(each) for each in parameters if each.default is each.empty}
    given |= {"hold": {"site": "log.between-sync-and-recovery-point", "duration": 1}, "flapping": {"duration": 2},
              "latency": {"high": 1}}.get(name, {})
    run = SteppedRun(ORDERS)
    with contextlib.closing(run):
        getattr(run.trying(), name)(**given)  # it raises StepError for a wrong word
        assert run.save("case.toml").steps[0].startswith("try " + name.replace("_", "-").replace("break-connections", "break"))


def test_admin_methods_change_the_cluster():
    with SteppedRun(ORDERS) as run:
        assert run.produce("orders")
        assert run.create_topic("other", partitions=2, replicas=3, settings={"retention.ms": 600000})
        run.advance(5)
        assert run.grow_topic("other", 3)
        assert run.move_partition("other-0", brokers=[2, 3])
        run.advance(20)
        assert sorted(run.state().partitions["other-0"].replicas) == ["broker-2", "broker-3"]
        assert "other-2" in run.state().partitions
        assert "retention.ms=600000" in run.shell("operator-1", "kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic other").message


def test_mypy_checks_the_methods():
    pathlib.Path("use.py").write_text('from logquake import SteppedRun\nSteppedRun().kill("broker-1")\nSteppedRun().pause("broker-1", duration="3s")\n')
    mypy = ROOT / "build/python-tools/bin/mypy"
    if not mypy.exists():
        pytest.skip("./check --all installs mypy")
    errors = [line for line in run(mypy, "--follow-imports=silent", "use.py", env=os.environ | {"MYPYPATH": str(ROOT / "fixtures/python")}).stdout.split("\n") if ": error:" in line]
    assert [line.split(":")[1] for line in errors] == ["3"]


def test_the_stub_of_the_package_is_true():
    tools = ROOT / "build/python-tools/bin"
    if not (tools / "stubtest").exists():
        pytest.skip("./check --all installs mypy")
    stubs = {"MYPYPATH": str(ROOT / "fixtures/python"), "PYTHONPATH": str(ROOT / "fixtures/python")}
    pathlib.Path("mypy.ini").write_text("[mypy]\nignore_errors = True\nignore_missing_imports = True\n")
    pathlib.Path("allowed").write_text(r"logquake\.[a-z_]+(\..*)?(?<!\.start)")  # Only the package itself has a stub.
    done = run(tools / "stubtest", "--mypy-config-file=mypy.ini", "--allowlist=allowed", "logquake", env=os.environ | stubs)
    assert done.returncode == 0, done.stdout


def test_a_step_from_a_second_thread_is_refused():
    with SteppedRun(ORDERS) as stepped, concurrent.futures.ThreadPoolExecutor(1) as thread:
        stepped.produce("orders")
        with pytest.raises(StepError, match="thread MainThread takes the steps"):
            thread.submit(stepped.produce, "orders").result(timeout=60)


@hypothesis.settings(max_examples=10, database=None, derandomize=True)
@hypothesis.given(st.data())
def test_the_changes_of_the_state_add_up_to_the_whole(data):
    stepped = SteppedRun(ROOT / "examples/mistakes/incrementing.toml")
    with contextlib.closing(stepped):
        for words in data.draw(st.lists(strategies.steps(stepped.client_steps), min_size=10, max_size=10)):
            stepped.step(words)
            if data.draw(st.booleans()):
                stepped.state(logs=False)
                continue
            state, whole = dataclasses.asdict(stepped.state()), stepped._call("state")
            assert (state["partitions"], state["tables"]) == (whole["partitions"], whole["tables"])


def test_cases_vary_the_seed_and_a_failure_is_shrunk_once():
    runs = []

    class Lossy(PlatformMachine):
        scenario = ROOT / "examples/mistakes/acks.toml"
        forbid = "loss"

        def __init__(self):
            super().__init__()
            runs.append(self.run.seed)

        def teardown(self):
            try:
                super().teardown()
            except RunFailed:
                runs.append("failed")
                raise

    with pytest.raises(RunFailed):
        run_state_machine_as_test(Lossy, settings=hypothesis.settings(derandomize=True, database=None))
    assert runs.index("failed") == len(runs) - 1 and len(set(runs)) > 2, runs


def test_a_refused_request_says_why_and_changes_nothing():
    with pytest.raises(StepError, match=r"scenario.toml:2:\d+: .*brokers"):
        SteppedRun(toml="[cluster]\nbrokres = 3\n")
    with SteppedRun(ORDERS) as stepped:
        with pytest.raises(StepError, match='did you mean "orders"'):
            stepped.produce("ordres")
        assert stepped.produce("orders", "a\nb", key="k 1").records[0].value == "a\nb"
        for logs in (True, False):
            replica = stepped.state(logs=logs).partitions["orders-0"].replicas["broker-1"]
            assert (replica.log_end, len(replica.log)) == (1, int(logs))
    connection = Connection()
    for call, fields, why in [("state", {}, 'call "start" first'), ("strat", {}, '"start"'),
                              ("start", {"scenario": 1}, "expected a string"), ("start", {"sed": 1}, '"seed"')]:
        with pytest.raises(StepError, match=why):
            connection.call(call, **fields)
    connection.close()
    assert children_of(os.getpid()) == []


def test_a_password_in_a_step_is_saved_but_not_shown():
    stepped = SteppedRun(ROOT / "examples/mistakes/incrementing.toml")
    url = "connection.url=jdbc:mysql://nowhere:3306/warehouse?password=hunter2secret"
    shown = [stepped.sql("shop"), stepped.step(f"set-connector sink: {url}"), stepped.advance(120), stepped.verdict(),
             stepped.finish(), stepped.save("case.toml")]
    stepped.close()
    assert "jdbc:mysql://nowhere" in repr(shown) and "hunter2secret" not in repr(shown)
    assert "hunter2secret" in pathlib.Path("case.toml").read_text()


@pytest.mark.parametrize(("program", "why"), [("/no/such/logquake", "set .LOGQUAKE"), ("/bin/false", "code 1")])
def test_a_missing_or_wrong_program_is_named(program, why, monkeypatch):
    monkeypatch.setenv("LOGQUAKE", program)
    with pytest.raises(ProgramError, match=f"{program}.*{why}"):
        SteppedRun(ORDERS)
    assert children_of(os.getpid()) == []


def test_a_killed_program_is_reported():
    with pytest.raises(ProgramError, match="killed by signal 9"), SteppedRun(ORDERS) as stepped:
        os.kill(*children_of(os.getpid()), signal.SIGKILL)
        stepped.advance(1)
    assert children_of(os.getpid()) == []


def test_the_program_ends_with_a_killed_interpreter():
    code = f"from logquake.steps import *; run = SteppedRun({str(ORDERS)!r}); print(flush=True); run.work(86000)"
    with subprocess.Popen([sys.executable, "-c", code], env=WITH_PACKAGE, stdout=subprocess.PIPE) as interpreter:
        interpreter.stdout.readline()
        status = pathlib.Path(f"/proc/{children_of(interpreter.pid)[0]}/stat")
        time.sleep(0.2)  # so that it is in the middle of the step
        interpreter.kill()

    def is_running():
        try:
            return ") Z " not in status.read_text()
        except OSError:
            return False

    deadline = time.monotonic() + 10
    while is_running():
        assert time.monotonic() < deadline
        time.sleep(0.05)
