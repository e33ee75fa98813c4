package io.chronik.server.fetch;

import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogDamaged;
import io.chronik.replication.PartitionView;
import io.chronik.server.fetch.FetchTerms.Client;
import io.chronik.server.net.response.SliceLoader;
import java.util.ArrayList;
import java.util.List;

/// What a consumer that reads from the disk will probably fetch next from one partition: as much again as the
/// `sentBytes` from `offset`. Loading it while the consumer handles the response keeps the disk and the consumer busy
/// at the same time.
record ReadAhead(LogView log, long offset, long limitOffset, int sentBytes) {
    /// The kernel's own read-ahead covers smaller reads.
    private static final int MIN_BYTES = 128 * 1024;

    static List<ReadAhead> after(List<FetchedPartition> response, Client client) {
        List<ReadAhead> next = new ArrayList<>();
        for (FetchedPartition partition : response) {
            PartitionView view = partition.readable();
            if (view == null || partition.sizeBytes() < MIN_BYTES) continue;
            long offset = partition.target().fetchOffset();
            next.add(new ReadAhead(view.log(), offset, client.limit(view), partition.sizeBytes()));
        }
        return next;
    }

    /// Blocks. It ends at the end of the segment.
    void load() {
        try {
            int bothBytes = Math.clamp(2L * sentBytes, 0, Integer.MAX_VALUE);
            try (LogSlice both = log.locate(offset, limitOffset, bothBytes, false)) {
                SliceLoader.load(both, sentBytes);
            }
        } catch (LogDamaged | LogFailure unreadable) {
            // The fetch that needs these records reports the error.
        }
    }
}
