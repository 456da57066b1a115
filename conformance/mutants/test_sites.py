"""Compiles a mutated program, to see that each operator does its one thing, and nothing while it is off."""
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from batch import draw
from sites import mutated, sites_of
from systems import ROOT, SYSTEMS

PROGRAM = b"""#include <cstdio>
struct File { int sync() { return std::printf("sync "); } } file;
int epoch_ = 1;
void write() { std::printf("write "); }
void answer() { std::printf("answer "); }
void vote(int epoch, const int* leader) {
  if (leader == nullptr || epoch < epoch_) return;
  epoch_ = epoch;
}
void store() { write(); answer(); }
int main() {
  vote(3, &epoch_);
  vote(2, &epoch_);
  if (file.sync() >= 0) store();
  std::printf("%d", epoch_);
}
"""


class Mutants(unittest.TestCase):
    def test_each_operator(self):
        numbered = dict(enumerate(sites_of(PROGRAM), 1))
        with tempfile.TemporaryDirectory() as folder:
            program, executed = Path(folder, "program"), Path(folder, "executed")
            subprocess.run(["c++", f"-I{ROOT}", "-xc++", "-", "-o", program], input=mutated(PROGRAM, numbered),
                           check=True)

            def output(**variables):
                return subprocess.check_output([program], env={**os.environ, **variables}, text=True)

            self.assertEqual(output(LOGQUAKE_EXECUTED=str(executed)), "sync write answer 3")
            self.assertEqual(sorted(executed.read_text().split()), ["1", "2", "3", "4"])
            self.assertEqual(
                {site.operator: output(LOGQUAKE_MUTANT=str(number)) for number, site in numbered.items()},
                {"guard": "sync write answer 2", "field": "sync write answer 1", "swap": "sync answer write 3",
                 "sync": "write answer 3"})

    def test_a_batch_repeats_and_has_every_system(self):
        batch = draw(1, len(SYSTEMS))

        self.assertEqual([mutant.system for mutant in batch], SYSTEMS)
        self.assertEqual(draw(1, 40)[:len(batch)], batch)
