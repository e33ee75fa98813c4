package io.chronik.transactions.coordinator;

import java.util.Collections;
import java.util.Comparator;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicPartition;

/// Writes the markers that end a transaction to the leaders of its partitions. Any thread.
public interface MarkerWriter {
    /// Completes when each of the partitions has the marker, committed, or is not there any more. Tries until then,
    /// unless the end is not wanted any more: then it may stay open.
    CompletableFuture<Void> write(End end);

    /// The end of one transaction. `isWanted` turns false when another node coordinates it.
    record End(
            ProducerAndEpoch producer,
            int statePartition,
            int coordinatorEpoch,
            boolean commits,
            short version,
            Set<TopicPartition> partitions,
            long startMs,
            long decidedMs,
            BooleanSupplier isWanted) {
        private static final Comparator<TopicPartition> ORDER =
                Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

        /// The partitions are told in the order of their names.
        public End {
            SortedSet<TopicPartition> inOrder = new TreeSet<>(ORDER);
            inOrder.addAll(partitions);
            partitions = Collections.unmodifiableSortedSet(inOrder);
        }
    }
}
