"""Compares the modelled clients with the recorded outcomes of the real libraries."""

import concurrent.futures
import dataclasses
from pathlib import Path

import pytest
import recordings
from cases import Case, Fault
from outcomes import Outcome, closest, differences, measure

HERE = Path(__file__).parent


@pytest.mark.parametrize("is_fifth", [True, False], ids=["fifth", "rest"])
def test_the_model_agrees_with_every_recording_that_is_not_listed(is_fifth):
    lines = (HERE / "differences.txt").read_text().splitlines()
    listed = {int(line.split()[0]) for line in lines if line[:1].isdigit()}
    agreeing = [each for each in recordings.load(HERE / "recorded.jsonl") if each[0].seed not in listed]
    cases, reals = zip(*(each for at, each in enumerate(agreeing) if (at % 5 == 0) == is_fifth), strict=False)
    with concurrent.futures.ProcessPoolExecutor() as pool:
        found = dict(zip((case.seed for case in cases), map(differences, pool.map(closest, cases, reals), reals), strict=False))

    assert len(agreeing) > 500
    assert {seed: measures for seed, measures in found.items() if measures} == {}


def test_the_measures_show_a_loss_and_duplicates():
    cut_off = Case(1, "java", "produce", {"acks": 1}, (Fault("cut-off", 20_000, 40, "leader-of:orders-0"),))
    killed = Case(1, "java", "consume", {}, (Fault("kill-client", 31_000, 5),), processing_ms=20)

    assert measure(cut_off, 1).lost > 0
    assert measure(killed, 1).duplicated > 0
    assert not measure(dataclasses.replace(killed, faults=()), 1).has_harm


def test_no_tolerance_hides_a_harm_on_one_side():
    assert differences(Outcome(), Outcome(lost=1, duplicated=1, reordered=1, failed=1)) == [
        "lost", "duplicated", "reordered", "failed"]
    assert differences(Outcome(lost=40, stall=30), Outcome(lost=50, stall=39)) == []
    assert differences(Outcome(lost=30, stall=30), Outcome(lost=50, stall=41)) == ["lost", "stall"]
