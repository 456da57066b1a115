"""Programs use TLS inside the simulation, with verification and without any setting for the test CA."""
import json
import pathlib
import shutil
import subprocess

import pytest
from service_project import RECORD, Project, harms

URL = "https://api.partner.example/orders"
CALLERS = {
    "python": ("app.py", f"import urllib.request\nprint('status', urllib.request.urlopen('{URL}', b'1').status)", ["python3", "app.py"]),
    "curl": ("app.sh", f"curl -sS -d 1 -w 'status %{{http_code}}\\n' {URL}", ["sh", "app.sh"]),
    "node": ("app.mjs", f"console.log('status', (await fetch('{URL}', {{method: 'POST'}})).status)", ["node", "app.mjs"]),
    "java": ("App.java", f"""public class App {{ public static void main(String[] all) throws Exception {{
      System.out.println("status " + ((java.net.HttpURLConnection) java.net.URI.create("{URL}").toURL().openConnection()).getResponseCode());
    }} }}""", ["java", "App"]),
    "go": ("app.go", f"""package main
import ("fmt"; "net/http")
func main() {{ response, err := http.Get("{URL}"); if err != nil {{ panic(err) }}; fmt.Println("status", response.StatusCode) }}""", ["./app"]),
}
BUILDS = {"java": ["javac", "App.java"], "go": ["go", "build", "app.go"]}
CALLING = """length = "5s"
[[program]]
name = "app"
command = {command}
hosts = {{ "api.partner.example" = "partner-1" }}
[[stub]]
name = "partner"
[[expect]]
checker = "output"
sometimes = "status 200"
"""

# It commits an offset before the call.
FORWARDER = f"""import json, sys, urllib.request
from confluent_kafka import Consumer
consumer = Consumer({{"bootstrap.servers": "kafka:9092", "group.id": "g", "enable.auto.commit": False, "auto.offset.reset": "earliest",
                     "session.timeout.ms": 6000, "security.protocol": "SSL"}})
consumer.subscribe(["orders"])
while True:
    if (message := consumer.poll(5)) is None or message.error():
        continue
    consumer.commit(message, asynchronous=False)
    urllib.request.urlopen("{URL}", message.value(), timeout=5)
"""

PRODUCER = """from confluent_kafka import Producer
own = "/run/logquake-tls/client.pem"
producer = Producer({"bootstrap.servers": "kafka:9092", "security.protocol": "SSL", "ssl.certificate.location": own, "ssl.key.location": own})
for number in range(20):
    producer.produce("orders", str(number))
    producer.flush()
print("sent")
"""
PRODUCING = """length = "5s"
[[program]]
name = "app"
command = ["python3", "app.py"]
[cluster]
properties = "listeners=SSL://:9092\\nssl.client.auth=required"
[[topic]]
name = "orders"
[[expect]]
checker = "output"
sometimes = "sent"
"""


def write_caller(folder, runtime, more=""):
    name, source, command = CALLERS[runtime]
    (folder / name).write_text(source)
    if runtime in BUILDS:
        subprocess.run(BUILDS[runtime], cwd=folder, check=True)
    (folder / "app.toml").write_text(CALLING.format(command=json.dumps(command)) + more)


@pytest.mark.parametrize("runtime", ["python", "curl", *(pytest.param(each, marks=pytest.mark.release) for each in ("node", "java", "go"))])
def test_each_runtime_trusts_the_test_ca(cli, tmp_path, runtime):
    write_caller(tmp_path, runtime, "[tls]\n")

    cli("hunt", "app.toml", "--allow-programs", "--seeds=1", "--check-determinism", "--set", "faults.intensity=0", code=0)


def test_a_run_says_what_tls_lacks(cli, tmp_path):
    write_caller(tmp_path, "python")
    assert "add the line [tls]" in " ".join(cli("run", "app.toml", "--allow-programs", code=2).stdout.split())

    write_caller(tmp_path, "python", "[tls]\n")
    shutil.copy("/etc/ssl/certs/ca-certificates.crt", tmp_path / "public.pem")
    distrusted = cli("run", "app.toml", "--allow-programs", "--set", "program.0.env.SSL_CERT_FILE=public.pem", code=2)
    assert "TLS has failed: tlsv1 alert unknown ca" in " ".join(distrusted.stdout.split())


def test_a_journal_of_mutual_tls_replays_without_the_program(cli, tmp_path):
    (tmp_path / "app.py").write_text(PRODUCER)
    (tmp_path / "app.toml").write_text(PRODUCING)
    first = json.loads(cli("run", "app.toml", "--allow-programs", "--out=out", "--format=json", code=0).stdout)
    (tmp_path / "app.py").unlink()

    assert json.loads(cli("replay", "out", "--format=json", code=0).stdout)["fingerprint"] == first["fingerprint"]
    assert not any(b"PRIVATE KEY" in each.read_bytes() for each in (tmp_path / "out").iterdir() if each.is_file())


def test_the_owner_completes_one_file_and_test_adds_tls(tmp_path: pathlib.Path) -> None:
    project = Project(tmp_path)
    scenario = tmp_path / "logquake-programs.toml"
    assert "complete logquake-programs.toml" in project.text(code=4)
    (tmp_path / "app.py").write_text(FORWARDER)
    scenario.write_text(scenario.read_text().replace("command = []", 'command = ["python3", "app.py"]') + "samples = ['missing.json']\n")
    assert f"logquake-programs.toml:{len(scenario.read_text().splitlines())} reads missing.json" in project.text(code=4)
    scenario.write_text(scenario.read_text().replace("missing.json", RECORD))

    report = project.test(code=1)

    assert {harm for harm, _ in harms(report)} == {"lost"}
    assert "[tls]" in project.effects.read_text()
    # The next test keeps what it has learnt from that sample.
    project.test(code=1)
    assert not project.effects.with_suffix(".toml.old").exists()
