"""A [[program]] as a node: its life cycle, addresses, output, assertions and HTTP port."""

import json
import textwrap
from collections.abc import Callable
from pathlib import Path

import pytest
from conftest import Cli

SCENARIO = """
length = "10s"
[cluster]
zookeeper = 1
brokers = 1
[[database]]
name = "shop"
sql = "CREATE TABLE t (id INT PRIMARY KEY);"
[[program]]
name = "app"
command = ["python3", "app.py"]
"""
# Every program writes a row first: a run in which it touches no data proves nothing.
PREAMBLE = """
import os, signal, socket, sys, time, pymysql
db = pymysql.connect(host="database", user="root", password="test1357", database="shop", autocommit=True)
db.query("REPLACE INTO t VALUES (0)")
"""
SERVER = """
from http.server import BaseHTTPRequestHandler, HTTPServer
class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        db.query("INSERT INTO t VALUES (%d)" % int(self.rfile.read(int(self.headers["Content-Length"]))))
        print(socket.gethostname(), self.path)
        self.send_response(201)
        self.end_headers()
HTTPServer(("", 8080), Handler).serve_forever()
"""
Run = Callable[[str, str], str]


@pytest.fixture
def run(cli: Cli, tmp_path: Path) -> Run:
    """Runs Python code with more lines of scenario, and returns "VERDICT: reasons"."""

    def run_program(code: str, more: str) -> str:
        (tmp_path / "app.py").write_text(PREAMBLE + textwrap.dedent(code))
        (tmp_path / "s.toml").write_text(SCENARIO + more)
        done = cli("run", "s.toml", "--allow-programs", "--format", "json")
        assert done.stdout, done.stderr
        result = json.loads(done.stdout)
        return f"{result['verdict']}: {result['stop']} {[each['message'] for each in result['violations']]}"

    return run_program


def test_the_clock_starts_at_the_scenarios_date(cli: Cli, tmp_path: Path) -> None:
    (tmp_path / "app.py").write_text(PREAMBLE + "print(time.strftime('today is %F', time.gmtime()))")
    (tmp_path / "s.toml").write_text("start = 2031-05-06" + SCENARIO + output('sometimes = "today is 2031-05-06"'))
    assert cli("run", "s.toml", "--allow-programs").returncode == 0
    assert cli("run", "s.toml", "--allow-programs", "--set", "start=2031-05-07").returncode == 1


def output(keys: str) -> str:
    return f'\n[[expect]]\nchecker = "output"\n{keys}\n'


def sql(keys: str, query: str = "SELECT COUNT(*) FROM t") -> str:
    return f'\n[[expect]]\nchecker = "sql"\ndatabase = "shop"\nquery = "{query}"\n{keys}\n'


def step(keys: str) -> str:
    return f"\n[[fault]]\n{keys}\n"


def requests(port: int) -> str:
    return f'\n[[workload]]\ntype = "http"\nto = "app:{port}"\npath = "/o/{{n}}"\nbody = "{{n}}"\ncount = 6\n'


