package io.chronik.queues.retention;

import io.chronik.queues.retention.KeepRule.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// Which share groups with delays read which partitions. Immutable.
record DelayReaders(List<Group> groups) {
    /// @param startOffsets by topic and partition. Empty if the group's coordinator has not responded; the group
    ///     then counts as a reader of every topic.
    record Group(String header, Optional<Map<Uuid, Map<Integer, Long>>> startOffsets) {}

    /// A partition for which a group has no start offset yet is unread, if the group reads its topic.
    List<Reader> of(TopicIdPartition partition) {
        List<Reader> readers = new ArrayList<>();
        for (Group group : groups) {
            Map<Integer, Long> starts = group.startOffsets().isEmpty()
                    ? Map.of()
                    : group.startOffsets().get().get(partition.topicId());
            if (starts != null) readers.add(new Reader(group.header(), starts.getOrDefault(partition.partition(), 0L)));
        }
        return readers;
    }
}
