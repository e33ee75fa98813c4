"""Spark's streaming jobs read a table while its schema changes; see ../README.md."""

import json
import sys
import time
from tempfile import TemporaryDirectory

from confluent_kafka import Producer
from confluent_kafka.admin import AdminClient, NewTopic
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroSerializer
from confluent_kafka.serialization import MessageField, SerializationContext

from iceberg import URL, await_table, spark_session

CONFIG = {
    "chronik.iceberg.enable": "true",
    "chronik.iceberg.commit.interval.ms": "100",
    "chronik.iceberg.rewrite.max.bytes": "0",
}
INTEGER = {"name": "price", "type": "int"}
DOUBLE = {"name": "price", "type": "double"}
NOTE = {"name": "note", "type": ["null", "string"], "default": None}

client = {"bootstrap.servers": sys.argv[1]}
admin, producer, registry = AdminClient(client), Producer(client), SchemaRegistryClient({"url": URL})
session = spark_session()
topic, written = "orders", []


def commit(fields, **record):
    serialize = AvroSerializer(registry, json.dumps({"type": "record", "name": "Order", "fields": fields}))
    commit_value(serialize(record, SerializationContext(topic, MessageField.VALUE)), record)


def commit_value(value, record):
    producer.produce(topic, value)
    assert producer.flush(60) == 0
    written.append(record)
    await_table(topic, {0: len(written)})


class Job:
    def __init__(self, checkpoint):
        self.checkpoint = checkpoint
        self.batches = {}
        self.start()

    def start(self):
        stream = session.readStream.table(f"kafka.chronik.{topic}").writeStream.trigger(processingTime="0.2 seconds")
        self.query = stream.option("checkpointLocation", self.checkpoint).foreachBatch(self.on_batch).start()

    def on_batch(self, frame, number):
        # A restart can repeat the last batch, under the same number.
        self.batches = self.batches | {number: frame.collect()}

    def rows(self):
        return sorted((row for batch in self.batches.values() for row in batch), key=lambda row: row["_offset"])

    def catches_up(self):
        """False if the job fails. The rows that it has read must be right in either case."""
        deadline = time.monotonic() + 120
        while self.query.isActive and len(self.rows()) < len(written):
            assert time.monotonic() < deadline, f"the job has only {self.rows()}"
            time.sleep(0.1)
        rows = self.rows()
        for offset, row in enumerate(rows):
            assert (row["_offset"], row["price"]) == (offset, written[offset]["price"]), rows
            assert "note" not in row or row["note"] == written[offset].get("note"), rows
        return len(rows) == len(written)


admin.create_topics([NewTopic(topic, 1, config=CONFIG)])[topic].result()
with TemporaryDirectory() as directory:
    commit([INTEGER], price=10)
    running, paused = Job(f"{directory}/running"), Job(f"{directory}/paused")
    for job in running, paused:
        assert job.catches_up(), job.query.exception()
    # This one will read files that were appended as integers, and have been converted since.
    paused.query.processAllAvailable()
    paused.query.stop()

    commit([INTEGER, NOTE], price=20, note="gift")
    assert running.catches_up(), running.query.exception()

    commit([DOUBLE, NOTE], price=19.99)
    print("a running job", "reads the doubles" if running.catches_up() else "fails when integers become doubles")
    running.query.stop()

    commit([INTEGER, NOTE], price=30, note="late")
    for job in running, paused:
        job.start()
        assert job.catches_up(), job.query.exception()
        job.query.stop()
        assert "note" not in job.rows()[0], "the job did not continue from its checkpoint"
        assert "note" in job.rows()[-1], "the job lacks the new column"

    topic, written = "quotes", []
    admin.create_topics([NewTopic(topic, 1, config=CONFIG)])[topic].result()
    commit_value('{"price": null}', {"price": None})
    running = Job(f"{directory}/quotes")
    assert running.catches_up(), running.query.exception()
    commit_value('{"price": 7}', {"price": 7})
    print("a running job", "reads the first value" if running.catches_up() else "fails when nulls get a type")
    running.query.stop()
    running.start()
    assert running.catches_up(), running.query.exception()
    running.query.stop()
