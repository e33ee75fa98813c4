package io.chronik.registry.store;

import io.chronik.registry.state.RegistryState;
import org.apache.kafka.common.Uuid;

/// The state that the committed records below `endOffset` make.
///
/// Offsets of two snapshots can be compared only if they have the same history: the topic was not recreated, and no
/// unclean election or skip discarded records in between.
///
/// @param uncleanEpoch the leader epoch of the last unclean election, or -1
/// @param lossCount how many losses of the topic were recorded
public record Snapshot(Uuid topicId, int uncleanEpoch, int lossCount, long endOffset, RegistryState state) {
    /// The state while the topic does not exist.
    public static final Snapshot NO_TOPIC = empty(Uuid.ZERO_UUID, 0);

    static Snapshot empty(Uuid topicId, int lossCount) {
        return new Snapshot(topicId, -1, lossCount, 0, RegistryState.EMPTY);
    }

    public Snapshot advancedTo(long offset, RegistryState next) {
        return new Snapshot(topicId, uncleanEpoch, lossCount, offset, next);
    }

    boolean hasHistoryOf(Snapshot other) {
        return topicId.equals(other.topicId) && uncleanEpoch == other.uncleanEpoch && lossCount == other.lossCount;
    }
}
