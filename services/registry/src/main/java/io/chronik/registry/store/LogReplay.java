package io.chronik.registry.store;

import io.chronik.metadata.InternalTopics;
import io.chronik.registry.state.LogRecord;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.state.StateLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;

/// Brings a [Snapshot] up to the leader's high watermark.
///
/// Compaction removes tombstones, so a snapshot that has fallen behind cannot always be continued. It can be if no
/// offset after it is missing. Otherwise the state is loaded again from the start of the log.
final class LogReplay {
    private LogReplay() {}

    /// @param log reads the log of the topic `topicId` from an offset
    /// @throws RegistryUnavailableException if `log` throws it, or is a former leader's
    static Snapshot catchUp(Snapshot base, Uuid topicId, int lossCount, LongFunction<LogChunk> log) {
        Snapshot at = base.topicId().equals(topicId) && base.lossCount() == lossCount
                ? base
                : Snapshot.empty(topicId, lossCount);
        // While there is a loader, it has the records, and the state of `at` stays empty.
        StateLoader loader = at.endOffset() == 0 ? new StateLoader() : null;
        while (true) {
            LogChunk chunk = log.apply(at.endOffset());
            boolean isBehind = chunk.uncleanEpoch() < at.uncleanEpoch() || chunk.highWatermark() < at.endOffset();
            if (isBehind && !chunk.isConfirmed()) {
                throw RegistryUnavailableException.noLeader("the node that was asked is not the leader any more");
            }
            Decoded decoded = Decoded.of(chunk, at.endOffset());
            boolean hasDiverged = isBehind || chunk.uncleanEpoch() != at.uncleanEpoch();
            if (at.endOffset() > 0 && (hasDiverged || (loader == null && decoded.hasGap(at.endOffset())))) {
                at = Snapshot.empty(topicId, lossCount);
                loader = new StateLoader();
                continue;
            }
            if (loader != null) {
                loader.add(decoded.records);
            }
            RegistryState state = loader == null ? at.state().apply(decoded.records) : at.state();
            at = new Snapshot(topicId, chunk.uncleanEpoch(), lossCount, decoded.endOffset, state);
            if (at.endOffset() >= chunk.highWatermark()) {
                return loader == null ? at : at.advancedTo(at.endOffset(), loader.build());
            }
        }
    }

    private record Decoded(List<LogRecord> records, long endOffset) {
        static Decoded of(LogChunk chunk, long fromOffset) {
            List<LogRecord> records = new ArrayList<>();
            long endOffset = InternalTopics.replay(
                    chunk.records(),
                    fromOffset,
                    chunk.highWatermark(),
                    record -> records.add(
                            new LogRecord(Utils.toArray(record.key()), Utils.toNullableArray(record.value()))));
            return new Decoded(records, endOffset);
        }

        boolean hasGap(long fromOffset) {
            return records.size() != endOffset - fromOffset;
        }
    }
}
