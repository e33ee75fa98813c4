"""Writes and checks the rows of a large table whose schema changes; see ../README.md."""

import base64
import io
import json
import random
import struct
import sys
import time

from confluent_kafka import Producer
from confluent_kafka.schema_registry import Schema, SchemaRegistryClient
from fastavro import parse_schema, schemaless_writer

from iceberg import URL, await_table, load

TOPIC = "large"
PARTITIONS = 3
BATCH = 30
COMMON = [{"name": "id", "type": "long"}, {"name": "blob", "type": "string"}]
RENAMED = {"name": "amount", "type": "int", "aliases": ["amt"]}
NOTE = {"name": "note", "type": ["null", "string"], "default": None}
COUNTRY = {"name": "country", "type": "string", "default": "NO"}
VERSIONS = [
    [{"name": "amt", "type": "int"}],
    [RENAMED, NOTE],
    [RENAMED | {"type": "double"}, NOTE, COUNTRY],
]


def row(number, version):
    return {
        "id": number,
        "blob": base64.b64encode(random.Random(number).randbytes(3000)).decode(),
        "amount": number + 0.5 if version == 2 else number,
        "note": "gift" if version else None,
        "country": "SE" if version == 2 else "NO",
    }


def write(bootstrap, version, start, count):
    """Goes on at about 300 rows a second until the table has the version's columns. Prints the next id."""
    schema = {"type": "record", "name": "Order", "fields": COMMON + VERSIONS[version]}
    schema_id = SchemaRegistryClient({"url": URL}).register_schema(f"{TOPIC}-value", Schema(json.dumps(schema), "AVRO"))
    parsed, ends, errors = parse_schema(schema), {}, []
    producer = Producer({"bootstrap.servers": bootstrap, "enable.idempotence": True})

    def on_delivery(error, message):
        if error:
            errors.append(error)
        else:
            ends[message.partition()] = message.offset() + 1

    def send(numbers):
        for number in numbers:
            value = io.BytesIO()
            value.write(struct.pack(">bi", 0, schema_id))
            schemaless_writer(value, parsed, row(number, version) | {"amt": number})
            producer.produce(TOPIC, value.getvalue(), partition=number % PARTITIONS, on_delivery=on_delivery)
            while len(producer) > 10_000:
                producer.poll(0.1)
        assert producer.flush(120) == 0
        assert not errors, errors

    end = start + count
    send(range(start, end))
    while version and VERSIONS[version][-1]["name"] not in load(TOPIC).schema().column_names:
        send(range(end, end + BATCH))
        end += BATCH
        time.sleep(0.1)
    await_table(TOPIC, ends, seconds=120 + count / 2_000)
    print(end)


def check(*ends):
    """Takes the id after each version's last row. Prints how many rows have the offset of another."""
    table, ids, places = load(TOPIC), [], set()
    fields = (*row(0, 0), "_kafka_partition", "_offset")
    for batch in table.scan(selected_fields=fields).to_arrow_batch_reader():
        for found in batch.to_pylist():
            ids.append(found["id"])
            places.add((found.pop("_kafka_partition"), found.pop("_offset")))
            assert found == row(ids[-1], sum(end <= ids[-1] for end in ends)), found
    assert sorted(ids) == list(range(ends[-1])), f"{len(ids)} rows, of which {len(set(ids))} differ, for {ends[-1]}"
    print(len(ids) - len(places))


if sys.argv[1] == "write":
    write(sys.argv[2], *map(int, sys.argv[3:]))
else:
    check(*map(int, sys.argv[2:]))
