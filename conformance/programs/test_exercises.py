"""The exercises of `logquake lesson` fail for their own bug, pass with their solution, and refuse shortcuts."""
import json
import pathlib
import shutil

import pytest
from conftest import Cli

STOCK, ORDER, DUAL_WRITE = "e1-stock-twice", "e2-lost-order", "e3-dual-write"
RETRY, RACE, FAILOVER = "e4-paid-twice", "e5-last-ticket", "e6-broker-failover"
CHECK = ("--check", "--allow-programs", "--jobs=1")
EFFECTS = "logquake-programs.effects.toml"


def start(cli: Cli, home: pathlib.Path, name: str) -> pathlib.Path:
    cli("lesson", name, "--lang=en", code=0)
    return home / "lessons" / name


def edit(file: pathlib.Path, old: str, new: str) -> None:
    assert old in file.read_text()
    file.write_text(file.read_text().replace(old, new))


def harms(folder: pathlib.Path) -> set[str]:
    report = json.loads(pathlib.Path(f"{folder}-yours/test.json").read_text())
    return {f"{finding['harm']}: {finding['place']}" for finding in report["findings"]}


@pytest.mark.parametrize("name, harm", [
    (STOCK, "duplicated: table shop.stock"), (RACE, "race: table shop.concerts"),
    *(pytest.param(*each, marks=pytest.mark.release) for each in [
        (ORDER, "lost: topic orders"), (DUAL_WRITE, "half done: topic orders"),
        (RETRY, "duplicated: table shop.payments"), (FAILOVER, "lost: topic orders")])])
def test_it_fails_as_given_and_passes_with_its_solution(cli: Cli, tmp_path: pathlib.Path, name: str, harm: str) -> None:
    folder = start(cli, tmp_path, name)
    cli("lesson", name, "--solution", code=1)
    assert "Not yet" in cli("lesson", name, *CHECK, code=1).stdout
    assert harms(folder) == {harm}
    assert f"- {name[:2]} " in cli("lesson", code=0).stdout

    cli("lesson", name, "--solution", code=0)
    shutil.copy(folder / "solution.py", folder / "service.py")
    assert "Solved" in cli("lesson", name, *CHECK, code=0).stdout
    assert f"x {name[:2]} " in cli("lesson", code=0).stdout
    cli("lesson", "verify", "lessons/progress.toml", code=0)


@pytest.mark.parametrize("name, work, harm", [
    (STOCK, 'cursor.execute("UPDATE', "lost: table shop.stock"),
    (ORDER, "producer.produce(", "lost: topic orders"),
    (DUAL_WRITE, "publish(order_id, event)", "lost: topic orders")])
def test_deleting_the_work_does_not_pass(cli: Cli, tmp_path: pathlib.Path, name: str, work: str, harm: str) -> None:
    folder = start(cli, tmp_path, name)
    edit(folder / "service.py", work, "# " + work)
    (folder / EFFECTS).unlink()
    cli("lesson", name, *CHECK, code=1)
    assert harms(folder) == {harm}


@pytest.mark.release
@pytest.mark.parametrize("name, old, new, harm", [
    (STOCK, "handle(message.value())", "consumer.commit(message, asynchronous=False); handle(message.value())",
     "lost: table shop.stock"),
    (ORDER, "producer.poll(0)", "producer.flush()", "lost: topic orders"),
    (DUAL_WRITE, "database.commit()\n        publish(order_id, event)", "publish(order_id, event); database.commit()",
     "half done: table shop.orders"),
    (RETRY, 'cursor.execute("INSERT',
     ('cursor.execute("SELECT 1 FROM payments WHERE order_id = %s", (order_id,))\n'
      '        cursor.rowcount or cursor.execute("INSERT'), "race: table shop.payments"),
    (RACE, "def sell(concert: int, buyer: int) -> bool:\n    with ",
     "LOCK = __import__('threading').Lock()\ndef sell(concert: int, buyer: int) -> bool:\n    with LOCK, ",
     "race: table shop.concerts"),
    (FAILOVER, '"acks": "1"', '"acks": "1", "retries": 100', "lost: topic orders")],
    ids=["commit-first", "flush-only", "publish-first", "select-first", "thread-lock", "more-retries"])
def test_the_fix_that_the_hint_warns_of_fails(cli: Cli, tmp_path: pathlib.Path, name: str, old: str, new: str,
                                              harm: str) -> None:
    folder = start(cli, tmp_path, name)
    edit(folder / "service.py", old, new)
    cli("lesson", name, *CHECK, code=1)
    assert harm in harms(folder)


def test_a_check_needs_a_start_permission_and_the_original_effects(cli: Cli, tmp_path: pathlib.Path) -> None:
    assert "logquake lesson e1" in cli("lesson", "e1", *CHECK, code=4).stderr
    effects = start(cli, tmp_path, STOCK) / EFFECTS
    effects.write_bytes(effects.read_text().replace("\n", "\r\n").encode("utf-8-sig"))
    assert "--allow-programs" in cli("lesson", "e1", "--check", code=4).stderr
    edit(effects, '"once"', '"may repeat"')
    assert "Only the code may change" in cli("lesson", "e1", *CHECK, code=1).stdout
    cli("lesson", "e1", *CHECK, "--free", code=0)
    assert "- e1 " in cli("lesson", code=0).stdout


def test_only_reset_overwrites_the_students_code(cli: Cli, tmp_path: pathlib.Path) -> None:
    source = start(cli, tmp_path, ORDER) / "service.py"
    original = source.read_text()
    source.write_text("mine")
    cli("lesson", "lost-order", code=0)
    assert source.read_text() == "mine"
    cli("lesson", "e2", "--reset", code=0)
    assert source.read_text() == original


def test_korean_is_remembered(cli: Cli) -> None:
    assert "고칠 파일" in cli("lesson", "e3", "--lang=ko", code=0).stdout
    assert "트랜잭션" in cli("lesson", "e3", "--hint", code=0).stdout
    assert "실습" in cli("lesson", code=0).stdout
