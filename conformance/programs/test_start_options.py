"""One line tells `logquake test` how a service starts, and a failed test asks for that line."""
import pathlib
import zipfile

import pytest
from service_project import RECORD, Project

NEEDS_A_VARIABLE = """import json, os, socket, time
try:
    region = os.environ["REGION"]
except KeyError as error:
    raise RuntimeError("cannot read the settings") from error
try: socket.create_connection(("jaeger", 4317))
except OSError: print("error: no tracing in", region, flush=True)
time.sleep(1000)
"""

# It asks before it posts, so a redelivery is harmless only if the peer remembers.
REPORTER = """import json, urllib.request
from confluent_kafka import Consumer
consumer = Consumer({"bootstrap.servers": "localhost:9092", "group.id": "g", "enable.auto.commit": False,
                     "auto.offset.reset": "earliest", "session.timeout.ms": 6000})
consumer.subscribe(["orders"])
while True:
    message = consumer.poll(5)
    if message is None or message.error():
        continue
    try:
        url = f"http://jobs:8080/jobs/{int(json.loads(message.value())['id'])}"
    except (ValueError, TypeError):
        continue
    job = json.load(urllib.request.urlopen(url, timeout=5))
    if not job["events"]:
        urllib.request.urlopen(f"http://jobs:8080/jobs/{job['id']}/events", b'{"text": "seen"}', timeout=5)
    consumer.commit(message, asynchronous=False)
"""

JOBS = """import http.server, json
class Jobs(http.server.BaseHTTPRequestHandler):
    events = {}
    def do_GET(self, status=200):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps({"id": self.path.split("/")[2], "events": self.events.get(self.path, [])}).encode())
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.events.setdefault(self.path.removesuffix("/events"), []).append(body.decode())
        self.do_GET(201)
http.server.HTTPServer(("", 8080), Jobs).serve_forever()
"""

COMPOSE = """services:
  kafka:
    image: apache/kafka:3.9.1
  app:
    profiles: [app]
    image: python:3
    volumes: ["..:/app"]
    command: [python3, /app/app.py]
    environment: {BROKERS: "kafka:9092", REGION: "${CLOUD_REGION}"}
"""


def start(project: Project, *arguments: str, code: int = 2) -> str:
    return " ".join(project.cli("test", "--allow-programs", "--seeds=1", "--jobs=1", "--out=out", *arguments,
                                code=code).split())


def test_a_command_fails_with_its_whole_error_and_the_line_to_add(tmp_path: pathlib.Path) -> None:
    (tmp_path / "app.py").write_text(NEEDS_A_VARIABLE)
    project = Project(tmp_path)
    failed = start(project, "--", "python3", "app.py")
    assert "KeyError: 'REGION' The above exception" in failed and "RuntimeError: cannot read the settings" in failed
    assert "--env REGION=VALUE" in failed

    assert "no tracing in west" in start(project, "--env=REGION=west", "--", "python3", "app.py")
    assert "west" not in (tmp_path / "logquake-app.toml").read_text()
    first = project.report()
    (tmp_path / "east.env").write_text("REGION=east\n")
    assert "no tracing in east" in start(project, "--env-file=east.env", "--", "logquake-app.toml")
    second = project.report()
    assert first["created"] == ["nothing for jaeger:4317, so calls to it fail"]
    assert second["created"] == ["what the last test saved in logquake-app.repairs.toml"]
    assert second["runs"] == first["runs"] - 1


def test_a_call_to_the_internet_may_fail_during_the_start(tmp_path: pathlib.Path) -> None:
    (tmp_path / "app.py").write_text(NEEDS_A_VARIABLE.replace('("jaeger", 4317)', '("updates.example.org", 443)'))
    assert "no tracing in west" in start(Project(tmp_path), "--env=REGION=west", "--", "python3", "app.py")
    assert Project(tmp_path).report()["created"] == ["nothing for updates.example.org:443, so calls to it fail"]
    # The next test adds nothing, and must still admit it.
    assert "calls of app that fail here: lookup of the unknown host updates.example.org" in start(
        Project(tmp_path), "--env=REGION=west", "--full", "--", "python3", "app.py")


def test_a_listener_that_reads_no_topic_shows_its_error(tmp_path: pathlib.Path) -> None:
    (tmp_path / "app.py").write_text('print("error: missing env.SASL_PASSWORD", flush=True)\n' + JOBS)
    question = start(Project(tmp_path), "--", "python3", "app.py")
    assert "app reads no topic; app printed: error: missing env.SASL_PASSWORD" in question
    assert "--env SASL_PASSWORD # a name alone" in question


