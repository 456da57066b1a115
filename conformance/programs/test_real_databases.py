"""[[database]] with runtime = "real". Needs the packages postgresql and mariadb-server."""
import json
import re
import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import image_builder as images
import pytest
from conftest import Cli
from test_service_test import RECORD, Project, harms

ENGINES = ["postgres", "mariadb"]
SAFE = {"postgres": "", "mariadb": "log_bin\nsync_binlog=1"}
UNSAFE = {"postgres": "synchronous_commit=off", "mariadb": "innodb_flush_log_at_trx_commit=2"}
TABLE = "CREATE TABLE t (id INT PRIMARY KEY, v INT);"
WORKLOAD = """
[[workload]]
type           = "sql"
database       = "shop"
every          = "100ms"
count          = 30
socket_timeout = "2s"
statements = [
  "INSERT INTO t VALUES ({n}, 0)",
  "UPDATE t SET v = v + 1 WHERE id = {n}",
  "DELETE FROM t WHERE id = {n} AND id % 5 = 0",
]
"""
WRITER = Path(__file__).with_name("database_writer.py")


def database(engine: str, settings: str = "", sql: str = TABLE) -> str:
    return f"""length = "20s"
[[database]]
name     = "shop"
engine   = "{engine}"
runtime  = "real"
user     = "app"
password = "example-password"
sql      = {json.dumps(sql)}
{"postgresql_conf" if engine == "postgres" else "my_cnf"} = {json.dumps(settings + chr(10))}
"""


def fault(at: str, kind: str, fields: str = "") -> str:
    return f'[[fault]]\nat = "{at}"\n{kind} = {{ node = "database-1"{fields} }}\n'


POWER_LOSS = fault("1550ms", "power_loss") + fault("2s", "restart")
CERTAIN_LOSS = fault("1550ms", "power_loss", ', fate = "lost"') + fault("2s", "restart")


