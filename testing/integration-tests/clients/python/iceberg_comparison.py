"""Writes topics, and compares what pyiceberg or Spark reads of their tables with Chronik's SQL; see ../README.md."""

import io
import itertools
import os
import re
import subprocess
import sys
import time
from collections import defaultdict
from datetime import datetime
from datetime import time as time_of_day
from decimal import Decimal
from urllib.request import urlopen

from confluent_kafka import Producer
from confluent_kafka.admin import AdminClient, NewTopic
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.serialization import MessageField, SerializationContext
from pyarrow import compute, parquet
from pyiceberg.catalog import load_catalog

from iceberg import PROPERTIES, catalog, end_offsets, load
from iceberg_records import FILTERS, WRITERS

LATEST = "states"
WITH_RAW = "shop-protobuf"
PARTITIONS = 2
URL = PROPERTIES["uri"].removesuffix("/iceberg")

engine, bootstrap, *chronik = sys.argv[1:]
registry = SchemaRegistryClient({"url": URL})
producer = Producer({"bootstrap.servers": bootstrap, "enable.idempotence": True})
numbers = itertools.count()
ends = defaultdict(dict)


def as_sql(condition):
    return re.sub(r"(\w+) IS NAN", r"isnan(\1)", condition)


def pyiceberg():
    return lambda topic, condition: load(topic).scan(row_filter=condition).to_arrow()


def spark():
    from pyspark.sql import SparkSession

    settings = {f"spark.sql.catalog.kafka.{name}": value for name, value in PROPERTIES.items()} | {
        "spark.sql.catalog.kafka": "org.apache.iceberg.spark.SparkCatalog",
        "spark.sql.catalog.kafka.type": "rest",
        "spark.sql.catalog.kafka.cache-enabled": "false",
        "spark.sql.session.timeZone": "UTC",
        "spark.driver.extraClassPath": os.environ["ICEBERG_JARS"],
        "spark.ui.enabled": "false",
    }
    session = SparkSession.builder.master("local[2]").config(map=settings).getOrCreate()

    def read(topic, condition):
        return session.table(f"kafka.chronik.`{topic}`").where(as_sql(condition).replace('"', "`")).toArrow()

    return read


def sql(topic, conditions):
    """Yields each condition with its rows."""
    table = f"latest.{topic}" if topic == LATEST else f'"{topic}"'
    matches = ", ".join(map(as_sql, conditions))
    query = f"SELECT * RENAME (_partition AS _kafka_partition), [{matches}] AS matches FROM {table}"
    file = subprocess.check_output([*chronik, "sql", "-b", bootstrap, "-o", "parquet", "-f", "-"], input=query.encode())
    rows = parquet.ParquetFile(io.BytesIO(file)).read()
    for index, condition in enumerate(conditions):
        yield condition, rows.drop_columns("matches").filter(compute.list_element(rows["matches"], index))


def create_topics():
    admin = AdminClient({"bootstrap.servers": bootstrap})
    for topic in WRITERS:
        config = {"chronik.iceberg.enable": "true", "chronik.iceberg.commit.interval.ms": "100"}
        config["chronik.iceberg.raw.enable"] = str(topic == WITH_RAW).lower()
        if topic == LATEST:
            config |= {"chronik.iceberg.mode": "latest", "cleanup.policy": "compact"}
        admin.create_topics([NewTopic(topic, PARTITIONS, config=config)])[topic].result()


def on_delivery(error, record):
    assert not error, error
    ends[record.topic()][record.partition()] = record.offset() + 1


def commit(version, count, topics=WRITERS):
    """Returns when the tables have the records. Every ninth is a tombstone."""
    batch = list(itertools.islice(numbers, count))
    for topic in topics:
        write = WRITERS[topic](registry, version)
        for n in batch:
            value = None if n % 9 == 8 else write(n, SerializationContext(topic, MessageField.VALUE))
            # The first keys are never written again.
            key = n if n < 3 else 3 + n % 5
            producer.produce(topic, value, f"key-{key}", key % PARTITIONS, on_delivery, headers={"n": str(n)})
    assert producer.flush(60) == 0
    deadline = time.monotonic() + 120
    for topic in topics:
        while not has_all_records(topic):
            assert time.monotonic() < deadline, f"{topic} lacks {ends[topic]}: {urlopen(f'{URL}/v1/iceberg').read()}"
            time.sleep(0.1)


