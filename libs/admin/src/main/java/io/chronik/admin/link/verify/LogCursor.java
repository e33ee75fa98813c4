package io.chronik.admin.link.verify;

import java.util.ArrayDeque;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// Steps through the records of one partition on one side, a chunk at a time.
final class LogCursor {
    private final ClusterReader side;
    private final TopicPartition partition;
    private final long end;
    private final ArrayDeque<RecordDigest> buffered = new ArrayDeque<>();
    private long nextOffset;
    private long startOffset;

    LogCursor(ClusterReader side, TopicPartition partition, long from, long end) {
        this.side = side;
        this.partition = partition;
        this.nextOffset = from;
        this.end = end;
    }

    /// The next record, or null at the end.
    @Nullable
    RecordDigest peek() {
        while (buffered.isEmpty() && nextOffset < end) {
            ClusterReader.Chunk chunk = side.read(partition, nextOffset, end);
            buffered.addAll(chunk.records());
            nextOffset = chunk.nextOffset();
            startOffset = Math.max(startOffset, chunk.startOffset());
        }
        return buffered.peek();
    }

    void advance() {
        buffered.remove();
    }

    /// The log start offset, as of the last read.
    long startOffset() {
        return startOffset;
    }
}