STOP = step('at = "2s"\ninvoke = { action = "stop-program", argument = "app-1" }')
PTRACE = "__import__('ctypes').CDLL(None).ptrace(0, 0, 0, 0)"
COUNT_STARTS = "open('/data/n', 'a').write('x'); n = len(open('/data/n').read()); print('start', n)\n"
CASES = {
    "output-matches": ("print('a, b'); print('end', end='')", output('sometimes = "a, b"\nat_end = "^end$"\nnever = "x"'), "passed", ""),
    "forbidden-line": ("os.write(2, b'ERROR \\xff\\x1b\\n')", output('never = ["x", "^ERROR"]'), "violated", "^ERROR"),
    "missing-line": ("print('a')", output('sometimes = "b"'), "violated", "none of 1 lines"),
    "wrong-last-line": ("print('a\\nb')", output('at_end = "a"'), "violated", "last line of app-1"),
    "assertion-holds": ("print('logquake: always sum', True)", "", "passed", ""),
    "assertion-fails": ("print('logquake: always sum', False)", "", "violated", "app.sum"),
    "assertion-misspelt": ("print('logquake: allways sum false')", "", "unknown", "malformed assertion"),
    "sql-differs": ("", sql("equals = 2"), "violated", "(1) instead of (2)"),
    "sql-not-empty": ("", sql("is_empty = true", "SELECT id FROM t"), "violated", "extra rows"),
    "sql-waits-for-late-writes": ("for n in range(1, 20): time.sleep(1); db.query(f'INSERT INTO t VALUES ({n})')", sql("equals = 20"), "passed", ""),
    "restart-on-failure": (COUNT_STARTS + "sys.exit(n < 3)", output('at_end = "start 3"'), "passed", ""),
    "restart-always": (COUNT_STARTS, 'restart = "always"' + output('never = "start 5"'), "violated", "start 5"),
    "failure-without-restart": ("sys.exit('no luck')", 'restart = "never"', "violated", "no luck"),
    "listed-exit-code": ("sys.exit(3)", 'restart = "never"\nexits = [3]', "passed", ""),
    "unlisted-exit-code": ("sys.exit(3)", "exits = [0]", "violated", "code 3"),
    "abort": ("os.abort()", "", "violated", "SIGABRT"),
    "crash-loop": ("import missing", sql("equals = 2"), "unknown", "crash loop: exit code 1; it printed: ModuleNotFoundError"),
    "crash-loop-after-fault": ("open('/data/lock', 'x'); signal.pause()", step('at = "2s"\nprocess_crash = { node = "app-1" }'), "violated", "stays in a crash loop"),
    "graceful-stop": (COUNT_STARTS + "signal.signal(15, lambda *_: print('bye') or sys.exit()); signal.pause()", STOP + output('sometimes = ["bye", "start 2"]'), "passed", ""),
    "kill-after-grace": (COUNT_STARTS + "signal.signal(15, signal.SIG_IGN); signal.pause()", 'stop_grace = "1s"' + STOP + output('at_end = "start 2"'), "passed", ""),
    "kill-at-a-line": (
        COUNT_STARTS + "print('after', n)",
        'events = { first = "start 1" }' + step('on = { fact = "program.event", where = { name = "first" } }\nprocess_crash = { node = "teller" }') + output('never = "after 1"\nat_end = "after 2"'),
        "passed", "",
    ),
    "pause": ("t = time.monotonic(); time.sleep(2); print(round(time.monotonic() - t))", step('at = "1s"\npause = { node = "app-1", for = "4s" }') + output('at_end = "^5$"'), "passed", ""),
    "clock-step": ("t = time.time(); time.sleep(2); print(round(time.time() - t))", step('at = "1s"\nclock_step = { node = "app-1", by = "60s" }') + output('at_end = "^62$"'), "passed", ""),
    "partition": ("time.sleep(2); t = time.time(); db.ping(); print(time.time() - t > 2)", step('at = "1s"\nisolate = { node = "app-1", for = "4s" }') + output('at_end = "True"'), "passed", ""),
    "addresses": (
        "for to in ('localhost', 9092), ('kafka', 29092), (socket.gethostname(), 9092), ('db.internal', 3306): socket.create_connection(to)\nprint(os.environ['ID'])",
        'hosts = { "db.internal" = "database-1" }\nenv = { ID = "{machine}/{copy}" }' + output('at_end = "app-1/1"'),
        "passed", "",
    ),
    "unknown-address": ("socket.socket().connect_ex(('localhost', 1))", "", "unknown", "add ports = [1] to the [[program]]"),
    "tolerated-address": ("print(socket.socket().connect_ex(('localhost', 1)))", 'tolerate = ["127.0.0.1:1"]' + output('at_end = "111"'), "passed", ""),
    "unsupported-call": (PTRACE, sql("equals = 2"), "unknown", "unsupported: ptrace"),
    "http": (SERVER, "copies = 2" + requests(8080) + sql("equals = 7") + output('sometimes = ["app-1 /o/", "app-2 /o/"]'), "passed", ""),
    "http-wrong-port": (SERVER, requests(8081), "unknown", "cannot connect to port 8081"),
}


@pytest.mark.parametrize(("code", "more", "verdict", "reason"), CASES.values(), ids=list(CASES))
def test_verdict(run: Run, code: str, more: str, verdict: str, reason: str) -> None:
    result = run(code, more)
    assert result.startswith(verdict) and reason in result, result


def test_hunt_does_not_pass_if_only_some_runs_meet_an_unsupported_call(cli: Cli, tmp_path: Path) -> None:
    (tmp_path / "app.py").write_text(PREAMBLE + "time.sleep(9); os.urandom(1)[0] < 128 and " + PTRACE)
    (tmp_path / "s.toml").write_text(SCENARIO + "[faults]")
    done = cli("hunt", "s.toml", "--allow-programs", "--seeds", "1..12")
    assert done.returncode != 0 and "unsupported: ptrace" in done.stdout and "idle" not in done.stdout, done.stdout


@pytest.mark.parametrize(
    ("more", "problem"),
    [
        ('[[program]]\nname = "b"\ncommand = "python3 b.py"', "expected a list of texts"),
        ('[[program]]\nname = "b"', "expected a list of texts"),
        ('[[program]]\nname = "broker"\ncommand = ["b"]', "already named"),
        ('hosts = { db = "databse-1" }', 'did you mean "database-1"'),
        ('hosts = { db.internal = "database-1" }', "a name with dots needs quotes"),
        ('events = { e = "(" }', "expected a regular expression"),
        ("exits = [256]", "from 0 to 255"),
        (requests(0), "a program and its port"),
        (output(""), "expected `never`"),
        (sql(""), "expected either `equals`"),
        (STOP.replace("app-1", "ap-1"), 'did you mean "app-1"'),
    ],
)
def test_bad_input(cli: Cli, tmp_path: Path, more: str, problem: str) -> None:
    (tmp_path / "s.toml").write_text(SCENARIO + more)
    done = cli("check", "s.toml")
    assert done.returncode != 0 and "s.toml:" in done.stderr and problem in done.stderr
