"""The three workloads for Python libraries. Usage: driver.py ADAPTER, a module that has a Producer and a Consumer."""
import importlib
import itertools
import os
import random
import signal
import sys
import time
import traceback
from collections.abc import Callable

from adapter import NAME, Consumer, Producer, Record, Recoverable, report


class Driver:
    def __init__(self, new_producer: Callable[[bool], Producer], new_consumer: Callable[[], Consumer]) -> None:
        self.new_producer = new_producer
        self.new_consumer = new_consumer
        self.is_running = True
        started = time.time_ns() // 10**6 % 10**7
        self.ids = (f"{NAME}.{started}.{number}" for number in itertools.count())

    def stop(self, *_: object) -> None:
        self.is_running = False

    def producer(self) -> None:
        producer = self.new_producer(False)
        while self.is_running:
            is_burst = random.randrange(25) == 0
            is_noise = is_burst and random.randrange(2) == 0
            for _ in range(60 if is_burst else random.randint(1, 3)):
                record_id = next(self.ids)
                report("send", record_id)
                producer.send(record_id, random.randrange(3), random.randbytes(1000) if is_noise else b"x" * 1000)
            if random.randrange(2 if is_burst else 50) == 0:
                producer.flush()
                report("flushed")
            if random.randrange(200) == 0:
                break
            time.sleep(random.uniform(0, 0.2))
        producer.close()
        report("closed")

    def consumer(self) -> None:
        report("subscribed", "group", "in")
        if os.environ["COMMIT"] == "auto":
            report("autocommits")
        consumer = self.new_consumer()
        while self.is_running:
            try:
                records = poll(consumer)
                if records and random.randrange(20) == 0:
                    records = disturb(consumer, records)
                if records and os.environ["COMMIT"] == "sync":
                    consumer.commit(positions_after(records))
                    for partition, offset in positions_after(records).items():
                        report("stored", f"in-{partition}", offset)
            except Recoverable as error:
                report("error", error)
        consumer.close()

    def copier(self) -> None:
        producer = self.new_producer(True)
        while self.is_running:
            # A new consumer starts at the committed offsets, as it must after a failed transaction.
            report("subscribed", "group", "in")
            consumer = self.new_consumer()
            try:
                while self.is_running:
                    records = poll(consumer)
                    while records and not self.copy(records, consumer, producer):
                        pass
            except Recoverable as error:
                report("error", error)
            consumer.close()
        producer.close()
        report("closed")

    def copy(self, records: list[Record], consumer: Consumer, producer: Producer) -> bool:
        """One transaction. False if it was aborted on purpose."""
        report("begin")
        producer.begin()
        try:
            for record in records:
                record_id = next(self.ids)
                report("copy", record_id, f"in-{record.partition}", record.offset)
                producer.send(record_id, record.partition, b"")
            producer.send_offsets(positions_after(records), consumer.group_metadata())
            if random.randrange(8) > 0:
                report("committing")
                producer.commit()
                report("committed")
                return True
        except Recoverable:
            producer.abort()
            report("aborted")
            raise
        producer.abort()
        report("aborted")
        return False


def poll(consumer: Consumer) -> list[Record]:
    time.sleep(0.05)
    return consumer.poll(int(os.environ["POLL_MS"]))


def positions_after(records: list[Record]) -> dict[int, int]:
    return {record.partition: record.offset + 1 for record in records}


def disturb(consumer: Consumer, records: list[Record]) -> list[Record]:
    """Returns the records that will not come again."""
    record = records[0]
    if os.environ["EXTRA"] == "seek":
        consumer.seek(record.partition, record.offset)
        report("seek", f"in-{record.partition}", record.offset)
        return [each for each in records if each.partition != record.partition]
    if os.environ["EXTRA"] == "pause":
        consumer.pause(record.partition)
        time.sleep(random.uniform(0, 0.5))
        consumer.resume(record.partition)
    return records


def main() -> None:
    library = importlib.import_module(sys.argv[1])
    driver = Driver(library.Producer, library.Consumer)
    signal.signal(signal.SIGTERM, driver.stop)
    try:
        while driver.is_running:
            getattr(driver, os.environ["ROLE"])()
    except Exception as error:  # noqa: BLE001 - whatever the library raises is its result
        traceback.print_exc()
        report("error" if isinstance(error, Recoverable) else "fatal", repr(error))
        os._exit(1)  # the library's exit handlers may block


if __name__ == "__main__":
    main()
