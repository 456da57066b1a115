"""A shell in which every client is at hand and knows where a platform is, simulated or real."""
import contextlib
import os
import pathlib
import re
import signal
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
PROGRAMS = HERE / "programs"
BUILD = HERE.parents[1] / "build" / "clients"
JARS = BUILD / "jars"
PATIENCE = 120  # seconds for one command
# What is neither Debian's nor quick: only `./check --conformance clients` runs these.
FETCHED = {"kafkajs", "kafka-tools", "debezium"}


def made(target, source, *command):
    """Runs the command unless its target is newer than its source."""
    if not target.exists() or target.stat().st_mtime < source.stat().st_mtime:
        BUILD.mkdir(parents=True, exist_ok=True)
        subprocess.run([os.fspath(each) for each in command], check=True)
        target.touch()


def prepare(client):
    if client == "librdkafka":
        source, program = PROGRAMS / "with_librdkafka.cc", BUILD / "with_librdkafka"
        made(program, source, "c++", "-std=c++20", source, "-o", program, "-lrdkafka")
    elif client == "zookeeper":
        source, program = PROGRAMS / "with_zookeeper.c", BUILD / "with_zookeeper"
        made(program, source, "cc", source, "-o", program, "-lzookeeper_mt", "-lpthread")
    elif client == "kafkajs":
        made(BUILD / "node_modules", PROGRAMS / "with_kafkajs.js", "npm", "install", "--ignore-scripts", "--prefix", BUILD, "kafkajs@2.2.4")
    elif client in ("kafka-tools", "debezium"):
        made(JARS, HERE / "pom.xml", "mvn", "-q", "-B", "-f", HERE / "pom.xml", "dependency:copy-dependencies", f"-DoutputDirectory={JARS}")


class Terminal:
    """Whatever was started in it ends with it."""

    def __init__(self, addresses, folder):
        self.folder = folder
        self.processes = []
        port = addresses.get("database", "").rpartition(":")[2]
        server = f"--no-defaults -h 127.0.0.1 -P {port} -u root -ptest1357"
        self.environment = {
            **os.environ, "LC_ALL": "C.UTF-8", "TZ": "UTC", "PYTHONWARNINGS": "ignore", "NO_PROXY": "*", "no_proxy": "*",
            "PATH": f"{BUILD}:{PROGRAMS}:{pathlib.Path(sys.executable).parent}:{os.environ['PATH']}",
            "PROGRAMS": str(PROGRAMS), "JARS": str(JARS), "NODE_PATH": str(BUILD / "node_modules"),
            "KAFKA": addresses.get("kafka", ""), "ZOOKEEPER": addresses["zookeeper"], "DATABASE_PORT": port,
            "LOGIN_TO_SERVER": server, "LOGIN": f"{server} --default-character-set=utf8mb4 mydb",
            "JDBC": f"jdbc:mariadb://127.0.0.1:{port}/mydb?user=root&password=test1357"}

    def start(self, command, **options):
        command = re.sub(r"\bkafka-[a-z-]+\.sh", r"kafka-tool \g<0>", command)
        self.processes.append(subprocess.Popen(["bash", "-c", command], cwd=self.folder, env=self.environment, text=True, errors="replace",
                                               stdout=subprocess.PIPE, start_new_session=True, **options))
        return self.processes[-1]

    def run(self, command):
        """What it prints, without blanks at the ends of lines."""
        printed = self.start(command, stdin=subprocess.DEVNULL).communicate(timeout=PATIENCE)[0]
        return "".join(line.rstrip() + "\n" for line in printed.splitlines())

    def play(self, session):
        """The session's text, with what its commands print now."""
        prepare(session.stem)
        commands = [line[2:] for line in session.read_text().splitlines() if line.startswith("$ ")]
        return "".join(f"$ {command}\n{self.run(command)}" for command in commands)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for process in self.processes:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()
