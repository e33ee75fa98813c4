package io.chronik.cli.record;

import io.chronik.admin.Json;
import io.chronik.cli.output.Output;
import java.io.PrintWriter;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/// Counts and prints what became of each record. Told by the producer's own thread, read by the command's: every method
/// holds the lock.
final class ProduceReport {
    /// One acknowledged record. `offset` is -1 and `timestamp` (milliseconds) may be -1 where the cluster does not tell
    /// (acks=0).
    private record Produced(String topic, int partition, long offset, long timestamp) {}

    /// A record that was not taken, and why.
    record Failed(ProducerRecord<byte[], byte[]> record, Exception error) {}

    private final PrintWriter out;
    private final boolean json;
    private final boolean quiet;
    private long sent;
    private long acknowledged;
    private long failed;
    private @Nullable Failed firstFailure;

    ProduceReport(Output output, boolean quiet) {
        this.out = output.out();
        this.json = output.isJson();
        this.quiet = quiet;
    }

    synchronized void onSent() {
        sent++;
    }

    /// Exactly one of the two is meant: with an `error` the metadata has no offset.
    synchronized void onCompletion(
            ProducerRecord<byte[], byte[]> record, RecordMetadata metadata, @Nullable Exception error) {
        if (error == null) {
            acknowledged++;
            if (!quiet) {
                print(metadata);
            }
        } else {
            onFailure(record, error);
        }
        if (acknowledged + failed == sent) {
            out.flush(); // a person who types line by line sees each answer at once
        }
    }

    synchronized void onFailure(ProducerRecord<byte[], byte[]> record, Exception error) {
        failed++;
        if (firstFailure == null) {
            firstFailure = new Failed(record, error);
        }
    }

    private void print(RecordMetadata metadata) {
        if (json) {
            out.println(Json.line(
                    new Produced(metadata.topic(), metadata.partition(), metadata.offset(), metadata.timestamp())));
        } else if (metadata.hasOffset()) {
            out.println("Produced to partition " + metadata.partition() + " at offset " + metadata.offset()
                    + " with timestamp " + metadata.timestamp());
        } else {
            out.println("Sent to partition " + metadata.partition() + " (acks=0: not acknowledged)");
        }
    }

    synchronized long failed() {
        return failed;
    }

    synchronized long acknowledged() {
        return acknowledged;
    }

    /// What the one line of a failed command is about.
    synchronized Optional<Failed> firstFailure() {
        return Optional.ofNullable(firstFailure);
    }
}
