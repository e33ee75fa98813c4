package io.chronik.cli.record;

import io.chronik.protocol.AdminResults;
import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.ShareConsumer;

/// Prints the records of a share group. A record is acknowledged only after it has been written to the output, and
/// one that was fetched but not written is released.
final class ShareConsumeLoop {
    /// The poll timeout, which is also how soon a signal is noticed. A wakeup is not used, because it would abort the
    /// acknowledgements.
    private static final Duration POLL = Duration.ofMillis(250);

    private final ShareConsumer<byte[], byte[]> consumer;
    private final ConsumeDecoder decoder;
    private final RecordPrinter printer;
    private final AcknowledgeType whenPrinted;
    private final Consumer<String> warnings;
    private long left;
    private boolean outputClosed;
    private boolean allAcknowledged = true;

    /// Tells when to stop, apart from the limit.
    @FunctionalInterface
    interface End {
        /// Called after each poll, whose records are acknowledged by then.
        boolean isReached(boolean pollWasEmpty);
    }

    /// `consumer` has subscribed, and acknowledges explicitly. `limit` is the number of records to print.
    ShareConsumeLoop(
            ShareConsumer<byte[], byte[]> consumer,
            ConsumeDecoder decoder,
            RecordPrinter printer,
            AcknowledgeType whenPrinted,
            long limit,
            Consumer<String> warnings) {
        this.consumer = consumer;
        this.decoder = decoder;
        this.printer = printer;
        this.whenPrinted = whenPrinted;
        this.left = limit;
        this.warnings = warnings;
    }

    /// Returns whether every acknowledgement was confirmed.
    boolean run(End end, BooleanSupplier isInterrupted) {
        while (wantsMore(isInterrupted)) {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
            for (ConsumerRecord<byte[], byte[]> record : records) {
                boolean printed = wantsMore(isInterrupted) && print(record);
                consumer.acknowledge(record, printed ? whenPrinted : AcknowledgeType.RELEASE);
            }
            if (!records.isEmpty()) commit();
            if (wantsMore(isInterrupted) && end.isReached(records.isEmpty())) break;
        }
        return allAcknowledged;
    }

    private boolean wantsMore(BooleanSupplier isInterrupted) {
        return left > 0 && !outputClosed && !isInterrupted.getAsBoolean();
    }

    private boolean print(ConsumerRecord<byte[], byte[]> record) {
        try {
            printer.print(decoder.decode(record));
            printer.flush();
            left--;
        } catch (IOException e) {
            outputClosed = true;
        }
        return !outputClosed;
    }

    private void commit() {
        consumer.commitSync()
                .forEach((partition, result) -> result.ifPresent(error -> {
                    allAcknowledged = false;
                    warnings.accept("the acknowledgement of records in " + partition.topicPartition()
                            + " failed, so they may be delivered again: " + AdminResults.reason(error));
                }));
    }
}
