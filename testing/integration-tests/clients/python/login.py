"""confluent-kafka (librdkafka) logs in, writes a record and reads it back; see ../README.md."""

import sys
import time

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer


def settings(bootstrap, mechanism, user, password):
    common = {
        "bootstrap.servers": bootstrap,
        "security.protocol": "sasl_plaintext",
        "sasl.mechanism": mechanism,
        "error_cb": fail,
    }
    if mechanism == "OAUTHBEARER":
        return common | {"oauth_cb": lambda _: (password, time.time() + 600)}
    return common | {"sasl.username": user, "sasl.password": password}


def fail(error):
    if error.code() == KafkaError._AUTHENTICATION:
        raise KafkaException(error)


def echo(topic, client):
    producer = Producer(client)
    producer.produce(topic, "hello")
    while producer.flush(1):
        pass
    consumer = Consumer(client | {"group.id": topic, "auto.offset.reset": "earliest"})
    consumer.subscribe([topic])
    while (message := consumer.poll(1)) is None or message.error():
        pass
    consumer.close()
    return message.value().decode()


try:
    print(echo(sys.argv[2], settings(sys.argv[1], *sys.argv[3:6])))
except KafkaException as refusal:
    sys.exit(str(refusal))
