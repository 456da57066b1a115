"""What the commands do with a scenario that has a program: permission, journals, repeated runs and shrinking."""
import json
import pathlib
import re
import shlex
import shutil
import subprocess
from typing import Any, Callable

import pytest
from conftest import Cli

import logquake
from logquake.pytest_plugin import logquake_hunt  # noqa: F401

ALLOW = "--allow-programs"
SECRETS = ("Xy7-in-command", "Zq9-in-env")

SOURCE = r"""
#include <librdkafka/rdkafka.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

int main(int argc, char** argv) {
  setlinebuf(stdout);
  if (!strcmp(argv[1], "crash")) return puts("error: no configuration"), 1;
  // More address space than a worker may have, as a JVM reserves.
  if (mmap(0, 16L << 30, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0) == MAP_FAILED) abort();
  unsigned long long id = 0;
  while (!strcmp(argv[1], "rdrand") && !id) __asm__ volatile("rdrand %0" : "=r"(id) : : "cc");
  printf("id %llu logs in with %s and %s\n", id, argv[argc - 1], getenv("API_TOKEN"));
  puts("logquake: sometimes started true\nlogquake: sometimes retried false");
  // The bug: a kill leaves the lock behind. A file "fixed" stands for a corrected program.
  if (!access("/data/lock", F_OK) && access("fixed", F_OK)) puts("stale lock"), sleep(3600);
  rd_kafka_t* kafka = rd_kafka_new(RD_KAFKA_PRODUCER, 0, 0, 0);
  rd_kafka_brokers_add(kafka, "kafka:9092");
  rd_kafka_producev(kafka, RD_KAFKA_V_TOPIC("orders"), RD_KAFKA_V_VALUE("hello", 5), RD_KAFKA_V_END);
  for (int round = 1;; ++round) {
    usleep(500000);
    fclose(fopen("/data/lock", "w"));
    printf("locked by %s in round %d\n", getenv("HOSTNAME"), round);
    usleep(1100000);
    unlink("/data/lock");
  }
}
"""

SCENARIO = f"""length = "8s"
[[program]]
name = "app"
command = ["./app", "plain", "--password", "{SECRETS[0]}"]
env = {{ API_TOKEN = "{SECRETS[1]}" }}
events = {{ locked = "^locked" }}
[cluster]
brokers = 1
[[topic]]
name = "orders"
[[workload]]
type = "produce"
topic = "orders"
every = "1s"
[[expect]]
checker = "output"
never = "stale lock"
[[fault]]
at = "100ms"
pause = {{ node = "broker-1" }}
[[fault]]
at = "200ms"
resume = {{ node = "broker-1" }}
[[fault]]
on = {{ fact = "program.event", occurrence = 2 }}
restart = {{ node = "teller" }}
"""


@pytest.fixture(scope="module")
def executable(tmp_path_factory: pytest.TempPathFactory) -> pathlib.Path:
    path = tmp_path_factory.mktemp("build") / "app"
    subprocess.run(["cc", "-xc", "-o", path, "-", "-lrdkafka"], input=SOURCE, text=True, check=True)
    return path


@pytest.fixture(autouse=True)
def app(executable: pathlib.Path, tmp_path: pathlib.Path) -> pathlib.Path:
    folder = tmp_path / "app"
    folder.mkdir()
    shutil.copy(executable, folder)
    (folder / "s.toml").write_text(SCENARIO)
    return folder


def hunt(cli: Cli, *words: str, code: int, seeds: str = "1..2", out: str = "h") -> subprocess.CompletedProcess[str]:
    return cli("hunt", "app/s.toml", ALLOW, "--jobs", 1, "--seeds", seeds, "--out", out, *words, code=code)


def result_in(directory: pathlib.Path) -> Any:
    return json.loads((directory / "result.json").read_text())


