"""The account of a run: it is true of the trace, all commands agree on it, and a sound run has nothing in it."""
import collections
import json
import random
import re
from pathlib import Path
from typing import Any

import pytest
from results import HERE, Result, cli
from test_explanations import drawn_scenario
from test_properties import SEEDS, fault, head, table

Event = dict[str, Any]
ROOT = HERE.parents[1]
ORDERS = ('length = "60s"\n[cluster]\nproperties = "offsets.topic.replication.factor=2"\n'
          + table("topic", name="orders", partitions=6, replicas=2)
          + table("workload", type="produce", topic="orders", every="200ms"))
READER = '[[workload]]\ntype = "consume"\ntopics = ["orders"]\ngroup = "billing"\n'


def played(folder: Path, text: str, *arguments: str) -> tuple[str, Result, list[Event]]:
    (folder / "s.toml").write_text(text)
    done = cli(folder, "run", "s.toml", "--out", "r", "--page", "small", *arguments)
    assert done.returncode <= 2, done.stderr
    assert len(done.stdout.splitlines()) <= 30
    trace = [json.loads(line) for line in (folder / "r/trace.jsonl").read_text().splitlines()]
    return " ".join(done.stdout.split()), json.loads((folder / "r/result.json").read_text()), trace


def with_drawn_faults(seed: int) -> str:
    return drawn_scenario(seed) + ('[faults]\nmix = "aimed, crash"\n' if seed % 2 else "")


def last_values(result: Result) -> dict[str, int]:
    values: dict[str, int] = collections.Counter()
    for series in result["series"]:
        values[series["name"]] += series["values"][-1]
    return values


def nodes_down(trace: list[Event]) -> set[str]:
    last = {each["fields"]["node"]: each for each in trace
            if each["kind"] in ("node.started", "node.crashed", "node.lost-power", "node.exited")}
    return {node for node, each in last.items() if each["kind"] != "node.started" and "returned" not in each["sentence"]}


def untruths(result: Result, trace: list[Event]) -> list[str]:
    """Recounts the account from the trace, without the engine's code."""
    account, found = result["account"], []
    by_id = {each["id"]: each for each in trace}
    kinds = collections.Counter(each["kind"] for each in trace)
    start = next(each["id"] for each in trace if each["kind"] == "run.phase-began")
    troubles = [each["first"] for each in account["troubles"]]
    for cited in troubles + [event for chain in account["chains"] for event in chain["events"]]:
        event = by_id.get(cited["id"], {})
        if any(event.get(key) != cited[key] for key in ("at_ns", "node", "kind", "sentence")):
            found.append(f"not in the trace: {cited}")
            continue
        same = [each for each in trace if each["kind"] == cited["kind"] and each["id"] > start
                and each["fields"].get("error") == event["fields"].get("error")]
        is_exact = cited in troubles and cited["kind"].startswith("client.") and "error" in event["fields"]
        if cited["count"] > max(len(same), 1) or (is_exact and cited["count"] != len(same)):
            found.append(f"{len(same)} events: {cited}")
    found += [f"longer than the run: {each}" for each in account["troubles"]
              if each["first"]["at_ns"] + each["time_lost_ns"] > result["simulated_ns"]]
    for chain in account["chains"]:
        ids = [each["id"] for each in chain["events"]]
        if not 2 <= len(ids) <= 4 or ids != sorted(set(ids)) or {each["fact"] for each in result["faults"]} & set(ids):
            found.append(f"no chain: {chain}")
    values = last_values(result)
    for metric, kind in [("kafka_producer_record_send_total", "client.record-sent"),
                         ("logquake_producer_records_acknowledged_total", "client.record-acknowledged"),
                         ("kafka_producer_record_error_total", "client.record-failed"),
                         ("logquake_consumer_failed_commits_total", "client.offset-commit-failed"),
                         ("kafka_server_isr_shrinks_total", "broker.isr-shrank")]:
        if values[metric] != kinds[kind]:
            found.append(f"{metric} is {values[metric]}, with {kinds[kind]} events")
    sends = {kind: {(each["fields"]["session"], each["fields"]["send"]) for each in trace if each["kind"] == f"client.record-{kind}"}
             for kind in ("sent", "acknowledged", "failed")}
    if (values["logquake_producer_records_abandoned_total"] + values["logquake_producer_records_waiting"]
            != len(sends["sent"] - sends["acknowledged"] - sends["failed"])):
        found.append("the records without a result")
    told_down = {each["subject"] for each in account["at_end"] if each["metric"] == "up"}
    servers = {each["fields"]["node"] for each in trace if each["kind"] == "node.started" and each["id"] < start}
    if told_down != nodes_down(trace) & servers:
        found.append(f"down: {told_down}")
    return found


