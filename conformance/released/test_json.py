"""The JSON that commands really write fits `logquake schema`, and has every path and type that a release wrote.

To add a release: LOGQUAKE=ITS_PROGRAM python3 test_json.py > shapes/COMMIT.txt
"""
import json
import os
import subprocess
import sys
import tempfile
from collections import defaultdict
from pathlib import Path

import jsonschema
import pytest

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
STORED = HERE / "stored"
LOGQUAKE = os.environ.setdefault("LOGQUAKE", str(ROOT / "build/release/bin/logquake"))
sys.path.insert(0, str(ROOT / "fixtures/python"))

FILES = {"result.json": "result", "hunt.json": "hunt", "hunt.jsonl": "hunt-log", "trace.jsonl": "trace",
         "messages.jsonl": "messages", "advice.json": "advice", "exam.json": "exam", "ready.json": "ready",
         "test.json": "test"}
# The keys of these objects are data.
MAPS = {"counts", "where", "probes", "faults", "facts", "not_checked", "machines"}
# The kind of output, and the command. `confirm` needs Java, so conformance/programs validates it.
COMMANDS = [
    ("result", "run kafka-acks-1 --out passed"),
    ("result", "run kafka-acks-1 --forbid loss --seed 2 --out failed"),
    ("result", "run gossip-swarm --out drawn"),
    ("result", f"run {STORED}/weather.toml --out weather"),
    ("result", f"replay {STORED}/failed --out replayed"),
    ("result", f"replay {STORED}/shrunk --out replayed-shrunk"),
    ("result", f"replay {STORED}/0.7.0/run --out replayed-share"),
    ("result", "run kafka-acks-1 --forbid loss:topic=none --out unknown"),
    ("result", "report passed"),
    ("result", "branch passed --at 6s --fault heal --out branched"),
    ("around", "replay passed --around 300"),
    ("diff", "diff passed failed"),
    ("shrink", f"shrink {STORED}/failed --out shrunk"),
    ("hunt", "hunt kafka-acks-1 --seeds 1..2 --shard 0/2 --out first"),
    ("hunt", "hunt kafka-acks-1 --seeds 1..2 --shard 1/2 --out second"),
    ("hunt", "merge first second --out merged"),
    ("hunt", "hunt kafka-acks-1 --seeds 1..2 --forbid loss --vary length=20s,25s --out varied"),
    ("hunt", "hunt gossip-swarm --seeds 1..40 --guided --defect gossip.skip-anti-entropy --out guided"),
    ("hunt", f"hunt {STORED}/weather.toml --seeds 1..1 --out unused-fault"),
    ("hunt", "report varied"),
    ("advice", f"advise {ROOT}/examples/mistakes/acks.toml --seeds 1..8 --runs 60 --out advice"),
    ("advice", f"advise {ROOT}/examples/mistakes/internal-topics.toml --set cluster.version=3.7 --seeds 1..12 --out not-fixed"),
    ("exam", "exam replica.skip-truncation --campaigns 1 --no-shrink --out exam"),
    ("regressions", f"regressions {STORED}/regressions"),
    ("check", "check users-table-to-replica"),
    ("explain", "explain K-INV-1"),
    *((f"list-{what}", f"list {what}") for what in ("scenarios", "checkers", "faults", "defects", "excuses")),
]
UNCHECKED = {"confirm"}
if os.uname().machine == "x86_64":  # programs run only there
    for exercise in ("e2-lost-order", "e5-last-ticket"):
        service = f"{ROOT}/scenarios/lessons/exercises/{exercise} --set program.0.command.0={sys.executable}"
        COMMANDS.append(("test", f"test {service} --allow-programs --seeds 1 --out {exercise}"))
else:
    UNCHECKED.add("test")


def answer(arguments, folder=None):
    done = subprocess.run([LOGQUAKE, *arguments], cwd=folder, capture_output=True, text=True, check=False)
    assert done.returncode <= 2, f"{arguments}: {done.stderr}"
    return done.stdout


def stored_in(folder):
    found = defaultdict(list)
    for file in folder.rglob("*.json*"):
        if file.name in FILES:
            texts = file.read_text().splitlines()[:300] if file.suffix == ".jsonl" else [file.read_text()]
            found[FILES[file.name]] += [json.loads(text) for text in texts]
    return found


def written_in(folder):
    import logquake

    printed = [(kind, json.loads(answer([*line.split(), "--format", "json"], folder))) for kind, line in COMMANDS]
    with logquake.start(out=folder / "session") as platform:
        printed.append(("ready", platform.addresses))
        platform.ctl("kill broker-1")
    found = stored_in(folder)
    for kind, value in printed:
        found[kind].append(value)
    return found


def shape_of(value, path):
    """Lines such as "hunt.harms[].runs int". A null is no promise."""
    lines = set() if value is None else {f"{path} {type(value).__name__}"}
    name = path.rpartition(".")[2]
    if isinstance(value, list):
        lines.update(*(shape_of(each, path + "[]") for each in value))
    elif isinstance(value, dict) and name != "fields":  # those differ by the kind of trace event
        lines.update(*(shape_of(each, f"{path}.{'*' if name in MAPS else key}") for key, each in value.items()))
    return lines


def shapes_of(outputs):
    return {line for kind, values in outputs.items() for value in values for line in shape_of(value, kind)}


@pytest.fixture(scope="module")
def outputs(tmp_path_factory):
    return written_in(tmp_path_factory.mktemp("outputs"))


@pytest.mark.parametrize("kind", sorted(set(answer(["schema"]).split()) - UNCHECKED))
def test_output_fits_its_schema(outputs, kind):
    validator = jsonschema.Draft202012Validator(json.loads(answer(["schema", kind])))
    # The schema of hunt.jsonl is that of its runs, not of its first line.
    values = [each for each in outputs[kind] if kind != "hunt-log" or "schema_version" not in each]
    assert values
    assert {f"{list(error.path)}: {error.message[:200]}" for value in values
            for error in validator.iter_errors(value)} == set()


def test_output_has_what_the_releases_stored(outputs):
    assert sorted(shapes_of(stored_in(STORED)) - shapes_of(outputs)) == []


@pytest.mark.parametrize("release", sorted(HERE.glob("shapes/*.txt")), ids=lambda path: path.stem)
def test_output_has_what_a_release_answered(outputs, release):
    assert sorted(set(release.read_text().splitlines()) - shapes_of(outputs)) == []


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        print("\n".join(sorted(shapes_of(written_in(Path(scratch))))))
