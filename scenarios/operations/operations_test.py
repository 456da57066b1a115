"""Every operation that a model supports is executed by a swarm, or has a reason below.

The supported operations are read from the models' sources, and the executed ones from the traces of runs.
"""
import json
import os
import re
import subprocess
import tempfile
import unittest
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
MOST_SEEDS = 40

EXEMPTIONS = {
    "only Kafka Streams has its own assignor; streams-swarm runs it": "Consumer::assign_by",
    "they only read a field":
        "Consumer::assignment Consumer::subscription Consumer::current_lag Consumer::group_metadata",
    "every run of share-swarm begins with it": "Admin::alter_group_configs",
    "only Kafka's own tools administer share groups; conformance/programs runs them":
        "ShareGroupDescribe DescribeShareGroupOffsets AlterShareGroupOffsets DeleteShareGroupOffsets "
        "DeleteShareGroupState ReadShareGroupStateSummary",
}

# By the name of the parsed statement. A kind without a pattern counts as never drawn.
STATEMENTS = {"CreateTable": r"create table [\w. ]+\(", "CreateTableLike": r"create table [\w. ]+ like ",
              "AlterTable": "alter table", "RenameTables": "rename table", "DropTable": "drop table",
              "TruncateTable": "truncate table", "CreateDatabase": "create database",
              "AlterDatabase": "alter database", "DropDatabase": "drop database", "Use": r"\buse "}


def found_in(source: str, pattern: str) -> list[Any]:
    found = re.findall(pattern, (ROOT / "models" / source).read_text())
    assert found, f"nothing in models/{source} matches {pattern}"
    return found


def methods_of(client: str) -> list[str]:
    [body] = found_in(f"client/{client.lower()}.h", rf"(?s)\nclass {client} {{(.*?)\n private:")
    return [f"{client}::{name}" for name in re.findall(r"(?m)^  (?!static)\w[^(=\n]* ([a-z_]+)\(", body)]


def kafka_operations() -> dict[str, str]:
    """Each operation, with the pattern of the line that shows it."""
    methods = {name: f"^{name}: done" for client in ("Admin", "Consumer", "Producer") for name in methods_of(client)}
    apis = [name.title().replace("_", "") for name in found_in("protocol/api_key.h", r"ApiRange\{ApiKey::(\w+)")]
    return methods | {api: f"^message {api}$" for api in apis}


def rest_operations() -> dict[str, str]:
    routes = found_in("connect/worker/rest.cc", r'Route\{"(\w+)", "(.*?)", RestCall::(\w+)')
    return {f"{method} /{path}":
            rf"^{method} /{re.sub('{.}', '[^/ ]+', path)}(\?\S*)?: {400 if call == 'internal' else 'done'}"
            for method, path, call in routes}


def cdc_operations() -> dict[str, str]:
    signals = found_in("connect/cdc/incremental_snapshot.cc", r'(?:== |request, )"([\w-]+)"')
    statements = found_in("connect/cdc/table_structures.cc", r"get_if<database::(\w+)>")
    changes = ("insert into", "update ", "delete from", "rollback to", "truncate table", "alter table", "drop table")
    patterns = {f"signal {word}": f"['\"]{word}['\"]" for word in signals}
    patterns |= {kind: f"database-1:.*{STATEMENTS.get(kind, '(?!)')}" for kind in statements}
    patterns |= {f"{server} {change}": f"{server}:.*{change}"
                 for server in ("database-1", "store") for change in changes}
    return {name: f"^run-sql .*{pattern}.*: done$" for name, pattern in patterns.items()}


def run(swarm: str, *options: str) -> tuple[subprocess.CompletedProcess[str], str]:
    """Also returns a line for each operation and each kind of message."""
    with tempfile.TemporaryDirectory() as folder:
        def lines(name: str) -> Iterator[dict[str, Any]]:
            path = Path(folder, "run", name)
            return map(json.loads, path.read_bytes().splitlines() if path.exists() else [])

        done = subprocess.run([os.environ["LOGQUAKE"], "run", ROOT / f"scenarios/library/{swarm}.toml",
                               "--no-experiments", "--page=small", f"--out={folder}/run", *options],
                              check=False, capture_output=True, text=True)
        seen = {f"message {message['name']}" for message in lines("messages.jsonl")}
        seen |= {event["sentence"] for event in lines("trace.jsonl")
                 if event["kind"] in ("workload.operation-ended", "operator.acted")}
        return done, "\n".join(seen)


def missing_in(seen: str, operations: dict[str, str]) -> dict[str, str]:
    return {name: pattern for name, pattern in operations.items() if not re.search(pattern, seen, re.MULTILINE)}


class Swarms(unittest.TestCase):
    exempt = frozenset(name for names in EXEMPTIONS.values() for name in names.split())

    def expect_all(self, swarm: str, supported: Callable[[], dict[str, str]]) -> None:
        missing = {name: pattern for name, pattern in supported().items() if name not in self.exempt}
        for seed in range(1, MOST_SEEDS + 1):
            done, seen = run(swarm, f"--seed={seed}")
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
            if not (missing := missing_in(seen, missing)):
                return
        self.fail(f"{swarm} never executes: {', '.join(missing)}")

    def test_call_every_client_method_and_broker_api(self) -> None:
        def operations(of_shares: bool) -> dict[str, str]:
            return {name: pattern for name, pattern in kafka_operations().items() if ("Share" in name) == of_shares}

        self.expect_all("client-operations-swarm", lambda: operations(False))
        self.expect_all("share-swarm", lambda: operations(True))

    def test_call_every_rest_route(self) -> None:
        self.expect_all("connect-operations-swarm", rest_operations)

    def test_send_every_signal_and_statement(self) -> None:
        self.expect_all("cdc-operations-swarm", cdc_operations)

    def test_exempt_only_what_exists(self) -> None:
        self.assertLessEqual(self.exempt, set(kafka_operations() | rest_operations() | cdc_operations()))

    def test_name_what_another_scenario_lacks(self) -> None:
        missing = missing_in(run("kafka-one-broker")[1], kafka_operations())

        self.assertLessEqual({"Consumer::pause", "Admin::delete_group", "DescribeProducers"}, set(missing))
        self.assertNotIn("Produce", missing)


class Workload(unittest.TestCase):
    def run_with(self, *sets: str) -> subprocess.CompletedProcess[str]:
        return run("standard-cluster", "--set=length=5s", "--set=kit=services", *(f"--set={each}" for each in sets))[0]

    def test_fails_if_an_invalid_call_succeeds(self) -> None:
        admin = ['topic.+={name="any"}', 'workload.+={type="operations", topic="any", every="50ms"}']

        kept = self.run_with(*admin)
        violated = self.run_with(*admin, 'topic.+={name="caller-1-scratch-absent"}')

        self.assertEqual(kept.returncode, 0, kept.stdout + kept.stderr)
        self.assertEqual(violated.returncode, 1)
        self.assertIn("the checker calls-keep-contracts fails", violated.stdout)

    def test_needs_what_it_calls(self) -> None:
        for keys, message in (('api="connect"', "expected a [[connector]]"),
                              ('topic="typo"', "no [[topic]] is called")):
            self.assertIn(message, self.run_with(f'workload.+={{type="operations", {keys}}}').stderr)


if __name__ == "__main__":
    unittest.main()
