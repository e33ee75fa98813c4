package io.chronik.links.mirror;

import io.chronik.log.batch.MirroredProducerIds;
import io.chronik.log.read.LogView;
import io.chronik.replication.PartitionView;
import java.util.Comparator;
import java.util.List;

/// How far a partition has been mirrored.
///
/// @param committedOffset the mirror's high watermark. Only what is below it survives a failover.
/// @param sourceStartOffset as of the source's last response, or -1
/// @param sourceHighWatermark as of the source's last response, or -1
/// @param lastTimestampMs of the last batch that was copied, or -1
/// @param copiedBytes in this leader epoch
/// @param verified whether the mirror's end has been compared with the source since the last interruption
/// @param openTransactions sorted by first offset
public record MirrorProgress(
        long startOffset,
        long endOffset,
        long committedOffset,
        long sourceStartOffset,
        long sourceHighWatermark,
        long lastTimestampMs,
        long copiedBytes,
        boolean verified,
        List<OpenTransaction> openTransactions) {
    public MirrorProgress {
        openTransactions = List.copyOf(openTransactions);
    }

    /// What is known without the source, as for a paused mirror.
    public static MirrorProgress of(PartitionView view) {
        LogView log = view.log();
        return new MirrorProgress(
                log.startOffset(), log.endOffset(), view.highWatermark(), -1, -1, -1, 0, false, openIn(log));
    }

    static List<OpenTransaction> openIn(LogView log) {
        return log.producers().stream()
                .filter(each -> each.transactionStart() >= 0 && MirroredProducerIds.contains(each.producerId()))
                .map(each ->
                        new OpenTransaction(MirroredProducerIds.sourceIdOf(each.producerId()), each.transactionStart()))
                .sorted(Comparator.comparingLong(OpenTransaction::firstOffset))
                .toList();
    }

    /// Whether the mirror has committed exactly what the source had at its last response.
    public boolean isCaughtUp() {
        return verified && committedOffset == sourceHighWatermark && startOffset >= sourceStartOffset;
    }
}
