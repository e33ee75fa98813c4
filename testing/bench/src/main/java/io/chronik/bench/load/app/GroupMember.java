package io.chronik.bench.load.app;

import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/// The only member of a new consumer group, on a thread of its own. It is the Java consumer with default settings,
/// except that it starts at the beginning of the topic.
final class GroupMember implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final long GIVE_UP_NS = TimeUnit.SECONDS.toNanos(90);
    private static final long CHECK_EVERY_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /// Runs on the member's thread.
    interface Handler {
        /// Returns whether the record counts as consumed. `polledNs` is when the poll returned it.
        boolean onRecord(ConsumerRecord<byte[], byte[]> record, long polledNs);
    }

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Thread thread;
    private final AtomicLong consumed = new AtomicLong();
    private volatile long progressNs = System.nanoTime();
    private volatile boolean assigned;
    private volatile @Nullable RuntimeException failure;

    GroupMember(Target target, String topic, Handler handler) {
        // A short id, because an offset commit for 10,000 partitions has to fit in one batch.
        String groupId =
                "bench-" + Integer.toHexString(ThreadLocalRandom.current().nextInt());
        consumer = new KafkaConsumer<>(
                target.settings(Map.of(
                        ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        target.bootstrap(),
                        ConsumerConfig.GROUP_ID_CONFIG,
                        groupId,
                        ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                        "earliest")),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        consumer.subscribe(List.of(topic));
        thread = Thread.ofPlatform().name("group-member").start(() -> consume(handler));
    }

    private void consume(Handler handler) {
        try (consumer) {
            while (true) {
                ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
                long polledNs = System.nanoTime();
                int count = 0;
                for (ConsumerRecord<byte[], byte[]> record : records) {
                    if (handler.onRecord(record, polledNs)) count++;
                }
                if (count > 0) progressNs = polledNs;
                consumed.addAndGet(count);
                if (!assigned) assigned = !consumer.assignment().isEmpty();
            }
        } catch (WakeupException closing) {
            // The only way out of the loop without a failure.
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    void awaitAssignment() {
        Topics.await(() -> {
            checkFailure();
            return assigned;
        });
    }

    /// True until `count` records are consumed. It throws if the consumer fails or stalls.
    BooleanSupplier untilConsumed(long count) {
        return () -> {
            checkFailure();
            long seen = consumed.get();
            if (seen >= count) return false;
            if (System.nanoTime() - progressNs > GIVE_UP_NS)
                throw new IllegalStateException("only " + seen + " of " + count + " records arrived");
            return true;
        };
    }

    /// Afterwards, the caller sees what the handler did for these records.
    void awaitConsumed(long count) {
        BooleanSupplier waiting = untilConsumed(count);
        while (waiting.getAsBoolean()) LockSupport.parkNanos(CHECK_EVERY_NS);
    }

    private void checkFailure() {
        RuntimeException failed = failure;
        if (failed != null) throw new IllegalStateException(failed);
    }

    @Override
    public void close() {
        consumer.wakeup();
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        checkFailure();
    }
}
