package io.chronik.log.cleaner;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.GapBatch;
import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.producer.ProducerEntry;
import io.chronik.log.producer.ProducerSnapshot;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/// The batches whose headers outlast their records, because a copy of the log rebuilds its [LogHistory] from them.
/// Immutable.
final class KeptHeaders {
    // An offset in each such batch, ascending.
    private final long[] epochOffsets;
    private final long[] producerOffsets;

    private final boolean needsGaps;

    KeptHeaders(LogHistory history) {
        LongStream.Builder remembered = LongStream.builder();
        for (ProducerEntry producer :
                history.producers().map(ProducerSnapshot::entries).orElse(List.of())) {
            for (ProducerEntry.Batch batch : producer.batches()) remembered.add(batch.lastOffset());
            remembered.add(producer.transactions().endedAt());
        }
        this.needsGaps =
                history.producers().filter(ProducerSnapshot::needsGapBatches).isPresent();
        this.producerOffsets = remembered.build().sorted().toArray();
        this.epochOffsets = history.epochs().starts().stream()
                .mapToLong(LeaderEpochHistory.Start::startOffset)
                .toArray();
    }

    boolean beginsEpoch(ByteBuffer batch) {
        return hasOneOf(epochOffsets, batch);
    }

    /// Whether it is the last marker of a producer, a batch whose retry the log would recognize, or a skipped range
    /// that a producer may have written to.
    boolean hasProducerState(ByteBuffer batch) {
        return hasOneOf(producerOffsets, batch) || (needsGaps && GapBatch.isAt(batch, 0));
    }

    private static boolean hasOneOf(long[] offsets, ByteBuffer batch) {
        int found = Arrays.binarySearch(offsets, BatchHeader.baseOffset(batch, 0));
        int next = found >= 0 ? found : -found - 1;
        return next < offsets.length && offsets[next] <= BatchHeader.lastOffset(batch, 0);
    }
}