@pytest.fixture(scope="module", autouse=True)
def cache(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    folder = tmp_path_factory.mktemp("cache")
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("XDG_CACHE_HOME", str(folder))
        yield folder / "logquake/volumes"
    shutil.rmtree(folder)


class Runs:
    def __init__(self, cli: Cli, folder: Path) -> None:
        self.cli, self.folder, self.text = cli, folder, ""

    def __call__(self, scenario: str, *options: object, code: int = 0) -> Any:
        (self.folder / "s.toml").write_text(scenario)
        done = self.cli("run", "s.toml", "--allow-programs", "--out", "out", "--allow", "loss", *options, code=code)
        self.text = " ".join((done.stdout + done.stderr).split())
        return None if code == 4 else json.loads((self.folder / "out/result.json").read_text())


@pytest.fixture
def run(cli: Cli, tmp_path: Path) -> Runs:
    return Runs(cli, tmp_path)


def commits(result: Any) -> Any:
    return next(flow for flow in result["flows"] if flow["kind"] == "commit")


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(("seeds", "faults"), [pytest.param(2, CERTAIN_LOSS, id="2"),
                                               pytest.param(20, POWER_LOSS, id="20", marks=pytest.mark.release)])
def test_runs_repeat_and_only_unsafe_settings_lose_commits(run: Runs, engine: str, seeds: int, faults: str) -> None:
    def losses(settings: str) -> Iterator[int]:
        for seed in range(1, seeds + 1):
            first, second = (run(database(engine, settings) + WORKLOAD + faults, "--seed", seed) for _ in "12")
            assert first["fingerprint"] == second["fingerprint"]
            assert commits(first)["total"] >= 60
            assert {cause["allowed_by"] for cause in commits(first)["causes"]} <= {settings}
            yield commits(first)["lost"]

    safe, unsafe = list(losses(SAFE[engine])), list(losses(UNSAFE[engine]))
    print(f"{engine}: lost changes by seed: {safe} under safe settings, {unsafe} under unsafe ones")
    assert sum(safe) == 0 < sum(unsafe)


@pytest.mark.parametrize("engine", ENGINES)
def test_the_count_of_lost_commits_is_that_of_a_client(run: Runs, engine: str) -> None:
    program = f'[[program]]\nname = "writer"\ncommand = ["python3", "{WRITER}", "{engine}"]\n'
    result = run(database(engine, UNSAFE[engine]) + program + CERTAIN_LOSS, "--log", "info")
    assert commits(result)["lost"] == int(re.findall(r"missing: (\d+)", run.text)[0]) > 0
    run(database(engine, UNSAFE[engine]) + WORKLOAD + CERTAIN_LOSS, "--forbid", "loss", code=1)


def test_an_unsynced_binary_log_loses_commits_in_a_power_loss_and_not_in_a_crash(run: Runs) -> None:
    scenario = database("mariadb", "log_bin=/var/log/mysql/binlog") + WORKLOAD
    assert [cause["allowed_by"] for cause in commits(run(scenario + CERTAIN_LOSS))["causes"]] == ["sync_binlog=0"]
    assert commits(run(scenario + fault("1550ms", "process_crash") + fault("2s", "restart")))["lost"] == 0


def test_a_fault_that_a_commit_triggers_follows_its_response(run: Runs) -> None:
    trigger = 'on = { fact = "database.transaction-committed" }'
    faults = CERTAIN_LOSS.replace('at = "1550ms"', trigger)
    workload = '[[workload]]\ntype = "sql"\ndatabase = "shop"\ncount = 1\nstatement = "INSERT INTO t VALUES (1, 0)"\n'
    flow = commits(run(database("mariadb", "log_bin") + workload + faults))
    assert (flow["total"], flow["lost"]) == (1, 1)  # without a response, the client would insert it again


def test_a_wiped_disk_starts_again_from_the_scripts(run: Runs) -> None:
    scenario = database("mariadb", SAFE["mariadb"], TABLE + "INSERT INTO t VALUES (0, 0)") + WORKLOAD
    scenario += "".join(f'[[database]]\nname = "{each}"\nserver = "{each}"\n' for each in "xy")  # for the fault budget
    flow = commits(run(scenario + fault("1550ms", "wipe_disk") + fault("2s", "restart")))
    assert [cause["allowed_by"] for cause in flow["causes"]] == ["a lost disk"]
    assert 30 <= flow["lost"] < flow["total"] == 67


@pytest.mark.parametrize("engine", ENGINES)
def test_trust_admits_any_user(run: Runs, engine: str) -> None:
    scenario = database(engine).replace('user     = "app"', "trust = true")
    result = run(scenario + f'[[program]]\nname = "writer"\ncommand = ["python3", "{WRITER}", "{engine}"]\n')
    assert commits(result)["total"] == 80


def test_a_loss_that_no_setting_explains_is_a_violation(run: Runs) -> None:
    run(database("mariadb", sql=TABLE.replace(";", " ENGINE=MyISAM;")) + WORKLOAD + CERTAIN_LOSS, code=1)
    assert "real-database-recovers" in run.text
    run(database("postgres", sql=TABLE.replace("TABLE", "UNLOGGED TABLE")) + WORKLOAD + CERTAIN_LOSS)


@pytest.mark.parametrize("engine", ENGINES)
def test_an_unanswered_delete_is_no_lost_insert(run: Runs, engine: str) -> None:
    workload = """[[workload]]
type = "sql"
database = "shop"
count = 1
think = "1s"
statements = ["INSERT INTO t VALUES (1, 0)", "DELETE FROM t"]
"""
    faults = fault("500ms", "stall_disk", ', for = "1s"') + fault("1400ms", "process_crash") + fault("2s", "restart")
    result = run(database(engine) + workload + faults, "--log", "info")
    assert (commits(result)["total"], commits(result)["lost"]) == (2, 0)


def test_a_server_that_does_not_start_again_is_a_violation(run: Runs) -> None:
    change = "shop: ALTER SYSTEM SET shared_preload_libraries = missing"
    breaks = f'[[fault]]\nat = "1s"\ninvoke = {{ action = "run-sql", argument = "{change}" }}\n'
    stop = '[[fault]]\nat = "2s"\ninvoke = { action = "stop-postgres", argument = "database-1" }\n'
    run(database("postgres") + WORKLOAD + stop)
    run(database("postgres") + WORKLOAD + breaks + stop, code=1)
    assert "stays broken after the faults have healed" in run.text and 'could not access file "missing"' in run.text


@pytest.mark.parametrize("engine", ENGINES)
def test_a_run_is_the_same_with_any_cache_and_replays_without_the_server(
        run: Runs, engine: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    scenario = database(engine, SAFE[engine]) + WORKLOAD + POWER_LOSS
    expected = run(scenario)["fingerprint"]
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "another cache"))
    assert run(scenario)["fingerprint"] == expected
    [volume] = tmp_path.glob("another cache/logquake/volumes/*.volume")
    made = volume.stat().st_ino
    assert run(scenario)["fingerprint"] == expected and volume.stat().st_ino == made
    volume.write_bytes(volume.read_bytes()[:100_000])
    assert run(scenario)["fingerprint"] == expected
    volume.unlink()
    monkeypatch.setenv("LOGQUAKE_DATABASE_PATH", "/nowhere")
    run.cli("replay", "out", code=0)
    assert not volume.exists()


