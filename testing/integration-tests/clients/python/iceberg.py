"""pyiceberg reads a node's tables through its catalog; see ../README.md."""

import json
import os
import sys
import time
from collections import Counter
from decimal import Context, Decimal
from urllib.request import urlopen

import numpy
import pyarrow
from pyarrow import parquet
from pyiceberg.catalog import load_catalog

PROPERTIES = json.loads(os.environ["CATALOG"])
URL = PROPERTIES["uri"].removesuffix("/iceberg")
catalog = load_catalog("kafka", **PROPERTIES)


def load(name):
    return catalog.load_table(("chronik", name))


def end_offsets(snapshot):
    pairs = snapshot.summary["chronik.offsets"].split(",") if snapshot else []
    return dict(map(int, pair.split(":")) for pair in pairs if pair)


def await_table(name, ends, seconds=120):
    """Returns the table when it has these end offsets. Older rows get a new default only when its conversion ends."""
    deadline = time.monotonic() + seconds
    while True:
        if catalog.table_exists(("chronik", name)):
            table = load(name)
            has_records = ends.items() <= end_offsets(table.current_snapshot()).items()
            if has_records and '"conversion":{' not in table.properties["chronik.state"]:
                return table
        assert time.monotonic() < deadline, f"{name} lacks {ends}: {urlopen(f'{URL}/v1/iceberg').read()}"
        time.sleep(0.1)


def spark_session():
    from pyspark.sql import SparkSession

    settings = {f"spark.sql.catalog.kafka.{name}": value for name, value in PROPERTIES.items()} | {
        "spark.sql.catalog.kafka": "org.apache.iceberg.spark.SparkCatalog",
        "spark.sql.catalog.kafka.type": "rest",
        "spark.sql.catalog.kafka.cache-enabled": "false",
        "spark.sql.session.timeZone": "UTC",
        "spark.driver.extraClassPath": os.environ["ICEBERG_JARS"],
        "spark.ui.enabled": "false",
    }
    return SparkSession.builder.master("local[2]").config(map=settings).getOrCreate()


def read_file(table, path, columns=None):
    with table.io.new_input(path).open() as file:
        return parquet.ParquetFile(file).read(columns)


def as_text(cell):
    match cell:
        case _ if not cell.is_valid:
            return None
        case pyarrow.StructScalar():
            return {name: as_text(each) for name, each in cell.items()}
        case pyarrow.ListScalar():
            return [as_text(each) for each in cell.values]
        # Iceberg has no infinite dates and times, so a table has the largest number of the type.
        case pyarrow.Date32Scalar() | pyarrow.TimestampScalar() if (
            abs(cell.value) == 2 ** (cell.type.bit_width - 1) - 1
        ):
            return "infinity" if cell.value > 0 else "-infinity"
    value = cell.as_py()
    return "\\x" + value.hex() if isinstance(value, bytes) else str(value)


def rows(*names):
    tables = {name: load(name).scan().to_arrow().to_batches() for name in names}
    print(
        json.dumps({name: [as_text(row) for each in tables[name] for row in each.to_struct_array()] for name in names})
    )


def scan(table, end, starts):
    """Reads a table of one partition in full, and incrementally from each snapshot in `starts`."""
    loaded = await_table(table, {0: end})

    def since(start):
        try:
            return loaded.incremental_append_scan(from_snapshot_id_exclusive=start).to_arrow().to_pylist()
        except ValueError as error:
            if loaded.snapshot_by_id(start):
                raise
            return str(error)

    conversions = [each.sequence_number for each in loaded.snapshots() if each.summary["chronik.former-metadata"]]
    return {
        "end": end,
        "snapshot": loaded.current_snapshot().snapshot_id,
        "conversion": max(conversions, default=None),
        "columns": [field.model_dump() for field in loaded.schema().fields],
        "rows": loaded.scan().to_arrow().to_pylist(),
        "increments": [since(start) for start in starts],
    }


def scans(*requests):
    def text(value):
        return f"{value.normalize(Context(prec=38)):f}" if isinstance(value, Decimal) else str(value)

    print(json.dumps([scan(**json.loads(request)) for request in requests], default=text))


def snapshots(name, committed_file):
    partitions, offsets, numbers = numpy.fromfile(committed_file, ">i8").reshape(-1, 3).T
    number_at = numpy.full((partitions.max() + 1, offsets.max() + 1), -1)
    number_at[partitions, offsets] = numbers
    table = load(name)

    def positions(records):
        at = records["_kafka_partition"].to_numpy(), records["_offset"].to_numpy()
        wrong = number_at[at] != records["n"].to_numpy()
        assert not wrong.any(), f"rows that were not committed: {records.filter(wrong)[:5].to_pylist()}"
        wrong = records["w"].to_numpy() != number_at[at] + records["half"].to_numpy() / 2
        assert not wrong.any(), f"rows that were converted wrongly: {records.filter(wrong)[:5].to_pylist()}"
        return at

    def compare(what, counts, expected):
        wrong = counts != expected
        assert not wrong.any(), f"{what} has {numpy.argwhere(wrong)[:5].tolist()} {counts[wrong][:5]} times"

    # Files never change, so only those that a snapshot adds or removes are read.
    columns = ["_kafka_partition", "_offset", "n", "w", "half"]
    counts = numpy.zeros(number_at.shape, numpy.int16)
    files, ends, parent = Counter(), {}, None
    for snapshot in sorted(table.snapshots(), key=lambda each: each.sequence_number):
        assert snapshot.parent_snapshot_id == parent, f"the history has a gap before {snapshot}"
        tasks = list(table.scan(snapshot_id=snapshot.snapshot_id).plan_files())
        assert not any(task.delete_files for task in tasks), f"{snapshot} deletes rows"
        next_files, next_ends = Counter(task.file.file_path for task in tasks), end_offsets(snapshot)
        assert all(next_ends[each] >= end for each, end in ends.items()), f"{next_ends} follows {ends}"
        for step, paths in ((1, next_files - files), (-1, files - next_files)):
            for path in paths.elements():
                numpy.add.at(counts, positions(read_file(table, path, columns)), numpy.int16(step))
        files, ends, parent = next_files, next_ends, snapshot.snapshot_id
        expected = number_at >= 0
        for partition, is_expected in enumerate(expected):
            is_expected[ends.get(partition, 0) :] = False
        compare(f"{snapshot}, which ends at {ends},", counts, expected)

    counts.fill(0)
    numpy.add.at(counts, positions(table.scan(selected_fields=tuple(columns)).to_arrow()), numpy.int16(1))
    compare("a scan", counts, number_at >= 0)
    print(json.dumps(Counter(each.summary.operation.value for each in table.snapshots())))


if __name__ == "__main__":
    {"rows": rows, "scans": scans, "snapshots": snapshots}[sys.argv[1]](*sys.argv[2:])
