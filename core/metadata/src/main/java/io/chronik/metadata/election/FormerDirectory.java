package io.chronik.metadata.election;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/// A data directory that another one has replaced, and that had every committed record of some partitions without a
/// leader. It may return, for example because its volume was only not mounted.
///
/// @param reportedIndex a metadata index that it is known to have held
public record FormerDirectory(Uuid id, int nodeId, long reportedIndex, List<Replica> replicas) {
    private static final int MAX_REPLICAS_PER_PART = 10_000;

    /// The replica is complete as long as its partition stays in `leaderEpoch`, which has no leader.
    public record Replica(Uuid topicId, int partition, int leaderEpoch) {}

    public FormerDirectory {
        replicas = List.copyOf(replicas);
    }

    /// Parts that each fit in one record of the metadata log. There is none without replicas.
    public List<FormerDirectory> parts() {
        List<FormerDirectory> parts = new ArrayList<>();
        for (int from = 0; from < replicas.size(); from += MAX_REPLICAS_PER_PART)
            parts.add(with(replicas.subList(from, Math.min(replicas.size(), from + MAX_REPLICAS_PER_PART))));
        return parts;
    }

    public FormerDirectory plus(FormerDirectory part) {
        return with(Stream.concat(replicas.stream(), part.replicas.stream()).toList());
    }

    private FormerDirectory with(List<Replica> changed) {
        return new FormerDirectory(id, nodeId, reportedIndex, changed);
    }
}
