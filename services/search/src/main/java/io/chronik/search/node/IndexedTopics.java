package io.chronik.search.node;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.search.protocol.IndexSpec;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigResource;

/// The topics that have search enabled in the current metadata, and where their indexes belong. Thread-safe.
final class IndexedTopics {
    /// The name of the vector that an embedding endpoint computes.
    private static final String EMBEDDING = "_embedding";

    private final Supplier<ClusterImage> metadata;
    private final SearchSettings settings;
    private volatile Snapshot snapshot = new Snapshot(ClusterImage.EMPTY, Map.of());

    record Placed(IndexSpec spec, List<Integer> holders) {}

    private record Snapshot(ClusterImage image, Map<String, Placed> topics) {}

    IndexedTopics(Supplier<ClusterImage> metadata, SearchSettings settings) {
        this.metadata = metadata;
        this.settings = settings;
    }

    /// The topics by name.
    Map<String, Placed> current() {
        ClusterImage image = metadata.get();
        Snapshot known = snapshot;
        if (known.image().appliedIndex() == image.appliedIndex()) return known.topics();
        if (!mayDiffer(known.image(), image)) {
            snapshot = new Snapshot(image, known.topics());
            return known.topics();
        }
        Map<String, Placed> topics = new TreeMap<>();
        int copies = settings.copies(image);
        image.configs().forEach((resource, own) -> {
            if (!Boolean.parseBoolean(own.getOrDefault(SearchConfig.ENABLE, "").strip())) return;
            image.topic(resource.name())
                    .ifPresent(topic -> topics.put(
                            topic.name(),
                            new Placed(
                                    spec(image, topic, SearchConfig.of(own)),
                                    IndexPlacement.holders(
                                            topic.id(), image.nodes().values(), copies))));
        });
        Snapshot next = new Snapshot(image, Collections.unmodifiableMap(topics));
        snapshot = next;
        return next.topics();
    }

    /// Whether the images can have other indexes, or place them elsewhere. A deleted topic loses its configs.
    static boolean mayDiffer(ClusterImage before, ClusterImage after) {
        return !before.nodes().equals(after.nodes())
                || after.configsChangedSince(before).stream()
                        .anyMatch(resource -> resource.type() == ConfigResource.Type.BROKER
                                || before.configOf(resource).containsKey(SearchConfig.ENABLE)
                                || after.configOf(resource).containsKey(SearchConfig.ENABLE))
                || after.topicsChangedSince(before).stream()
                        .filter(id -> before.topic(id).isEmpty())
                        .flatMap(id -> after.topic(id).stream())
                        .map(created -> new ConfigResource(ConfigResource.Type.TOPIC, created.name()))
                        .anyMatch(resource -> after.configOf(resource).containsKey(SearchConfig.ENABLE));
    }

    private IndexSpec spec(ClusterImage image, TopicImage topic, SearchConfig config) {
        Optional<String> vectorField = config.embedFields().isEmpty() ? config.vectorField() : Optional.of(EMBEDDING);
        return new IndexSpec(
                topic.name(),
                topic.id(),
                settings.isCompacted(image, topic.name()),
                config.analyzer(),
                config.fields(),
                vectorField.map(field ->
                        new IndexSpec.Vectors(field, config.embedFields(), config.dimensions(), config.similarity())));
    }
}
