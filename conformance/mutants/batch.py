"""Draws a batch of mutants, and links them into one program beside the ordinary build."""
import json
import random
import shlex
import subprocess
from concurrent.futures import Executor
from dataclasses import dataclass
from pathlib import Path

from sites import Site, mutated, sites_of
from systems import ROOT, SYSTEMS, System

WEIGHTS = {"guard": 5, "field": 3, "swap": 1, "sync": 1}


@dataclass(frozen=True)
class Mutant:
    number: int
    system: System
    file: Path
    site: Site


def draw(seed: int, size: int) -> list[Mutant]:
    """The systems take turns, so a larger batch starts with the smaller one of the same seed."""
    chooser = random.Random(seed)
    left = [(system, file, site) for system in SYSTEMS for file in system.files()
            for site in sites_of(file.read_bytes())]
    batch = []
    for index in range(size):
        own = [each for each in left if each[0] is SYSTEMS[index % len(SYSTEMS)]]
        operators = sorted({site.operator for _, _, site in own})
        [operator] = chooser.choices(operators, [WEIGHTS[name] for name in operators])
        drawn = Mutant(index + 1, *chooser.choice([each for each in own if each[2].operator == operator]))
        batch.append(drawn)
        left = [(system, file, site) for system, file, site in left
                if file != drawn.file or site.end <= drawn.site.start or site.start >= drawn.site.end]
    return batch


def write_copies(batch: list[Mutant], out: Path) -> dict[Path, Path]:
    copies = {mutant.file: out / mutant.file.relative_to(ROOT) for mutant in batch}
    for file, copy in copies.items():
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy.write_bytes(mutated(file.read_bytes(), {each.number: each.site for each in batch if each.file == file}))
    return copies


def with_values(command: list[str], values: dict[str, Path]) -> list[str]:
    return [str(values.get(option, word)) for option, word in zip(["", *command], command, strict=False)]


def build_program(batch: list[Mutant], build: Path, out: Path, pool: Executor) -> Path:
    copies = write_copies(batch, out)
    commands: list[list[str]] = []
    objects: list[str] = []
    for entry in json.loads((build / "compile_commands.json").read_text()):
        source = Path(entry["file"])
        original = source.read_text() if source.parent.name == "Unity" else f'#include "{source}"\n'
        changed = original
        for file, copy in copies.items():
            changed = changed.replace(f'"{file}"', f'"{copy}"')
        if changed != original:
            unit = out / f"unit-{len(commands)}.cc"
            unit.write_text(changed)
            objects.append(f"{unit}.o")
            command = with_values(shlex.split(entry["command"]), {"-c": unit, "-o": Path(objects[-1])})
            commands.append([str(ROOT / "cmake/compile"), *command, "-w"])
    list(pool.map(lambda command: subprocess.check_call(command, cwd=build), commands))

    # The objects come first, so the linker has no use for their originals in the archives.
    line = subprocess.check_output(["ninja", "-t", "commands", "-s", "bin/logquake"], cwd=build, text=True)
    linker, *arguments = with_values(shlex.split(line.split("&&")[1]), {"-o": out / "logquake"})
    subprocess.check_call([linker, *objects, *arguments], cwd=build)
    return out / "logquake"
