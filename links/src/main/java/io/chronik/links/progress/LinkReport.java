package io.chronik.links.progress;

import java.util.List;
import java.util.SortedMap;

/// What one node has done for one link.
///
/// @param copiedRecords the offsets that it has appended, which include markers and gaps
/// @param topics the partitions that it leads, by topic name
public record LinkReport(
        String link, long copiedBytes, long copiedRecords, SortedMap<String, List<PartitionProgress>> topics) {}
