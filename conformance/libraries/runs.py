"""Writes a case as a scenario, and runs it on the model or on the real library."""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

from cases import COORDINATOR, Case, Fault

PROGRAM = os.environ.get("LOGQUAKE") or str(Path(__file__).resolve().parents[2] / "build/release/bin/logquake")
SECONDS = 240  # The load and the faults are over after 100 s, and Java gives a send up after 120 s.
FIRST_RECORD_SECONDS = 12  # of a consumer's case; its group has formed by then
OLDER_LIBRARIES = ("java 3.7.1", "java 2.8.2", "spring 3.7.1", "kafka-python 2.0")
Event = dict[str, Any]


def table(name: str, /, **keys: object) -> str:
    return f"[[{name}]]\n" + "".join(f"{key} = {json.dumps(value)}\n" for key, value in keys.items())


def fault_tables(fault: Fault, client: str) -> str:
    def invoke(action: str, argument: str) -> str:
        return f'invoke = {{ action = "{action}", argument = "{argument}" }}'

    length = f'"{fault.seconds}s"'
    steps = {
        "kill": f'process_crash = {{ node = "{fault.target}" }}',
        "power-loss": f'power_loss = {{ node = "{fault.target}" }}',
        "freeze": f'pause = {{ node = "{fault.target}", for = {length} }}',
        "isolate": f'split = {{ side = ["{fault.target}"], for = {length} }}',
        "cut-off": f'split = {{ side = ["{fault.target}", "{client}"], for = {length} }}',
        "move": invoke("stop-broker", fault.target) if fault.target == COORDINATOR
        else invoke("move-partition", "orders-0 to=2,3"),
        "grow": invoke("grow-topic", "orders partitions=4"),
        "request": invoke("fail-requests", fault.target),
        "kill-client": f'process_crash = {{ node = "{client}" }}',
        "freeze-client": f'pause = {{ node = "{client}", for = {length} }}',
    }
    text = f'[[fault]]\nat = "{fault.at_ms}ms"\n{steps[fault.kind]}\n'
    if fault.kind in ("kill", "power-loss", "kill-client"):
        node = client if fault.kind == "kill-client" else "crashed"
        text += f'[[fault]]\nat = "{fault.at_ms + 1000 * fault.seconds}ms"\nrestart = {{ node = "{node}" }}\n'
    return text


def auditor_of(topic: str) -> str:
    return table("workload", type="consume", topics=[topic], group="audit",
                 properties="metadata.max.age.ms=5000\nfetch.max.wait.ms=2000\nisolation.level=read_committed")


def scenario_of(case: Case, runtime: str) -> str:
    """`runtime` is "model" or "real", and only the case's own client gets it."""
    brokers = ("default.replication.factor=3\nmin.insync.replicas=2\noffsets.topic.num.partitions=1\n"
               "transaction.state.log.num.partitions=1")
    text = f"""length = "{SECONDS}s"
settle = "1s"
[cluster]
version = "{"3.7" if case.library.startswith(OLDER_LIBRARIES) else "4.3"}"
runtime = "observed"
properties = {json.dumps(brokers)}
"""
    text += table("topic", name="orders", partitions=case.partitions) + table("topic", name="ticks")
    records = {"type": "produce", "topic": "orders", "count": case.count, "every": f"{case.every_ms}ms", "keys": 1000}
    own = {"library": case.library, "runtime": runtime,
           "properties": "\n".join(f"{name}={str(value).lower()}" for name, value in case.settings.items())}
    life = f"{case.life_seconds}s"
    if case.role == "produce":
        text += table("workload", **records, **own, life=life, awaits_sends=case.awaits_sends) + auditor_of("orders")
    else:
        text += table("workload", **records, after=f"{FIRST_RECORD_SECONDS}s",
                      properties="request.timeout.ms=3000\nmetadata.max.age.ms=5000")
        if case.copies:  # Only the Java client of `setup` can do that, so the workload names no library.
            del own["library"]
            own |= {"to": "copies", "producer_properties": "transactional.id=copier"}
        text += table("workload", type="consume", topics=["orders"], group="billing", members=case.members,
                      processing=f"{case.processing_ms}ms", per_record=True, stay=life,
                      fails_every=case.fails_every, **own)
        if case.copies:
            text += table("topic", name="copies") + auditor_of("copies")
    # A run heals its faults when all producers have finished. This one never finishes.
    text += table("workload", type="produce", topic="ticks", every="100s")
    client = "producer-1" if case.role == "produce" else "consumer-1"
    return text + "".join(fault_tables(fault, client) for fault in case.faults)


def install(library: str) -> None:
    """Runs `logquake setup --library`, unless a run finds the library already."""
    try:
        events_of(scenario_of(Case(0, library, "produce", {}), "real").replace(f'"{SECONDS}s"', '"1s"'), 1, (), library)
    except RuntimeError:
        subprocess.run([PROGRAM, "setup", "--library", library], check=True, stdout=sys.stderr)


def events_of(scenario: str, seed: int, kinds: tuple[str, ...], library: str = "") -> list[Event]:
    """Runs the scenario, and returns its trace events of those kinds. `library` must be the real one that has run."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "case.toml").write_text(scenario)
        options = ["--out", "out", "--page", "small", "--no-experiments", "--allow-programs", "--patience", "2m"]
        done = subprocess.run([PROGRAM, "run", "case.toml", "--seed", str(seed), *options],
                              check=False, cwd=folder, capture_output=True, text=True, errors="replace")
        if done.returncode not in (0, 1, 2):
            raise RuntimeError(done.stdout[-1000:] + done.stderr[-1000:])
        if library and json.loads(Path(folder, "out/result.json").read_text())["environment"]["clients"] != library:
            raise RuntimeError(f"{library} is not installed")
        wanted = {f'"{kind}' for kind in kinds}
        with Path(folder, "out/trace.jsonl").open() as lines:
            events = [json.loads(line) for line in lines if line.partition('"kind":')[2].partition('",')[0] in wanted]
        return [each for each in events if each["fields"].get("partition") != "ticks-0"]
