"""advice.patch applies, has the expected edit, and passes the language's own tools."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any, NamedTuple

import pytest
import yaml


class Client(NamedTuple):
    library: str
    text: str
    edited: str = ""  # empty: the file must stay as it is
    encoding: str = "utf-8"
    consumes: bool = False


PYTHON = "from kafka import KafkaProducer\n"
OLD = "kafka-python 2.2.3"
CONFLUENT = "from confluent_kafka import Consumer, Producer\n"
SARAMA = """package p

import "github.com/IBM/sarama"

func open() {
	c := sarama.NewConfig()
%s	sarama.NewSyncProducer(nil, c)
}
"""
WRITER = """package p

import "github.com/segmentio/kafka-go"

func open() *kafka.Writer {
	return &kafka.Writer{%s}
}
"""
JAVA = """import java.util.*;
class App {
  static class KafkaProducer<K> { KafkaProducer(Map<?, ?> all) {} }
  void open(boolean remote) {
    Properties all = new Properties();
    %s
    new KafkaProducer<>(all);
  }
}
"""
NINE_PAIRS = "".join(f', "ssl.{n}", ""' for n in range(9))

CLIENTS = {
    "added.py": Client(OLD, PYTHON + "KafkaProducer(bootstrap_servers='k')\n", "(acks='all', boot"),
    "constant.py": Client(
        "confluent-kafka", CONFLUENT + "LEADER = 1\nProducer({'acks': LEADER})\n", "= 1\nProducer({'acks': -1})"
    ),
    "converted.py": Client(OLD, PYTHON + "ACKS = int(os.getenv('ACKS', '1'))\nKafkaProducer(acks=ACKS)\n"),
    "called.py": Client(OLD, PYTHON + "KafkaProducer(bootstrap_servers='k', acks=settings.lookup())\n"),
    "spread.py": Client(OLD, PYTHON + "KafkaProducer(bootstrap_servers='k', **load())\n"),
    "branch.py": Client(OLD, PYTHON + "KafkaProducer(\n  acks=0\n  if fast else 1)\n"),
    "two.py": Client(OLD, PYTHON + "KafkaProducer(acks=1)\nKafkaProducer(acks=1)\n"),
    "shared.py": Client(
        OLD, PYTHON + "both = {'bootstrap_servers': 'k'}\nKafkaProducer(**both)\nKafkaConsumer(**both)\n"
    ),
    "korean.py": Client(
        OLD, "# coding: cp949\n" + PYTHON + "KafkaProducer(acks=1)\n# 주문 전송\n", "acks=-1)\n# 주문 전송", "cp949"
    ),
    "same_line.py": Client(OLD, PYTHON + "KafkaProducer(client_id='Zähler', acks=1)\n", "", "latin-1"),
    "hidden.py": Client(
        OLD, PYTHON + "KafkaProducer(acks=1,\n  sasl_plain_password='geheim')  # für alle\n", "", "latin-1"
    ),
    "reader.py": Client(
        "confluent-kafka",
        CONFLUENT + "Consumer({'bootstrap.servers': 'k'})\n",
        "{'auto.offset.reset': 'earliest', ",
        consumes=True,
    ),
    "added/p.go": Client("sarama", SARAMA % "", "\tc.Producer.RequiredAcks = sarama.WaitForAll\n"),
    "changed/p.go": Client(
        "sarama", SARAMA % "\tc.Producer.RequiredAcks = sarama.WaitForLocal\n", "= sarama.WaitForAll\n"
    ),
    "local/p.go": Client("sarama", SARAMA % "\tlevel := sarama.WaitForLocal\n\tc.Producer.RequiredAcks = level\n"),
    "writer/p.go": Client("kafka-go", WRITER % 'Topic: "t"', "{RequiredAcks: kafka.RequireAll, Topic"),
    "added/App.java": Client("java 2.8", JAVA % 'all.put("bootstrap.servers", "k");', 'all.put("acks", "all");'),
    "branch/App.java": Client("java 2.8", JAVA % 'if (remote)\n      all.put("bootstrap.servers", "k");'),
    "full/App.java": Client("java 2.8", JAVA % f'all.putAll(Map.of("bootstrap.servers", "k"{NINE_PAIRS}));'),
    "send.js": Client("kafkajs", "producer.send({ topic, messages, acks: 1 });\n", "acks: -1 }"),
    "private.js": Client("kafkajs", "const ACKS = 1;\nproducer.send({ messages, acks: ACKS });\n", "ACKS = -1;"),
    "public.js": Client("kafkajs", "export const ACKS = 1;\nproducer.send({ messages, acks: ACKS });\n"),
    "reader.js": Client("kafkajs", "consumer.subscribe({ topic });\n", "{ fromBeginning: true, topic }", consumes=True),
    "default/application.yml": Client(
        "spring", "spring:\n  kafka:\n    producer:\n      acks: ${ACKS:1}\n", "${ACKS:all}"
    ),
    "anchor/application.yml": Client("spring", "spring:\n  kafka:\n    producer:\n      acks: &one 1\nthreads: *one\n"),
    # Only the copy shows that this edit changes a second setting.
    "reused/application.properties": Client(
        "spring", "spring.kafka.producer.acks=1\nspring.kafka.producer.client-id=a${spring.kafka.producer.acks}\n"
    ),
}

# What `go vet` needs of the libraries.
GO_FILES = {
    "go.mod": """module app
