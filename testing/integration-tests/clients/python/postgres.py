"""Queries the topic `orders` through the PostgreSQL port with psycopg 3 and psycopg2.

Usage: postgres.py URL
"""

import sys
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from uuid import UUID

import psycopg
import psycopg2

VALUES = [
    True,
    -7,
    2**40,
    1.5,
    Decimal("-12345.0670"),
    "Grüße ' \\",
    b"\x00\\\xff",
    date(2026, 1, 31),
    time(12, 30, 1, 500),
    datetime(2026, 1, 31, 12, 0, 0, 5, tzinfo=UTC),
    timedelta(days=-3, seconds=5),
    UUID(int=1),
    [1, None, 3],
    None,
]


def expect(actual, expected):
    if actual != expected:
        sys.exit(f"expected {expected!r}, but got {actual!r}")


with psycopg.connect(sys.argv[1]) as connection:
    for placeholder, binary in (("%t", False), ("%b", True)):
        query = "SELECT {'a': [1]}, " + ", ".join([placeholder] * len(VALUES))
        expect(list(connection.execute(query, VALUES, binary=binary).fetchone()), [{"a": [1]}, *VALUES])
    query = "SELECT id FROM orders WHERE country = ANY(%s) AND id >= %s ORDER BY id"
    expect(connection.execute(query, (["DE", "a b"], 1), prepare=True).fetchall(), [(1,), (3,)])
    with connection.cursor(name="in_parts") as cursor:
        cursor.itersize = 2
        cursor.execute("SELECT id FROM orders WHERE id > %s ORDER BY id", (0,))
        expect(list(cursor), [(1,), (2,), (3,)])
    try:
        connection.execute("DELETE FROM orders")
        sys.exit("a write was accepted")
    except psycopg.errors.ReadOnlySqlTransaction:
        connection.rollback()

with psycopg2.connect(sys.argv[1]) as connection, connection.cursor() as cursor:
    cursor.execute(
        "SELECT count(*), %s, %s FROM orders WHERE _timestamp > %s", (VALUES[5], VALUES[6], date(2020, 1, 1))
    )
    count, text, blob = cursor.fetchone()
    expect((count, text, bytes(blob)), (3, VALUES[5], VALUES[6]))
    with connection.cursor(name="in_parts") as parts:
        parts.itersize = 2
        parts.execute("SELECT id FROM orders WHERE id IN %s ORDER BY id", ((1, 2, 3),))
        expect(list(parts), [(1,), (2,), (3,)])
    try:
        cursor.execute("INSERT INTO orders (id) VALUES (%s)", (4,))
        sys.exit("a write was accepted")
    except psycopg2.errors.ReadOnlySqlTransaction:
        expect(connection.info.transaction_status, psycopg2.extensions.TRANSACTION_STATUS_INERROR)
        connection.rollback()
