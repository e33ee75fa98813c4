"""producer.py BOOTSTRAP TOPIC PARTITIONS: sends 100 records a second to each partition until standard input ends.

The producer is idempotent, and otherwise has librdkafka's defaults. A record's key is its sequence number. For each
acknowledgement, it prints the partition and the monotonic time in nanoseconds. It exits with 1 if a record failed.
"""

import select
import sys
import time

from confluent_kafka import Producer

PERIOD_SECONDS = 0.01
VALUE = bytes(1024)


def main(bootstrap, topic, partitions):
    errors = []

    def on_delivery(error, message):
        if error:
            errors.append(error)
        else:
            print(message.partition(), time.monotonic_ns())

    # Lost connections are expected, so they are not logged.
    producer = Producer({"bootstrap.servers": bootstrap, "enable.idempotence": True, "log_level": 2})
    sequence = 0
    due = time.monotonic()
    while not errors and not select.select([sys.stdin], [], [], 0)[0]:
        for partition in range(partitions):
            producer.produce(topic, VALUE, sequence.to_bytes(8, "big"), partition, on_delivery=on_delivery)
            sequence += 1
        due += PERIOD_SECONDS
        while (left := due - time.monotonic()) > 0:
            producer.poll(max(left, 0.001))
        sys.stdout.flush()
    undelivered = producer.flush(60)
    if errors or undelivered:
        sys.exit(f"producer.py: {errors[0] if errors else 'not all records were delivered'}")


main(sys.argv[1], sys.argv[2], int(sys.argv[3]))
