package io.chronik.log.producer;

import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;

/// What the batches of a log say of its transactions, one after the other: the slow truth that a log's state and
/// indexes are compared with. It knows Kafka's formats from Kafka's own classes, and nothing of the log's.
public record TransactionHistory(List<Event> events) {
    public enum Kind {
        PLAIN,
        IN_TRANSACTION,
        COMMIT,
        ABORT
    }

    /// One batch.
    public record Event(Kind kind, long producerId, long baseOffset, long lastOffset) {
        boolean ends(Event data) {
            boolean marker = kind == Kind.COMMIT || kind == Kind.ABORT;
            return marker && producerId == data.producerId && baseOffset > data.baseOffset;
        }
    }

    public TransactionHistory {
        events = List.copyOf(events);
    }

    /// All that can be read of `log`.
    public static TransactionHistory of(LogView log) throws IOException {
        List<Event> events = new ArrayList<>();
        for (long next = log.startOffset(); next < log.endOffset(); ) {
            try (LogSlice slice = log.read(next, Long.MAX_VALUE, 1 << 20, true)) {
                if (slice.sizeBytes() == 0) break;
                events.addAll(events(slice.copy()));
            }
            next = events.getLast().lastOffset + 1;
        }
        return new TransactionHistory(events);
    }

    private static List<Event> events(ByteBuffer batches) {
        List<Event> events = new ArrayList<>();
        for (MutableRecordBatch batch : MemoryRecords.readableRecords(batches).batches()) {
            events.add(new Event(kind(batch), batch.producerId(), batch.baseOffset(), batch.lastOffset()));
        }
        return events;
    }

    static Kind kind(MutableRecordBatch batch) {
        if (!batch.isControlBatch()) return batch.isTransactional() ? Kind.IN_TRANSACTION : Kind.PLAIN;
        if (!batch.iterator().hasNext()) return Kind.PLAIN;
        return ControlRecordType.parse(batch.iterator().next().key()) == ControlRecordType.ABORT
                ? Kind.ABORT
                : Kind.COMMIT;
    }

    /// The same of a log that was truncated there, between two batches.
    TransactionHistory before(long endOffset) {
        return new TransactionHistory(
                events.stream().filter(event -> event.baseOffset < endOffset).toList());
    }

    /// Where each open transaction began, by producer.
    public Map<Long, Long> open() {
        Map<Long, Long> open = new TreeMap<>();
        for (Event event : events) {
            switch (event.kind) {
                case IN_TRANSACTION -> open.putIfAbsent(event.producerId, event.baseOffset);
                case COMMIT, ABORT -> open.remove(event.producerId);
                case PLAIN -> {}
            }
        }
        return open;
    }

    /// Of a log that begins at `startOffset`.
    long lastStableOffset(long startOffset, long highWatermark) {
        TransactionHistory committed = before(highWatermark);
        long first = committed.open().values().stream().min(Long::compare).orElse(highWatermark);
        return Math.max(startOffset, first);
    }

    /// The offsets of all records in [fromOffset, toOffset) that readers of committed records are to see.
    Set<Long> committed(long fromOffset, long toOffset) {
        Set<Long> offsets = new HashSet<>();
        for (Event event : events) {
            long from = Math.max(fromOffset, event.baseOffset);
            long to = Math.min(toOffset, event.lastOffset + 1);
            if (from >= to || event.kind == Kind.COMMIT || event.kind == Kind.ABORT || isAborted(event)) continue;
            for (long offset = from; offset < to; offset++) offsets.add(offset);
        }
        return offsets;
    }

    private boolean isAborted(Event data) {
        if (data.kind != Kind.IN_TRANSACTION) return false;
        return events.stream().filter(event -> event.ends(data)).findFirst().orElseThrow().kind == Kind.ABORT;
    }
}
