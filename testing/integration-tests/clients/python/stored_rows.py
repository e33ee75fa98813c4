"""Responds to each line of its input with the rows of an Iceberg table or of Parquet copies; see ../README.md."""

import json
import sys
from pathlib import Path

from pyarrow import ArrowException, parquet
from pyiceberg.catalog import load_catalog
from pyiceberg.exceptions import NoSuchTableError, RESTError


def table(uri, name, field):
    rows = load_catalog("kafka", uri=uri).load_table(("chronik", name)).scan().to_arrow().to_pylist()
    return [[row["_kafka_partition"], row["_offset"], row["_key"], row.get(field)] for row in rows]


def copies(directory, field):
    files = Path(directory).glob("*/*.parquet")
    rows = [row for file in files for row in parquet.ParquetFile(file).read().to_pylist()]
    return [[row["_partition"], row["_offset"], row["_key"], row.get(field)] for row in rows]


for line in sys.stdin:
    kind, *arguments = line.split()
    try:
        response = {"table": table, "parquet": copies}[kind](*arguments)
    except (OSError, ArrowException, NoSuchTableError, RESTError) as error:
        response = repr(error)
    print(json.dumps(response), flush=True)
