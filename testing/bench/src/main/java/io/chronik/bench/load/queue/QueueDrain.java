package io.chronik.bench.load.queue;

import io.chronik.bench.load.CpuSeconds;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Measures how fast workers empty a queue. Each round writes a backlog while the workers pause, so the producer takes
/// no CPU time from the measurement.
public final class QueueDrain implements AutoCloseable {
    private static final int MEASURED_ROUNDS = 3;

    private final Target target;
    private final JobProducer producer;
    private final Workers workers;
    private long deliverable;

    public QueueDrain(ShareGroup group, int consumers) {
        this.target = group.target();
        this.producer = new JobProducer(target, group.topic());
        this.workers = new Workers(group, consumers, _ -> {});
    }

    /// Adds `count` jobs that are due at random times between one and two days from now. Each is followed by an
    /// ordinary job, so that they do not form one range of offsets.
    public void addDelayed(int count) {
        Random random = new Random(7);
        long dayMs = TimeUnit.DAYS.toMillis(1);
        for (int i = 0; i < count; i++) {
            producer.sendDueAt(System.currentTimeMillis() + dayMs + random.nextLong(dayMs));
            producer.send();
        }
        producer.flush();
        workers.awaitAccepted(deliverable += count);
    }

    /// The mean of some rounds with a backlog of `jobs` each, once all workers have their assignments.
    public Measured measure(int jobs) {
        Topics.await(() -> {
            var _ = round(jobs / 10);
            return workers.areAllServed();
        });
        var _ = round(jobs);
        return Measured.meanOf(
                Stream.generate(() -> round(jobs)).limit(MEASURED_ROUNDS).toList());
    }

    private Measured round(int jobs) {
        workers.pauseFor(() -> {
            for (int i = 0; i < jobs; i++) producer.send();
            producer.flush();
        });
        long beginNs = System.nanoTime();
        CpuSeconds before = target.cpu();
        workers.awaitDelivered(deliverable += jobs);
        double seconds = (System.nanoTime() - beginNs) / 1e9;
        // The last acknowledgements travel with fetches that wait 500 ms for more records. That time does not count.
        workers.awaitAccepted(deliverable);
        return Measured.of(
                jobs,
                (long) jobs * JobProducer.RECORD_BYTES,
                seconds,
                target.cpu().minus(before));
    }

    @Override
    public void close() {
        try (producer) {
            workers.close();
        }
    }
}
