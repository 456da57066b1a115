"""Hunts mutants with the swarms, on the seeds that execute them."""
import json
import os
import re
import shutil
import subprocess
import tempfile
from dataclasses import dataclass
from pathlib import Path

from batch import Mutant
from systems import ROOT, SYSTEMS

SEEDS_PER_HUNT = 5


@dataclass(frozen=True)
class Run:
    seed: int
    verdict: str
    fingerprint: str
    message: str

    def fails(self) -> bool:
        return self.verdict not in ("passed", "unknown")


@dataclass(frozen=True)
class Hunt:
    swarm: Path
    first_seed: int
    runs: list[Run]
    executed: set[int]


def copy_swarms(out: Path) -> list[Path]:
    """Without their optional checkers, so that the rate holds for a user's scenario."""
    library = Path(shutil.copytree(ROOT / "scenarios/library", out / "library", dirs_exist_ok=True))
    swarms = sorted(path for path in library.glob("*-swarm.toml")
                    if any(re.search(system.swarms, path.stem) for system in SYSTEMS))
    for swarm in swarms:
        swarm.write_text(re.sub(r'(?m)^"expect\.\+" += .*\n', "", swarm.read_text()))
    return swarms


def hunt(program: Path, swarm: Path, first_seed: int, mutant: int = 0) -> Hunt:
    with tempfile.TemporaryDirectory() as folder:
        executed, results = Path(folder, "executed"), Path(folder, "hunt/hunt.jsonl")
        executed.touch()
        command = [str(program), "hunt", str(swarm), f"--seeds={first_seed}..{first_seed + SEEDS_PER_HUNT - 1}",
                   "--set=expect=[]", "--jobs=1", "--no-experiments", "--no-run-pages", "--patience=90s",
                   f"--out={results.parent}", *(["--until-fail"] if mutant else [])]
        environment = {**os.environ, "LOGQUAKE_MUTANT": str(mutant), "LOGQUAKE_EXECUTED": str(executed),
                       "LOGQUAKE_LIBRARY": str(swarm.parent)}
        done = subprocess.run(command, check=False, env=environment, capture_output=True, text=True, errors="replace")
        if not results.exists():
            if not mutant:
                raise SystemExit(f"{swarm.stem} does not run: {done.stderr}")
            return Hunt(swarm, first_seed, [Run(first_seed, "refused", "", done.stderr)], {mutant})
        runs = [Run(line["seed"], line["verdict"], line.get("fingerprint", ""), line.get("message", ""))
                for line in map(json.loads, results.read_bytes().splitlines()) if "verdict" in line]
        return Hunt(swarm, first_seed, runs, set(map(int, executed.read_text().split())))


def result_of(program: Path, mutant: Mutant, baseline: list[Hunt], budget: int) -> tuple[str, str]:
    """The result and its evidence. A seed that does not execute the mutant would only repeat its baseline."""
    reaching = [each for each in baseline if mutant.number in each.executed]
    if not reaching:
        return "not executed", ""
    reaching.sort(key=lambda each: (not re.search(mutant.system.swarms, each.swarm.stem), each.first_seed))
    seeds = changed = unknown = 0
    for correct in reaching[:budget // SEEDS_PER_HUNT]:
        for before, after in zip(correct.runs, hunt(program, correct.swarm, correct.first_seed, mutant.number).runs, strict=False):
            seeds += 1
            if after.fails() and not before.fails():
                return "found", f"run {seeds}, {correct.swarm.stem} {after.seed} {after.verdict}: {after.message}"
            changed += after.fingerprint != before.fingerprint
            unknown += (before.verdict, after.verdict) == ("passed", "unknown")
    return "survived", f"{seeds} seeds, {changed} changed, {unknown} unknown"
