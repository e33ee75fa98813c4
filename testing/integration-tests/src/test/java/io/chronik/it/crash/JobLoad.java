package io.chronik.it.crash;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.jspecify.annotations.Nullable;

/// Writes numbered jobs at a steady rate, each once, until it is stopped.
final class JobLoad extends Load {
    private static final int BURSTS_PER_SECOND = 50;

    private final Node node;
    private final String topic;
    private final int perSecond;
    private volatile int count;

    JobLoad(Node node, String topic, int perSecond) {
        super("jobs");
        this.node = node;
        this.topic = topic;
        this.perSecond = perSecond;
    }

    @Override
    void work() {
        AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
        try (KafkaProducer<String, String> producer = Clients.producer(
                node, "request.timeout.ms", 5_000, "max.block.ms", 120_000, "delivery.timeout.ms", Integer.MAX_VALUE)) {
            int next = 0;
            while (isRunning()) {
                for (int i = 0; i < perSecond / BURSTS_PER_SECOND; i++) {
                    Job job = Job.create(next++, System.currentTimeMillis());
                    var _ = producer.send(job.toRecord(topic), (_, error) -> failure.compareAndSet(null, error));
                }
                count = next;
                LockSupport.parkNanos(1_000_000_000 / BURSTS_PER_SECOND);
            }
        }
        if (failure.get() != null) throw new IllegalStateException(failure.get());
    }

    int count() {
        return count;
    }
}
