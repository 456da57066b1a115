"""Draws mutants of the models, and hunts each with the swarms' default checkers. Prints one line for each."""
import argparse
import os
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

from batch import Mutant, build_program, draw
from hunts import SEEDS_PER_HUNT, copy_swarms, hunt, result_of
from systems import ROOT


def show(mutant: Mutant, *result: str) -> None:
    place = f"{mutant.file.relative_to(ROOT)}:{mutant.site.line}"
    cells = [str(mutant.number), mutant.system.name, place, mutant.site.operator, mutant.site.shown, *result]
    print("\t".join(" ".join(cell.split())[:160] for cell in cells), flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(prog="conformance/mutants/run", description=__doc__)
    parser.add_argument("batch", type=int, help="the seed of the mutants; it also chooses the swarms' seeds")
    parser.add_argument("--size", type=int, default=40, help="mutants in the build (40)")
    parser.add_argument("--only", type=int, nargs="+", metavar="N", help="hunt only these")
    parser.add_argument("--seeds", type=int, default=50, help="of each swarm, to see what is executed (50)")
    parser.add_argument("--budget", type=int, default=150, help="seeds for each mutant (150)")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("--list", action="store_true", help="only print the mutants")
    options = parser.parse_args()
    if min(options.seeds, options.budget) < SEEDS_PER_HUNT:
        parser.error(f"--seeds and --budget must be at least {SEEDS_PER_HUNT}")
    batch = draw(options.batch, options.size)
    chosen = [mutant for mutant in batch if not options.only or mutant.number in options.only]
    if options.list:
        for mutant in chosen:
            show(mutant)
        return

    out = ROOT / f"build/mutants/{options.batch}"
    totals: Counter[str] = Counter()
    with ThreadPoolExecutor(options.jobs) as pool:
        print(f"building {out}/logquake", file=sys.stderr)
        program = build_program(batch, ROOT / "build/release", out, pool)
        print("hunting without a mutant", file=sys.stderr)
        first = options.batch * 1_000_000 + 1
        starts = [(swarm, seed) for swarm in copy_swarms(out)
                  for seed in range(first, first + options.seeds, SEEDS_PER_HUNT)]
        baseline = list(pool.map(lambda start: hunt(program, *start), starts))
        for swarm, run in ((each.swarm, run) for each in baseline for run in each.runs if run.fails()):
            print(f"{swarm.stem} {run.seed} fails without a mutant: {run.message}", file=sys.stderr)
        results = pool.map(lambda mutant: result_of(program, mutant, baseline, options.budget), chosen)
        for mutant, (result, evidence) in zip(chosen, results, strict=False):
            show(mutant, result, evidence)
            totals[result] += 1
    print(", ".join(f"{totals[result]} {result}" for result in ("found", "survived", "not executed")), file=sys.stderr)


if __name__ == "__main__":
    main()
