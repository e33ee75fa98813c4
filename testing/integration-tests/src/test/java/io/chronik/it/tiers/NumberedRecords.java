package io.chronik.it.tiers;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/// The records of one topic, each of which is determined by its partition and offset. A record that is lost, doubled,
/// moved or changed therefore shows in [Reader].
final class NumberedRecords implements AutoCloseable {
    static final int RECORD_BYTES = 8 * 1024;

    private final Node node;
    private final List<TopicPartition> partitions;
    private final KafkaProducer<byte[], byte[]> producer;
    private long endOffset;

    NumberedRecords(Node node, String topic, int partitionCount) {
        this.node = node;
        this.partitions = IntStream.range(0, partitionCount)
                .mapToObj(index -> new TopicPartition(topic, index))
                .toList();
        this.producer = Clients.byteProducer(
                node,
                "acks",
                "all",
                "enable.idempotence",
                true,
                "batch.size",
                100_000,
                "request.timeout.ms",
                10_000,
                "delivery.timeout.ms",
                (int) Deadline.ms());
    }

    /// Adds `bytes` to each partition, runs `meanwhile` when half of them are sent, and waits for all acknowledgements.
    void append(long bytes, Runnable meanwhile) {
        long count = bytes / RECORD_BYTES;
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (long index = 0; index < count; index++, endOffset++) {
            if (index == count / 2) meanwhile.run();
            for (TopicPartition partition : partitions) {
                sent.add(producer.send(new ProducerRecord<>(
                        partition.topic(), partition.partition(), null, value(partition.partition(), endOffset))));
            }
        }
        producer.flush();
        sent.forEach(Clients::get);
    }

    /// Waits until the leaders have at most `bytes` of each partition on their disks.
    void awaitLocalAtMost(Admin admin, long bytes) {
        Map<TopicPartition, OffsetSpec> query =
                partitions.stream().collect(Collectors.toMap(partition -> partition, _ -> OffsetSpec.earliestLocal()));
        ClusterProcess.await("old records have left the disks")
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> assertThat(
                                Clients.get(admin.listOffsets(query).all()).values())
                        .allSatisfy(start ->
                                assertThat(start.offset()).isGreaterThanOrEqualTo(endOffset - bytes / RECORD_BYTES)));
    }

    long endOffset() {
        return endOffset;
    }

    Reader readFrom(long offset) {
        return new Reader(offset);
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }

    private static byte[] value(int partition, long offset) {
        byte[] value = new byte[RECORD_BYTES];
        new SplittableRandom(offset * 1000 + partition).nextBytes(value);
        return value;
    }

    /// Fails on OFFSET_OUT_OF_RANGE, where a consumer with default settings would skip records.
    final class Reader implements AutoCloseable {
        private final KafkaConsumer<byte[], byte[]> consumer = Clients.byteConsumer(
                node, "auto.offset.reset", "none", "fetch.max.wait.ms", 100, "request.timeout.ms", 10_000);
        private final long[] nextOffsets = new long[partitions.size()];

        private Reader(long offset) {
            Arrays.fill(nextOffsets, offset);
            consumer.assign(partitions);
            partitions.forEach(partition -> consumer.seek(partition, offset));
        }

        /// Until every partition has reached `offset`.
        void readTo(long offset) {
            readUntil(
                    "records up to offset " + offset,
                    () -> Arrays.stream(nextOffsets).allMatch(next -> next >= offset));
        }

        void readUntil(String what, BooleanSupplier done) {
            long deadlineNs = System.nanoTime() + Deadline.get().toNanos();
            while (!done.getAsBoolean()) {
                assertThat(System.nanoTime() - deadlineNs)
                        .as("waiting for %s, at offsets %s", what, Arrays.toString(nextOffsets))
                        .isNegative();
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(200))) {
                    assertThat(record.offset()).isEqualTo(nextOffsets[record.partition()]++);
                    assertThat(Arrays.mismatch(record.value(), value(record.partition(), record.offset())))
                            .as(
                                    "the first wrong byte at offset %d of partition %d",
                                    record.offset(), record.partition())
                            .isEqualTo(-1);
                }
            }
        }

        @Override
        public void close() {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }
}
