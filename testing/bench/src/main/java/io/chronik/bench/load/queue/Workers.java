package io.chronik.bench.load.queue;

import io.chronik.bench.load.Topics;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.jspecify.annotations.Nullable;

/// The members of a share group, each on its own thread. They accept every record. A record counts as accepted
/// once the broker has confirmed its acknowledgement.
public final class Workers implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);

    private final Consumer<ConsumerRecord<byte[], byte[]>> work;
    private final LongAdder delivered = new LongAdder();
    private final LongAdder accepted = new LongAdder();
    private final Set<Integer> served = ConcurrentHashMap.newKeySet();

    /// Each poll holds the read lock, so the write lock pauses all workers.
    private final ReadWriteLock polls = new ReentrantReadWriteLock();

    private final List<Thread> threads;
    private volatile boolean running = true;
    private volatile @Nullable Exception failure;

    public Workers(ShareGroup group, int count, Consumer<ConsumerRecord<byte[], byte[]>> work) {
        this.work = work;
        this.threads = IntStream.range(0, count)
                .mapToObj(id -> Thread.ofPlatform().name("worker-" + id).start(() -> run(group, id)))
                .toList();
    }

    private void run(ShareGroup group, int id) {
        try (ShareConsumer<byte[], byte[]> consumer = group.join()) {
            consumer.setAcknowledgementCommitCallback((offsets, error) -> {
                if (error != null) failure = error;
                else offsets.values().forEach(confirmed -> accepted.add(confirmed.size()));
            });
            while (running) {
                ConsumerRecords<byte[], byte[]> records = poll(consumer);
                if (!records.isEmpty()) served.add(id);
                records.forEach(work);
                delivered.add(records.count());
            }
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    private ConsumerRecords<byte[], byte[]> poll(ShareConsumer<byte[], byte[]> consumer) {
        polls.readLock().lock();
        try {
            return consumer.poll(POLL);
        } finally {
            polls.readLock().unlock();
        }
    }

    /// Runs `action` while no worker polls. The workers stay members of their group.
    public void pauseFor(Runnable action) {
        polls.writeLock().lock();
        try {
            action.run();
        } finally {
            polls.writeLock().unlock();
        }
    }

    /// Whether each worker has received a record, which shows that it has its assignment.
    public boolean areAllServed() {
        return served.size() == threads.size();
    }

    public void awaitDelivered(long count) {
        Topics.await(() -> failure != null || delivered.sum() >= count);
    }

    /// Throws if an acknowledgement failed, or if more than `count` records were accepted.
    public void awaitAccepted(long count) {
        Topics.await(() -> failure != null || accepted.sum() >= count);
        if (failure != null) throw new IllegalStateException(failure);
        if (accepted.sum() > count) throw new IllegalStateException(accepted + " of " + count + " jobs were accepted");
    }

    @Override
    public void close() {
        running = false;
        try {
            for (Thread thread : threads) thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
