package io.chronik.it.transactions;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/// Copies records from one topic to the same partitions of another, as a member of a group. The records of each
/// poll and their offsets go into one transaction. It aborts some transactions, and then reads those records again.
public final class Copier implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(50);

    /// One in so many transactions is aborted.
    private static final int ABORTED = 4;

    /// Who copies what. `id` is the transactional one, `protocol` that of the group.
    public record Task(String input, String output, String id, String group, String protocol) {}

    private final Task task;
    private final SplittableRandom random;
    private final KafkaConsumer<String, String> consumer;
    private final KafkaProducer<String, String> producer;

    /// Fences the one before it that had the same transactional id.
    public Copier(Node node, Task task, long seed, Map<String, Object> settings) {
        this.task = task;
        this.random = new SplittableRandom(seed);
        this.producer = Clients.producer(node, with(settings, "transactional.id", task.id));
        try {
            producer.initTransactions();
            this.consumer = Clients.consumer(
                    node,
                    with(
                            settings,
                            "group.id",
                            task.group,
                            "group.protocol",
                            task.protocol,
                            "isolation.level",
                            "read_committed",
                            "max.poll.records",
                            200,
                            // After an abort it asks for other records than it waits for.
                            "fetch.max.wait.ms",
                            50));
            consumer.subscribe(List.of(task.input));
        } catch (RuntimeException e) {
            producer.close(Duration.ZERO);
            throw e;
        }
    }

    private static Object[] with(Map<String, Object> settings, Object... more) {
        Object[] all = new Object[settings.size() * 2 + more.length];
        System.arraycopy(more, 0, all, 0, more.length);
        int at = more.length;
        for (Map.Entry<String, Object> entry : settings.entrySet()) {
            all[at++] = entry.getKey();
            all[at++] = entry.getValue();
        }
        return all;
    }

    /// A poll, and a transaction if that brought anything. Returns how many records were copied for good. What the
    /// clients throw is thrown; then the transaction may be open still.
    public int turn() {
        ConsumerRecords<String, String> records = consumer.poll(POLL);
        if (records.isEmpty()) return 0;
        producer.beginTransaction();
        for (ConsumerRecord<String, String> record : records) {
            var _ = producer.send(new ProducerRecord<>(task.output, record.partition(), record.key(), record.value()));
        }
        producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
        if (random.nextInt(ABORTED) == 0) {
            abort();
            return 0;
        }
        producer.commitTransaction();
        return records.count();
    }

    /// Ends the open transaction and goes back to where the last committed one has ended.
    public void abort() {
        producer.abortTransaction();
        Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(consumer.assignment());
        for (TopicPartition partition : consumer.assignment()) {
            OffsetAndMetadata offset = committed.get(partition);
            if (offset == null) consumer.seekToBeginning(List.of(partition));
            else consumer.seek(partition, offset);
        }
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        consumer.close(CloseOptions.timeout(Duration.ofSeconds(1)));
    }
}
