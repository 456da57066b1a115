"""A real MariaDB 10.11 on a private folder and socket, with the settings of C-REF-3 and, as packages have it, utf8mb4."""
import contextlib
import pathlib
import subprocess
import tempfile
import time

SERVER = ["--no-defaults", "--skip-networking", "--log-bin=mysqld-bin", "--server-id=1", "--binlog-format=ROW",
          "--character-set-server=utf8mb4", "--collation-server=utf8mb4_general_ci",
          "--default-time-zone=+00:00", "--lower-case-table-names=0", "--innodb-flush-log-at-trx-commit=2"]


def client(socket):
    return ["mariadb", "--no-defaults", "-S", str(socket), "-uroot", "--default-character-set=utf8mb4"]


@contextlib.contextmanager
def real_server():
    """Yields its socket."""
    with tempfile.TemporaryDirectory(prefix="mariadb-") as name:
        folder = pathlib.Path(name)
        data, socket = folder / "data", folder / "socket"
        quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
        subprocess.run(["mariadb-install-db", "--no-defaults", f"--datadir={data}",
                        "--auth-root-authentication-method=normal"], check=True, **quiet)
        server = subprocess.Popen(["mariadbd", *SERVER, "--user=root", f"--datadir={data}", f"--socket={socket}",
                                   f"--pid-file={folder / 'pid'}"], **quiet)
        try:
            deadline = time.monotonic() + 60
            while subprocess.run(client(socket) + ["-e", "select 1"], capture_output=True).returncode != 0:
                if time.monotonic() > deadline:
                    raise SystemExit("the server does not start")
                time.sleep(0.2)
            yield socket
        finally:
            server.terminate()
            server.wait()
