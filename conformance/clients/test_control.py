"""`logquake serve` and `logquake ctl` as a person or a script uses them, and what is left of a session."""
import http.client
import json
import os
import re
import signal
import socket
import subprocess

import pytest

import logquake
from conftest import ROOT, run_logquake
from terminal import Terminal


def ask(address, method, path, body=None, **headers):
    connection = http.client.HTTPConnection(address.removeprefix("http://"), timeout=60)
    connection.request(method, path, body, {name.replace("_", "-"): value for name, value in headers.items()})
    return connection.getresponse()


def test_says_what_was_meant(serve):
    platform = serve()
    for words, code, said in [(["kil", "broker-1"], 4, 'did you mean "kill"?'),
                              (["cut", "broker-1", "brokr-2"], 4, 'did you mean "broker-2"?'),
                              (["wait", "irs of t-0 = 3"], 4, 'did you mean "isr"?'),
                              (["wait", "state of brokr-1 = up within 0s"], 1, 'did you mean "broker-1"?'),
                              (["kill", "leader-of:nothing-0"], 1, "no node matches"),
                              (["slow-disk", "any broker", "50ms", "for=1s"], 0, "50ms"),
                              (["cut", "outside", "connect-1"], 0, "are dropped"),
                              (["status"], 0, "connect-1 <-> outside"),
                              (["pause", "broker-3"], 0, "broker-3"),
                              (["wait", "state of broker-3 = paused"], 0, "is paused")]:
        done = run_logquake("ctl", "--at", platform.addresses["control"], *words)
        assert (done.returncode, said in done.stdout + done.stderr) == (code, True), (words, done)


def test_the_ready_file_has_every_released_field(serve) -> None:
    then = json.loads((ROOT / "conformance/released/stored/ready.json").read_text())
    now = serve(replays=False)
    now.ctl("kill broker-3")  # a session in which nothing happens does not pass
    assert then.keys() <= now.addresses.keys()
    for name, machine in then["machines"].items():
        assert machine.keys() <= now.addresses["machines"][name].keys()


def test_a_dead_machine_refuses_connections(serve):
    platform = serve()
    address = ("127.0.0.1", platform.addresses["machines"]["broker-2"]["port"])
    platform.ctl("kill broker-2")
    platform.ctl("sleep 50ms")
    with pytest.raises(ConnectionRefusedError):
        socket.create_connection(address)
    platform.ctl("start broker-2")
    platform.ctl("sleep 50ms")
    socket.create_connection(address).close()


def test_moves_away_from_a_port_that_is_taken(serve, tmp_path):
    with socket.create_server(("127.0.0.1", 0)) as other, open(tmp_path / "errors", "w+") as errors:
        taken = other.getsockname()[1]
        platform = serve(arguments=["--ports", f"broker-1={taken}"], stderr=errors)
        platform.ctl("kill broker-3")
    port = platform.addresses["machines"]["broker-1"]["port"]
    assert f"port {taken} is taken: broker-1 is at {port}" in (tmp_path / "errors").read_text()


def test_listens_where_it_is_told_and_warns(serve, tmp_path):
    platform = serve(arguments=["--bind", "127.0.0.2"])
    with Terminal(platform.addresses, tmp_path) as terminal:
        assert terminal.run("kcat -b $KAFKA -L | grep -c 'broker . at 127.0.0.2:'") == "3\n"
    done = run_logquake("serve", "--bind", "192.0.2.1", cwd=tmp_path)  # of no machine
    assert (done.returncode, "warning: anyone who can reach" in done.stderr, "cannot listen" in done.stderr) == (4, True, True)


def test_hurries_while_nobody_is_connected(serve):
    platform = serve(speed="max-while-idle")
    platform.ctl("kill controller")
    platform.ctl("sleep 20m")  # which the test's own time limit would not bear at 1x
    assert json.load(ask(platform.addresses["control"], "GET", "/state"))["milliseconds"] >= 20 * 60_000


def test_a_session_without_clients_proves_nothing(tmp_path):
    verdict = logquake.start(out=tmp_path / "session").end()
    assert (verdict.name, "no client connected" in verdict.why) == ("unknown", True)


def test_other_sites_cannot_strike(serve):
    control = serve().addresses["control"]
    assert ask(control, "POST", "/ctl", "kill broker-1", Origin="http://elsewhere.example").status == 403
    assert ask(control, "POST", "/ctl", "kill broker-1", Host="elsewhere.example").status == 403
    assert ask(control, "POST", "/ctl", "kill broker-1", Origin=control).status == 200


def test_rest_calls_make_a_pipeline(serve, tmp_path):
    platform = serve(speed="10x")
    connect = platform.connect_url
    with Terminal(platform.addresses, tmp_path) as terminal:
        terminal.run("mariadb $LOGIN -e \"create table users (id int auto_increment primary key, name text); insert into users values (1, '철수')\"")
        source = json.dumps({"name": "source", "config": {
            "connector.class": "io.confluent.connect.jdbc.JdbcSourceConnector", "connection.url": "jdbc:mysql://localhost:3306/mydb",
            "connection.user": "root", "connection.password": "test1357", "mode": "incrementing", "incrementing.column.name": "id",
            "table.whitelist": "users", "topic.prefix": "my_topic_"}})
        assert ask(connect, "POST", "/connectors", source, Content_Type="application/x-www-form-urlencoded").status == 415
        made = ask(connect, "POST", "/connectors", source, Content_Type="application/json")
        assert (made.status, made.getheader("Location")) == (201, connect + "/connectors/source")
        platform.wait("end of my_topic_users-0 = 1")
        assert json.loads(terminal.run("kcat -b $KAFKA -C -t my_topic_users -e -q"))["payload"] == {"id": 1, "name": "철수"}
    assert json.load(ask(connect, "GET", "/connectors/source/status"))["tasks"][0]["state"] == "RUNNING"
    assert ask(connect, "DELETE", "/connectors/source").status == 204


