"""confluent-kafka writes and reads orders with its Avro, Protobuf and JSON Schema serializers; see ../README.md."""

import sys
from pathlib import Path

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, KafkaException, Producer, TopicPartition
from confluent_kafka.schema_registry import (
    Schema,
    SchemaReference,
    SchemaRegistryClient,
    header_schema_id_serializer,
    prefix_schema_id_serializer,
)
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, json_format, message_factory

SCHEMAS = Path(__file__).parent.parent / "schemas"
ID_PLACES = {"prefix": prefix_schema_id_serializer, "header": header_schema_id_serializer}

command, bootstrap, url, descriptors = sys.argv[1:]
registry = SchemaRegistryClient({"url": url})


def order_schema(version, schema_type, extension, reference_name):
    subject = f"money.{extension}"
    money = Schema((SCHEMAS / "shop" / subject).read_text(), schema_type)
    registry.register_schema(subject, money)
    reference = SchemaReference(reference_name, subject, registry.lookup_schema(subject, money).version)
    return Schema((SCHEMAS / version / f"order.{extension}").read_text(), schema_type, [reference])


def order_class(version):
    files = descriptor_pb2.FileDescriptorSet.FromString(Path(descriptors, version).read_bytes())
    return message_factory.GetMessages(files.file)["shop.Order"]


def write():
    producer = Producer({"bootstrap.servers": bootstrap})
    errors = []

    def send(topic, serializer, value):
        headers = []
        data = serializer(value, SerializationContext(topic, MessageField.VALUE, headers))
        producer.produce(topic, data, headers=headers, on_delivery=lambda error, _: errors.append(error))

    for version in ("v1", "v2"):
        avro = order_schema(version, "AVRO", "avsc", "shop.Money")
        json = order_schema(version, "JSON", "json", "money.json")
        message = order_class(version)
        for place, id_serializer in ID_PLACES.items():
            conf = {"schema.id.serializer": id_serializer}
            order = {"id": f"python-{version}-{place}", "total": {"currency": "EUR", "cents": -5}, "tags": {"a": "b"}}
            if version == "v2":
                order["note"] = "gift"
            send("avro", AvroSerializer(registry, avro, conf=conf), order)
            send("json", JSONSerializer(json, registry, conf=conf), order)
            send("protobuf", ProtobufSerializer(message, registry, conf), message(**order))
    send("lines-python", ProtobufSerializer(message.Line, registry), message.Line(product_name="tea"))
    producer.flush()
    if any(errors):
        sys.exit(str(errors))


def values(topic, deserializer):
    consumer = Consumer(
        {"bootstrap.servers": bootstrap, "group.id": "python", "enable.partition.eof": True, "fetch.wait.max.ms": 10}
    )
    consumer.assign([TopicPartition(topic, 0, OFFSET_BEGINNING)])
    while not (record := consumer.poll()).error():
        yield deserializer(record.value(), SerializationContext(topic, MessageField.VALUE, record.headers()))
    if record.error().code() != KafkaError._PARTITION_EOF:
        raise KafkaException(record.error())
    consumer.close()


def show(topic, order, note):
    print(topic, order["id"], order["total"]["cents"], order["total"]["currency"], order["tags"]["a"], f"[{note}]")


def read():
    for order in values("avro", AvroDeserializer(registry, conf={"use.latest.version": True})):
        show("avro", order, order["note"])
    for order in values("json", JSONDeserializer(None, schema_registry_client=registry)):
        show("json", order, order.get("note", ""))
    message = order_class("v2")
    for order in values("protobuf", ProtobufDeserializer(message, schema_registry_client=registry)):
        show("protobuf", json_format.MessageToDict(order), order.note)
    for line in values("lines-python", ProtobufDeserializer(message.Line, schema_registry_client=registry)):
        print(line.DESCRIPTOR.full_name, line.product_name)


{"write": write, "read": read}[command]()
