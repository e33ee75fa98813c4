package io.chronik.links.survey;

import static io.chronik.links.survey.SourceConnection.TIMEOUT_MS;
import static java.util.Objects.requireNonNull;

import io.chronik.metadata.ClusterImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.common.config.ConfigResource;

/// Reads the settings that someone has set at a link's source, apart from those of topics. Each method blocks, and
/// throws [SourceProblem].
record SourceSettings(SourceConnection source) {
    /// Keyed by the name of the group or subscription. A source before Kafka 4.1 cannot list them.
    Map<String, Map<String, String>> ofAll(ConfigResource.Type type) {
        var listed = source.admin()
                .listConfigResources(Set.of(type), new ListConfigResourcesOptions().timeoutMs(TIMEOUT_MS));
        Map<String, Map<String, String>> settings = new TreeMap<>();
        List<ConfigResource> resources =
                List.copyOf(source.ifSupported(listed.all()).orElse(List.of()));
        for (List<ConfigResource> batch : SourceTopics.batches(resources))
            describe(batch).forEach((resource, config) -> settings.put(resource.name(), dynamic(config)));
        return settings;
    }

    Map<String, String> ofCluster() {
        return dynamic(requireNonNull(describe(List.of(ClusterImage.ALL_NODES)).get(ClusterImage.ALL_NODES)));
    }

    /// Empty if the broker hides it.
    Optional<String> ofBroker(String name) {
        var broker = new ConfigResource(
                ConfigResource.Type.BROKER, source.anyBroker().idString());
        return Optional.ofNullable(
                        requireNonNull(describe(List.of(broker)).get(broker)).get(name))
                .map(ConfigEntry::value);
    }

    private Map<ConfigResource, Config> describe(List<ConfigResource> resources) {
        return source.await(source.admin()
                .describeConfigs(resources, new DescribeConfigsOptions().timeoutMs(TIMEOUT_MS))
                .all());
    }

    private static Map<String, String> dynamic(Config config) {
        return config.entries().stream()
                .filter(entry -> entry.value() != null)
                .filter(entry -> switch (entry.source()) {
                    case DYNAMIC_GROUP_CONFIG, DYNAMIC_CLIENT_METRICS_CONFIG, DYNAMIC_DEFAULT_BROKER_CONFIG -> true;
                    default -> false;
                })
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }
}
