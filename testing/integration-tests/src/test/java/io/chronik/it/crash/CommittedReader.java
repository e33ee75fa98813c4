package io.chronik.it.crash;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/// Reads what is committed of a topic as soon as it can be seen: 0, 1, 2... in each partition, or it fails. So it
/// notices a record that is shown only for a moment.
final class CommittedReader extends Load {
    private final Node node;
    private final List<TopicPartition> partitions;

    /// The number that comes next in each partition.
    private final AtomicIntegerArray next;

    CommittedReader(Node node, String topic, int partitionCount) {
        super("committed-reader");
        this.node = node;
        this.partitions = IntStream.range(0, partitionCount)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
        this.next = new AtomicIntegerArray(partitionCount);
    }

    @Override
    void work() {
        try (KafkaConsumer<String, String> consumer = Clients.consumer(
                node, "isolation.level", "read_committed", "request.timeout.ms", 5_000, "fetch.max.wait.ms", 200)) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            while (isRunning()) poll(consumer);
        }
    }

    private void poll(KafkaConsumer<String, String> consumer) {
        try {
            consumer.poll(Duration.ofMillis(200)).forEach(this::check);
        } catch (KafkaException away) {
            backOff(); // It goes on where it was.
        }
    }

    private void check(ConsumerRecord<String, String> record) {
        String expected = Integer.toString(next.getAndIncrement(record.partition()));
        if (!expected.equals(record.value())) {
            throw new AssertionError("partition " + record.partition() + " has " + record.value() + " at offset "
                    + record.offset() + " where " + expected + " comes next");
        }
    }

    boolean hasBegun() {
        return IntStream.range(0, next.length()).allMatch(partition -> next.get(partition) > 0);
    }

    /// Whether it has seen `count` numbers in each partition.
    boolean hasRead(int count) {
        return IntStream.range(0, next.length()).allMatch(partition -> next.get(partition) == count);
    }
}
