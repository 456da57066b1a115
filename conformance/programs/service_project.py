"""A folder with one small service, on which tests run `logquake test`."""
import dataclasses
import json
import os
import pathlib
import shutil
import subprocess
from typing import Any

import jsonschema  # type: ignore[import-untyped]

Report = dict[str, Any]

RECORD = 'orders={"id": 1}'
REQUEST = """curl localhost:8080/orders --json '{"id": 1}'"""
SCENARIO = """effects = "logquake-programs.effects.toml"
topic = [{{ name = "orders" }}, {{ name = "orders-dlq" }}, {{ name = "orders-retry" }}, {{ name = "invoices" }},
         {{ name = "totals", properties = "cleanup.policy=compact" }}]

[[program]]
name    = "app"
command = {command}

[cluster]
brokers    = 1
properties = '''
offsets.topic.replication.factor=1
offsets.topic.num.partitions=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
transaction.state.log.num.partitions=1
group.initial.rebalance.delay.ms=0
'''

[[database]]
name     = "shop"
engine   = "postgres"
user     = "app"
password = "example-password"
sql      = '''
CREATE TABLE orders (id BIGINT PRIMARY KEY, status TEXT);
CREATE TABLE invoices (id SERIAL PRIMARY KEY, order_id BIGINT);
CREATE TABLE prices (id BIGINT PRIMARY KEY, price INT);
CREATE TABLE seats (id INT PRIMARY KEY, taken BOOLEAN);
CREATE TABLE stock (item TEXT PRIMARY KEY, units INT);
INSERT INTO stock VALUES ('tea', 1000);
'''
"""


@dataclasses.dataclass(frozen=True)
class Project:
    folder: pathlib.Path

    @property
    def effects(self) -> pathlib.Path:
        return self.folder / "logquake-programs.effects.toml"

    def use(self, design: str) -> "Project":
        """`design` is "worker", "api", "orders" or "shop", followed by that program's arguments."""
        program, *options = design.split()
        shutil.copy(pathlib.Path(__file__).with_name(f"delivery_{program}.py"), self.folder / "app.py")
        scenario = SCENARIO.format(command=json.dumps(["python3", "app.py", *options]))
        (self.folder / "logquake-programs.toml").write_text(scenario)
        return self

    def cli(self, *arguments: str, code: int) -> str:
        done = subprocess.run([os.environ["LOGQUAKE"], *arguments], cwd=self.folder, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, timeout=900, check=False)
        assert done.returncode == code, done.stdout + done.stderr
        return done.stdout + done.stderr

    def text(self, *samples: str, code: int, jobs: int = 1) -> str:
        return self.cli("test", "--allow-programs", "--seeds=1", f"--jobs={jobs}", "--out=out",
                        *(f"--sample={each}" for each in samples), code=code)

    def test(self, *samples: str, code: int, jobs: int = 1) -> Report:
        self.text(*samples, code=code, jobs=jobs)
        return self.report()

    def report(self) -> Report:
        report: Report = json.loads((self.folder / "out/test.json").read_text())
        jsonschema.validate(report, json.loads(self.cli("schema", "test", code=0)))
        return report

    def mark(self, place: str, check: str) -> None:
        before, line, after = self.effects.read_text().partition(f'place = "{place}"')
        assert 'check = "once"' in after
        self.effects.write_text(before + line + after.replace('check = "once"', f'check = "{check}"', 1))

    def copy_to(self, folder: pathlib.Path) -> "Project":
        shutil.copytree(self.folder, folder, dirs_exist_ok=True, ignore=shutil.ignore_patterns("out", "store"))
        return Project(folder)


def harms(report: Report) -> set[tuple[str, str]]:
    return {(finding["harm"], finding["place"]) for finding in report["findings"]}


def outcomes(report: Report) -> set[str]:
    return {run["outcome"] for each in report["inputs"] for step in each["steps"] for run in step["faults"]}
