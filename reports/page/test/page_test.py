#!/usr/bin/python3
"""Works with the report page as a reader does, in a real browser. The run is invented (sample_run.py)."""

import pathlib
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).parent))
import browser
import sample_run
from browser import Keys

most_arrows, most_rectangles = 1500, 25_000


class PageTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory()
        cls.page = pathlib.Path(cls.folder.name) / "page.html"
        cls.large = pathlib.Path(cls.folder.name) / "large.html"
        sample_run.write(cls.page, sample_run.invent(60))
        sample_run.write(cls.large, sample_run.invent(1800))
        cls.browser = browser.Browser()

    @classmethod
    def tearDownClass(cls):
        cls.browser.close()
        cls.folder.cleanup()

    def open(self, address="", page=None):
        self.browser.resize(1440, 900)
        self.assertEqual(self.browser.open(page or self.page, address), "yes")
        self.browser.settle()

    def drawn(self):
        return {name: int(value) for name, value in self.browser.run("return {...document.querySelector('.lanes').dataset}").items()}

    def size(self, selector):
        return self.browser.run("const box = document.querySelector(arguments[0]).getBoundingClientRect(); return [box.width, box.height]", selector)

    def in_view(self):
        return int(self.browser.text(".events h3 .soft").split()[0].replace(",", ""))

    def test_opens_without_a_word_on_the_console_and_without_a_request(self):
        self.browser.messages()
        self.open()

        self.assertEqual(self.browser.messages(), [])
        self.assertEqual(self.browser.run("return performance.getEntriesByType('resource').length"), 0)

    def test_begins_at_what_broke(self):
        self.open()

        self.assertIn("a record of orders-0 is gone", self.browser.text(".chosen"))
        self.assertIn("60.000 s", self.browser.text(".chosen h3"))

    def test_draws_no_more_than_a_screen_can_show(self):
        self.open(page=self.large)
        depths = set()
        for _ in range(26):
            drawn = self.drawn()
            self.assertLessEqual(drawn["arrows"], most_arrows)
            self.assertLessEqual(drawn["rectangles"], most_rectangles)
            depths.add("names" if drawn["names"] else "arrows" if drawn["arrows"] else "shading")
            self.browser.press("w")

        self.assertEqual(depths, {"shading", "arrows", "names"})

    def test_search_leaves_what_has_all_words(self):
        self.open("#find=produce%20broker-3")

        # A request every 0.1 s until broker-3 dies at 20 s, each with its answer, and ten more that it never hears.
        self.assertEqual(self.in_view(), 2 * 200 + 10)
        self.browser.press("/nothing-like-this")
        self.assertEqual(self.in_view(), 0)

    def test_tables_show_the_chosen_instant(self):
        leaders = {}
        for at in (19_000, 22_000):
            self.open(f"#t={at}")
            leaders[at] = self.browser.run("return document.querySelector('.table pre').textContent")

        self.assertEqual(leaders[19_000], "Topic: orders\tPartition: 0\tLeader: 3\tIsr: 3,2,1\tEnd: 189")
        self.assertEqual(leaders[22_000], "Topic: orders\tPartition: 0\tLeader: 2\tIsr: 2,1\tEnd: 219")

    def test_marks_what_the_next_event_changed(self):
        self.open("#t=21005")
        self.assertEqual(self.browser.text(".table mark"), "")

        self.browser.click(".chosen h3 button:last-child")

        self.assertIn("broker 2 leads orders-0", self.browser.text(".chosen"))
        self.assertEqual(self.browser.text(".table mark").split(), ["2", "2,1"])

    def test_a_cell_leads_to_the_event_that_set_it(self):
        self.open("#t=30000")

        self.browser.driver.find_elements("css selector", ".table .cell")[2].click()
        self.browser.settle()

        self.assertIn("broker 2 leads orders-0", self.browser.text(".chosen"))

    def test_prints_rows_as_the_mysql_client_does(self):
        self.open("#t=250&tab=tables")

        self.assertEqual(
            self.browser.text(".table pre"),
            "mydb.orders\n+----+------+\n| id | city |\n+----+------+\n|  1 | 서울 |\n|  2 | 서울 |\n|  3 | 서울 |\n+----+------+")

    def test_follows_a_row(self):
        self.open("#t=5000&tab=tables")
        self.browser.press("f")
        self.browser.driver.find_elements("css selector", ".table .cell")[0].click()
        self.browser.settle()

        self.browser.click(".chosen .follow")

        self.assertEqual(self.browser.text(".way h3 span, .way h3").split("\n")[0], "Trace of mydb.orders id=1")
        self.assertEqual(len(self.browser.driver.find_elements("css selector", ".way li")), 3)
        self.browser.press("..")
        self.assertIn("holds offset 0", self.browser.text(".chosen"))

    def test_says_why_a_row_waited(self):
        self.open("#way=mydb.orders%20id=203")

        self.assertEqual(
            self.browser.text(".way .wait").split("\n"),
            ["no progress for 801 ms", "connect-1 → broker-3: Produce, no response (8×)", "broker-3 is down, since 20.000 s",
             "21.010 s broker 2 leads orders-0, in sync [2 1]"])

    def test_the_address_brings_the_place_back(self):
        self.open("#t=21005")
        self.browser.click(".chosen h3 button:last-child")
        self.browser.press("f")
        before = self.browser.text(".chosen"), self.in_view()
        address = browser.WebDriverWait(self.browser.driver, 10, 0.05).until(
            lambda driver: "event=" in driver.current_url and "view=" in driver.current_url and driver.current_url.split("#")[1])

        self.open("#" + address)

        self.assertEqual((self.browser.text(".chosen"), self.in_view()), before)

    def test_a_click_selects_what_is_nearest(self):
        self.open("#t=21005&view=21000-21020")
        width, height = self.size(".lanes")
        drawn = self.drawn()

        # broker-2 is the third lane of eight; its event stands in the middle of the time line.
        lanes = height - 30 - 18 * drawn["strips"]
        self.browser.click(".lanes", round((drawn["start"] + width - 10) / 2), round(24 + 2.5 * lanes / 8))

        self.assertIn("broker 2 leads orders-0", self.browser.text(".chosen"))

    def test_keys_move_along_a_lane_and_to_the_next(self):
        self.open("#t=21005")
        self.browser.click(".chosen h3 button:last-child")
        self.browser.run("document.querySelector('.events .list').focus()")
        seen = []

        # Right and back on broker-2, which takes a record; then the lanes below and above it.
        for key in (Keys.ARROW_RIGHT, Keys.ARROW_LEFT, Keys.ARROW_DOWN, Keys.ARROW_UP):
            self.browser.press(key)
            seen.append(self.browser.text(".chosen p").split("\n")[0].split(" · ")[0])

        self.assertEqual(seen, ["connect-1 → broker-2", "broker-2", "connect-1 → broker-3", "broker-2"])
        self.assertEqual(self.browser.run("return document.getElementById(document.activeElement.getAttribute('aria-activedescendant')).ariaSelected"), "true")

    def test_speaks_korean(self):
        self.open("#lang=ko")

        self.assertIn("이벤트", self.browser.text(".events h3"))
        self.assertEqual(self.browser.text("#story"), "타임라인")
        self.assertIn("불변식 위반", self.browser.text(".banner"))
        self.assertEqual(self.browser.run("return document.getElementById('picture').lang"), "ko")

    def test_leads_through_a_lesson(self):
        page = self.page.with_name("lesson.html")
        sample_run.write(page, sample_run.invent(60, teaches=True))
        self.open("#lang=ko", page)
        self.assertIn("내 답: 아니요", self.browser.text(".lesson"))
        self.assertIn("이제 고쳐 보세요", self.browser.text(".lesson"))

        # By a tap, then by a key.
        steps = (lambda: self.browser.click(".steps button:last-child")), (lambda: self.browser.press("."))
        for step, expected in zip(steps, ("20.000 s 리더의 전원이 나갑니다.", "21.010 s 새 리더가 나옵니다.")):
            step()
            self.assertEqual(self.browser.text(".telling"), expected)
            self.assertIn("시각 " + expected[:8], self.browser.text(".chosen h3 span"))
        self.assertEqual(self.browser.text("[aria-current=step]"), "2")

    def test_says_which_station_of_a_lesson_the_run_has_not(self):
        page = self.page.with_name("lesson.html")
        sample_run.write(page, sample_run.invent(60, teaches=True))
        self.open("#station=2", page)

        self.browser.press(".")

        self.assertEqual(self.browser.text(".telling"), "does not happen in this run: The old leader takes over again.")

    def test_tells_a_repaired_lesson_beside_its_start(self):
        page = self.page.with_name("mended.html")
        sample_run.write(page, sample_run.invent(60, fails=False, dies=False, teaches=True), sample_run.invent(60, teaches=True))
        self.open(page=page)

        self.browser.press(".")

        self.assertEqual(self.browser.text(".telling").split("\n")[0], "20.000 s The leader loses its power. Your run: does not happen")
        self.assertEqual(self.browser.text(".run-title [aria-pressed=true]"), "second run")
        self.assertIn("broker-3 loses power", self.browser.text(".chosen"))

    def test_shows_where_two_runs_part(self):
        page = self.page.with_name("two.html")
        sample_run.write(page, sample_run.invent(60), sample_run.invent(60, fails=False, dies=False))
        self.open(page=page)

        self.browser.click(".run-title b + button")

        self.assertEqual(self.browser.text(".run-title b + button"), "20.000 s: the runs diverge here")
        self.assertEqual(self.browser.text(".chosen h3 span"), "At 20.000 s")
        self.browser.run("document.querySelectorAll('.run-title button')[1].click()")
        self.browser.settle()
        self.browser.press("t")
        self.assertEqual(self.browser.messages(), [])

    def test_begins_with_the_run_that_ended_early(self):
        page = self.page.with_name("early.html")
        sample_run.write(page, sample_run.invent(3), sample_run.invent(200, fails=False, dies=False))
        self.open(page=page)

        # All of the longer one would be too much for arrows.
        self.assertGreater(self.drawn()["arrows"], 0)

    def test_shows_how_long_answers_took(self):
        self.open("#tab=figures&find=produce")
        width, _ = self.size(".charts canvas")
        self.assertEqual(self.browser.text(".charts .legend span:first-child"), "Produce")

        # Unanswered ones stand at the top, from 20.1 to 21 s.
        start = self.drawn()["start"]
        self.browser.click(".charts canvas", round(start + (width - 10 - start) * 20.5 / 60), 10)

        self.assertIn("connect-1 → broker-3", self.browser.text(".chosen"))
        self.assertIn("lost", self.browser.text(".chosen"))

    def test_times_in_the_text_lead_to_the_picture(self):
        self.open()

        self.browser.click("[data-fact] button")

        self.assertIn("broker 3 leads orders-0", self.browser.text(".chosen"))

    def test_opens_a_clause_where_it_is_cited(self):
        self.open()

        self.browser.click("a.clause")

        self.assertEqual(self.browser.text("dialog[open] h3, dialog[open] p"), "K-1 Leaders lead.\nAnd followers follow.")

    def test_fits_a_phone(self):
        self.browser.resize(360, 740)
        self.browser.open(self.page)
        self.browser.settle()

        self.assertLessEqual(self.browser.run("return document.documentElement.scrollWidth"), 360)

    def test_prints_what_was_found_and_no_tools(self):
        self.open()
        self.browser.command("Emulation.setEmulatedMedia", media="print")
        try:
            seen = "return [...document.querySelectorAll(arguments[0])].some(one => one.checkVisibility())"
            self.assertTrue(self.browser.run(seen, "#told"))
            self.assertTrue(self.browser.run(seen, ".lanes"))
            self.assertFalse(self.browser.run(seen, ".toolbar, .overview, .chosen button"))
        finally:
            self.browser.command("Emulation.setEmulatedMedia", media="")

    def test_is_complete_without_script(self):
        self.browser.command("Emulation.setScriptExecutionDisabled", value=True)
        try:
            self.browser.driver.get(self.page.as_uri())
            self.assertIn("What happened", self.browser.text("#told"))
            self.assertEqual(self.browser.driver.find_element("id", "picture").size["height"], 0)
        finally:
            self.browser.command("Emulation.setScriptExecutionDisabled", value=False)

    def test_says_why_a_run_cannot_be_opened(self):
        broken = self.page.with_name("broken.html")
        sample_run.write(broken, b"\x02\x00\x00\x00{}")

        self.assertEqual(self.browser.open(broken), "no")
        self.assertIn("is complete without it", self.browser.text("#picture"))
        self.assertIn("What happened", self.browser.text("#told"))

    @unittest.skipUnless(browser.axe.exists(), "axe-core is not here: npm ci --ignore-scripts in reports/page")
    def test_keeps_the_rules_for_everybody(self):
        for width, address in ((1440, ""), (1440, "#way=mydb.orders%20id=200&theme=dark"), (360, "#lang=ko")):
            self.browser.resize(width, 900)
            self.browser.open(self.page, address)
            self.assertEqual(self.browser.broken_rules(), [], address)

    @unittest.skipUnless(browser.axe.exists(), "axe-core is not here: npm ci --ignore-scripts in reports/page")
    def test_teaches_everybody(self):
        page = self.page.with_name("mended.html")
        sample_run.write(page, sample_run.invent(60, fails=False, dies=False, teaches=True), sample_run.invent(60, teaches=True))
        for width, address in ((1440, "#theme=dark&station=1"), (360, "#lang=ko&station=3")):
            self.browser.resize(width, 900)
            self.browser.open(page, address)
            self.assertEqual(self.browser.broken_rules(), [], address)
            self.assertLessEqual(self.browser.run("return document.documentElement.scrollWidth"), width)


if __name__ == "__main__":
    browser.require()
    unittest.main(verbosity=2)
