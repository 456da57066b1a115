"""At each station of each lesson, the picture must show what the text names. lesson_stations.toml lists that."""
import pathlib
import re
import tomllib

import pytest
from playground import ROOT, Page

STATIONS = tomllib.loads(pathlib.Path(__file__).with_name("lesson_stations.toml").read_text())
NUMBERS = sorted(int(path.name[:2]) for path in (ROOT / "scenarios/lessons").glob("*.toml"))
IS_IN_VIEW = "const {top} = document.querySelector('.scene-main').getBoundingClientRect(); return top >= 0 && top < innerHeight / 2"


def open_lesson(page: Page, address: str, number: int) -> None:
    page.run("location.href = arguments[0]", f"{address}#lesson={number}")
    for selector in ('[name="answer"]', "#predict"):
        page.click(selector)
    page.set_speed(20)


def go_to_station(page: Page, station: int) -> None:
    """Several stations may share one instant."""
    if len(page.texts("#stations li")) < station:
        page.click("#next-station")
    page.wait_for(f"#stations li:nth-child({station})")
    page.wait_for("#play", "▶")


@pytest.mark.parametrize("number", NUMBERS)
def test_each_station_shows_what_its_text_names(page: Page, address: str, number: int) -> None:
    open_lesson(page, address, number)
    for station, expected in enumerate(STATIONS[str(number)], 1):
        go_to_station(page, station)
        page.save(f"lesson-{number:02}-{station}")
        for selector, pattern in expected.items():
            texts = page.texts(f".scene :is({selector})")
            assert any(re.search(pattern, text) for text in texts), f"station {station}: {selector}: {texts}"
    assert not page.texts("#next-station")


@pytest.mark.parametrize("number", [7, 26, 37])
def test_a_phone_keeps_the_picture_in_view(page: Page, address: str, number: int) -> None:
    page.resize(390, 720)
    open_lesson(page, address, number)
    for station in range(1, len(STATIONS[str(number)]) + 1):
        go_to_station(page, station)
        page.save(f"phone-{number:02}-{station}")
        assert page.run(IS_IN_VIEW)
        assert page.run("return document.querySelector(arguments[0]).checkVisibility()", f"#stations li:nth-child({station})")


def test_a_list_is_typed_as_its_hint_shows_it_and_a_solved_lesson_gives_no_further_fix(page: Page, address: str) -> None:
    page.run("localStorage['logquake.lesson.13-plain-text'] = JSON.stringify({answer: 0, has_watched: true})")
    page.run("location.href = arguments[0]", f"{address}#lesson=13")
    page.wait_for("#fix label", "values producer of my_topic_users")
    lesson = tomllib.loads((ROOT / "scenarios/lessons/13-plain-text.toml").read_text())["lesson"]
    page.type("#fix textarea", tomllib.loads("values=" + lesson["solution"][0].partition("=")[2])["values"][0])
    page.click("#check")
    page.wait_for("#outcome", "Solved")
    assert page.texts("#stations li") and not page.texts("#fix .harm")
