package io.chronik.it.crash;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/// Writes 0, 1, 2... to each partition of a topic at a steady pace, none lost and none twice, until it is stopped and
/// has written as many as it should.
final class NumbersLoad extends Load {
    private static final long PAUSE_NS = 20_000_000;

    /// Slower once there are enough: there is always something under way, and whoever reads them catches up.
    private static final int SLOWER = 10;

    private final Node node;
    private final String topic;
    private final int partitions;
    private final int atLeast;
    private final int eachTime;

    /// In each partition.
    private volatile int count;

    private volatile boolean enough;

    /// `perSecond` numbers are written to each partition until there are `atLeast`.
    NumbersLoad(Node node, String topic, int partitions, int atLeast, int perSecond) {
        super("numbers");
        this.node = node;
        this.topic = topic;
        this.partitions = partitions;
        this.atLeast = atLeast;
        this.eachTime = (int) Math.max(1, perSecond * PAUSE_NS / 1_000_000_000);
    }

    @Override
    void work() {
        try (KafkaProducer<String, String> producer = Clients.producer(
                node, "request.timeout.ms", 5_000, "max.block.ms", 120_000, "delivery.timeout.ms", Integer.MAX_VALUE)) {
            int next = 0;
            while (isRunning() || next < atLeast) {
                int now = enough ? Math.max(1, eachTime / SLOWER) : eachTime;
                for (int i = 0; i < now; i++) {
                    String number = Integer.toString(next++);
                    for (int partition = 0; partition < partitions; partition++) {
                        var _ = producer.send(new ProducerRecord<>(topic, partition, null, number));
                    }
                }
                enough = next >= atLeast;
                LockSupport.parkNanos(PAUSE_NS);
            }
            producer.flush();
            count = next;
        }
    }

    /// Whether it has written as many as it should within `patience`.
    boolean hasEnough(Duration patience) {
        long endNs = System.nanoTime() + patience.toNanos();
        while (!enough && System.nanoTime() < endNs) LockSupport.parkNanos(PAUSE_NS);
        return enough;
    }

    /// How many each partition has, once this has ended.
    int count() {
        return count;
    }
}
