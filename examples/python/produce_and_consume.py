"""Produces a record with confluent-kafka, then consumes it in a group."""

import os
from typing import Any

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer

topic = os.environ.get("TOPIC", "greetings")
connection: dict[str, Any] = {"bootstrap.servers": os.environ.get("BOOTSTRAP_SERVERS", "127.0.0.1:9092")}
if ca_file := os.environ.get("CA_FILE"):  # TLS and SCRAM
    connection |= {
        "security.protocol": "SASL_SSL",
        "ssl.ca.location": ca_file,
        "sasl.mechanism": "SCRAM-SHA-512",
        "sasl.username": os.environ["SASL_USERNAME"],
        "sasl.password": os.environ["SASL_PASSWORD"],
    }


def on_delivery(error: KafkaError | None, _: Message) -> None:
    if error:
        raise KafkaException(error)


producer = Producer(connection)
producer.produce(topic, key="ann", value="hello from Python", on_delivery=on_delivery)
producer.flush()

consumer = Consumer(connection | {"group.id": "example-python", "auto.offset.reset": "earliest"})
try:
    consumer.subscribe([topic])
    while (message := consumer.poll(1.0)) is None:
        pass
    if message.error():
        raise KafkaException(message.error())
    print(f"offset {message.offset()}: {(message.value() or b'').decode()}")
    consumer.commit(message=message, asynchronous=False)
finally:
    consumer.close()
