"""Reads the topic `orders` through the PostgreSQL port with SQLAlchemy, pandas and asyncpg.

Usage: postgres_tools.py URL
"""

import asyncio
import sys
from datetime import UTC, datetime

import asyncpg
import pandas
import psycopg
import sqlalchemy
from psycopg.types import TypeInfo

URL = sys.argv[1]


def expect(actual, expected):
    if actual != expected:
        raise AssertionError(f"expected {expected!r}, but got {actual!r}")


def expect_error(kind, connection, *query):
    try:
        connection.execute(*query)
    except kind:
        return
    raise AssertionError(f"{query} did not fail")


def reflect(driver, schema, ids):
    engine = sqlalchemy.create_engine(URL.replace("postgresql", f"postgresql+{driver}", 1))
    inspector = sqlalchemy.inspect(engine)
    expect((inspector.get_table_names(), inspector.get_view_names("latest")), (["orders"], ["orders"]))
    expect((inspector.has_table("orders", schema), inspector.has_table("missing")), (True, False))
    types = {column["name"]: str(column["type"]) for column in inspector.get_columns("orders", schema)}
    expect([types[name] for name in ("id", "amount", "tags", "to")], ["BIGINT", "DOUBLE PRECISION", "ARRAY", "JSON"])
    expect(inspector.get_pk_constraint("orders", schema)["constrained_columns"], [])
    expect((inspector.get_foreign_keys("orders", schema), inspector.get_indexes("orders", schema)), ([], []))
    metadata = sqlalchemy.MetaData(schema=schema)
    metadata.reflect(engine, views=True)
    (orders,) = metadata.tables.values()
    frame = pandas.read_sql(sqlalchemy.select(orders).where(orders.c.id.in_([1, 2, 3])).order_by(orders.c.id), engine)
    expect((list(frame["id"]), frame["tags"][0], frame["to"][0]), (ids, ["x"], {"zip": ids[0]}))
    return engine


async def pooled():
    async with asyncpg.create_pool(URL, min_size=1, max_size=1) as pool:
        row = await pool.fetchrow("SELECT [id, NULL], [amount], tags, _timestamp FROM orders WHERE id = $1", 1)
        expect(tuple(row), ([1, None], [1.5], ["x"], datetime(2026, 1, 1, 0, 0, 30, tzinfo=UTC)))
        query = "SELECT count(*) FROM orders WHERE id = ANY($1) AND country <> ALL($2) AND amount = ANY($3::float8[])"
        expect(await pool.fetchval(query, [1, 2], ["FR"], [1.5, 2.5]), 1)
        await pool.execute("SET search_path = latest")
        expect(await pool.fetchval("SELECT count(*) FROM orders"), 3)


expect(sorted(pandas.read_sql_table("orders", reflect("psycopg2", None, [1, 2, 3]))["amount"]), [1.5, 2.5, 3.5])
latest = sqlalchemy.Table(
    "orders", sqlalchemy.MetaData(), schema="latest", autoload_with=reflect("psycopg", "latest", [2, 3])
)
expect("country" in latest.c, True)
asyncio.run(pooled())

with psycopg.connect(URL, options="-csearch_path=missing,latest", autocommit=True) as session:
    COUNTS = "SELECT current_schema, (SELECT count(*) FROM orders), (SELECT count(*) FROM public.orders)"
    expect(session.execute(COUNTS).fetchall(), [("latest", 2, 3)])
    expect(session.execute("SELECT relkind FROM pg_class WHERE pg_table_is_visible(oid)").fetchall(), [("v",)])
    expect(getattr(TypeInfo.fetch(session, "bigint"), "array_oid", None), 1016)
    expect_error(psycopg.errors.InvalidTextRepresentation, session, "SELECT %s FROM orders WHERE id > %s", ("a", "1.6"))
    session.execute("SET search_path = missing")
    expect(session.execute("SELECT current_schema").fetchall(), [(None,)])
    expect_error(psycopg.errors.UndefinedTable, session, COUNTS)