def test_extensions_partitions_and_locks(run: Runs) -> None:
    sql = ("\ufeffCREATE EXTENSION pgcrypto;\r\nCREATE TABLE other (v INT DEFAULT 1);\r\n"
           + TABLE.replace(";", " PARTITION BY RANGE (id);") + "CREATE TABLE rest PARTITION OF t DEFAULT;")
    result = run(database("postgres", "\ufeffshared_preload_libraries = pg_stat_statements\r", sql) + WORKLOAD + """
[[workload]]
type       = "sql"
database   = "shop"
count      = 1
think      = "500ms"
statements = ["BEGIN", "LOCK other", "COPY other FROM STDIN;\\n7\\n7\\n", "COMMIT"]
[[expect]]
checker  = "sql"
database = "shop"
query    = "SELECT count(*) OVER (), length(digest('x', 'sha1')) FROM rest LIMIT 1"
equals   = ["24 20"]
""")
    assert commits(result)["total"] == 66 + 2


@pytest.mark.parametrize("engine", ENGINES)
def test_errors_of_scripts_and_settings_are_the_servers_own(run: Runs, engine: str) -> None:
    run(database(engine, sql=TABLE + "\nINSERT INTO absent VALUES (1);") + WORKLOAD, code=2)
    assert re.search("the sql of shop fails: .*line 2.*absent", run.text)
    run(database(engine, "no_such_setting=1") + WORKLOAD, code=2)
    assert re.search("does not start: .*no_such_setting", run.text)