go 1.18
require github.com/IBM/sarama v1.0.0
require github.com/segmentio/kafka-go v1.0.0
replace github.com/IBM/sarama => ./sarama
replace github.com/segmentio/kafka-go => ./kafka
""",
    "sarama/go.mod": "module github.com/IBM/sarama\n",
    "sarama/api.go": """package sarama
type Acks int16
const WaitForLocal, WaitForAll Acks = 1, -1
type Config struct {
	Producer struct { RequiredAcks Acks; Idempotent bool }
	Net struct { MaxOpenRequests int }
}
func NewConfig() *Config { return nil }
func NewSyncProducer([]string, *Config) {}
""",
    "kafka/go.mod": "module github.com/segmentio/kafka-go\n",
    "kafka/api.go": "package kafka\nconst RequireAll = -1\ntype Writer struct { Topic string; RequiredAcks int }\n",
}
TOOLS = {
    ".py": [sys.executable, "-m", "py_compile"],
    ".js": ["node", "--check"],
    ".go": ["go", "vet"],
    ".java": ["javac"],
}

# The stall begins between two sends: a duplicate would start a long sweep of settings.
SCENARIO = """length = "12s"
cluster = { brokers = 3, properties = "min.insync.replicas=2" }
topic = [{ name = "t", partitions = 1, replicas = 3 }]
fault = [
  { at = "5500ms", stall = { from = "leader-of:t-0", to = "all broker", for = "3s" } },
  { at = "7s", process_crash = { node = "leader-of:t-0" } },
]
"""


class Patched(NamedTuple):
    folder: Path
    output: str
    advice: dict[str, Any]


@pytest.fixture(scope="module")
def patched(tmp_path_factory: pytest.TempPathFactory) -> Patched:
    """One search for all clients, since they share a topic and so its loss."""
    folder = tmp_path_factory.mktemp("project")
    scenario = SCENARIO
    for name, client in CLIENTS.items():
        role = (
            f'"consume"\ngroup = "{name}"\ntopics = ["t"]'
            if client.consumes
            else '"produce"\ntopic = "t"\nevery = "1s"'
        )
        # A failed send would start a sweep too.
        parts = [name] if client.consumes else [name, "retries=1000", "linger.ms=0"]
        scenario += f'[[workload]]\ntype = {role}\nlibrary = "{client.library}"\nproperties = {parts}\n'
    files = {name: text.encode() for name, text in {**GO_FILES, "s.toml": scenario}.items()}
    files |= {name: client.text.encode(client.encoding) for name, client in CLIENTS.items()}
    for name, content in files.items():
        (folder / name).parent.mkdir(exist_ok=True)
        (folder / name).write_bytes(content)

    temporary = tmp_path_factory.mktemp("temporary")
    command = [
        os.environ["LOGQUAKE"],
        "advise",
        "s.toml",
        "--seeds",
        "1..2",
        "--jobs",
        "1",
        "--no-matrix",
        "--full",
        "--out",
        "a",
    ]
    output = subprocess.check_output(command, cwd=folder, text=True, env={**os.environ, "TMPDIR": str(temporary)})
    assert {name: (folder / name).read_bytes() for name in files} == files
    assert not list(temporary.iterdir())
    subprocess.run(["git", "apply", "a/advice.patch"], cwd=folder, check=True)
    return Patched(folder, " ".join(output.split()), json.loads((folder / "a/advice.json").read_text()))


@pytest.mark.parametrize("name", CLIENTS)
def test_a_file_is_edited_well_or_left_alone(patched: Patched, name: str) -> None:
    client, file = CLIENTS[name], patched.folder / name
    text = file.read_text(client.encoding)
    if not client.edited:
        assert text == client.text
        named = [each["file"] for fix in patched.advice["fixes"] for each in fix["changes"] if each["line"] > 0]
        assert name in named + [each.split(":")[0] for each in patched.advice["covers"]["guessed"]]
        return
    assert client.edited in text
    if file.suffix == ".yml":
        assert "acks" in yaml.safe_load(text)["spring"]["kafka"]["producer"]
        return
    tool = TOOLS[file.suffix]
    if not shutil.which(tool[0]):
        pytest.skip(f"{tool[0]} is not installed")
    subprocess.run([*tool, name], cwd=patched.folder, check=True, env={**os.environ, "GOPROXY": "off"})


def test_the_result_says_what_was_verified(patched: Patched) -> None:
    check = patched.advice["patch_check"]
    assert check["verified"]
    assert "example-1.toml" in check["examples"]
    assert "The patch is verified on a copy" in patched.output
    assert "not in the patch: the edit would also change" in patched.output
    assert b"geheim" not in (patched.folder / "a/advice.patch").read_bytes()
    assert "advice.patch" in (patched.folder / "a/advice.html").read_text("utf-8")
