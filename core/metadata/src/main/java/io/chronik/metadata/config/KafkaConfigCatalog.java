package io.chronik.metadata.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.SortedMap;
import org.apache.kafka.common.config.ConfigResource;

/// The settings of Kafka 4.4, plus Chronik's own under `chronik.`. The table of each resource type is loaded on
/// first use, because startup needs only the node's. Immutable.
public final class KafkaConfigCatalog implements ConfigCatalog {
    @Override
    public Optional<ConfigKey> find(ConfigResource.Type type, String name) {
        return entry(type, name).map(CatalogEntry::key);
    }

    @Override
    public Collection<ConfigKey> keys(ConfigResource.Type type) {
        return keysOf(table(type));
    }

    @Override
    public Collection<ConfigKey> internalKeys(ConfigResource.Type type) {
        return keysOf(internalTable(type));
    }

    private static Collection<ConfigKey> keysOf(SortedMap<String, CatalogEntry> table) {
        List<ConfigKey> keys = new ArrayList<>();
        for (CatalogEntry entry : table.values()) keys.add(entry.key());
        return Collections.unmodifiableList(keys);
    }

    /// Validates a dynamic change. It does not check whether the setting is read-only.
    @Override
    public Optional<String> problem(ConfigResource.Type type, String name, String value) {
        Optional<CatalogEntry> found = entry(type, name);
        if (found.isEmpty()) return Optional.of("Unknown " + noun(type) + " config name: " + name);
        CatalogEntry entry = found.get();
        if (entry.treatment() instanceof Treatment.Rejected(String advice)) return Optional.of(name + ": " + advice);
        if (!Placeholder.in(name, value).isEmpty())
            return Optional.of("Invalid value for " + name + ": placeholders (${...}) are resolved only in the"
                    + " configuration that a node starts with; send the value itself");
        return entry.valueProblem(value);
    }

    @Override
    public void checkTopic(String topic, Map<String, String> own) {
        if (!own.isEmpty()) OfFeatures.RULES.forEach(rule -> rule.check(topic, own));
    }

    /// The requirement that `value` fails to meet, for a message that must not quote the value.
    public Optional<String> unmetRequirement(ConfigResource.Type type, String name, String value) {
        return entry(type, name).flatMap(entry -> entry.wanted(value));
    }

    /// Why `value` is invalid in a node's static configuration. Empty if it is valid, or the name is unknown.
    public Optional<String> valueProblem(ConfigResource.Type type, String name, String value) {
        return entry(type, name).flatMap(entry -> entry.valueProblem(value));
    }

    public Optional<Treatment> treatment(ConfigResource.Type type, String name) {
        return entry(type, name).map(CatalogEntry::treatment);
    }

    /// The update mode of a setting of nodes; the settings of topics and groups may always be changed.
    public Optional<UpdateMode> updateMode(String nodeSetting) {
        return entry(ConfigResource.Type.BROKER, nodeSetting).map(CatalogEntry::updateMode);
    }

    private static Optional<CatalogEntry> entry(ConfigResource.Type type, String name) {
        CatalogEntry entry = table(type).get(name);
        return Optional.ofNullable(entry != null ? entry : internalTable(type).get(name));
    }

    private static SortedMap<String, CatalogEntry> internalTable(ConfigResource.Type type) {
        return switch (type) {
            case TOPIC -> Internal.OF_TOPICS;
            case GROUP -> Internal.OF_GROUPS;
            case BROKER -> Internal.OF_NODES;
            case BROKER_LOGGER, CLIENT_METRICS, UNKNOWN -> Collections.emptySortedMap();
        };
    }

    private static SortedMap<String, CatalogEntry> table(ConfigResource.Type type) {
        return switch (type) {
            case TOPIC -> OfTopics.TABLE;
            case GROUP -> OfGroups.TABLE;
            case BROKER -> OfNodes.TABLE;
            case CLIENT_METRICS -> OfSubscriptions.TABLE;
            case BROKER_LOGGER, UNKNOWN -> Collections.emptySortedMap();
        };
    }

    private static String noun(ConfigResource.Type type) {
        return switch (type) {
            case TOPIC -> "topic";
            case GROUP -> "group";
            case BROKER -> "broker";
            case BROKER_LOGGER, CLIENT_METRICS, UNKNOWN -> "resource";
        };
    }

    // Each table is read when its holder is first used.
    private static final class OfTopics {
        static final SortedMap<String, CatalogEntry> TABLE = CatalogTable.loadWithFeatures("topic.tsv");
    }

    private static final class OfGroups {
        static final SortedMap<String, CatalogEntry> TABLE = CatalogTable.loadWithFeatures("group.tsv");
    }

    private static final class OfSubscriptions {
        static final SortedMap<String, CatalogEntry> TABLE = CatalogTable.load("client-metrics.tsv");
    }

    private static final class Internal {
        static final SortedMap<String, CatalogEntry> OF_TOPICS = CatalogTable.loadWithFeatures("topic-internal.tsv");
        static final SortedMap<String, CatalogEntry> OF_GROUPS = CatalogTable.load("group-internal.tsv");
        static final SortedMap<String, CatalogEntry> OF_NODES = CatalogTable.load("broker-internal.tsv");
    }

    private static final class OfNodes {
        static final SortedMap<String, CatalogEntry> TABLE = CatalogTable.loadWithFeatures("broker.tsv");
    }

    private static final class OfFeatures {
        static final List<TopicConfigRule> RULES =
                ServiceLoader.load(TopicConfigRule.class, TopicConfigRule.class.getClassLoader()).stream()
                        .map(ServiceLoader.Provider::get)
                        .toList();
    }
}
