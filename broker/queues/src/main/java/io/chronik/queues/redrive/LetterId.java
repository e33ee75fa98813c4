package io.chronik.queues.redrive;

import java.util.Comparator;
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

    @Override
    public int compareTo(LetterId other) {
        return ORDER.compare(this, other);
    }
}
