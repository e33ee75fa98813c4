"""The records of iceberg_comparison.py in two versions, and filters that each select some of them."""

import json
from datetime import UTC, date, datetime, time
from decimal import Decimal
from math import inf, nan

from confluent_kafka.schema_registry.avro import AvroSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufSerializer
from google.protobuf import descriptor_pb2, message_factory, text_format

# A file's bounds hold only a prefix of a text. UTF-8 and UTF-16 order U+FFFD and an emoji differently.
TEXTS = ["", "Zoë", "a" * 300 + "b", "語" * 300, "\ufffd", "😀" * 70, "\U0010ffff" * 20]
SCORES = [nan, -1.5, inf, 0.1, -inf, 1e300, 0.0, 2.5]
DAYS = [date(1, 1, 1), date(1901, 1, 1), date(1969, 12, 31), date(2024, 2, 29), date(9999, 12, 31)]
TIMES = [datetime(1969, 12, 31, 23, 59, 59, 999999, UTC), datetime(2024, 3, 4, tzinfo=UTC), None]
PRICES = [Decimal(each) for each in ("-1.29", "-0.01", "1.28", "-9999999999.99", "0.00")]

COMMON = [
    "id = 3",
    "score IS NAN",
    "score < 0",
    # Engines disagree on whether NaN is greater than a number.
    "score > 1 AND NOT score IS NAN",
    *(f"name = '{text}'" for text in TEXTS[1:]),
    "name LIKE '語語%'",
    "customer.zip < -2",
]
DATED = ["day < '1970-01-01'", "day = '1901-01-01'", "seen < '1970-01-01T00:00:00+00:00'", "seen IS NULL"]
ADDED = ["note = 'gift'", "customer.city = 'Oslo'"]

# For each topic, the filters from each version on.
FILTERS = {
    "plain": (
        [*COMMON, *DATED, '"unit price" = 4', '"größe" > 5', '"1st-try" = true', "_key = 'key-2'"],
        [*ADDED, "note IS NULL", "customer.city IS NULL", "amount > 3.25", "amount = 2", "later > 0"],
    ),
    "shop.avro": (
        [*COMMON, *DATED, "price < -0.01", "price = -1.29", "price >= 1.28", "total = -0.0100000000"],
        [*ADDED, "note = 'none'", "customer.city = 'unknown'", "amount > 3.25", "renamed = 2"],
    ),
    "shop-protobuf": ([*COMMON, "maybe IS NULL"], [*ADDED, "note = ''", "renamed = 2"]),
    "states": (["score < 0", "_key >= 'key-2'", "seen IS NULL"], [*ADDED, "note IS NULL"]),
}


def pick(values, n):
    return values[n % len(values)]


def common(version, n):
    record = {"id": n, "name": pick(TEXTS, n), "score": pick(SCORES, n), "customer": {"zip": -n}}
    record["lines"] = [{"zip": each} for each in range(n % 3)]
    if version == 2:
        record["note"] = "gift"
        for place in (record["customer"], *record["lines"]):
            place["city"] = "Oslo"
    return record


def plain(_registry, version):
    def write(n, _context):
        record = common(version, n) | {"day": pick(DAYS, n), "seen": pick(TIMES, n), "huge": -(10**30) - n}
        record |= {"unit price": n, "größe": n, "1st-try": n % 2 == 0, "a.b": n, 'it\'s "odd"': n, "ID": -n}
        if version == 1:
            record |= {"amount": n, "later": None, "tags": [], "deep": {"size": n, "later": None}}
        else:
            record |= {"amount": n + 0.5, "later": n, "tags": [n, None], "deep": {"size": 0.5, "later": {"a": [[n]]}}}
        return json.dumps(record, default=lambda value: value.isoformat(), ensure_ascii=False)

    return write


def avro(registry, version):
    def fields(**types):
        return [{"name": name, "type": each} for name, each in types.items()]

    def logical(base, name, **more):
        return {"type": base, "logicalType": name, **more}

    place = fields(zip="int")
    order = fields(
        id="long",
        name="string",
        score="double",
        ratio="float",
        amount="int" if version == 1 else "double",
        customer={"type": "record", "name": "Place", "fields": place},
        lines={"type": "array", "items": "Place"},
        labels={"type": "map", "values": "long"},
        state={"type": "enum", "name": "State", "symbols": ["NEW", "PAID"]},
        data="bytes",
        day=logical("int", "date"),
        clock=logical("long", "time-micros"),
        seen=["null", logical("long", "timestamp-micros")],
        price=logical("bytes", "decimal", precision=12, scale=2),
        total=logical("bytes", "decimal", precision=38, scale=10),
    )
    if version == 1:
        order += fields(original="int", removed="int")
    else:
        place.append({"name": "city", "type": "string", "default": "unknown"})
        order.append({"name": "note", "type": "string", "default": "none"})
        order.append({"name": "renamed", "type": "long", "aliases": ["original"]})
    serialize = AvroSerializer(registry, json.dumps({"type": "record", "name": "Order", "fields": order}))

    def write(n, context):
        record = common(version, n) | {"day": pick(DAYS, n), "seen": pick(TIMES, n), "clock": time(n % 24, 0, 0, n)}
        record |= {"price": pick(PRICES, n), "total": pick(PRICES, n), "ratio": n / 10, "labels": {"a": n}}
        record |= {"state": pick(["NEW", "PAID"], n), "data": b"\xff\x00" * (n % 20)}
        record |= {"amount": n, "original": n, "removed": n} if version == 1 else {"amount": n + 0.5, "renamed": n}
        return serialize(record, context)

    return write


def protobuf(registry, version):
    file = text_format.Parse(
        """
        name: "order.proto" syntax: "proto3"
        message_type {
          name: "Order"
          field { number: 1 name: "original" type: TYPE_INT32 }
          field { number: 2 name: "id" type: TYPE_INT64 }
          field { number: 3 name: "name" type: TYPE_STRING }
          field { number: 4 name: "score" type: TYPE_DOUBLE }
          field { number: 5 name: "customer" type: TYPE_MESSAGE type_name: ".Place" }
          field { number: 6 name: "lines" type: TYPE_MESSAGE type_name: ".Place" label: LABEL_REPEATED }
          field { number: 7 name: "unsigned" type: TYPE_UINT64 }
          field { number: 8 name: "data" type: TYPE_BYTES }
          field { number: 9 name: "maybe" type: TYPE_BOOL oneof_index: 0 proto3_optional: true }
          oneof_decl { name: "_maybe" }
        }
        message_type { name: "Place" field { number: 1 name: "zip" type: TYPE_SINT32 } }
        """,
        descriptor_pb2.FileDescriptorProto(),
    )
    order, place = file.message_type
    if version == 2:
        order.field[0].name = "renamed"
        order.field.add(number=10, name="note", type="TYPE_STRING")
        place.field.add(number=2, name="city", type="TYPE_STRING")
    message = message_factory.GetMessages([file])["Order"]
    serialize = ProtobufSerializer(message, registry)

    def write(n, context):
        record = common(version, n) | {order.field[0].name: n, "maybe": pick([None, False, True], n)}
        return serialize(message(**record, unsigned=2**64 - 1 - n, data=b"\xff\x00" * (n % 20)), context)

    return write


WRITERS = {"plain": plain, "shop.avro": avro, "shop-protobuf": protobuf, "states": plain}
