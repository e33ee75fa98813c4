package io.chronik.transactions.api;

import io.chronik.base.Tags;
import io.chronik.net.peer.TaggedFields;
import io.chronik.transactions.coordinator.MarkerWriter;
import io.chronik.transactions.coordinator.Transaction;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;

/// The timestamp that all commit markers of one transaction share, as a tagged field of WriteTxnMarkers. Before
/// transaction version 2, nothing else tells a restore to a time which markers belong together
/// (`docs/design/backup.md`).
final class CommitTime {
    private static final long NONE = -1;

    private CommitTime() {}

    static long of(MarkerWriter.End end) {
        return end.commits() && end.version() < Transaction.RAISING_EPOCHS ? end.decidedMs() : NONE;
    }

    static long of(WriteTxnMarkersRequestData request) {
        return TaggedFields.findLong(request, Tags.COMMIT_TIME).orElse(NONE);
    }

    /// Call it after [MarkerStamp#putOn], because tags must ascend.
    static void putOn(WriteTxnMarkersRequestData request, MarkerWriter.End end) {
        TaggedFields.addLong(request, Tags.COMMIT_TIME, of(end));
    }
}
