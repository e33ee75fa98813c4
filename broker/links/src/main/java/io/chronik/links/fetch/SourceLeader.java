package io.chronik.links.fetch;

import io.chronik.host.config.HostPort;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// Where a partition is read at the source.
///
/// @param leaderEpoch sent with every request, so that the source reports any leader change, which may have
///     truncated its log; empty if the source is too old to have reliable epochs
/// @param topicId `ZERO_UUID` if the source has no topic ids
record SourceLeader(HostPort broker, Optional<Integer> leaderEpoch, Uuid topicId) {}
