package io.chronik.metadata.recovery;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/// The part of the image that records lost history, and the last recovery from a lost majority.
///
/// @param generation how often the cluster has been recovered
/// @param timeMs the wall-clock time of the last recovery
/// @param lostNodes the nodes that the last recovery removed
/// @param replicationFactors by topic id, the replication factor that a topic has yet to regain
public record RecoveryImage(
        int generation, long timeMs, List<Integer> lostNodes, PMap<Uuid, Integer> replicationFactors, Losses losses) {
    public static final RecoveryImage NONE = new RecoveryImage(0, 0, List.of(), HashTreePMap.empty(), Losses.NONE);

    public RecoveryImage {
        lostNodes = List.copyOf(lostNodes);
    }

    @SuppressWarnings("ReferenceEquality") // Listeners compare images in the same way.
    public RecoveryImage with(Losses changed) {
        return changed == losses ? this : new RecoveryImage(generation, timeMs, lostNodes, replicationFactors, changed);
    }
}
