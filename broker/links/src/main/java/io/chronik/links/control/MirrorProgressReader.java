package io.chronik.links.control;

import io.chronik.links.fetch.MirrorFetchers;
import io.chronik.links.progress.PartitionProgress;
import io.chronik.metadata.link.Mirror;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/// Asks the leaders of mirror topics how far they are. The methods block, for about two seconds at most.
public record MirrorProgressReader(MirrorFetchers fetchers) {
    private static final int TIMEOUT_MS = 2_000;

    /// The progress of each topic's partitions, in order.
    public record Rows(Map<Uuid, List<PartitionProgress>> byTopicId) {
        /// Empty if the topic has been deleted.
        public List<PartitionProgress> of(Mirror mirror) {
            return byTopicId.getOrDefault(mirror.topicId(), List.of());
        }
    }

    /// The rows, with the source's end offsets as the leaders last saw them.
    public Rows read(Collection<Mirror> mirrors) {
        return gather(mirrors, false);
    }

    /// The rows, with end offsets that the source reports after this call.
    public Rows probe(Collection<Mirror> mirrors) {
        return gather(mirrors, true);
    }

    private Rows gather(Collection<Mirror> mirrors, boolean probe) {
        List<Uuid> topicIds = mirrors.stream().map(Mirror::topicId).toList();
        return new Rows(fetchers.progress(topicIds, probe, TIMEOUT_MS).join().stream()
                .collect(Collectors.groupingBy(PartitionProgress::topicId)));
    }
}
