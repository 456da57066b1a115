"""A default hunt cuts the power just after a program has renamed a file that it has not synced."""
from pathlib import Path

import pytest
from conftest import Cli

SAVER = """
import json, os, sys, time
from confluent_kafka import Producer
producer = Producer({"bootstrap.servers": "localhost:9092"})
if os.path.exists("state/count.json"):
    try:
        json.load(open("state/count.json"))
    except ValueError:
        print("the state is damaged", flush=True)
while True:
    time.sleep(7)
    with open("state/draft", "w") as draft:
        json.dump({"count": time.time()}, draft)
        draft.flush()
        if sys.argv[1] == "syncs":
            os.fsync(draft.fileno())
    os.rename("state/draft", "state/count.json")
    producer.produce("saves", b"saved")
    producer.flush()
"""
SCENARIO = """
length = "60s"
[[program]]
name = "saver"
command = ["python3", "saver.py", "{}"]
volumes = ["state"]
[cluster]
properties = "default.replication.factor=3\\nmin.insync.replicas=2"
[faults]
[[expect]]
checker = "output"
never = "damaged"
"""


@pytest.mark.parametrize(("habit", "code"), [("syncs", 0), ("forgets", 1)])
def test_only_an_unsynced_file_is_damaged(cli: Cli, tmp_path: Path, habit: str, code: int) -> None:
    (tmp_path / "saver.py").write_text(SAVER)
    (tmp_path / "saver.toml").write_text(SCENARIO.format(habit))

    printed = cli("hunt", "saver.toml", "--allow-programs", "--seeds=1..12", "--no-run-pages", code=code).stdout

    assert ("damaged" in printed) == (code == 1)
