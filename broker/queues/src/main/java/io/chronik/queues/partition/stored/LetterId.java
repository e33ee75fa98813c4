package io.chronik.queues.partition.stored;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/// The position of a dead letter in its dead-letter topic.
public record LetterId(Uuid topicId, int partition, long offset) implements Comparable<LetterId> {
    private static final Comparator<LetterId> ORDER = Comparator.comparing(LetterId::topicId)
            .thenComparingInt(LetterId::partition)
            .thenComparingLong(LetterId::offset);

    /// Precedes all others.
    public static final LetterId FIRST = new LetterId(new Uuid(Long.MIN_VALUE, Long.MIN_VALUE), 0, 0);

    /// Another position in the same partition.
    public LetterId at(long otherOffset) {
        return new LetterId(topicId, partition, otherOffset);
    }

    /// This position, and the same under each former id of its topic.
    public List<LetterId> withFormer(List<Uuid> formerIds) {
        return Stream.concat(Stream.of(this), formerIds.stream().map(id -> new LetterId(id, partition, offset)))
                .toList();
    }

    @Override
    public int compareTo(LetterId other) {
        return ORDER.compare(this, other);
    }
}
