package io.chronik.queues.redrive;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/// The position of a dead letter in its dead-letter topic.
record LetterId(Uuid topicId, int partition, long offset) implements Comparable<LetterId> {
    private static final Comparator<LetterId> ORDER = Comparator.comparing(LetterId::topicId)
            .thenComparingInt(LetterId::partition)
            .thenComparingLong(LetterId::offset);

    /// Another position in the same partition.
    LetterId at(long otherOffset) {
        return new LetterId(topicId, partition, otherOffset);
    }

    /// This position, and the same under each former id of its topic.
    List<LetterId> withFormer(List<Uuid> formerIds) {
        return Stream.concat(Stream.of(this), formerIds.stream().map(id -> new LetterId(id, partition, offset)))
                .toList();
    }

    @Override
    public int compareTo(LetterId other) {
        return ORDER.compare(this, other);
    }
}
