"""confluent-kafka (librdkafka) transforms a topic exactly once; see ../README.md."""

import sys

from confluent_kafka import Consumer, Producer, TopicPartition


def rewind(consumer, topic):
    """Back to what the last committed transaction has read."""
    for committed in consumer.committed(consumer.assignment(), 30):
        consumer.seek(TopicPartition(topic, committed.partition, max(committed.offset, 0)))


def copy(bootstrap, source, target, count):
    consumer = Consumer(
        {
            "bootstrap.servers": bootstrap,
            "group.id": target,
            "auto.offset.reset": "earliest",
            "enable.auto.commit": False,
            "isolation.level": "read_committed",
            # After a seek it waits for the answer to what it has asked before.
            "fetch.wait.max.ms": 50,
        }
    )
    producer = Producer({"bootstrap.servers": bootstrap, "transactional.id": target})
    producer.init_transactions(30)
    consumer.subscribe([source])
    number = 0
    copied = 0
    while copied < count:
        messages = consumer.consume(100, 0.1)
        if not messages:
            continue
        producer.begin_transaction()
        for message in messages:
            if message.error():
                sys.exit(str(message.error()))
            producer.produce(target, message.value().upper(), message.key(), message.partition())
        positions = [each for each in consumer.position(consumer.assignment()) if each.offset >= 0]
        producer.send_offsets_to_transaction(positions, consumer.consumer_group_metadata(), 30)
        number += 1
        if number % 3 == 0:
            producer.abort_transaction(30)
            rewind(consumer, source)
        else:
            producer.commit_transaction(30)
            copied += len(messages)
    consumer.close()
    print(copied)


copy(*sys.argv[1:4], int(sys.argv[4]))
