"""Three real brokers of Kafka 3.7.0, their ZooKeeper and a real MariaDB 10.11 on the loopback interface, set like
scenarios/library/served/platform.toml."""
import contextlib
import pathlib
import socket
import subprocess
import tempfile
import time

import terminal

JAVA = ["java", "-Xmx1g", "-XX:+UseSerialGC", "-Djava.net.preferIPv4Stack=true", "-cp", f"{terminal.JARS}/*"]
BROKER = """broker.id={number}
listeners=PLAINTEXT://127.0.0.1:{port}
log.dirs=logs-{number}
zookeeper.connect=127.0.0.1:{zookeeper}
log.cleaner.dedupe.buffer.size=8388608
default.replication.factor=3
min.insync.replicas=2
group.initial.rebalance.delay.ms=0
"""
ZOOKEEPER = "clientPortAddress=127.0.0.1\nclientPort={port}\ndataDir=zookeeper\nadmin.enableServer=false\ntickTime=2000\n"
QUIET = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}


def free_ports(count):
    with contextlib.ExitStack() as sockets:
        return [sockets.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]


def await_port(process, port):
    while process.poll() is None:
        with socket.socket() as probe:
            if probe.connect_ex(("127.0.0.1", port)) == 0:
                return
        time.sleep(0.02)
    raise SystemExit(f"{process.args} has ended")


@contextlib.contextmanager
def real_platform(with_database=True):
    """Yields addresses such as a ready file has."""
    terminal.prepare("kafka-tools")
    zookeeper, database, *brokers = free_ports(5)
    with tempfile.TemporaryDirectory(prefix="real-") as name, contextlib.ExitStack() as running:
        folder = pathlib.Path(name)

        def start(*words):
            process = running.enter_context(subprocess.Popen(words, cwd=folder, **QUIET))
            running.callback(process.kill)
            return process

        (folder / "zoo.cfg").write_text(ZOOKEEPER.format(port=zookeeper))
        await_port(start(*JAVA, "org.apache.zookeeper.server.ZooKeeperServerMain", "zoo.cfg"), zookeeper)
        processes = []
        for number, port in enumerate(brokers, 1):
            (folder / f"{number}.properties").write_text(BROKER.format(number=number, port=port, zookeeper=zookeeper))
            processes.append(start(*JAVA, "kafka.Kafka", f"{number}.properties"))
        for process, port in zip(processes, brokers):
            await_port(process, port)
        if with_database:
            subprocess.run(["mariadb-install-db", "--no-defaults", f"--datadir={folder}/data", "--skip-test-db",
                            "--auth-root-authentication-method=normal"], check=True, **QUIET)
            await_port(start("/usr/sbin/mariadbd", "--no-defaults", "--user=root", f"--datadir={folder}/data", f"--socket={folder}/socket",
                             "--bind-address=127.0.0.1", f"--port={database}", "--log-bin=mysqld-bin", "--server-id=1",
                             "--binlog-format=ROW", "--character-set-server=utf8mb4", "--default-time-zone=+00:00"), database)
            subprocess.run(["mariadb", "--no-defaults", "-S", folder / "socket", "-uroot", "-e",
                            "set sql_log_bin = 0; create database mydb; set password = password('test1357')"], check=True)
        yield {"kafka": ",".join(f"127.0.0.1:{port}" for port in brokers), "zookeeper": f"127.0.0.1:{zookeeper}",
               "database": f"127.0.0.1:{database}"}
