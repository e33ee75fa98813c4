package io.chronik.links.progress;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import org.apache.kafka.common.Uuid;

/// What one node has done for one link.
///
/// @param copiedRecords the offsets that it has appended, which include markers and gaps
/// @param topics the partitions that it leads, by topic name
/// @param failedTopicIds those of these topics that the metadata marks as failed
public record LinkReport(
        String link,
        long copiedBytes,
        long copiedRecords,
        SortedMap<String, List<PartitionProgress>> topics,
        Set<Uuid> failedTopicIds) {}
