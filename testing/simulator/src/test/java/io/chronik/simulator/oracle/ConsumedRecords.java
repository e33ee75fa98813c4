package io.chronik.simulator.oracle;

import io.chronik.log.read.LogSlice;
import io.chronik.log.read.NotLoaded;
import io.chronik.replication.PartitionView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/// Reads a partition as a `read_committed` consumer does, also from the object store.
public final class ConsumedRecords {
    private static final int FETCH_BYTES = 4_000;

    private final NavigableMap<Long, SimpleRecord> records = new TreeMap<>();
    private long position;

    public NavigableMap<Long, SimpleRecord> records() {
        return records;
    }

    public long position() {
        return position;
    }

    public void seek(long offset) {
        position = offset;
    }

    /// Reads on to the last stable offset. False if it has to wait for the store.
    public boolean readOn(PartitionView view) {
        position = Math.max(position, view.startOffset());
        try {
            while (position < view.lastStableOffset()) {
                if (!(view.whole().tryRead(position, view.lastStableOffset(), FETCH_BYTES, true)
                        instanceof LogSlice slice)) return false;
                try (slice) {
                    consume(view, slice);
                }
            }
            return true;
        } catch (NotLoaded pending) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void consume(PartitionView view, LogSlice slice) throws IOException {
        ByteBuffer bytes = slice.copy();
        List<Batch> batches = new ArrayList<>();
        var _ = Batch.parse(Utils.toArray(bytes), 0, 0, batches);
        long nextOffset =
                batches.isEmpty() ? view.lastStableOffset() : batches.getLast().endOffset();
        CommittedReader reader = new CommittedReader(view.whole().aborted(slice, position, nextOffset));
        Iterator<Batch> headers = batches.iterator();
        for (RecordBatch batch : MemoryRecords.readableRecords(bytes).batches()) {
            if (!reader.accepts(headers.next()) || batch.isControlBatch()) continue;
            for (var record : batch)
                if (record.offset() >= position) records.put(record.offset(), new SimpleRecord(record));
        }
        position = nextOffset;
    }
}
