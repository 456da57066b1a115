"""Draws a case from a seed: a library, its settings, a workload and faults."""

import dataclasses
import random
from collections.abc import Iterator

Settings = dict[str, str | int | bool]

# The first of a family is drawn as often as all its other members together.
FAMILIES = [
    ["java 4.3.1", "java 3.7.1", "java 2.8.2"],
    ["java 4.3.1"],
    ["spring 3.7.1", "spring-cloud-stream 4.3.1", "quarkus 4.3.1"],
    ["confluent-kafka 2.16.2", "confluent-js 1.11.1"],
    ["kafka-python 3.0.13", "kafka-python 2.3.3", "kafka-python 2.0.6"],
    ["aiokafka 0.15.0"],
    ["sarama 1.62.0"],
    ["kafka-go 0.4.51"],
    ["franz-go 1.22.5"],
    ["kafkajs 2.2.4", "nestjs 10.4.15"],
]
JAVA = ("java", "spring", "spring-cloud-stream", "quarkus")
JAVASCRIPT = ("kafkajs", "nestjs", "confluent-js")
LEADER = "leader-of:orders-0"
COORDINATOR = "leader-of:__consumer_offsets-0"


@dataclasses.dataclass(frozen=True)
class Fault:
    kind: str
    at_ms: int
    seconds: int = 0
    target: str = ""  # a node, a role, or the API and the argument of `fail-requests`


@dataclasses.dataclass(frozen=True)
class Case:
    seed: int
    library: str
    role: str  # "produce" or "consume"
    settings: Settings
    faults: tuple[Fault, ...] = ()
    partitions: int = 1
    count: int = 200
    every_ms: int = 300
    processing_ms: int = 0
    members: int = 1
    life_seconds: int = 0  # after which a client shuts down and a new one starts; 0: never
    awaits_sends: bool = False
    copies: bool = False  # The consumer copies each record, in one transaction with its offset.
    fails_every: int = 0  # The handler throws once in this many records; 0: never.

    @property
    def name(self) -> str:
        return self.library.partition(" ")[0]

    def simpler(self) -> Iterator["Case"]:
        """Yields the cases that lack one fault, one part, such as a fault, a setting or a member."""
        for fault in self.faults:
            yield dataclasses.replace(self, faults=tuple(each for each in self.faults if each is not fault))
        for name in self.settings:
            rest = {key: value for key, value in self.settings.items() if key != name}
            if is_valid(self.name, rest):
                yield dataclasses.replace(self, settings=rest)
        if self.life_seconds:
            yield dataclasses.replace(self, life_seconds=0)
        if self.awaits_sends:
            yield dataclasses.replace(self, awaits_sends=False)
        if self.fails_every:
            yield dataclasses.replace(self, fails_every=0)
        if self.members > 1:
            yield dataclasses.replace(self, members=1)
        elif self.partitions > 1:
            yield dataclasses.replace(self, partitions=1)


def is_valid(name: str, settings: Settings) -> bool:
    """Whether the library starts with these settings."""
    is_transactional = "transactional.id" in settings
    is_idempotent = settings.get("enable.idempotence", name == "franz-go" or is_transactional)
    acks = settings.get("acks", 1 if name in ("sarama", "quarkus") else -1)
    if (is_idempotent and (acks != -1 or settings.get("retries") == 0)) or (is_transactional and not is_idempotent):
        return False
    if "context.cancel.ms" in settings and "delivery.timeout.ms" in settings:
        return False
    needs_request_timeout = name in (*JAVA, "kafka-python") and "delivery.timeout.ms" in settings
    is_server_side = settings.get("group.protocol") == "consumer" and "session.timeout.ms" in settings
    return not is_server_side and not (needs_request_timeout and "request.timeout.ms" not in settings)


