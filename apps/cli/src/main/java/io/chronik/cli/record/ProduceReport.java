package io.chronik.cli.record;

import io.chronik.commands.output.Output;
import io.chronik.protocol.Json;
import java.io.PrintWriter;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/// Counts and prints the outcome of each record. The producer's I/O thread and the command's thread both use it, so
/// its methods are synchronized.
final class ProduceReport {
    /// One acknowledged record. With acks=0, `offset` is -1, and `timestamp` (milliseconds) may be -1.
    private record Produced(String topic, int partition, long offset, long timestamp) {}

    /// A record that failed, and its error.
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

    /// The producer's callback. If `error` is set, `metadata` has no offset.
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
            out.flush(); // An interactive user sees each result immediately.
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

    /// The failure to report in the command's error message.
    synchronized Optional<Failed> firstFailure() {
        return Optional.ofNullable(firstFailure);
    }
}
