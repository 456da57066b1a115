"""The examples of examples/served-tests, as their users run them. That in C++ is among the tests of the package."""
import os
import subprocess
import sys

from conftest import ROOT

EXAMPLES = ROOT / "examples/served-tests"


def run(*words, **options):
    return subprocess.run([os.fspath(each) for each in words], capture_output=True, text=True, timeout=300, **options)


def run_pytest(file, folder):
    (folder / "package").mkdir()
    copied = run("cp", "-r", ROOT / "fixtures/python", folder / "source")
    installed = run(sys.executable, "-m", "pip", "install", "--no-index", "--no-build-isolation", "--target", folder / "package", folder / "source")
    assert (copied.returncode, installed.returncode) == (0, 0), installed.stderr
    return run(sys.executable, "-m", "pytest", "-p", "no:cacheprovider", file, cwd=folder, env={**os.environ, "PYTHONPATH": str(folder / "package")})


def test_pytest(tmp_path):
    done = run_pytest(EXAMPLES / "test_orders.py", tmp_path)
    assert done.returncode == 0, done.stdout


def test_pytest_fails_with_the_verdict(tmp_path):
    (tmp_path / "test_idle.py").write_text("def test_nothing(logquake_platform):\n    pass\n")
    done = run_pytest("test_idle.py", tmp_path)
    assert (done.returncode, "no client connected" in done.stdout, "logquake replay" in done.stdout) == (1, True, True)


def test_junit(tmp_path):
    jars = [f"/usr/share/java/{name}.jar" for name in
            ("mariadb-java-client", "junit-jupiter-api", "junit-jupiter-engine", "junit-platform-console", "junit-platform-commons",
             "junit-platform-engine", "junit-platform-launcher", "junit-platform-reporting", "opentest4j", "apiguardian-api", "picocli",
             "opentest4j-reporting-events", "opentest4j-reporting-schema")]
    path = ":".join([str(tmp_path), *jars])
    compiled = run("javac", "-cp", path, "-d", tmp_path, ROOT / "fixtures/java/Logquake.java", EXAMPLES / "OrdersTest.java")
    assert compiled.returncode == 0, compiled.stderr
    done = run("java", f"-Djava.io.tmpdir={tmp_path}", "-cp", path, "org.junit.platform.console.ConsoleLauncher", "--fail-if-no-tests", "-c", "OrdersTest")
    assert done.returncode == 0, done.stdout + done.stderr


def test_shell(tmp_path):
    command = 'echo hello | kcat -b "$KAFKA_BOOTSTRAP_SERVERS" -P -t t; kcat -b "$KAFKA_BOOTSTRAP_SERVERS" -C -t t -e -q'
    done = run(EXAMPLES / "with-platform", "sh", "-c", command, env={**os.environ, "TMPDIR": str(tmp_path)})
    assert (done.returncode, done.stdout, "PASSED" in done.stderr) == (0, "hello\n", True), done.stderr
