package io.chronik.queues.redrive;

import io.chronik.api.history.LogFacts;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.queues.deadletter.DeadLetterReport;
import io.chronik.queues.deadletter.DeadLetters;
import io.chronik.queues.deadletter.KeptReads;
import io.chronik.queues.partition.stored.LetterId;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// What the redrive queues of a node share.
///
/// @param partitions where a letter is now; empty if its topic is deleted, and not in the trash
/// @param mirrored the id at its link's source of a topic that is or was a mirror
/// @param images the newest metadata
/// @param sources the facts of a partition that this node leads
record RedriveContext(
        LedgerClient ledger,
        DeadLetters deadLetters,
        Function<LetterId, Optional<TopicIdPartition>> partitions,
        Function<TopicIdPartition, Optional<LogFacts>> sources,
        Function<Uuid, Optional<Uuid>> mirrored,
        Supplier<ClusterImage> images,
        KeptReads memory) {
    DeadLetterReport report() {
        return deadLetters.report();
    }

    boolean pagesLetters() {
        return MetadataVersions.finalized(images.get()) >= MetadataVersions.WHOLE_QUEUES;
    }
}
