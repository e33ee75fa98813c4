package io.chronik.partitions.lease;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.quorum.AppliedImage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// The newest image whose roles all open replicas have taken. A replica takes its role on its own lane, which
/// can be blocked on the disk. Thread-safe.
public final class AppliedRoles {
    private final AppliedImage images;
    private volatile ClusterImage current = ClusterImage.EMPTY;
    /// Used on the publisher.
    private CompletableFuture<Void> applied = CompletableFuture.completedFuture(null);

    public AppliedRoles(AppliedImage images) {
        this.images = images;
    }

    public ClusterImage current() {
        return current;
    }

    /// Call it once `replicas` listen to the images, so that they get each one first.
    public void follow(PartitionRegistry replicas, Runnable onChange) {
        images.addListener(delta -> {
            List<CompletableFuture<Void>> turns = new ArrayList<>(List.of(applied));
            for (Uuid id : delta.topics()) {
                TopicImage topic = delta.after().topicsById().get(id);
                if (topic == null) continue;
                for (int index : delta.partitionsOf(id)) {
                    int epoch = topic.partitions().get(index).leaderEpoch();
                    replicas.find(new TopicIdPartition(id, index, topic.name()))
                            .filter(replica -> replica.view().assignment().leaderEpoch() < epoch)
                            .ifPresent(replica ->
                                    turns.add(CompletableFuture.runAsync(() -> {}, replica.lane()::execute)));
                }
            }
            ClusterImage after = delta.after();
            applied = CompletableFuture.allOf(turns.toArray(CompletableFuture[]::new))
                    .thenRun(() -> {
                        current = after;
                        onChange.run();
                    });
        });
    }
}
