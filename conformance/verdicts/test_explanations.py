"""What a result says about each harm: that it is true of its run, fits a screen, and advises a real fix."""
import json
import random
import re
import subprocess
from pathlib import Path

import pytest
from results import LOGQUAKE, Result, run
from test_properties import SEEDS, fault, harmed_pipeline, head, listener, orders, polled_copy, table

# A word of a result, and what the run must have had for it: one of these faults or trace events.
EVIDENCE = {
    r"power (loss|failure)|los\w+ power": "node.lost-power",
    r"crash": "node.crashed|node.lost-power",
    r"freez|frozen": "node.paused",
    r"network (partition|stall|delay)": '"sentence":"network ',
    r"node failed|the faults": '"kind":"fault.',
    r"rebalance": "PreparingRebalance|group.epoch",
    r"disk is full|full disk": "disk is full|disk_full",
}
DRAWN_FAULTS = ['process_crash.node = "any broker"', 'power_loss.node = "any broker"',
                'isolate = { node = "any broker", for = "25s" }', 'pause = { node = "any broker", for = "25s" }',
                'slow = { from = "broker-1", to = "broker-2", by = "300ms", for = "10s" }']


def logquake(folder: Path, text: str, command: str, *arguments: str) -> str:
    (folder / "s.toml").write_text(text)
    done = subprocess.run([LOGQUAKE, command, "s.toml", *arguments], cwd=folder, capture_output=True, text=True,
                          check=False)
    assert done.returncode <= 2, done.stderr
    return done.stdout


def drawn_scenario(seed: int) -> str:
    draw = random.Random(seed)
    pipeline = harmed_pipeline(draw, seed % 3).replace('key = "{n}"', 'key = "{n}"\nproperties = "acks=1"')
    faults = [fault(draw.randint(5, 15), each) for each in draw.sample(DRAWN_FAULTS, draw.randint(0, 2))]
    return str(head(draw) + pipeline + "".join(faults))


def unfounded_words(sentences: str, trace: str) -> list[str]:
    return [word for word, event in EVIDENCE.items()
            if re.search(word, sentences, re.IGNORECASE) and not re.search(event, trace)]


def test_a_fault_that_the_run_lacked_is_noticed() -> None:
    assert unfounded_words("Lost in a power failure", '"kind":"node.crashed"')
    assert not unfounded_words("Lost in a crash", '"kind":"node.crashed"')


@pytest.mark.parametrize("seed", SEEDS)
def test_no_result_names_a_fault_or_an_event_that_its_run_lacked(tmp_path: Path, seed: int) -> None:
    text = logquake(tmp_path, drawn_scenario(seed), "run", "--seed", str(seed + 1), "--out", "r", "--no-experiments",
                    "--page", "small")
    told = json.loads((tmp_path / "r/result.json").read_text())["explanations"]
    assert told and len(text.splitlines()) <= 30, text
    assert " ".join(told[0]["what"].split()) in " ".join(text.split())
    sentences = " ".join(each["what"] + " " + each["why"] for each in told)
    assert not unfounded_words(sentences, (tmp_path / "r/trace.jsonl").read_text()), sentences


def harms_of(result: Result) -> list[str]:
    return [each["harm"] for each in result.get("explanations", [])]


def test_waiting_for_an_injected_fault_is_no_outage() -> None:
    draw = random.Random(1)
    text = head(draw, 100) + orders(draw, "2s") + listener("work 10ms")
    frozen = text + fault(10, 'pause = { node = "mail-1", for = "70s" }')
    assert "outage" not in harms_of(run(frozen, []))
    assert run(frozen, ["--forbid", "outage"])["exit"] == 1
    # The same standstill, but it lasts long after the fault: the dead member keeps its partitions.
    slow_takeover = text.replace("max.poll.records=20", "session.timeout.ms=80000")
    assert harms_of(run(slow_takeover + fault(10, 'process_crash.node = "mail-1"')
                        + fault(11, 'restart.node = "mail-1"'), []))[-1:] == ["outage"]


@pytest.mark.parametrize(("length", "harms"), [(" for=70s", []), (" count=100000", ["outage"])])
def test_waiting_for_failed_requests_is_no_outage_if_they_have_an_end(length: str, harms: list[str]) -> None:
    draw = random.Random(1)
    failing = fault(10, f'invoke = {{ action = "fail-requests", argument = "Produce error=NOT_ENOUGH_REPLICAS{length}" }}')
    assert harms_of(run(head(draw, 100) + orders(draw, "2s") + failing, [])) == harms


