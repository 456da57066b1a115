"""Stores cases with the outcome of the real library, one on each line."""

import dataclasses
import json
from collections.abc import Iterable
from pathlib import Path

from cases import Case, Fault
from outcomes import Outcome

Recording = tuple[Case, Outcome]


def recording_of(line: str) -> Recording:
    fields = json.loads(line)
    faults = tuple(Fault(**each) for each in fields["case"]["faults"])
    return Case(**{**fields["case"], "faults": faults}), Outcome(**fields["real"])


def load(path: Path) -> list[Recording]:
    return [recording_of(line) for line in path.read_text().splitlines()]


def save(path: Path, recordings: Iterable[Recording]) -> None:
    lines = ({"case": dataclasses.asdict(case), "real": dataclasses.asdict(real)} for case, real in recordings)
    path.write_text("".join(json.dumps(each, separators=(",", ":")) + "\n" for each in lines))