@pytest.mark.parametrize("seed", SEEDS)
def test_the_account_is_true_of_the_trace(tmp_path: Path, seed: int) -> None:
    _, result, trace = played(tmp_path, with_drawn_faults(seed), "--seed", str(seed + 1), "--no-experiments")
    assert untruths(result, trace) == []


def test_a_false_account_is_noticed(tmp_path: Path) -> None:
    _, result, trace = played(tmp_path, ORDERS + READER + fault(20, 'process_crash.node = "all broker"'))
    assert untruths(result, trace) == []
    for key in ("count", "at_ns"):
        changed = json.loads(json.dumps(result))
        changed["account"]["troubles"][0]["first"][key] += 1
        assert untruths(changed, trace), key


@pytest.mark.parametrize("seed", list(SEEDS)[:6])
def test_all_commands_agree(tmp_path: Path, seed: int) -> None:
    _, result, _ = played(tmp_path, with_drawn_faults(seed), "--seed", str(seed + 1), "--no-experiments")
    seeds = f"{seed + 1}..{seed + 1}"
    cli(tmp_path, "hunt", "s.toml", "--seeds", seeds, "--out", "h", "--no-experiments", "--no-run-pages")
    hunted = json.loads((tmp_path / "h/hunt.jsonl").read_text().splitlines()[1])
    advice = json.loads(cli(tmp_path, "advise", "s.toml", "--seeds", f"{seed + 1}..{seed + 2}", "--runs", "8",
                            "--no-matrix", "--format", "json", "--out", "a").stdout)
    stored = json.loads(cli(tmp_path, "report", "r", "--format", "json").stdout)

    harms = {each["harm"]: each["counts"] for each in result["harms"]}
    assert {each["harm"]: each["counts"] for each in hunted.get("harms", [])} == harms
    assert hunted.get("troubles", []) == result["account"]["troubles"][:3]
    assert {each["metric"] for each in hunted.get("at_end", [])} == {each["metric"] for each in result["account"]["at_end"]}
    assert (stored["harms"], stored["account"]) == (result["harms"], result["account"])
    assert harms and advice["harms"] and "No harm found" not in (tmp_path / "a/advice.md").read_text()


def sound_scenario(seed: int) -> str:
    draw = random.Random(seed)
    text = (ROOT / "benchmarks/sound" / draw.choice(["kafka.toml", "mariadb.toml", "postgres.toml"])).read_text()
    text = re.sub(r'every = "\w+"', lambda _: f'every = "{draw.choice([20, 100, 700, 3000])}ms"', text)
    return re.sub(r"partitions *= \d+", lambda _: f"partitions = {draw.randint(1, 8)}", text)


@pytest.mark.parametrize("seed", SEEDS)
def test_a_sound_platform_without_faults_is_healthy(tmp_path: Path, seed: int) -> None:
    draw = random.Random(seed)
    sets = ["faults.intensity=0", f"length={draw.randint(5, 90)}s", f"cluster.version={draw.choice(['3.7', '4.0', '4.3'])}"]
    text, result, _ = played(tmp_path, sound_scenario(seed), "--seed", str(seed + 1), *(f"--set={each}" for each in sets))
    assert (result["faults"], result["account"]["at_end"], result["account"]["troubles"]) == ([], [], [])
    assert result["headline"] == "PASSED" and "The run exercised" in text


