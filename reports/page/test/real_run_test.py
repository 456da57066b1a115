#!/usr/bin/python3
"""Runs the flagship scenario and looks at its report page: it must show what result.json says.

usage: real_run_test.py PATH-OF-LOGQUAKE
"""

import json
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).parent))
import browser


class RealRunTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory()
        out = pathlib.Path(cls.folder.name) / "run"
        subprocess.run([program, "run", "users-table-to-replica", "--seed", "1", "--out", out], check=False, stdout=subprocess.DEVNULL)
        cls.page = out / "report.html"
        cls.result = json.loads((out / "result.json").read_text())
        cls.browser = browser.Browser()

    @classmethod
    def tearDownClass(cls):
        cls.browser.close()
        cls.folder.cleanup()

    def open(self, address=""):
        self.browser.messages()  # those of before
        self.assertEqual(self.browser.open(self.page, address), "yes")
        self.browser.settle()

    def test_tables_hold_the_rows_that_were_compared(self):
        rows = next(one["summary"] for one in self.result["promises"] if one["checker"] == "rows-converge")
        self.open("#t=999999999&tab=rows")
        self.browser.run("document.querySelector('.table .more')?.click()")
        self.browser.settle()

        lines = self.browser.run("return [...document.querySelectorAll('.table pre > div')].map(line => line.textContent)")
        counts, table = {}, ""
        for line in lines:
            if re.match(r"\| +\d+ \|", line):
                counts[table] += 1
            elif line and line[0] not in "+|":
                table = line
                counts[table] = 0

        self.assertEqual({name: int(count) for count, name in re.findall(r"(\d+) (?:rows )?of (\S+)", rows)}, counts)
        self.assertEqual(self.browser.messages(), [])

    def test_describes_topics_as_the_tool_does(self):
        self.open("#t=999999999&find=connect-offsets-1&tab=partitions")

        lines = self.browser.run("return [...document.querySelectorAll('.table pre > div')].map(line => line.textContent)")

        # Numbers are searched for as a whole: partitions 10 to 19 are others.
        self.assertRegex(
            lines[0], r"^Topic: connect-offsets\tTopicId: [\w-]{22}\tPartitionCount: 25\tReplicationFactor: 3\t"
            r"Configs: min.insync.replicas=2,cleanup.policy=compact$")
        self.assertRegex("\n".join(lines[1:]), r"^\tTopic: connect-offsets\tPartition: 1\tLeader: \d\tReplicas: [\d,]+\tIsr: [\d,]+$")

    def test_lists_the_users_data_before_internals(self) -> None:
        self.open("#t=999999999&tab=partitions")

        self.assertRegex(self.browser.text(".table pre"), r"^Topic: my_topic_users\s")
        checkers = self.browser.text("#promises + ul b").split()
        self.assertLess(checkers.index("committed-transactions-survive"), checkers.index("replicas-agree"))

    def test_names_a_statement_once(self) -> None:
        self.open("#find=sql-1+insert")

        self.assertRegex(self.browser.text(".events"), "(?i)INSERT INTO")
        self.assertNotRegex(self.browser.text(".events"), r"(?i)INSERT\s+INSERT")

    def test_card_and_diagram_have_one_width(self) -> None:
        for width in (390, 1440):
            self.browser.resize(width, 900)
            self.open()
            card, diagram = self.browser.run("return [...document.querySelectorAll('.banner, #picture')].map(one => one.offsetWidth)")
            self.assertEqual(card, diagram)

    def test_says_in_korean_that_a_verdict_changed(self) -> None:
        old, new = (pathlib.Path(self.folder.name) / name for name in ("old", "new"))
        shutil.copytree(self.page.parent, old)
        (old / "result.json").write_text(json.dumps({**self.result, "verdict": "violated", "fingerprint": "1" * 16}))
        subprocess.run([program, "replay", old, "--out", new], check=False, capture_output=True)

        self.browser.open(new / "report.html", "#lang=ko")

        self.assertIn("판정이 바뀌었습니다", self.browser.text("#changed"))
        self.assertNotRegex(self.browser.text("#changed"), "The |That ")

    def legend(self, address):
        self.open(address + "&tab=figures")
        self.assertEqual(self.browser.messages(), [])
        return dict(line.split(": ") for line in self.browser.text(".charts .legend span").splitlines() if re.search(r": \d", line))

    def test_draws_records_and_lag_as_the_trace_has_them(self):
        facts = [json.loads(line) for line in (self.page.parent / "trace.jsonl").read_text().splitlines()]

        def offset(kind, second):
            return max((one["fields"]["offset"] for one in facts if one.get("kind") == kind and one["at_ns"] <= second * 10**9
                        and one["fields"]["partition"] == "my_topic_users-0"), default=0)

        def end(second):
            return offset("broker.high-watermark-advanced", second)

        # A run of three minutes has stretches of two seconds.
        busiest = max(range(2, 180, 2), key=lambda second: end(second) - end(second - 2))
        lag = end(busiest) - offset("broker.offset-committed", busiest)
        self.assertGreater(lag, 0)

        self.assertEqual(self.legend(f"#t={busiest}000&figure=groups"), {"connect-my-sink-connect": str(lag)})
        drawn = self.legend(f"#t={busiest}000&figure=partitions")["my_topic_users"]
        self.assertAlmostEqual(float(drawn), (end(busiest) - end(busiest - 2)) / 2, delta=0.5)

    def test_draws_how_many_requests_there_were_and_how_long_they_took(self):
        self.assertEqual(self.legend("#t=134000&figure=rate&find=sql-1+insert")["INSERT"], "5")  # every = "200ms"

        # Most fetches find nothing, and wait for replica.fetch.wait.max.ms.
        self.assertRegex(self.legend("#t=130000&figure=quantiles&find=fetch")["95 %"], r"^5\d\d ms$")
        if browser.axe.exists():
            self.assertEqual(self.browser.broken_rules(), [])

    def test_brings_the_run_back_from_the_page_alone(self):
        self.open()
        folder = pathlib.Path(self.folder.name) / "taken"
        folder.mkdir()
        for name, text in self.browser.run("return [...document.querySelectorAll('[data-file]')].map(one => [one.dataset.file, one.querySelector('pre').textContent])"):
            (folder / name).write_text(text)
        command = self.browser.run("return document.querySelector('.scenario .again').textContent").split()

        self.assertEqual(command[0], "logquake")
        subprocess.run([program, *command[1:], "--out", "again"], cwd=folder, check=False, stdout=subprocess.DEVNULL)

        self.assertNotIn("test1357", self.page.read_text())
        again = json.loads((folder / "again/result.json").read_text())
        for told in ("events", "simulated_ns", "verdict", "promises", "anomalies", "faults"):
            self.assertEqual(again[told], self.result[told])

    def test_tells_why_a_row_stands_twice(self):
        self.open()

        self.browser.click("#anomalies + ul .to-picture")

        self.assertGreaterEqual(self.browser.text(".way").count("copy.my_topic_users has a new row"), 2)

    @unittest.skipUnless(browser.axe.exists(), "axe-core is not here: npm ci --ignore-scripts in reports/page")
    def test_keeps_the_rules_for_everybody(self):
        for width in (1440, 360):
            self.browser.resize(width, 900)
            self.open()
            self.assertEqual(self.browser.broken_rules(), [])
            self.assertLessEqual(self.browser.run("return document.documentElement.scrollWidth"), width)

    def test_says_in_korean_what_held_and_what_struck(self):
        self.open("#lang=ko")

        for part in ("#promises + ul > li", "#anomalies + ul > li", "#faults + div td:nth-child(3)", "#story + ol .said"):
            for text in self.browser.text(part).split("\n"):
                self.assertRegex(text, "[가-힣]", part)


if __name__ == "__main__":
    browser.require()
    program = sys.argv.pop(1)
    unittest.main(verbosity=2)
