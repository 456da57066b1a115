"""Clients that are broken, slow or many: memory stays bounded, a line says why, and the cluster goes on."""
import contextlib
import json
import pathlib
import random
import re
import resource
import socket
import struct
import urllib.parse

import pytest

import logquake
from conftest import run_logquake
from terminal import HERE, Terminal

DOORS = ["broker-1", "zookeeper-1", "database-1", "connect-1"]
API_VERSIONS = struct.pack(">ihhih", 10, 18, 0, 7, -1)


def connect(platform, door):
    return socket.create_connection(("127.0.0.1", platform.addresses["machines"][door]["port"]), timeout=60)


def until_closed(client):
    heard = b""
    with contextlib.suppress(ConnectionError):
        while more := client.recv(1 << 16):
            heard += more
    return heard


def peak_megabytes(platform):
    return int(re.search(r"VmHWM:\s*(\d+)", pathlib.Path(f"/proc/{platform.addresses['pid']}/status").read_text())[1]) >> 10


def assert_unharmed(platform, folder):
    with Terminal(platform.addresses, folder) as terminal:
        assert terminal.run("echo well | kcat -b $KAFKA -P -t after; kcat -b $KAFKA -C -t after -e -q; mariadb $LOGIN -N -e 'select 1'") == "well\n1\n"


@pytest.fixture
def watched(serve, tmp_path):
    """A platform, and what it has said on standard error."""
    with open(tmp_path / "errors", "w") as errors:
        yield lambda **options: (serve(stderr=errors, **options), (tmp_path / "errors").read_text)


def test_says_why_it_hangs_up(watched, tmp_path):
    platform, said = watched()
    for door, sent, why in [("broker-1", b"\x7f\xff\xff\xff", "socket.request.max.bytes"),
                            ("broker-1", b"\xff\xff\xff\xff", "a request of -1 bytes"),
                            ("broker-1", b"\x16\x03\x01\x02\x00", "it speaks TLS"),
                            ("broker-1", struct.pack(">ihhih", 10, 999, 0, 1, -1), "no request of key 999"),
                            ("broker-1", struct.pack(">ihhih", 10, 3, 99, 1, -1), "has version 99"),
                            ("broker-1", struct.pack(">ihhih", 10, 3, 1, 1, -1), "decode Metadata request"),
                            ("zookeeper-1", b"\x00\x10\x00\x00", "jute.maxbuffer"),
                            ("zookeeper-1", b"\0\0\0\1x", "no ConnectRequest"),
                            ("database-1", b"\x01\0\0\x01x", "Bad handshake"),
                            ("database-1", b"GET / HTTP/1.1\r\n\r\n", "out of order"),
                            ("connect-1", b"\0\0\0\0\r\n\r\n", "no request of HTTP"),
                            ("connect-1", b"PUT / HTTP/1.1\r\nContent-Length: 999999999\r\n\r\n", "body limit")]:
        with connect(platform, door) as client:
            client.sendall(sent)
            until_closed(client)
        assert why in said().splitlines()[-1]
    assert_unharmed(platform, tmp_path)


def test_half_frames_garbage_and_abrupt_closes(watched, tmp_path):
    platform, _ = watched()
    draw = random.Random(1)
    for _ in range(600):
        with connect(platform, draw.choice(DOORS)) as client:
            client.sendall(draw.choice([draw.randbytes(draw.randrange(200)), API_VERSIONS[:draw.randrange(14)], API_VERSIONS * 50]))
            if draw.random() < 0.5:
                client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    with connect(platform, "broker-1") as client:
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        for byte in API_VERSIONS:
            client.sendall(bytes([byte]))
        assert client.recv(10)[4:] == b"\0\0\0\7\0\0"
    assert_unharmed(platform, tmp_path)


