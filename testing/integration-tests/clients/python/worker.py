"""A share consumer (librdkafka) that works off a queue: worker.py BOOTSTRAP TOPIC GROUP COUNT; see ../README.md."""

import sys

from confluent_kafka import AcknowledgeType, ShareConsumer

bootstrap, topic, group = sys.argv[1:4]
remaining = int(sys.argv[4])


def outcome(value, delivery):
    if value.startswith("reject"):
        return AcknowledgeType.REJECT
    if value.startswith("release") and delivery == 1:
        return AcknowledgeType.RELEASE
    return AcknowledgeType.ACCEPT


settings = {"bootstrap.servers": bootstrap, "group.id": group, "client.id": group}
with ShareConsumer({**settings, "share.acknowledgement.mode": "explicit"}) as consumer:
    consumer.subscribe([topic])
    while remaining > 0:
        for message in consumer.poll(0.2):
            if message.error():
                sys.exit(str(message.error()))
            text = (message.value() or b"").decode()
            print(text, message.delivery_count())
            acknowledgement = outcome(text, message.delivery_count())
            consumer.acknowledge(message, acknowledgement)
            remaining -= acknowledgement != AcknowledgeType.RELEASE
        for partition, failure in consumer.commit_sync().items():
            if failure:
                sys.exit(f"{partition}: {failure}")
