"""Copies `jobs` to `results` through a share group, for test_share_groups.py. Usage: share_worker.py [accepts-first]"""
import os
import sys

from confluent_kafka import AcknowledgeType, KafkaException, Producer, ShareConsumer
from confluent_kafka.admin import AdminClient, AlterConfigOpType, ConfigEntry, ConfigResource, ResourceType

SERVERS = {"bootstrap.servers": os.environ.get("KAFKA_BOOTSTRAP_SERVERS", "localhost:9092")}

admin = AdminClient(SERVERS)
earliest = ConfigEntry("share.auto.offset.reset", "earliest", incremental_operation=AlterConfigOpType.SET)
for change in admin.incremental_alter_configs([ConfigResource(ResourceType.GROUP, "workers", incremental_configs=[earliest])]).values():
    change.result()

producer = Producer({**SERVERS, "enable.idempotence": True, "delivery.timeout.ms": 0})
consumer = ShareConsumer({**SERVERS, "group.id": "workers", "share.acknowledgement.mode": "explicit", "max.poll.records": 5})


def copy(value: bytes) -> None:
    errors: list[object] = []
    while None not in errors:
        producer.produce("results", value, on_delivery=lambda error, _: errors.append(error))
        producer.flush()


consumer.subscribe(["jobs"])
while True:
    try:
        jobs = consumer.poll(1.0)
    except KafkaException as error:
        print(error, flush=True)
        continue
    if "accepts-first" in sys.argv:
        for job in jobs:
            consumer.acknowledge(job, AcknowledgeType.ACCEPT)
        consumer.commit_sync()
    for job in jobs:
        copy(job.value())
        if "accepts-first" not in sys.argv:
            consumer.acknowledge(job, AcknowledgeType.ACCEPT)
