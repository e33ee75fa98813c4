package io.chronik.log.repair;

import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sees to it that all segments of a log's compacted part are copied from the same replica. Owned by the log's lane.
public final class WholeCopy {
    private static final Logger LOG = LoggerFactory.getLogger(WholeCopy.class);

    /// No replica may have all of the log intact.
    private static final int MAX_RESTARTS = 5;

    private static final int UNKNOWN_SUPPLIER = Integer.MIN_VALUE;

    private final Set<Integer> suppliers = new HashSet<>();
    private int restartCount;

    private WholeCopy() {}

    public static WholeCopy begun() {
        return new WholeCopy();
    }

    /// For a log that was opened, perhaps in the middle of a copy.
    public static WholeCopy resumed() {
        WholeCopy copy = new WholeCopy();
        copy.suppliers.add(UNKNOWN_SUPPLIER);
        return copy;
    }

    /// Whether a segment from these suppliers continues the copy. If not, the copy must begin again.
    public boolean accepts(Set<Integer> ofSegment, TopicIdPartition partition) {
        boolean isNews = suppliers.addAll(ofSegment);
        if (!isNews || suppliers.size() == 1) return true;
        if (restartCount++ < MAX_RESTARTS) {
            suppliers.clear();
            return false;
        }
        LOG.atError()
                .addKeyValue("partition", partition)
                .log("no replica could supply all of a compacted log, so several do; deleted keys may be back");
        return true;
    }
}