@pytest.mark.parametrize(("engine", "package"), [("postgres", "postgresql"), ("mariadb", "mariadb-server")])
def test_it_needs_the_server_and_the_flag(run: Runs, engine: str, package: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("LOGQUAKE_DATABASE_PATH", "/nowhere")
    run(database(engine) + f'[[database]]\nname = "b"\nserver = "b"\nengine = "{engine}"\n' + WORKLOAD, code=4)
    assert run.text.count(f"apt-get install {package}`") == 1
    assert "database-1: the real" in run.cli("run", "s.toml", code=4).stderr


@pytest.mark.parametrize(("part", "message"), [
    ("[[replica]]", "a [[replica]] does not work with a real database"),
    ('disk_size = "1GB"', "`disk_size` does not work"),
    ('image = "postgres:17"', "docker save"),
    ('[[database]]\nname = "b"\nruntime = "model"', "all real or all models"),
    ('[[expect]]\nchecker = "ids-are-new"\ntable = "shop.t"', "needs the modelled database"),
    ('[[fault]]\non = { fact = "postgres.checkpointed" }\npause.node = "teller"', "does not show the event"),
])
def test_what_needs_the_model_gets_one_refusal(run: Runs, part: str, message: str) -> None:
    run(database("postgres") + part + WORKLOAD, code=4)
    assert message in run.text and run.text.count("s.toml:") == 1


def test_modelled_connectors_are_refused(cli: Cli) -> None:
    assert "under [connect] too" in cli("run", "pg-table-to-table", "--set", "database.0.runtime=real", code=4).stderr


def test_the_server_may_come_from_an_image(run: Runs, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    home = max(Path("/usr/lib/postgresql").glob("*/bin/postgres")).parents[1]
    programs = [f"{home}/bin/{name}" for name in ("postgres", "initdb", "psql", "createdb", "pg_isready")]
    programs += [f"/bin/{name}" for name in ("sh", "cat", "grep", "head", "rm", "sed", "sleep", "sync")]
    shared = [path for path in Path("/usr/share/postgresql", home.name).rglob("*") if path.is_file()]
    entries = images.copies([*shared, home / "lib/plpgsql.so", home / "lib/dict_snowball.so", "/usr/share/zoneinfo/UTC"])
    entries += {entry[0].name: entry for each in programs for entry in images.with_libraries(each)}.values()
    layers = [images.tar(*entries)]
    config = images.configuration(layers, Entrypoint=["docker-entrypoint.sh"], Env=["PGDATA=/var/lib/postgresql/data"],
                                  Volumes={"/var/lib/postgresql/data": {}}, StopSignal="SIGINT")
    (tmp_path / "pg.tar").write_bytes(images.archive_of(images.docker_files(layers, config)))
    monkeypatch.setenv("LOGQUAKE_DATABASE_PATH", "/nowhere")
    result = run(database("postgres") + 'image = "pg.tar"' + WORKLOAD + POWER_LOSS)
    assert (commits(result)["total"], commits(result)["lost"]) == (66, 0)


@pytest.mark.release
def test_mariadb_may_come_from_an_image(run: Runs, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    tools = "mariadb mariadb-admin my_print_defaults resolveip cat grep head rm sed sleep sync mkdir chmod dirname"
    programs = ["/usr/sbin/mariadbd", "/bin/sh", *(f"/usr/bin/{name}" for name in tools.split())]
    shared = [path for folder in ("mysql", "mariadb") for path in Path("/usr/share", folder).rglob("*")]
    entries = images.copies([*filter(Path.is_file, shared), "/usr/bin/mariadb-install-db"])
    entries += {entry[0].name: entry for each in programs for entry in images.with_libraries(each)}.values()
    layers = [images.tar(*entries)]
    config = images.configuration(layers, Entrypoint=["docker-entrypoint.sh"], Volumes={"/var/lib/mysql": {}})
    (tmp_path / "maria.tar").write_bytes(images.archive_of(images.docker_files(layers, config)))
    monkeypatch.setenv("LOGQUAKE_DATABASE_PATH", "/nowhere")
    result = run(database("mariadb") + 'image = "maria.tar"' + WORKLOAD + POWER_LOSS)
    assert (commits(result)["total"], commits(result)["lost"]) == (66, 0)


PLAIN = "CREATE TABLE invoices (id SERIAL PRIMARY KEY, order_id BIGINT);"
PARTITIONED = PLAIN.replace(";", " PARTITION BY RANGE (id); CREATE TABLE rest PARTITION OF invoices DEFAULT;")


def replace_in(path: Path, old: str, new: str) -> None:
    assert old in path.read_text()
    path.write_text(path.read_text().replace(old, new))


@pytest.mark.parametrize("where", ["scenario", pytest.param("migration", marks=pytest.mark.release),
                                   pytest.param("program", marks=pytest.mark.release)])
def test_a_service_test_uses_it_for_sql_that_the_model_refuses(tmp_path: Path, where: str) -> None:
    project = Project(tmp_path).use("worker row not-idempotent")
    scenario = tmp_path / "logquake-programs.toml"
    replace_in(scenario, PLAIN, {"scenario": PARTITIONED, "migration": "", "program": PLAIN}[where])
    if where == "migration":
        (tmp_path / "schema.sql").write_text(PARTITIONED)
    if where == "program":
        replace_in(tmp_path / "app.py", "(order_id) SELECT %(id)s", "(order_id) SELECT max(%(id)s) OVER ()")
    assert "the real database server" in " ".join(project.text(RECORD, code=1).split())
    assert harms(project.report()) == {("duplicated", "table shop.invoices")}
    assert 'runtime = "real"' in project.effects.read_text()
    if where == "scenario":
        replace_in(scenario, ', "not-idempotent"', "")
        project.test(code=0)
