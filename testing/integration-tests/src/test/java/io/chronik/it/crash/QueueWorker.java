package io.chronik.it.crash;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/// A Java share consumer that accepts, releases or rejects each [Job], and records what the cluster confirms. The
/// group has the topic's name.
final class QueueWorker extends Load {
    private static final Duration POLL = Duration.ofMillis(100);

    private final String bootstrap;
    private final String topic;
    private final QueueHistory history;

    QueueWorker(String bootstrap, String topic, QueueHistory history) {
        super("queue worker");
        this.bootstrap = bootstrap;
        this.topic = topic;
        this.history = history;
    }

    /// A process that acquires records, prints a line, and holds them until it is killed.
    static void main(String[] arguments) throws Exception {
        try (ShareConsumer<String, String> consumer = join(arguments[0], arguments[1])) {
            while (consumer.poll(POLL).isEmpty()) backOff();
            System.out.println("holding");
            var _ = System.in.read();
        }
    }

    private static ShareConsumer<String, String> join(String bootstrap, String topic) {
        ShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "group.id", topic, "share.acknowledgement.mode", "explicit"),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    @Override
    void work() {
        try (ShareConsumer<String, String> consumer = join(bootstrap, topic)) {
            while (isRunning()) process(consumer, consumer.poll(POLL));
        }
    }

    private void process(ShareConsumer<String, String> consumer, ConsumerRecords<String, String> records) {
        long deliveredNs = System.nanoTime();
        Map<Integer, List<Job>> accepts = new HashMap<>();
        for (ConsumerRecord<String, String> record : records) {
            Job job = Job.parse(record.value());
            history.onDelivery(job, System.currentTimeMillis());
            if (job.isPoison()) {
                history.onReject(job);
                consumer.acknowledge(record, AcknowledgeType.REJECT);
            } else if (job.failsOnce() && record.deliveryCount().orElseThrow() == 1) {
                consumer.acknowledge(record, AcknowledgeType.RELEASE);
            } else {
                history.onAccept(job);
                consumer.acknowledge(record, AcknowledgeType.ACCEPT);
                accepts.computeIfAbsent(record.partition(), _ -> new ArrayList<>())
                        .add(job);
            }
        }
        if (records.isEmpty()) return;
        consumer.commitSync().forEach((partition, error) -> {
            if (error.isPresent()) return;
            accepts.getOrDefault(partition.partition(), List.of())
                    .forEach(job -> history.onAcceptConfirmed(job, partition.partition(), deliveredNs));
        });
    }
}
