package io.chronik.metadata;

import io.chronik.base.Cap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/// Changes to the [trash][TrashImage]. All require [MetadataVersions#OPERATIONS].
public sealed interface TrashCommand extends Command {
    Cap MAX_PARTITIONS = Cap.of("metadata.trashed-per-command", 10_000, 1);

    /// Deletes a topic, and keeps its partitions and configs in the trash.
    record TrashTopic(Uuid topicId, long deletedMs) implements TrashCommand {}

    /// Replaces or adds the partitions of a trashed topic from `firstPartition` on.
    record SetTrashedPartitions(Uuid topicId, int firstPartition, List<PartitionImage> partitions)
            implements TrashCommand {
        public SetTrashedPartitions {
            partitions = List.copyOf(partitions);
        }
    }

    /// Splits the partitions of a trashed topic into commands of bounded size.
    static List<Command> ofPartitions(Uuid topicId, List<PartitionImage> partitions) {
        List<Command> commands = new ArrayList<>();
        int first = 0;
        for (List<PartitionImage> part : MAX_PARTITIONS.split(partitions)) {
            commands.add(new SetTrashedPartitions(topicId, first, part));
            first += part.size();
        }
        return commands;
    }

    /// Takes a topic out of the trash, with its partitions as they are there. It is one command, so that no image
    /// lacks the topic in both places.
    record RestoreTopic(Uuid topicId, Uuid restoredId, String name, SortedMap<String, String> configs)
            implements TrashCommand {
        public RestoreTopic {
            configs = Collections.unmodifiableSortedMap(new TreeMap<>(configs));
        }
    }

    /// Deletes a trashed topic for good.
    record PurgeTopic(Uuid topicId) implements TrashCommand {}

    /// A node no longer has its data, so it leaves the ISR of every trashed partition.
    record DropTrashedReplicas(int nodeId) implements TrashCommand {}

    /// [DropTrashedReplicas] if the trash has anything, so that a cluster without one writes no new command.
    static List<Command> onDataLost(ClusterImage image, int nodeId) {
        return image.trash().topics().isEmpty() ? List.of() : List.of(new DropTrashedReplicas(nodeId));
    }

    /// Adds a transaction's outcome to the deletion with `endEpoch` of the topic whose current id is `topicId`.
    record RecordTransactionOutcome(Uuid topicId, int endEpoch, TransactionOutcome outcome) implements TrashCommand {}

    /// Appears in snapshots only: a trashed topic, whose partitions and deletions follow.
    record AddTrashedTopic(Uuid topicId, String name, long deletedMs, SortedMap<String, String> configs, String link)
            implements TrashCommand {
        public AddTrashedTopic {
            configs = Collections.unmodifiableSortedMap(new TreeMap<>(configs));
        }
    }

    /// Appears in snapshots and cluster restores: the next [TopicDeletion] of the topic whose current id is `topicId`.
    record AddTopicDeletion(Uuid topicId, Uuid deletedId, String name, long deletedMs, int endEpoch)
            implements TrashCommand {}
}