def test_ten_thousand_connections(watched, tmp_path):
    most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    if most < 11_000:
        pytest.skip(f"a process may have only {most} files here")
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    platform, _ = watched()
    with contextlib.ExitStack() as all_of_them:
        clients = [all_of_them.enter_context(connect(platform, f"broker-{1 + number % 3}")) for number in range(10_000)]
        for client in clients:
            client.sendall(API_VERSIONS)
        assert all(client.recv(4096)[4:10] == b"\0\0\0\7\0\0" for client in clients)
        assert_unharmed(platform, tmp_path)
    assert peak_megabytes(platform) < 600


def test_who_does_not_read_is_not_served_further(watched, tmp_path):
    platform, _ = watched()
    with Terminal(platform.addresses, tmp_path) as terminal:
        terminal.run("head -c 900000 /dev/zero | tr '\\0' x | kcat -b $KAFKA -P -t big")
    leader = platform.wait("leader of big-0 != none").split()[-1]
    fetch = struct.pack(">hhihiiiibih3siiqi", 1, 4, 1, -1, -1, 0, 0, 1 << 20, 0, 1, 3, b"big", 1, 0, 0, 1 << 20)
    with connect(platform, leader) as client:
        client.sendall((struct.pack(">i", len(fetch)) + fetch) * 1000)  # 900 MB of answers
        platform.ctl("sleep 2s")
        assert peak_megabytes(platform) < 300
        assert_unharmed(platform, tmp_path)
        heard = 0
        while heard < 50_000_000:
            heard += len(client.recv(1 << 20))


def test_requests_that_never_end_are_bounded_together(watched, tmp_path):
    platform, said = watched(replays=False)
    with contextlib.ExitStack() as all_of_them:
        for _ in range(8):
            client = all_of_them.enter_context(connect(platform, "broker-1"))
            with contextlib.suppress(ConnectionError):
                client.sendall(struct.pack(">i", 100 << 20) + b"x" * (90 << 20))
        assert_unharmed(platform, tmp_path)
    assert "incomplete requests" in said() and "the journal ends at" in said()
    assert peak_megabytes(platform) < 700


def test_ends_before_its_disks_take_all_memory(tmp_path):
    platform = logquake.start(out=tmp_path / "session", arguments=["--memory", "256MiB"])
    with platform, Terminal(platform.addresses, tmp_path) as terminal:
        terminal.start("yes $(printf %01000d 0) | kcat -b $KAFKA -P -t flood 2>/dev/null")
        with pytest.raises(logquake.PlatformError):
            platform.ctl("sleep 2m")
    assert platform.end().name == "unknown"
    assert "more than 256 MiB" in platform.end().why


@pytest.mark.parametrize("session", ["kcat", "mariadb", "zookeeper"])
def test_no_changed_byte_of_a_real_session_brings_the_platform_down(serve, session, tmp_path):
    platform = serve()
    with Terminal(platform.addresses, tmp_path) as terminal:
        terminal.play(HERE / "sessions" / f"{session}.txt")
    platform.end()
    folder = pathlib.Path(platform.addresses["session"])
    lines = (folder / "journal.txt").read_text().splitlines()
    for seed in range(10):
        (tmp_path / "journal.txt").write_text("".join(changed(line, draw) + "\n" for draw in [random.Random(seed)] for line in lines))
        (tmp_path / "scenario.toml").write_text((folder / "scenario.toml").read_text())
        done = run_logquake("run", tmp_path / "scenario.toml", "--format", "json", "--keep", "error", "--page", "small", "--out", tmp_path / "run")
        assert json.loads(done.stdout)["verdict"] != "crashed", (seed, json.loads(done.stdout)["stop"])


def changed(line, draw):
    words = line.split(" ", 3)
    if words[1:2] != ["sends"] or draw.random() > 0.1:
        return line
    sent = bytearray(urllib.parse.unquote_to_bytes(words[3]))
    sent[draw.randrange(len(sent))] = draw.choice([0, 1, 0x7f, 0x80, 0xff, draw.randrange(256)])
    return " ".join([*words[:3], urllib.parse.quote_from_bytes(bytes(sent))])