def test_no_command_starts_a_program_without_the_flag(cli: Cli, tmp_path: pathlib.Path) -> None:
    cli("check", "app/s.toml", code=0)
    hunt(cli, "--until-fail", code=1)
    name = json.loads((tmp_path / "h/hunt.json").read_text())["failures"][0]["name"]
    for words in ("run app/s.toml", "hunt app/s.toml", "hunt app/s.toml --vary length=1s,2s", "hunt --resume h",
                  "advise app/s.toml", "serve app/s.toml --ports free --until-eof", "why app/s.toml orders-0",
                  "shrink h", "branch h --at 1s --fault heal", "replay h --check-determinism", f"replay {name}",
                  f"diff {name} {name}"):
        error = cli(*words.split(), code=4).stderr
        assert error.count("needs --allow-programs") == 1 and "./app plain" in error, words
        assert not any(secret in error for secret in SECRETS)


def test_a_missing_program_is_reported_once_with_its_line(cli: Cli, app: pathlib.Path) -> None:
    (app / "app").unlink()
    assert re.fullmatch(r"app/s.toml:4:\d+: program app: .*does not exist.*\n", hunt(cli, code=4).stderr)


def test_printed_commands_work_and_secrets_stay_hidden(cli: Cli, tmp_path: pathlib.Path) -> None:
    text = hunt(cli, "--shrink", code=1).stdout
    commands = re.findall(r"logquake ((?:run|replay) .*)", text)
    assert len(commands) >= 3
    for command in commands:
        text += cli(*shlex.split(command), "--full", code=1).stdout
    for path in (tmp_path / "h").rglob("*.*"):
        if path.name != "scenario.toml" and path.suffix != ".journal":
            text += path.read_text()
    assert "logs in with ****" in text and not any(secret in text for secret in SECRETS)


def test_stored_runs_replay_without_the_program(cli: Cli, app: pathlib.Path, tmp_path: pathlib.Path) -> None:
    cli("run", "app/s.toml", ALLOW, "--out", "run", code=1)
    cli("branch", "run", ALLOW, "--at", "program.event", "--fault", "restart app-1", "--out", "branch", code=1)
    cli("shrink", "run", ALLOW, "--runs", 3, "--out", "shrunk", code=0)
    for shard in (0, 1):
        hunt(cli, "--shard", f"{shard}/2", out=f"part-{shard}", code=1)
    shutil.rmtree(app)
    cli("merge", "part-0", "part-1", "--out", "h", code=1)
    journals = sorted((tmp_path / "h/journals").iterdir())
    assert len(journals) == 2

    for stored in ("branch", "shrunk", "h", *journals, "run/programs.journal", "again"):
        notes = cli("replay", stored, "--out", "again", code=1).stderr
        assert "none is started" in notes and "changed" not in notes
    assert result_in(tmp_path / "again")["fingerprint"] == result_in(tmp_path / "run")["fingerprint"]
    assert "none is started" in cli("why", "h", "orders-0 0", code=0).stderr
    cli("replay", "h", "--around", 100, code=0)
    cli("diff", "run", journals[0], code=0)
    cli("report", "run", code=0)
    assert "run/scenario.toml:" in cli("replay", "run", ALLOW, code=4).stderr


def test_a_served_session_keeps_a_journal(cli: Cli, app: pathlib.Path, tmp_path: pathlib.Path) -> None:
    (app / "fixed").touch()
    with logquake.start(app / "s.toml", allow_programs=True, speed="10x", out=tmp_path / "session") as platform:
        platform.ctl("sleep 5s")
        assert platform.end().passed
    shutil.rmtree(app)
    assert "changed" not in cli("replay", "session", code=0).stderr


def test_only_the_flag_tries_a_fix(cli: Cli, app: pathlib.Path) -> None:
    cli("run", "app/s.toml", ALLOW, "--out", "run", code=1)
    (app / "fixed").touch()
    cli("replay", "run", code=1)
    notes = cli("replay", "run", ALLOW, code=0).stderr
    assert 'recorded: prints "stale lock"' in notes and "hunt again" in notes


