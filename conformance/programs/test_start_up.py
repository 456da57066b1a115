"""`logquake test` supplies what a program asks for as it starts, and turns off one that cannot start."""
import json
import pathlib

import pytest
from service_project import SCENARIO, Project

CONNECT = "import socket, time\ntry: socket.create_connection({})\nexcept OSError: pass\ntime.sleep(1000)"


def with_second_program(folder: pathlib.Path, name: str, command: list[str], keys: str = "") -> Project:
    """No program takes an input, so the test ends after their start."""
    scenario = SCENARIO.format(command=json.dumps(["sleep", "1000"]))
    scenario += f'[[program]]\nname = "{name}"\ncommand = {json.dumps(command)}\n{keys}\n'
    (folder / "logquake-programs.toml").write_text(scenario)
    return Project(folder)


@pytest.mark.parametrize("command, keys, why", [
    (["sh", "-c", "echo broken; exit 3"], "", "ui-1: crash loop: exit code 3; it printed: broken"),
    (["sh", "-c", "echo broken; exit 3"], "exits = [0]",
     "ui-1 exited with code 3 (`exits` does not list it); it printed: broken"),
    (["python3", "-c", CONNECT.format(("10.1.2.3", 9042))], "",
     ("ui-1: unsupported: 10.1.2.3:9042 (no simulated server has that address): name the node or [[program]] that "
     'stands for it, as in hosts = { "10.1.2.3" = "NAME" }')),
], ids=["crash-loop", "forbidden-exit", "obstacle"])
def test_a_frontend_that_ends_the_run_is_turned_off(tmp_path: pathlib.Path, command: list[str], keys: str,
                                                    why: str) -> None:
    report = with_second_program(tmp_path, "ui", command, keys).test(code=2)
    about_it = [each for each in report["not_checked"] if each.startswith("program ui: ")]
    assert about_it == [f"program ui: it is turned off, because it does not start: {why}"]


def test_a_command_that_is_missing_stops_the_test_unless_it_is_a_frontend(tmp_path: pathlib.Path) -> None:
    assert "program worker: " in with_second_program(tmp_path, "worker", ["no-such-command"]).text(code=4)
    report = with_second_program(tmp_path, "ui", ["no-such-command"]).test(code=2)
    assert any("ui: it is turned off" in each and "no-such-command" in each for each in report["not_checked"])


@pytest.mark.parametrize("address, created", [
    (("payments.example", 8080), "payments.example:8080 as the stub payments-stub-1"),
    (("127.0.0.1", 29092), "localhost:29092 as broker-1"),
    (("jaeger", 4317), "nothing for jaeger:4317, so calls to it fail"),
])
def test_an_unknown_address_gets_a_server(tmp_path: pathlib.Path, address: tuple[str, int], created: str) -> None:
    report = with_second_program(tmp_path, "worker", ["python3", "-c", CONNECT.format(address)]).test(code=2)
    assert created in report["created"]


def test_a_stub_is_not_saved_for_a_port_that_another_program_may_open(tmp_path: pathlib.Path) -> None:
    project = with_second_program(tmp_path, "worker", ["python3", "-c", CONNECT.format(("localhost", 8000))])
    first, second = project.test(code=2), project.test(code=2)
    assert first["created"] == second["created"] == ["localhost:8000 as the stub port8000-stub-1"]
