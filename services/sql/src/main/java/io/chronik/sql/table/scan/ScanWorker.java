package io.chronik.sql.table.scan;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.base.Cap;
import io.chronik.sql.table.columns.ScanColumn;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Future;
import org.duckdb.DuckDBDataChunkWriter;
import org.duckdb.DuckDBTableFunctionState;
import org.jspecify.annotations.Nullable;

/// One thread's part of a scan. It holds at most two fetch responses. Not thread-safe.
final class ScanWorker implements DuckDBTableFunctionState {
    /// Fetches start small, so that a LIMIT reads little.
    private static final long FIRST_FETCH_BYTES = 64 << 10;

    private static final Cap MAX_FETCH_BYTES = Cap.of("sql.fetch.bytes", 1 << 20, 1);
    private static final Cap MAX_CHUNK_TEXT_BYTES = Cap.of("sql.chunk.bytes", 4 << 20, 1024);

    private final SampledTopic topic;
    private final ScanCounters counters;
    private final RowWriter rows;
    private final boolean mayReadAhead;
    private long fetchBytes = FIRST_FETCH_BYTES;
    private double bytesPerOffset;
    private PartitionRange piece = new PartitionRange(0, 0, 0);

    /// The offsets of the piece before this one have been returned.
    private long position;

    private @Nullable CommittedRecords cursor;

    /// The response that follows `cursor` in the piece.
    private @Nullable Future<CommittedRecords> ahead;

    ScanWorker(ScanFunction.Scan scan, List<ScanColumn> projected) {
        topic = scan.topic();
        counters = scan.counters();
        mayReadAhead = scan.isSplit();
        rows = new RowWriter(scan, projected);
        bytesPerOffset = topic.bytesPerOffset();
    }

    /// Returns the number of rows, which is 0 only when no piece is left.
    int fill(Queue<PartitionRange> pieces, DuckDBDataChunkWriter chunk) {
        int capacity = (int) chunk.capacity();
        rows.begin(chunk);
        while (rows.count() == 0) {
            if (cursor == null) cursor = fetch(pieces);
            if (cursor == null) return 0;
            long start = position;
            if (!copy(cursor, capacity)) {
                position = cursor.nextOffset();
                cursor = null;
            }
            counters.offsetsDone.addAndGet(position - start);
        }
        counters.logRecords.addAndGet(rows.count());
        return rows.finish(piece.before(position));
    }

    /// Returns false at the end of the response.
    private boolean copy(CommittedRecords records, int capacity) {
        while (records.next()) {
            rows.add(records);
            if (rows.count() == capacity || MAX_CHUNK_TEXT_BYTES.isReachedBy(rows.textBytes())) {
                position = records.offset() + 1;
                return true;
            }
        }
        return false;
    }

    private @Nullable CommittedRecords fetch(Queue<PartitionRange> pieces) {
        if (position >= piece.end()) {
            PartitionRange next = pieces.poll();
            if (next == null) return null;
            piece = next;
            position = next.start();
        }
        PartitionRange rest = piece.from(position);
        CommittedRecords records =
                ahead == null ? topic.reads.read(topic.topic, rest, bytesFor(rest)) : topic.reads.await(ahead);
        bytesPerOffset = (double) records.sizeBytes() / Math.max(1, records.fetchedOffsets());
        // A scan that has come this far is likely to go on. Two batches beyond the limit may not fit into the heap.
        boolean readsAhead =
                mayReadAhead && MAX_FETCH_BYTES.isReachedBy(fetchBytes) && records.sizeBytes() <= fetchBytes;
        fetchBytes = MAX_FETCH_BYTES.limit(2 * fetchBytes);
        rest = rest.from(records.nextOffset());
        ahead = readsAhead && !rest.isEmpty() ? topic.reads.readAhead(topic.topic, rest, bytesFor(rest)) : null;
        return records;
    }

    /// A broker returns whatever follows the range too, up to the limit.
    private long bytesFor(PartitionRange range) {
        return Math.min(fetchBytes, (long) ((double) (range.end() - range.start()) * bytesPerOffset * 1.02));
    }

    @Override
    public void close() {
        if (ahead != null) ahead.cancel(true);
        ahead = null;
        cursor = null;
    }
}