def options_of(library: str, role: str) -> dict[str, list[str | int | bool]]:
    """Returns the settings that the library's driver can set, under the Java client's names."""
    name = library.partition(" ")[0]
    is_java = name in JAVA
    is_old = library == "kafka-python 2.0.6"
    options: dict[str, tuple[bool, list[str | int | bool]]]
    if role == "produce":
        options = {
            "acks": (True, [-1, -1, 1, 0]),
            "retries": (name != "aiokafka", [0, 3, 20]),
            "enable.idempotence": (name != "kafka-go" and not is_old, [True, False]),
            "request.timeout.ms": (is_java or name in ("kafka-python", "aiokafka"), [3000, 10000]),
            "delivery.timeout.ms": (is_java or (name in ("confluent-kafka", "kafka-python", "franz-go") and not is_old),
                                    [15000]),
            "context.cancel.ms": (name == "franz-go", [2000, 15000]),
            "linger.ms": (name not in ("sarama", "franz-go", *JAVASCRIPT), [10, 500]),
            "transactional.id": (name not in ("kafka-go", "nestjs", "spring-cloud-stream", "quarkus") and not is_old,
                                 ["orders"]),
        }
    else:
        options = {
            "auto.offset.reset": (True, ["earliest", "earliest", "latest"]),
            "enable.auto.commit": (name not in ("spring", "spring-cloud-stream", *JAVASCRIPT), [False]),
            "session.timeout.ms": (True, [10000, 20000]),
            "max.poll.interval.ms": (is_java or name in ("confluent-kafka", "kafka-python", "aiokafka"), [45000]),
            "max.poll.records": (is_java or name == "kafka-python", [10]),
            "group.protocol": (library in ("java 4.3.1", "confluent-kafka 2.16.2"), ["consumer"]),
        }
    return {setting: values for setting, (is_offered, values) in options.items() if is_offered}


def draw_fault(draw: random.Random, role: str, at_ms: int) -> Fault:
    seconds = draw.choice([5, 15, 40])
    if role == "produce":
        errors = ["drop=connection", "drop=response", "error=NOT_ENOUGH_REPLICAS", "error=NOT_LEADER_OR_FOLLOWER",
                  "error=REQUEST_TIMED_OUT", "error=UNKNOWN_SERVER_ERROR"]
        request = f"Produce {draw.choice(errors)} count={draw.choice([1, 3, 8])}"
        kind = draw.choice(["kill", "freeze", "power-loss", "isolate", "cut-off", "move", "grow", "request", "request"])
        return Fault(kind, at_ms, seconds, request if kind == "request" else LEADER)
    errors = ["OffsetCommit error=COORDINATOR_NOT_AVAILABLE", "OffsetCommit drop=connection",
              "Heartbeat error=REBALANCE_IN_PROGRESS", "Heartbeat error=UNKNOWN_MEMBER_ID",
              "Heartbeat error=NOT_COORDINATOR"]
    request = f"{draw.choice(errors)} count={draw.choice([1, 3])}"
    kind = draw.choice(["kill", "freeze", "power-loss", "isolate", "move", "grow", "request", "kill-client",
                        "kill-client", "freeze-client"])
    return Fault(kind, at_ms, seconds, request if kind == "request" else draw.choice([LEADER, COORDINATOR]))


def draw_case(seed: int) -> Case:
    draw = random.Random(seed)
    first, *others = draw.choice(FAMILIES)
    library = draw.choice(others) if others and draw.random() < 0.5 else first
    role = draw.choice(["produce", "consume"])
    options = options_of(library, role)
    while True:
        settings = {name: draw.choice(values) for name, values in options.items()
                    if draw.random() < (0.15 if name == "transactional.id" else 0.35)}
        if is_valid(library.partition(" ")[0], settings):
            break
    times = [draw.randrange(20_000, 35_000), draw.randrange(50_000, 58_000)][:draw.choice([1, 1, 1, 2])]
    faults = tuple(draw_fault(draw, role, at) for at in times)
    case = Case(seed, library, role, settings, faults, draw.choice([1, 1, 3]))
    if draw.random() < 0.08:
        case = dataclasses.replace(case, life_seconds=25 if role == "produce" else 50)
    if role == "produce":
        return dataclasses.replace(case, awaits_sends=draw.random() < 0.15)
    members = draw.choice([1, 2]) if case.partitions > 1 else 1
    case = dataclasses.replace(case, members=members, processing_ms=draw.choice([20, 20, 200]))
    if library == "java 4.3.1" and draw.random() < 0.2:
        return dataclasses.replace(case, copies=True, life_seconds=0, processing_ms=20)
    if draw.random() < 0.2:  # In a backlog all records arrive at once, and the handler is slow.
        return dataclasses.replace(case, count=draw.choice([60, 120]), every_ms=1, processing_ms=1000,
                                   faults=faults[:draw.choice([0, 1])])
    if draw.random() < 0.15:
        return dataclasses.replace(case, fails_every=draw.choice([45, 80]), faults=faults[:draw.choice([0, 1])])
    return case
