package io.chronik.quorum.controller;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.source.ImageListener;
import java.util.HashSet;
import java.util.Set;

/// Tells the voters that have yet to register in a new cluster from those that were unregistered and still vote. The
/// metadata has no trace of either, but a removed node has been seen before, and holds no replica. Thread-safe.
final class AwaitedVoters implements ImageListener {
    private final Set<Integer> seen = new HashSet<>();
    private final Set<Integer> awaited = new HashSet<>();

    @Override
    public synchronized void onImage(ImageDelta delta) {
        seen.addAll(delta.after().nodes().keySet());
    }

    synchronized Set<Integer> among(Set<Integer> voters, ClusterImage image) {
        seen.addAll(image.nodes().keySet());
        for (int voter : voters) {
            if (image.topicsById().isEmpty() || image.replicas().replicasOn(voter) > 0) awaited.add(voter);
        }
        awaited.retainAll(voters);
        awaited.removeAll(seen);
        return Set.copyOf(awaited);
    }
}
