"""An adapter for examples/clients/python/driver.py: librdkafka with the bug that $BUG names."""
import itertools
import os
import time
from typing import Any

import confluent_kafka
from with_librdkafka import Consumer, Producer

__all__ = ["Consumer", "Producer"]
BUG = os.environ["BUG"]
CALLS = itertools.count(1)


def strikes(bug: str) -> bool:
    return BUG == bug and next(CALLS) == 8


class Receipt:
    def __init__(self, offset: int) -> None:
        self.offset = lambda: offset


class FaultyProducer(confluent_kafka.Producer):  # type: ignore[misc]
    def __init__(self, settings: dict[str, Any]) -> None:
        if BUG == "no-idempotence":
            settings |= {"enable.idempotence": False, "max.in.flight": 1}
        if BUG == "no-retries":
            settings |= {"enable.idempotence": False, "retries": 0}
        super().__init__(settings)
        self.held: list[tuple[bytes, int, Any]] = []

    def produce(self, topic: str, value: bytes, partition: int, on_delivery: Any) -> None:
        if strikes("acks-unsent"):
            on_delivery(None, Receipt(0))
        elif strikes("wrong-offset"):
            super().produce(topic, value, partition=partition, on_delivery=lambda *_: on_delivery(None, Receipt(999)))
        elif strikes("overtakes"):
            self.held.append((value, partition, on_delivery))
        elif strikes("gives-up"):
            raise RuntimeError("the producer is broken")
        elif strikes("hangs"):
            time.sleep(3600)
        elif strikes("garbles"):
            print("client: acked", flush=True)
        elif not strikes("forgets"):
            super().produce(topic, value, partition=partition, on_delivery=on_delivery)
            if self.held and self.held[0][1] == partition:
                self.produce(topic, *self.held.pop())

    def commit_transaction(self) -> None:
        self.flush()
        if strikes("commit-aborts"):
            super().abort_transaction()
        else:
            super().commit_transaction()

    def abort_transaction(self) -> None:
        if BUG == "abort-commits":
            super().commit_transaction()
        else:
            super().abort_transaction()

    def send_offsets_to_transaction(self, *arguments: object) -> None:
        if BUG != "drops-offsets":
            super().send_offsets_to_transaction(*arguments)


class FaultyConsumer(confluent_kafka.Consumer):  # type: ignore[misc]
    def __init__(self, settings: dict[str, Any]) -> None:
        changes: dict[str, dict[str, Any]] = {"reads-open": {"isolation.level": "read_uncommitted"},
                                              "commits-behind": {"enable.auto.offset.store": False}}
        super().__init__(settings | changes.get(BUG, {}))

    def subscribe(self, topics: list[str], on_assign: Any, on_revoke: Any) -> None:
        def assign(consumer: object, partitions: list[Any]) -> None:
            on_assign(consumer, partitions)
            resets = {"starts-over": confluent_kafka.OFFSET_BEGINNING, "starts-at-end": confluent_kafka.OFFSET_END}
            for each in partitions:
                each.offset = resets.get(BUG, each.offset)
            self.assign(partitions)

        super().subscribe(topics, on_assign=assign, on_revoke=on_revoke)

    def poll(self, timeout: float) -> Any:
        if BUG == "slow":
            time.sleep(0.5)
        message = super().poll(timeout)
        if message is None or strikes("skips"):
            return None
        if BUG == "commits-behind" and not message.error():
            self.store_offsets(offsets=[confluent_kafka.TopicPartition("in", message.partition(), message.offset())])
        if strikes("repeats"):
            self.seek(confluent_kafka.TopicPartition("in", message.partition(), message.offset()))
        if strikes("stalls"):
            self.pause(self.assignment()[:1])
        return message

    def commit(self, **arguments: object) -> Any:
        return [] if strikes("fakes-commit") else super().commit(**arguments)


confluent_kafka.Producer = FaultyProducer
confluent_kafka.Consumer = FaultyConsumer