def test_a_broker_that_stays_away_leaves_partitions_under_replicated(tmp_path: Path) -> None:
    text, result, _ = played(tmp_path, ORDERS + fault(20, 'process_crash.node = "broker-3"') + '[healing]\ngone = ["broker-3"]\n')
    assert result["headline"] == "PASSED, but the run ended worse than it began"
    assert "Topic orders has 4 under-replicated partitions" in text and "broker-3 is down" in text
    metrics = (tmp_path / "r/metrics.txt").read_text()
    assert 'kafka_server_under_replicated_partitions{topic="orders"} 4 ' in metrics and metrics.endswith("# EOF\n")


def test_a_producer_that_dies_abandons_its_buffer(tmp_path: Path) -> None:
    faults = fault(5, 'pause = { node = "all broker", for = "7s" }') + fault(11, 'process_crash.node = "producer-1"')
    text, _, _ = played(tmp_path, ORDERS + faults)
    assert re.search(r"producer-1 ended with 3[01] unacknowledged records", text)


def test_a_slow_consumer_has_a_growing_lag(tmp_path: Path) -> None:
    text, _, _ = played(tmp_path, ORDERS + READER + 'processing = "300ms"\nproperties = "max.poll.records=1"\n')
    assert re.search(r"Group billing lags by \d+ records when the workload ends", text)


SLOW_REPLICATION = fault(0, 'slow = { from = "all broker", to = "all broker", by = "3s", for = "100s" }')


def test_a_stall_is_explained_by_the_errors_that_repeat_and_advise_reports_it(tmp_path: Path) -> None:
    text, result, _ = played(tmp_path, ORDERS.replace("60s", "120s") + 'properties = "acks=1"\n' + READER
                             + "has_offsets = true\n" + SLOW_REPLICATION)
    assert any("assignment could not be stored" in each["sentence"] for each in result["account"]["chains"][0]["events"])
    assert "needs this fault" not in text and "logquake advise" not in text
    assert "No harm found" not in cli(tmp_path, "advise", "s.toml", "--seeds", "1..2", "--runs", "20", "--no-matrix").stdout


def test_an_experiment_compares_the_size_of_the_harm(tmp_path: Path) -> None:
    text, _, _ = played(tmp_path, ORDERS.replace("60s", "120s") + 'properties = "acks=1"\n' + READER
                        + 'properties = "auto.offset.reset=latest"\n' + SLOW_REPLICATION)
    assert re.search(r"it affects \d\d? without faults, and \d\d\d with: network delay", text), text


def test_a_write_stall_is_in_the_state_and_the_verdict_while_it_lasts(tmp_path: Path) -> None:
    scenario = head(random.Random(1)) + table("topic", name="orders") + table("workload", type="produce", topic="orders")
    words = ["produce orders", "kill broker-1", "kill broker-2", "kill broker-3", "produce orders", "advance 40s"]
    calls = [{"call": "start", "toml": scenario}, *({"call": "step", "words": each} for each in words),
             {"call": "state"}, {"call": "verdict"}]
    *_, state, verdict = map(json.loads, cli(tmp_path, "steps", stdin="".join(json.dumps(each) + "\n" for each in calls)).stdout.splitlines())
    assert state["metrics"]["logquake_producer_longest_write_stall_seconds"] >= 40
    assert "have waited or failed for" in verdict["headline"]
    documented = set(re.findall(r"^\| `(\w+)` \|", (ROOT / "docs/metrics.md").read_text(), re.MULTILINE))
    assert {name for name in state["metrics"] if "{" not in name} == {each for each in documented if "_program_" not in each}


def test_a_hunt_begins_with_its_answer(tmp_path: Path) -> None:
    hunt = ["hunt", str(ROOT / "examples/mistakes/latest.toml"), "--seeds", "1..8", "--set", "faults.mix=aimed"]
    brief, full = cli(tmp_path, *hunt).stdout, cli(tmp_path, *hunt, "--full").stdout
    assert brief.startswith("FAILED") and "data loss" in brief.splitlines()[1] and len(brief.splitlines()) <= 30
    assert "Repeated trouble in" in brief and "covered:" in full and not re.search(r"K-[A-Z]+-\d|covered:", brief)
