package io.chronik.admin.scan;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// End offsets of some topics, at which no transaction is committed in part (`docs/design/queries.md`).
///
/// @param ends without partitions whose leader did not respond, and empty if the cluster has no transactions
/// @param uncompacted the topics that lose records only at their start
/// @param doubt why a transaction may be committed in part nevertheless
public record Cut(List<End> ends, List<Uuid> uncompacted, Optional<String> doubt) {
    public static final Cut NONE = new Cut(List.of(), List.of(), Optional.empty());

    /// It needs READ on the topics.
    public static final Extension<Request, Cut> EXTENSION =
            new Extension<>(Tags.QUERY_CUT, "SQL", Request.class, Cut.class);

    /// @param needsEnds false if only the columns of the topics are wanted
    public record Request(List<String> topics, boolean needsEnds) {}

    /// @param stableOffset the last stable offset, below which no transaction was open
    public record End(Uuid topicId, int partition, int leaderEpoch, long stableOffset, long highWatermark) {}
}
