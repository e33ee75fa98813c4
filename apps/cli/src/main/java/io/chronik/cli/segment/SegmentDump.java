package io.chronik.cli.segment;

import io.chronik.commands.output.Output;
import io.chronik.protocol.Json;
import io.chronik.queues.state.DecodedStateRecord;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Prints a segment: one line per batch, optionally one per record, and a summary. Columns have fixed widths,
/// because the segment is printed while it is read.
final class SegmentDump {
    private static final String COLUMNS = "%-10s  %-12s  %-12s  %-7s  %-9s  %-5s  %-13s  %-10s  %-14s  %-8s  %s";

    /// One batch in JSON; `producerId` and what belongs to it are absent for batches without a producer.
    private record Batch(
            String type,
            long position,
            long baseOffset,
            long lastOffset,
            int count,
            int sizeBytes,
            int leaderEpoch,
            long maxTimestamp,
            String timestampType,
            String compression,
            Optional<Long> producerId,
            Optional<Integer> producerEpoch,
            Optional<Integer> baseSequence,
            boolean transactional,
            boolean control,
            String crc) {}

    private final Path file;
    private final Output output;
    private final boolean records;
    private final boolean shareState;
    private long batchCount;
    private long recordCount;
    private boolean intact = true;

    SegmentDump(Path file, Output output, boolean records, boolean shareState) {
        this.file = file;
        this.output = output;
        this.records = records;
        this.shareState = shareState;
    }

    /// Returns whether the whole file is intact.
    boolean run() throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            if (!output.isJson()) {
                heading();
            }
            SegmentBytes bytes = SegmentBytes.inDataDirectory(channel, file);
            SegmentFileScanner scanner = new SegmentFileScanner(bytes, SegmentName.baseOffset(file));
            for (Optional<SegmentFileScanner.Finding> next = scanner.next(); next.isPresent(); next = scanner.next()) {
                show(next.get());
            }
            sum(bytes.sizeBytes());
        }
        return intact;
    }

    private void heading() {
        output.out()
                .println(COLUMNS.formatted(
                        "POSITION",
                        "BASE-OFFSET",
                        "LAST-OFFSET",
                        "COUNT",
                        "SIZE",
                        "EPOCH",
                        "MAX-TIMESTAMP",
                        "CODEC",
                        "PRODUCER",
                        "CRC",
                        "FLAGS"));
    }

    private void show(SegmentFileScanner.Finding finding) {
        switch (finding) {
            case SegmentFileScanner.Intact(long position, RecordBatch batch) -> showBatch(position, batch);
            case SegmentFileScanner.Damage(long position, String reason) -> {
                intact = false;
                problem("damaged at position " + position + ": " + reason, position);
            }
            case SegmentFileScanner.ZeroTail(long position, long sizeBytes) -> {
                if (output.isJson()) {
                    line(Map.of("type", "zeros", "position", position, "sizeBytes", sizeBytes));
                } else {
                    output.out()
                            .println("zeros from position " + position + " to the end (" + sizeBytes
                                    + " preallocated bytes)");
                }
            }
            case SegmentFileScanner.Unfinished(long position) -> {
                if (output.isJson()) {
                    line(Map.of("type", "unfinished", "position", position));
                } else {
                    output.out()
                            .println("unfinished batch at position " + position
                                    + ": the node is writing it, or was killed while it did");
                }
            }
        }
    }

    private void showBatch(long position, RecordBatch batch) {
        batchCount++;
        recordCount += count(batch);
        if (output.isJson()) {
            output.out().println(Json.line(json(position, batch)));
        } else {
            output.out().println(text(position, batch));
        }
        if (records) {
            showRecords(position, batch);
        }
    }

    private void showRecords(long position, RecordBatch batch) {
        try {
            for (Record record : batch) {
                record.ensureValid();
                Optional<DecodedStateRecord> state =
                        shareState ? DecodedStateRecord.of(record.key(), record.value()) : Optional.empty();
                if (output.isJson()) {
                    line(RecordDump.json(record, batch, state));
                } else {
                    output.out().println("  " + RecordDump.text(record, batch, state));
                }
            }
        } catch (RuntimeException e) {
            intact = false;
            problem("cannot read the records of the batch at position " + position + ": " + e.getMessage(), position);
        }
    }

    private void problem(String reason, long position) {
        if (output.isJson()) {
            line(Map.of("type", "damage", "position", position, "reason", reason));
        }
        output.out().flush();
        output.err().println("chronik: " + file + ": " + reason);
    }

    private void sum(long sizeBytes) {
        Map<String, Object> sum = new LinkedHashMap<>();
        sum.put("type", "summary");
        sum.put("file", file);
        sum.put("sizeBytes", sizeBytes);
        sum.put("batches", batchCount);
        sum.put("records", recordCount);
        sum.put("intact", intact);
        if (output.isJson()) {
            line(sum);
        } else {
            output.out()
                    .println(batchCount + " batches, " + recordCount + " records, " + sizeBytes + " bytes: "
                            + (intact ? "intact" : "DAMAGED"));
        }
    }

    private void line(Map<String, Object> fields) {
        output.out().println(Json.line(fields));
    }

    private static Batch json(long position, RecordBatch batch) {
        boolean produced = batch.hasProducerId();
        return new Batch(
                "batch",
                position,
                batch.baseOffset(),
                batch.lastOffset(),
                count(batch),
                batch.sizeInBytes(),
                batch.partitionLeaderEpoch(),
                batch.maxTimestamp(),
                batch.timestampType().toString(),
                batch.compressionType().name,
                produced ? Optional.of(batch.producerId()) : Optional.empty(),
                produced ? Optional.of((int) batch.producerEpoch()) : Optional.empty(),
                produced ? Optional.of(batch.baseSequence()) : Optional.empty(),
                batch.isTransactional(),
                batch.isControlBatch(),
                "%08x".formatted(batch.checksum()));
    }

    private static String text(long position, RecordBatch batch) {
        String producer = batch.hasProducerId()
                ? batch.producerId() + "/" + batch.producerEpoch() + "/" + batch.baseSequence()
                : "-";
        return COLUMNS.formatted(
                position,
                batch.baseOffset(),
                batch.lastOffset(),
                count(batch),
                batch.sizeInBytes(),
                batch.partitionLeaderEpoch(),
                batch.maxTimestamp(),
                batch.compressionType().name,
                producer,
                "%08x".formatted(batch.checksum()),
                flags(batch));
    }

    private static String flags(RecordBatch batch) {
        String flags = (batch.isTransactional() ? "transactional " : "") + (batch.isControlBatch() ? "control" : "");
        return flags.isEmpty() ? "-" : flags.strip();
    }

    private static int count(RecordBatch batch) {
        Integer count = batch.countOrNull();
        return count == null ? 0 : count;
    }
}
