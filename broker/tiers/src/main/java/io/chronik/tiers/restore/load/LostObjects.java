package io.chronik.tiers.restore.load;

import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.restore.plan.TopicPlanner;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The objects of a backup that a partition's load cannot read, from where it has got to.
///
/// @param endOffset where the load could go on
/// @param risk what a skip may do besides losing these records
record LostObjects(long fromOffset, long endOffset, Optional<String> risk) {
    /// @param rest the segments from the unreadable one on
    /// @param missing those of them that the store does not list
    /// @param openCount the transactions that are open at `fromOffset`
    static LostObjects at(
            long fromOffset, RemoteLog copy, List<RemoteSegment> rest, Set<RemoteSegment> missing, long openCount) {
        long endOffset = rest.getFirst().endOffset();
        for (RemoteSegment next : rest.subList(1, rest.size())) {
            if (!missing.contains(next) && endOffset - fromOffset >= openCount) break;
            endOffset = next.endOffset();
        }
        endOffset = Math.min(endOffset, copy.endOffset());
        boolean isFirst = fromOffset == copy.startOffset();
        String risk = null;
        // That is also how a store looks that is still being copied or mounted.
        if (endOffset == copy.endOffset()) risk = "no later object can be read either";
        else if (openCount > 0) risk = "transactions that are open there would be aborted, also if they were committed";
        if (copy.compacted() && !isFirst) risk = "a deleted key could return, and others could have an older value";
        return new LostObjects(fromOffset, endOffset, Optional.ofNullable(risk));
    }

    LostObjects withRisk(String other) {
        return new LostObjects(fromOffset, endOffset, risk.or(() -> Optional.of(other)));
    }

    /// The advice for the operator, if there is a risk.
    String advice(String topic) {
        return " Offsets " + fromOffset + " to " + (endOffset - 1) + " are not skipped, because " + risk.orElseThrow()
                + ". Put the object back, or accept that with `chronik topic alter " + topic + " -c "
                + TopicPlanner.ALLOW_LOST_OBJECTS
                + "=true`.";
    }
}
