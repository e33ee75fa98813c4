"""steady.py BOOTSTRAP TOPIC PARTITIONS: writes until it is killed, and prints the partition of each acknowledgement."""

import sys
import time

from confluent_kafka import Producer


def report(error, message):
    print(error or message.partition(), flush=True)


producer = Producer({"bootstrap.servers": sys.argv[1], "enable.idempotence": True})
while True:
    for partition in range(int(sys.argv[3])):
        producer.produce(sys.argv[2], b"." * 2000, partition=partition, on_delivery=report)
    producer.poll(0)
    time.sleep(0.05)
