"""Builds and hunts the programs of examples/programs, for the tests, `acceptance` and benchmarks/programs."""
import dataclasses
import functools
import json
import os
import pathlib
import resource
import shutil
import subprocess
import sys
from typing import Any

ROOT = pathlib.Path(__file__).resolve().parents[2]
BUILD_COMMANDS = {
    "c": ["cc", "-Wall", "-Werror", "-o", "billing", "billing.c", "-lrdkafka"],
    "go": ["go", "build", "-buildvcs=false"],
    "node": ["npm", "ci", "--ignore-scripts", "--no-audit"],
    "spring": ["./build.sh"],
    "spring-jpa": ["mvn", "--batch-mode", "--quiet", "package"],
}

Report = dict[str, Any]


def logquake(*arguments: object) -> Report:
    """Runs a command of $LOGQUAKE and returns its JSON result."""
    binary = os.environ.get("LOGQUAKE", ROOT / "build/release/bin/logquake")
    path = os.path.dirname(sys.executable) + os.pathsep + os.environ["PATH"]
    page = [] if arguments[0] == "test" else ["--page", "small"]
    result = subprocess.run([binary, *map(str, arguments), "--allow-programs", "--format", "json", *page],
                            env={**os.environ, "PATH": path}, capture_output=True, text=True)
    if not result.stdout:
        raise RuntimeError(result.stderr)
    return json.loads(result.stdout)


def cpu_seconds() -> float:
    """The CPU time of all child processes that have ended."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


@functools.cache
def build(runtime: str) -> pathlib.Path:
    """Builds a copy, because examples/ is installed with everything in it."""
    folder = ROOT / "build/programs" / runtime
    shutil.copytree(ROOT / "examples/programs" / runtime, folder, dirs_exist_ok=True,
                    ignore=shutil.ignore_patterns("node_modules", "target", "store"))
    if runtime in BUILD_COMMANDS:
        result = subprocess.run(BUILD_COMMANDS[runtime], cwd=folder, capture_output=True, text=True)
        if result.returncode:
            raise RuntimeError(result.stdout + result.stderr)
    return folder


@dataclasses.dataclass(frozen=True)
class Example:
    runtime: str
    program: str
    fix: str  # the --set that selects the correct form
    checker: str = "leads-to"  # the checker that catches the wrong form

    def __str__(self) -> str:
        return f"{self.runtime}/{self.program}"

    def scenario(self) -> pathlib.Path:
        return build(self.runtime) / f"{self.program}.toml"

    def hunt_wrong(self, out: pathlib.Path, *options: object) -> Report:
        return logquake("hunt", self.scenario(), "--seeds", "1..20", "--until-fail", "--out", out, *options)

    def faults_after_shrinking(self, hunt: pathlib.Path, *options: object) -> int:
        """Faults are removed first, so a few candidates are enough."""
        shrunk = hunt.with_name("shrunk")
        logquake("shrink", hunt, "--runs", 12, "--out", shrunk, *options)
        return len(json.loads((shrunk / "result.json").read_text())["faults"])

    def hunt_correct(self, seeds: str, out: pathlib.Path, *options: object) -> Report:
        return logquake("hunt", self.scenario(), "--set", self.fix, "--seeds", seeds, "--out", out, *options)


EXAMPLES = [
    Example("c", "billing", "program.0.command.1=commit-last"),
    Example("python", "billing", "program.0.command.1=billing_fixed.py"),
    Example("python", "shop", "program.0.command.2=outbox"),
    Example("python", "wallet", "program.0.command.2=idempotent", checker="sql"),
    Example("go", "shop", "program.0.command.1=outbox"),
    Example("node", "shipping", "program.0.command.2=idempotent"),
    Example("spring", "shop", "program.0.env.SHOP_OUTBOX=on"),
    Example("spring-jpa", "ledger", "program.0.env.LEDGER_ACK=late"),
]