def has_all_records(topic):
    exists = catalog.table_exists(("chronik", topic))
    return exists and ends[topic].items() <= end_offsets(load(topic).current_snapshot()).items()


def merges(topic):
    return {each.snapshot_id for each in load(topic).snapshots() if each.summary.operation.value == "replace"}


def is_same(expected, actual):
    match expected, actual:
        case dict(), dict():
            # A table keeps the fields of rows that were replaced.
            return expected.keys() <= actual.keys() and all(is_same(expected.get(key), actual[key]) for key in actual)
        case list(), list():
            return len(expected) == len(actual) and all(map(is_same, expected, actual))
        case time_of_day(), str():
            return expected == time_of_day.fromisoformat(actual)
        case (datetime(), datetime()) | (Decimal(), Decimal()):
            return expected == actual
    return repr(expected) == repr(actual)


def by_position(table):
    return sorted(((row["_kafka_partition"], row["_offset"]), row) for row in table.to_pylist())


def differences(topic, condition, rows):
    expected, actual = by_position(rows), by_position(read(topic, condition))
    assert expected, f"{condition} selects nothing of {topic}"
    if [at for at, _ in expected] != [at for at, _ in actual]:
        yield f"rows {[at for at, _ in actual]}, but SQL has {[at for at, _ in expected]}"
        return
    for (at, row), (_, found) in zip(expected, actual):
        # pyiceberg turns a NULL list of structs into an empty one, whatever the file has.
        if engine == "pyiceberg" and row["lines"] is None:
            row["lines"] = []
        row["_tombstone"] = row["_value"] is None
        if topic != WITH_RAW and found["_value"] is None:
            row["_value"] = None
        for column in sorted((row.keys() | found.keys()) - {"_raw", "_raw_key", "_format", "_nulls"}):
            if not is_same(row.get(column), found.get(column, "no such column")):
                yield f"{column} at {at} is {found.get(column)!a:.200}, but SQL has {row.get(column)!a:.200}"


def compare(stage, version):
    queries = [
        (topic, *each)
        for topic in FILTERS
        for each in sql(topic, ["true", *itertools.chain(*FILTERS[topic][:version])])
    ]
    found = [
        f"{stage}: {topic} where {condition!a:.60}: {difference}"
        for topic, condition, rows in queries
        for difference in itertools.islice(differences(topic, condition, rows), 3)
    ]
    assert not found, "\n".join(found)
    print(f"{stage}: {len(queries)} queries agree")


def check_store_settings():
    """Readers here are given the endpoint, so that none can fall back to Amazon's. This one reads no file."""
    told = load_catalog("bare", uri=PROPERTIES["uri"]).load_table(("chronik", LATEST)).io.properties
    for name in ("s3.endpoint", "client.region"):
        assert told.get(name) == PROPERTIES.get(name), told
    assert not any("key" in name for name in told), told


read = {"pyiceberg": pyiceberg, "spark": spark}[engine]()
create_topics()
for _ in range(3):
    commit(1, 3)
check_store_settings()
assert any(task.delete_files for task in load(LATEST).scan().plan_files()), "no row was deleted"
compare("first version", 1)

commit(2, 4)
commit(1, 2)
commit(2, 3)
compare("second version", 2)

earlier = {topic: merges(topic) for topic in WRITERS}
for _ in range(100):
    if not (unmerged := [topic for topic in WRITERS if merges(topic) <= earlier[topic]]):
        break
    commit(2, 2, unmerged)
assert not unmerged, f"the files of {unmerged} were not merged"
compare("merged", 2)