def test_the_options_of_compose_choose_the_services(tmp_path: pathlib.Path) -> None:
    (tmp_path / "infra").mkdir()
    (tmp_path / "infra/stack.yml").write_text(COMPOSE)
    (tmp_path / "app.py").write_text(NEEDS_A_VARIABLE)
    project = Project(tmp_path)
    assert "found no program that uses Kafka" in start(project, "-f", "infra/stack.yml", code=4)
    unset = start(project, "-f", "infra/stack.yml", "--profile", "app")
    assert "CLOUD_REGION (infra/stack.yml:9)" in unset and "--env CLOUD_REGION=VALUE" in unset
    assert "no tracing in north" in start(project, "--env", "CLOUD_REGION=north")
    assert "was written for `docker compose -f infra/stack.yml --profile app`" in start(project, "--profile=x", code=4)


@pytest.mark.parametrize("argument, error", [
    ("--env=NOT_EXPORTED_ANYWHERE", "your shell does not export it"),
    ("--env-file=absent.env", "--env-file absent.env: expected a file"),
    ("--peer=jobs", "--peer: expected HOST=memory"),
    ("--peer=jobs={", "--peer: expected valid JSON after jobs="),
    ("--replace-h2", "expected a program `java -jar FILE`"),
])
def test_a_wrong_option_is_refused(tmp_path: pathlib.Path, argument: str, error: str) -> None:
    assert error in start(Project(tmp_path).use("worker"), argument, code=4)


def test_a_class_path_is_used_as_it_is_given(tmp_path: pathlib.Path) -> None:
    (tmp_path / "pom.xml").write_text("<project><artifactId>shop</artifactId><version>1.0</version></project>")
    assert "java -cp 'dist/lib/*' Main" in Project(tmp_path).cli("test", "--", "java", "-cp", "dist/lib/*", "Main", code=4)


def test_a_jar_that_is_not_built_is_named_with_its_build_command(tmp_path: pathlib.Path) -> None:
    (tmp_path / "pom.xml").write_text("<project><artifactId>shop</artifactId><version>1.0</version></project>")
    refusal = start(Project(tmp_path), "--", "mvn", "spring-boot:run", code=4)
    assert "target/shop-1.0.jar does not exist: build it first" in refusal and "mvn -DskipTests package" in refusal
    assert "shop.jar does not exist: build it first" in start(Project(tmp_path), "--", "java", "-jar", "shop.jar", code=4)


def test_h2_is_replaced_with_a_driver_beside_the_jar(tmp_path: pathlib.Path) -> None:
    (tmp_path / "target").mkdir()
    with zipfile.ZipFile(tmp_path / "target/shop-1.0.jar", "w") as jar:
        for name in ("BOOT-INF/lib/h2-2.3.jar", "org/springframework/boot/loader/launch/JarLauncher.class"):
            jar.writestr(name, "")
    project = Project(tmp_path)
    arguments = ["test", "--replace-h2", "--env=API_TOKEN=Zq9-t0ken", "--", "java", "-jar", "target/shop-1.0.jar"]
    assert "mysql-connector-j:8.4.0 -DoutputDirectory=target" in project.cli(*arguments, code=4)
    (tmp_path / "target/mysql-connector-j-8.4.0.jar").touch()
    refusal = project.cli(*arguments, code=4)
    assert "SPRING_DATASOURCE_URL=jdbc:mysql://shopdb/shop" in refusal and "t0ken" not in refusal
    assert "-cp target/shop-1.0.jar:/opt/jdbc-driver.jar org.springframework.boot.loader.launch.JarLauncher" in refusal


@pytest.mark.parametrize("peer", ['{"id": "{id}", "events": []}', pytest.param("python3 jobs.py", marks=pytest.mark.release)])
def test_a_peer_that_remembers_prevents_a_false_duplicate(tmp_path: pathlib.Path, peer: str) -> None:
    (tmp_path / "app.py").write_text(REPORTER)
    (tmp_path / "jobs.py").write_text(JOBS)
    project = Project(tmp_path)
    blank = start(project, f"--sample={RECORD}", "--", "python3", "app.py")
    assert "KeyError: 'events'" in blank and "--peer 'jobs={...}'" in blank
    passed = start(project, f"--sample={RECORD}", f"--peer=jobs={peer}", "--set=program.0.copies=1", "--", "python3", "app.py", code=0)
    assert "POST /jobs/" in passed
    assert not (tmp_path / "logquake-app.repairs.toml").exists()