def test_a_lost_record_ends_the_session_and_shrinks(tmp_path):
    session = tmp_path / "session"
    # At 1x: the leader must die before it drops its followers from the ISR.
    quick = {"cluster.properties/zookeeper.session.timeout.ms": 4000, "cluster.properties/replica.lag.time.max.ms": 300000}
    with logquake.start(forbid="loss", settings=quick, out=session) as platform, Terminal(platform.addresses, tmp_path) as terminal:
        terminal.run("echo first | kcat -b $KAFKA -P -t t; kcat -b $KAFKA -L; mariadb $LOGIN -e 'select 1'")
        leader = platform.wait("leader of t-0 != none").split()[-1]
        platform.ctl("slow-disk zookeeper-1 1ms")
        for other in {"broker-1", "broker-2", "broker-3"} - {leader}:
            platform.ctl(f"cut {leader} {other}")
        terminal.run("echo second | kcat -b $KAFKA -P -t t -X acks=1")
        platform.ctl(f"kill {leader}")
        with pytest.raises(logquake.PlatformError):
            platform.ctl("sleep 1m")
        verdict = platform.end()
    assert (verdict.name, "acks=1" in verdict.why) == ("violated", True), verdict

    again = run_logquake("replay", session / "journal.txt", "--format", "json", "--out", tmp_path / "again")
    assert (again.returncode, json.loads(again.stdout)["fingerprint"]) == (1, verdict.report["fingerprint"])
    assert run_logquake("shrink", session, "--runs", "150", "--out", tmp_path / "small").returncode == 0
    before, after = ((folder / "journal.txt").read_text() for folder in (session, tmp_path / "small"))
    assert "second" in after and "select 1" not in after and "slow-disk" not in after and len(after) < len(before)
    assert run_logquake("replay", tmp_path / "small", "--out", tmp_path / "small-again").returncode == 1


def test_a_planted_defect_is_found_through_a_real_client(tmp_path):
    (tmp_path / "one.toml").write_text("[cluster]\nbrokers = 1\nzookeeper = 1\n")
    with logquake.start(tmp_path / "one.toml", arguments=["--defect", "broker.stores-nothing"], out=tmp_path / "session") as platform:
        with Terminal(platform.addresses, tmp_path) as terminal:
            terminal.run("echo lost | kcat -b $KAFKA -P -t t -X message.timeout.ms=3000")
        assert platform.end().name == "violated"


def test_a_killed_server_leaves_a_journal(tmp_path):
    with logquake.start(out=tmp_path / "session") as platform:
        platform.ctl("kill broker-1")
        os.kill(platform.addresses["pid"], signal.SIGKILL)
        assert platform.end().name == "crashed"
    again = run_logquake("replay", tmp_path / "session", "--out", tmp_path / "again")
    assert (again.returncode, "the journal is incomplete" in again.stderr, "broker-1 crashes" in again.stdout) == (0, True, True)


def test_an_ensemble_is_served_by_itself(serve, tmp_path):
    (tmp_path / "three.toml").write_text("[zookeeper]\nservers = 3\n")
    platform = serve(tmp_path / "three.toml")
    with Terminal(platform.addresses, tmp_path) as terminal:
        assert terminal.run("echo a | python3 $PROGRAMS/with_kazoo.py produce $ZOOKEEPER /t") == "a\n"


def test_the_tutorial_works_as_written(tmp_path):
    """But for the ports: the usual ones may be somebody else's."""
    block = re.search(r"<!-- second terminal -->\n\n((?:    .*\n|\n)+)", (ROOT / "docs/real-clients.md").read_text())[1]
    (tmp_path / "logquake").symlink_to(os.environ["LOGQUAKE"])
    with subprocess.Popen([os.environ["LOGQUAKE"], "serve", "--ports", "free", "--speed", "10x", "--format", "json"], cwd=tmp_path,
                          stdout=subprocess.PIPE, text=True) as server:
        try:
            machines = json.loads(server.stdout.readline())["machines"]
            for usual, name in (":9092", "broker-1"), (":8083", "connect-1"):
                block = block.replace(usual, f":{machines[name]['port']}")
            block = block.replace("mariadb -h", f"mariadb -P {machines['database-1']['port']} -h")
            done = subprocess.run(["bash", "-ec", block], cwd=tmp_path, capture_output=True, text=True, timeout=120,
                                  env={**os.environ, "PATH": f"{tmp_path}:{os.environ['PATH']}", "no_proxy": "*"})
            assert done.returncode == 0, done.stdout + done.stderr
            assert server.wait(60) == 0
        finally:
            server.kill()
    assert '"payload":{"id":1,"name":"Ann"}' in done.stdout and done.stdout.count("PASSED") == 2
