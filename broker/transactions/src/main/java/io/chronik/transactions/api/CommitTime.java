package io.chronik.transactions.api;

import io.chronik.base.Tags;
import io.chronik.transactions.coordinator.MarkerWriter;
import io.chronik.transactions.coordinator.Transaction;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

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
        for (RawTaggedField field : request.unknownTaggedFields()) {
            if (field.tag() == Tags.COMMIT_TIME && field.size() == Long.BYTES)
                return ByteBuffer.wrap(field.data()).getLong();
        }
        return NONE;
    }

    /// Call it after [MarkerStamp#putOn], because tags must ascend.
    static void putOn(WriteTxnMarkersRequestData request, MarkerWriter.End end) {
        request.unknownTaggedFields()
                .add(new RawTaggedField(
                        Tags.COMMIT_TIME,
                        ByteBuffer.allocate(Long.BYTES).putLong(of(end)).array()));
    }
}
