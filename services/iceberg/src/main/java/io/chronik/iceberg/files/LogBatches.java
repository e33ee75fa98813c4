package io.chronik.iceberg.files;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.TopicSource;
import io.chronik.admin.schema.LaterVersions;
import io.chronik.base.Cap;
import io.chronik.iceberg.call.PartitionFile;
import io.chronik.iceberg.call.Write;
import io.chronik.iceberg.call.Written;
import io.chronik.iceberg.state.Position;
import io.chronik.protocol.Failure;
import io.chronik.sql.table.scan.LogReads;
import io.chronik.sql.table.scan.RecordTexts;
import io.chronik.sql.table.scan.TopicSchemas;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Fetches from some ranges in turns, until a file has enough. Each range is read from its start without a hole.
final class LogBatches implements Batches {
    private static final Cap FETCH_BYTES = Cap.of("iceberg.fetch.bytes", 1 << 20, 1);

    private final TopicSource source;
    private final LogReads reads;
    private final Write write;
    private final BooleanSupplier isLate;
    private final AtomicLong decodedBytes = new AtomicLong();
    private final Map<Integer, Position.Fingerprint> lasts = new ConcurrentHashMap<>();

    // Guarded by this object's monitor.
    private final Queue<Write.Part> unread;
    private final Map<Integer, Long> ends = new HashMap<>();
    private final List<Integer> truncated = new ArrayList<>();
    private long maxBytes;
    private @Nullable String problem;

    /// The response for the first of `unread`. It is dropped if the file ends before it.
    private @Nullable Future<CommittedRecords> ahead;

    LogBatches(TopicSource source, Write write, long maxBytes, BooleanSupplier isLate) {
        this.source = source;
        reads = new LogReads(source);
        this.write = write;
        this.maxBytes = maxBytes;
        this.isLate = isLate;
        unread = new ArrayDeque<>(write.parts());
    }

    @Override
    public synchronized @Nullable Batch next() {
        while (hasMore() && decodedBytes.get() < maxBytes) {
            Write.Part part = unread.remove();
            try {
                if (!hasLast(part)) {
                    truncated.add(part.range().partition());
                    continue;
                }
                CommittedRecords cursor = fetch(part.range());
                ends.put(cursor.partition(), cursor.nextOffset());
                PartitionRange rest = part.range().from(cursor.nextOffset());
                if (!rest.isEmpty()) {
                    FETCH_BYTES.noteReached();
                    unread.add(new Write.Part(rest, Optional.empty(), part.isCompacted()));
                }
                // Two batches beyond the limit may not fit into the heap.
                if (cursor.sizeBytes() <= FETCH_BYTES.value()) readAhead();
                return new Fetched(cursor);
            } catch (Failure e) {
                problem = e.getMessage();
            }
        }
        return null;
    }

    /// Whether there are records and time for another file.
    synchronized boolean hasMore() {
        return !unread.isEmpty() && !isLate.getAsBoolean();
    }

    /// Call it when all batches of the last file have been read.
    synchronized void startFile(long maxFileBytes) {
        maxBytes = decodedBytes.get() + maxFileBytes;
    }

    private CommittedRecords fetch(PartitionRange range) {
        Future<CommittedRecords> response = ahead;
        ahead = null;
        return response == null ? source.read(write.topic(), range, FETCH_BYTES.value()) : reads.await(response);
    }

    /// Reads ahead only in a backlog, and never before a part's last record has been checked.
    private void readAhead() {
        Write.Part part = unread.peek();
        if (part != null && part.last().isEmpty() && decodedBytes.get() >= FETCH_BYTES.value())
            ahead = reads.readAhead(write.topic(), part.range(), FETCH_BYTES.value());
    }

    private boolean hasLast(Write.Part part) {
        if (part.last().isEmpty()) return true;
        long offset = part.last().get().offset();
        CommittedRecords cursor =
                source.read(write.topic(), new PartitionRange(part.range().partition(), offset, offset + 1), 1);
        return cursor.next() ? fingerprintOf(cursor).equals(part.last().get()) : part.isCompacted();
    }

    static Position.Fingerprint fingerprintOf(CommittedRecords record) {
        LastRecord found = new LastRecord();
        found.set(record);
        return found.fingerprint();
    }

    /// Call it when all batches have been read.
    synchronized Written result(List<PartitionFile> files, boolean needsColumns, List<LaterVersions.Basis> bases) {
        List<Write.Part> parts = new ArrayList<>();
        for (Write.Part part : write.parts()) {
            int partition = part.range().partition();
            Long end = ends.get(partition);
            if (end != null)
                parts.add(new Write.Part(
                        part.range().before(end), Optional.ofNullable(lasts.get(partition)), part.isCompacted()));
        }
        Optional<PartitionFile> first =
                files.stream().filter(each -> each.values().isEmpty()).findFirst();
        List<PartitionFile> others = new ArrayList<>(files);
        first.ifPresent(others::remove);
        return new Written(
                first.map(PartitionFile::file),
                parts,
                needsColumns,
                bases,
                Optional.ofNullable(problem),
                truncated,
                Optional.of(others).filter(some -> !some.isEmpty()));
    }

    synchronized void requireNoProblem() {
        if (problem != null) throw new Failure(problem);
    }

    /// Keeps a record after its cursor has moved on, so that only the last one of a response needs a checksum.
    private static final class LastRecord {
        private byte[] array = {};
        private long offset = -1;
        private long timestampMs;
        private int keyStart;
        private int keyLength;
        private int valueStart;
        private int valueLength;

        void set(CommittedRecords record) {
            array = record.array();
            offset = record.offset();
            timestampMs = record.timestampMs();
            keyStart = record.keyStart();
            keyLength = record.keyLength();
            valueStart = record.valueStart();
            valueLength = record.valueLength();
        }

        Position.Fingerprint fingerprint() {
            CRC32C crc = new CRC32C();
            if (keyLength > 0) crc.update(array, keyStart, keyLength);
            if (valueLength > 0) crc.update(array, valueStart, valueLength);
            return new Position.Fingerprint(offset, (int) crc.getValue() ^ Long.hashCode(timestampMs));
        }
    }

    private final class Fetched implements Batch {
        private final CommittedRecords cursor;
        private final LastRecord last = new LastRecord();
        private long bytes;

        Fetched(CommittedRecords cursor) {
            this.cursor = cursor;
        }

        @Override
        public boolean next() {
            while (cursor.next()) {
                last.set(cursor);
                bytes += Long.BYTES + cursor.keyLength() + cursor.valueLength();
                if (cursor.keyLength() >= 0 || !write.needsKeys()) return true;
            }
            decodedBytes.addAndGet(Math.max(bytes, cursor.sizeBytes()));
            if (last.offset >= 0)
                lasts.merge(
                        cursor.partition(),
                        last.fingerprint(),
                        (one, other) -> one.offset() > other.offset() ? one : other);
            return false;
        }

        @Override
        public CommittedRecords record() {
            return cursor;
        }

        @Override
        public int partition() {
            return cursor.partition();
        }

        @Override
        public long timestampMs() {
            return cursor.timestampMs();
        }

        @Override
        public long offset() {
            return cursor.offset();
        }

        @Override
        public byte @Nullable [] key(TopicSchemas schemas) {
            return RecordTexts.key(cursor, schemas);
        }

        @Override
        public byte @Nullable [] headers() {
            return cursor.hasHeaders() ? RecordTexts.headers(cursor) : null;
        }
    }
}
