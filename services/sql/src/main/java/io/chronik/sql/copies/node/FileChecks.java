package io.chronik.sql.copies.node;

import io.chronik.sql.copies.disk.TopicFiles;
import io.chronik.sql.copies.plan.CopyFile;
import io.chronik.sql.copies.query.CopiesRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Decides when the checksums of a topic's files are verified: after a start, after a change of a file's attributes,
/// and once a day. One thread calls [#scrub]; [#intact] is thread-safe.
final class FileChecks {
    private static final long MAX_AGE_MS = TimeUnit.DAYS.toMillis(1);
    private static final long ROUND_BYTES = 64 << 20;
    /// A query waits for this much to be verified, which is far quicker than reading those records from the log.
    private static final long QUERY_BYTES = 256 << 20;

    private final TopicFiles files;
    private final LongSupplier clockMs;
    private final long intervalMs;
    private long nextMs = Long.MIN_VALUE;

    FileChecks(TopicFiles files, LongSupplier clockMs, long intervalMs) {
        this.files = files;
        this.clockMs = clockMs;
        this.intervalMs = intervalMs;
    }

    /// Verifies some of the files that are due, and deletes those that are damaged.
    void scrub(List<Integer> partitions) throws IOException {
        long nowMs = clockMs.getAsLong();
        if (nowMs < nextMs) return;
        long leftBytes = ROUND_BYTES;
        for (int partition : partitions) {
            for (CopyFile file : files.of(partition)) {
                if (files.trusted(partition, file, nowMs - MAX_AGE_MS).isPresent()) continue;
                if (leftBytes <= 0) return;
                leftBytes -= file.sizeBytes();
                files.verify(partition, file, nowMs);
            }
        }
        nextMs = nowMs + intervalMs;
        files.create();
    }

    /// The files, by partition, that may be read now.
    List<CopiesRequest.Entry> intact(Map<Integer, List<CopyFile>> wanted) {
        List<CopiesRequest.Entry> found = new ArrayList<>();
        long leftBytes = QUERY_BYTES;
        for (var entry : wanted.entrySet()) {
            int partition = entry.getKey();
            for (CopyFile file : entry.getValue()) {
                if (leftBytes > 0
                        && files.trusted(partition, file, Long.MIN_VALUE).isEmpty()) {
                    leftBytes -= file.sizeBytes();
                    try {
                        files.verify(partition, file, clockMs.getAsLong());
                    } catch (IOException _) {
                        // The file stays untrusted, and the next scrub reports why it cannot be deleted.
                    }
                }
                files.trusted(partition, file, Long.MIN_VALUE)
                        .ifPresent(modifiedNs -> found.add(new CopiesRequest.Entry(partition, file, modifiedNs)));
            }
        }
        return found;
    }
}
