package io.chronik.bench.load.app;

import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// Runs `testing/bench/librdkafka/producer.py` on an empty topic, with a Java consumer attached, and tracks the gaps
/// between the acknowledgements of each partition. Python's monotonic clock is that of [System#nanoTime()].
public final class LibrdkafkaApplication implements AutoCloseable {
    private final Process producer;
    private final Thread reader;
    private final GroupMember member;

    // Owned by the member's thread.
    private final SequenceCheck check;
    private final long[] nextOffsets;

    // Guarded by this.
    private final long[] lastAckNs;
    private long longestGapNs;
    private long acknowledged;

    public LibrdkafkaApplication(Target target, String topic, int partitions) {
        check = new SequenceCheck(partitions);
        nextOffsets = new long[partitions];
        lastAckNs = new long[partitions];
        Arrays.fill(lastAckNs, System.nanoTime());
        producer = startProducer(target, topic, partitions);
        reader = Thread.ofPlatform()
                .name("librdkafka-acks")
                .start(() -> producer.inputReader().lines().forEach(this::onAck));
        member = new GroupMember(target, topic, (record, _) -> onRecord(record));
    }

    private static Process startProducer(Target target, String topic, int partitions) {
        Path script = Path.of(System.getProperty("bench.home", "."), "testing/bench/librdkafka/producer.py");
        String python = System.getProperty("bench.python", "python3");
        try {
            return new ProcessBuilder(python, script.toString(), target.bootstrap(), topic, String.valueOf(partitions))
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void onAck(String line) {
        String[] fields = line.split(" ", -1);
        int partition = Integer.parseInt(fields[0]);
        long ackNs = Long.parseLong(fields[1]);
        longestGapNs = Math.max(longestGapNs, ackNs - lastAckNs[partition]);
        lastAckNs[partition] = ackNs;
        acknowledged++;
    }

    /// After a rebalance, the consumer reads again from its committed offsets. That is not a duplicate in the log.
    private boolean onRecord(ConsumerRecord<byte[], byte[]> record) {
        if (record.offset() < nextOffsets[record.partition()]) return false;
        nextOffsets[record.partition()] = record.offset() + 1;
        check.onRecord(record.partition(), KeyedProducer.sequence(record.key()));
        return true;
    }

    /// Waits until the consumer has joined its group and every partition acknowledges.
    public void awaitStart() {
        member.awaitAssignment();
        awaitAcksAfter(System.nanoTime());
    }

    /// Waits until every partition has acknowledged a record after that time.
    public void awaitAcksAfter(long timeNs) {
        Topics.await(() -> {
            if (!producer.isAlive()) throw new IllegalStateException("the librdkafka producer has exited");
            return hasAcksAfter(timeNs);
        });
    }

    private synchronized boolean hasAcksAfter(long timeNs) {
        return Arrays.stream(lastAckNs).allMatch(ackNs -> ackNs - timeNs > 0);
    }

    /// The longest gap of any partition that has ended since the previous call.
    public synchronized double takeLongestGapMs() {
        double gapMs = longestGapNs / 1e6;
        longestGapNs = 0;
        return gapMs;
    }

    /// Stops the producer. Throws unless every record was acknowledged and consumed, once and in order.
    public void finish() {
        try {
            producer.getOutputStream().close();
            if (!producer.waitFor(2, TimeUnit.MINUTES) || producer.exitValue() != 0)
                throw new IllegalStateException("the librdkafka producer could not deliver all records");
            reader.join();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
        member.awaitConsumed(acknowledged());
        check.verifyComplete(acknowledged());
    }

    private synchronized long acknowledged() {
        return acknowledged;
    }

    @Override
    public void close() {
        producer.destroyForcibly();
        member.close();
    }
}