@pytest.mark.parametrize(("delay", "harms"), [("1200ms", ["outage"]), ("10ms", [])])
def test_slow_writes_are_reported(delay: str, harms: list[str]) -> None:
    text = ('length = "90s"\n[cluster]\nproperties = "default.replication.factor=3\\nlog.flush.interval.messages=1"\n'
            + table("topic", name="orders", partitions=6)
            + table("workload", type="produce", topic="orders", every="50ms", properties="acks=all")
            + fault(2, f'slow_disk = {{ node = "broker-3", by = "{delay}", for = "85s" }}'))
    result = run(text, [])
    assert harms_of(result) == harms
    assert all("median latency" in each["what"] for each in result.get("explanations", []))


def test_a_column_that_is_not_compared_is_listed() -> None:
    draw = random.Random(1)
    text = head(draw, 5) + polled_copy(draw, "size")[0]
    cast = text.replace(r'\"pk.fields\"', r'\"transforms\": \"cast\", \"transforms.cast.spec\": \"size:int8\", '
                        r'\"transforms.cast.type\": \"org.apache.kafka.connect.transforms.Cast$Value\", \"pk.fields\"')
    assert (run(text, ["--forbid", "gaps"])["exit"], run(cast, ["--forbid", "gaps"])["exit"]) == (0, 2)
    assert "the values of size" in run(cast, ["--forbid", "gaps"])["stop"]


def test_a_fix_names_the_sink_of_the_harmed_table() -> None:
    pipeline = (Path(__file__).parent / "parts/cdc-copy.toml").read_text()
    sink = pipeline[pipeline.rindex("[[connector]]"):]
    other = sink.replace("name=out", "name=other").replace("cdc.shop.items", "notes").replace("=items", "=notes")
    deletes = table("workload", type="sql", database="shop", after="9s", count=1, statement="delete from items")
    text = head(random.Random(1), 25) + pipeline.replace(sink, other + sink) + table("topic", name="notes") + deletes
    action = run(text, ["--no-experiments"])["explanations"][0]["action"]
    assert "(connector out)" in action and "other" not in action


DUAL_WRITE = ('length = "200s"\n[cluster]\nproperties = "default.replication.factor=3"\n' + table("topic", name="tasks")
              + table("database", name="shop", sql="create table tasks(id int primary key)")
              + table("service", name="api", database="shop")
              + table("service.endpoint", path="/tasks", do="insert into tasks values ({id})\nsend tasks key {id}")
              + '[[workload]]\ntype = "requests"\nto = "api/tasks"\nevery = "1s"\nfields = { id = "{n}" }\n'
              + fault(20, 'process_crash.node = "all broker"')
              + table("expect", checker="leads-to", **{"from": "shop.tasks"}, to="tasks", match="id:value.id"))


def test_a_longer_timeout_only_postpones_the_loss(tmp_path: Path) -> None:
    text = " ".join(logquake(tmp_path, DUAL_WRITE, "advise", "--seeds", "1..2", "--runs", "60", "--no-matrix").split())
    assert re.search(r"outbox.*ten times as long: Set \S*timeout\.ms=\d+", text), text
    assert not re.search(r" 1\. \S*timeout\.ms=", text), text


@pytest.mark.parametrize("seed", range(3))
def test_the_checkers_of_the_models_change_no_run(tmp_path: Path, seed: int) -> None:
    text = drawn_scenario(seed) + '[faults]\nmix = "aimed"\n'
    few, every = (json.loads(logquake(tmp_path, text, "hunt", "--seeds", "1..3", "--format", "json", *flags))
                  for flags in ([], ["--all-checkers"]))
    assert [few[key] for key in ("fingerprint", "harms")] == [every[key] for key in ("fingerprint", "harms")]


@pytest.mark.parametrize(("swarm", "seed"), [
    ("client-operations-swarm", 606000032),  # a commit before a rebalance waits for older ones
    ("cdc-operations-swarm", 707000058),  # a blocking snapshot inside the window of an incremental one
    ("groups-wide-swarm", 707000014),  # a wiped leader lacks records that retention had deleted
])
def test_a_sound_run_is_not_red(tmp_path: Path, swarm: str, seed: int) -> None:
    command = [LOGQUAKE, "run", swarm, "--seed", str(seed), "--no-experiments"]
    assert subprocess.run(command, cwd=tmp_path, capture_output=True, check=False).returncode == 0


def test_unsynced_writes_are_a_loss_only_after_a_power_loss(tmp_path: Path) -> None:
    text = 'length = "5s"\n[zookeeper]\nzoo_cfg = "forceSync=no"\n[[workload]]\ntype = "counter"\n'
    calm = logquake(tmp_path, text, "run", "--forbid", "loss")
    assert "\nPASSED  s " in calm
    assert "Note: writes were at risk" in calm
    power_loss = fault(3, 'power_loss = { nodes = "all zookeeper", fate = "lost" }')
    assert "\nVIOLATED  s " in logquake(tmp_path, text + power_loss, "run")