def test_a_journal_that_does_not_fit_gives_no_verdict(cli: Cli, tmp_path: pathlib.Path) -> None:
    for seed in (1, 2):
        cli("run", "app/s.toml", ALLOW, "--seed", seed, "--out", seed, code=1)
    journal = tmp_path / "1/programs.journal"
    shutil.copy(tmp_path / "2/programs.journal", journal)
    assert "diverges from the program journal" in cli("replay", 1, "--format", "json", code=2).stdout
    journal.write_bytes(journal.read_bytes()[:-5])
    assert "1/programs.journal: is damaged" in cli("replay", 1, code=4).stderr
    journal.unlink()
    assert ALLOW in cli("replay", 1, code=4).stderr


@pytest.mark.skipif("rdrand" not in pathlib.Path("/proc/cpuinfo").read_text(), reason="the processor lacks RDRAND")
def test_a_hunt_finds_nondeterminism(cli: Cli, app: pathlib.Path, tmp_path: pathlib.Path) -> None:
    (app / "fixed").touch()
    text = hunt(cli, "--set", "program.0.command.1=rdrand", code=3).stdout
    assert re.search(r'on app-1 at .*\n +one run: prints "id \d+.*\n +the other: prints "id \d+.*\n.*RDRAND', text)
    cli(*shlex.split(re.findall(r"logquake (run .*)", text)[0]), code=3)
    cli("replay", *(tmp_path / "h/journals").iterdir(), code=3)


def test_a_hunt_stops_early_in_a_crash_loop(cli: Cli) -> None:
    ended = hunt(cli, "--set", "program.0.command.1=crash", seeds="1..100", code=2)
    assert "stopped early" in ended.stderr
    assert ": 3 runs" in ended.stdout and "error: no configuration" in ended.stdout


def test_shrinking_keeps_a_fault_that_an_event_triggers(cli: Cli, tmp_path: pathlib.Path) -> None:
    cli("run", "app/s.toml", ALLOW, "--out", "run", code=1)
    cli("shrink", "run", ALLOW, "--out", "shrunk", code=0)
    shrunk = (tmp_path / "shrunk/scenario.toml").read_text()
    assert shrunk.count("[[fault]]") == 1 and "program.event" in shrunk and "[[topic]]" in shrunk


def test_shrinking_does_not_make_a_failure_trivial(cli: Cli, app: pathlib.Path) -> None:
    # With one copy the line would be missing too, without any fault.
    (app / "s.toml").write_text(SCENARIO.replace('never = "stale lock"', 'sometimes = "app-2 in round 3"'))
    cli("run", "app/s.toml", ALLOW, "--set", "program.0.copies=2", "--set", "program.0.events.locked=by app-2",
        "--out", "run", code=1)
    cli("shrink", "run", ALLOW, "--out", "shrunk", code=0)
    assert "copies = 2" in (app.parent / "shrunk/scenario.toml").read_text()
    assert cli("run", "shrunk/scenario.toml", ALLOW, "--set", "fault=[]").returncode in (0, 2)


def test_a_programs_probes_can_be_required(cli: Cli, app: pathlib.Path) -> None:
    (app / "fixed").touch()
    hunt(cli, "--require-probes", "app.started", code=0)
    assert "no run reached: app.retried\n" in hunt(cli, "--require-probes", "app.*", code=1).stdout
    hunt(cli, "--require-probes", "ap.started", code=4)


def test_pytest_starts_a_hunt(logquake_hunt: Callable[..., logquake.Hunt], app: pathlib.Path) -> None:
    with pytest.raises(pytest.fail.Exception, match="needs allow_programs=True"):
        logquake_hunt(app / "s.toml")
    with pytest.raises(pytest.fail.Exception, match=r"(?s)stale lock.*shrink: .* --allow-programs"):
        logquake_hunt(app / "s.toml", allow_programs=True, jobs=1)
    (app / "fixed").touch()
    assert logquake_hunt(app / "s.toml", allow_programs=True, seeds=2, jobs=1).passed
