package io.chronik.bench.cases;

import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import io.chronik.bench.load.queue.JobProducer;
import io.chronik.bench.load.queue.QueueDrain;
import io.chronik.bench.load.queue.ShareGroup;
import io.chronik.bench.load.queue.Workers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.HdrHistogram.Recorder;
import org.apache.kafka.clients.consumer.ShareConsumer;

/// The cases `queue-*`: Java share consumers that accept every record.
public final class Queues {
    public static final String ONE_PARTITION = "queue-8-on-1";
    public static final String STUCK = "queue-8-on-1-stuck";
    public static final String DELAYED = "queue-8-on-1-delayed";
    public static final String LATENESS = "queue-lateness";
    public static final String ADDED_HEAP_MB = "addedHeapMb";
    public static final List<Integer> CONSUMERS = List.of(1, 8, 64);

    static final Map<String, String> WITH_DELAY = Map.of("chronik.share.delay.enable", "true");

    private static final int PARTITIONS = 8;
    private static final int WORKERS = 8;
    private static final int JOBS_PER_SECOND_OF_RUN = 100_000;
    private static final int DELAYED_JOBS = 1_000_000;

    private Queues() {}

    static void addTo(List<Case> cases, List<String> both, List<String> alone) {
        for (int consumers : CONSUMERS) cases.add(new Case.Load(name(consumers), both, plain(consumers, PARTITIONS)));
        cases.add(new Case.Load(ONE_PARTITION, both, plain(WORKERS, 1)));
        cases.add(new Case.Load(STUCK, alone, Queues::withStuckRecord));
        cases.add(new Case.Load(DELAYED, alone, Queues::withDelayedRecords));
        cases.add(new Case.Load(LATENESS, alone, Queues::lateness));
    }

    public static String name(int consumers) {
        return "queue-" + consumers + "-on-" + PARTITIONS;
    }

    private static Case.LoadRun plain(int consumers, int partitions) {
        return (target, seconds) -> onNewQueue(target, partitions, Map.of(), group -> {
            try (QueueDrain drain = new QueueDrain(group, consumers)) {
                return drain.measure(jobs(seconds));
            }
        });
    }

    /// One more member acquires the first record and keeps it. If its lock expired, the workers would accept one
    /// record too many, and the run would fail.
    private static Measured withStuckRecord(Target target, double seconds) {
        return onNewQueue(target, 1, Map.of("share.record.lock.duration.ms", "60000"), group -> {
            double heapMb = heapMb(target);
            try (ShareConsumer<byte[], byte[]> holder = group.join();
                    JobProducer producer = new JobProducer(target, group.topic())) {
                producer.send();
                Topics.await(() -> !holder.poll(Duration.ofSeconds(1)).isEmpty());
                try (QueueDrain drain = new QueueDrain(group, WORKERS)) {
                    return drain.measure(jobs(seconds)).with(ADDED_HEAP_MB, heapMb(target) - heapMb);
                }
            }
        });
    }

    private static Measured withDelayedRecords(Target target, double seconds) {
        return onNewQueue(target, 1, WITH_DELAY, group -> {
            double heapMb = heapMb(target);
            try (QueueDrain drain = new QueueDrain(group, WORKERS)) {
                drain.addDelayed(DELAYED_JOBS);
                return drain.measure(jobs(seconds)).with(ADDED_HEAP_MB, heapMb(target) - heapMb);
            }
        });
    }

    /// From a record's due time until `poll` returns it, at 2,000 records/s with delays of 1 to 3 s. The run fails if
    /// a record comes early.
    private static Measured lateness(Target target, double seconds) {
        return onNewQueue(target, PARTITIONS, WITH_DELAY, group -> {
            Recorder lateNs = new Recorder(3);
            try (JobProducer producer = new JobProducer(target, group.topic());
                    Workers workers = new Workers(group, WORKERS, job -> lateNs.recordValue(lateNs(job.value())))) {
                long sent = 0;
                do {
                    workers.awaitAccepted(sent += sendDelayed(producer, 1));
                } while (!workers.areAllServed());
                lateNs.reset();
                workers.awaitAccepted(sent + sendDelayed(producer, 5 * seconds));
                return Measured.NOTHING.with(lateNs.getIntervalHistogram());
            }
        });
    }

    private static long lateNs(byte[] value) {
        long lateMs = System.currentTimeMillis() - JobProducer.dueMs(value);
        if (lateMs < 0) throw new IllegalStateException("a record was delivered " + -lateMs + " ms early");
        return lateMs * 1_000_000;
    }

    /// Returns how many jobs it sent.
    static long sendDelayed(JobProducer producer, double seconds) {
        long intervalNs = 500_000;
        long count = (long) (seconds * 1e9 / intervalNs);
        Random random = new Random(7);
        long beginNs = System.nanoTime();
        for (long i = 0; i < count; i++) {
            LockSupport.parkNanos(beginNs + i * intervalNs - System.nanoTime());
            producer.sendDueAt(System.currentTimeMillis() + random.nextLong(1_000, 3_000));
        }
        producer.flush();
        return count;
    }

    private static Measured onNewQueue(
            Target target, int partitions, Map<String, String> settings, Function<ShareGroup, Measured> run) {
        try (Topics topics = new Topics(target)) {
            String topic = topics.create(partitions);
            try {
                return run.apply(ShareGroup.create(target, topic, settings));
            } finally {
                topics.delete(topic);
            }
        }
    }

    private static int jobs(double seconds) {
        return (int) (JOBS_PER_SECOND_OF_RUN * seconds);
    }

    /// NaN if the broker's process is unknown.
    private static double heapMb(Target target) {
        return target.pids().isEmpty()
                ? Double.NaN
                : ManyPartitions.liveHeapBytes(target.pids().getFirst()) / 1e6;
    }
}
