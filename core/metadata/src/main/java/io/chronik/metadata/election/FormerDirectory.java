package io.chronik.metadata.election;

import io.chronik.base.Cap;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/// A data directory that another one has replaced, and that had every committed record of some partitions without a
/// leader. It may return, for example because its volume was only not mounted.
///
/// @param reportedIndex a metadata index that it is known to have held
public record FormerDirectory(Uuid id, int nodeId, long reportedIndex, List<Replica> replicas) {
    private static final Cap MAX_REPLICAS_PER_PART = Cap.of("metadata.former-replicas", 10_000, 1);

    /// The replica is complete as long as its partition stays in `leaderEpoch`, which has no leader.
    public record Replica(Uuid topicId, int partition, int leaderEpoch) {}

    public FormerDirectory {
        replicas = List.copyOf(replicas);
    }

    /// Parts that each fit in one record of the metadata log. There is none without replicas.
    public List<FormerDirectory> parts() {
        return MAX_REPLICAS_PER_PART.split(replicas).stream().map(this::with).toList();
    }

    public FormerDirectory plus(FormerDirectory part) {
        return with(Stream.concat(replicas.stream(), part.replicas.stream()).toList());
    }

    private FormerDirectory with(List<Replica> changed) {
        return new FormerDirectory(id, nodeId, reportedIndex, changed);
    }
}
