package io.chronik.partitions.replica;

import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.source.ImageListener;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// Counts the unclean elections that made this node a leader. Runs on the thread that publishes metadata images.
public record UncleanElections(int nodeId, ReplicationMeter meter) implements ImageListener {
    /// A full snapshot is skipped, because it does not show which elections are new.
    @Override
    public void onImage(ImageDelta delta) {
        if (delta.everything()) return;
        for (Uuid id : delta.topics()) {
            Optional<TopicImage> before = delta.before().topic(id);
            Optional<TopicImage> after = delta.after().topic(id);
            if (before.isEmpty() || after.isEmpty()) continue;
            for (int index : delta.partitionsOf(id)) {
                if (index >= before.get().partitions().size()) continue;
                PartitionImage state = after.get().partitions().get(index);
                int earlier = before.get().partitions().get(index).uncleanEpoch();
                if (state.uncleanEpoch() > earlier && state.leader() == nodeId) meter.onUncleanElection();
            }
        }
    }
}
