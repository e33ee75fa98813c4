package io.chronik.cli.record;

import io.chronik.commands.client.StopSignal;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;

/// Polls and prints records until the limit or the end offsets are reached, the output is closed, or the process
/// receives a signal. Then it leaves the consumer group cleanly.
final class ConsumeLoop {
    private static final Duration POLL = Duration.ofMillis(500);

    private final Consumer<byte[], byte[]> consumer;
    private final ConsumeDecoder decoder;
    private final RecordSelection selection;
    private final RecordPrinter printer;
    private final EndOffsetTracker ends;
    private final long limit;
    private long printed;
    private boolean outputClosed;

    /// `limit` is the number of records to print, greater than zero.
    ConsumeLoop(
            Consumer<byte[], byte[]> consumer,
            ConsumeDecoder decoder,
            RecordSelection selection,
            RecordPrinter printer,
            EndOffsetTracker ends,
            long limit) {
        this.consumer = consumer;
        this.decoder = decoder;
        this.selection = selection;
        this.printer = printer;
        this.ends = ends;
        this.limit = limit;
    }

    /// Reads the partitions from the given offsets; commits nothing.
    void readFrom(Map<TopicPartition, Long> offsets) {
        consumer.assign(offsets.keySet());
        offsets.forEach(consumer::seek);
        offsets.forEach(ends::onStart);
        run(false);
    }

    /// Reads what the group assigns; commits after printing (at least once).
    void readAsMember(Collection<String> topics) {
        consumer.subscribe(topics);
        run(true);
    }

    private void run(boolean commits) {
        StopSignal signal = new StopSignal(consumer::wakeup);
        try {
            while (!isDone()) {
                poll(commits);
            }
            selection.onCaughtUp();
        } catch (WakeupException e) {
            // A signal arrived. The printed records are committed, and the next run gets the rest.
        } catch (KafkaException e) {
            throw new Failure(AdminResults.reason(e), e);
        } finally {
            close(commits);
            signal.close();
        }
    }

    /// Closing a consumer waits for its pending prefetch. Only a group member needs to wait, in order to leave.
    private void close(boolean isMember) {
        if (isMember) consumer.close();
        else consumer.close(CloseOptions.timeout(Duration.ZERO));
    }

    private boolean isDone() {
        return outputClosed || printed >= limit || ends.isReached();
    }

    private void poll(boolean commits) {
        ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
        if (records.isEmpty()) {
            selection.onCaughtUp();
        }
        Map<TopicPartition, OffsetAndMetadata> next = print(records);
        if (commits && !next.isEmpty() && !outputClosed) {
            consumer.commitSync(next);
        }
        for (TopicPartition partition : consumer.assignment()) {
            ends.onPosition(partition, consumer.position(partition));
        }
    }

    /// Prints records up to the limit, and returns the offsets to commit.
    private Map<TopicPartition, OffsetAndMetadata> print(ConsumerRecords<byte[], byte[]> records) {
        Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
        try {
            for (ConsumerRecord<byte[], byte[]> record : records) {
                if (printed >= limit) {
                    break;
                }
                ShownRecord shown = decoder.decode(record);
                if (selection.includes(record, decoder.records())) {
                    printer.print(shown);
                    printed++;
                }
                next.put(
                        new TopicPartition(record.topic(), record.partition()),
                        new OffsetAndMetadata(record.offset() + 1, record.leaderEpoch(), ""));
            }
            printer.flush();
        } catch (IOException e) {
            outputClosed = true;
        }
        return next;
    }
}
