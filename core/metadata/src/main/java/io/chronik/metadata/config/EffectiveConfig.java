package io.chronik.metadata.config;

import static java.util.Objects.requireNonNull;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.config.EffectiveSetting.Synonym;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.jspecify.annotations.Nullable;

/// Resolves the effective configs of topics, groups and one node. In order of precedence, the layers are: the
/// topic's or group's own value, the node's dynamic value, the cluster-wide dynamic value, the node's static value,
/// and the default. It is immutable and reads a single image, so its results are consistent with each other.
public final class EffectiveConfig {
    /// From this replication factor on, `min.insync.replicas` defaults to 2.
    private static final int REPLICAS_FOR_TWO_IN_SYNC = 3;

    private static final Pattern OF_LISTENER = Pattern.compile("listener\\.name\\.[^.]+\\.([^.]+\\.)(.+)");

    private final ConfigCatalog catalog;
    private final ClusterImage image;
    private final Map<String, String> dynamicNode;
    private final Map<String, String> dynamicAllNodes;
    private final Map<String, String> staticNode;

    /// `staticNode` is the static configuration of the node `nodeId`, by Kafka's names.
    public EffectiveConfig(ConfigCatalog catalog, ClusterImage image, int nodeId, Map<String, String> staticNode) {
        this.catalog = catalog;
        this.image = image;
        this.dynamicNode = image.configOf(new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(nodeId)));
        this.dynamicAllNodes = image.configOf(ClusterImage.ALL_NODES);
        this.staticNode = staticNode;
    }

    public ClusterImage image() {
        return image;
    }

    /// All settings of a topic, sorted by name.
    public List<EffectiveSetting> topic(String name) {
        return inherited(new ConfigResource(ConfigResource.Type.TOPIC, name));
    }

    /// The settings that are set on the topic itself.
    public List<EffectiveSetting> ownOfTopic(String name) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
        Map<String, String> own = image.configOf(resource);
        return own.keySet().stream()
                .flatMap(setting -> catalog.find(resource.type(), setting).stream())
                .map(key -> inherited(key, own, resource))
                .toList();
    }

    /// All settings of a group, sorted by name.
    public List<EffectiveSetting> group(String id) {
        return inherited(new ConfigResource(ConfigResource.Type.GROUP, id));
    }

    /// All settings of a client metrics subscription, sorted by name.
    public List<EffectiveSetting> subscription(String name) {
        return inherited(new ConfigResource(ConfigResource.Type.CLIENT_METRICS, name));
    }

    /// All settings of this node, sorted by name.
    public List<EffectiveSetting> node() {
        List<EffectiveSetting> settings = new ArrayList<>();
        Predicate<String> isSet = name -> staticNode.containsKey(name) || dynamicNode.containsKey(name);
        for (ConfigKey key : described(ConfigResource.Type.BROKER, isSet)) settings.add(nodeSetting(key));
        Stream.of(staticNode, dynamicAllNodes, dynamicNode)
                .flatMap(layer -> layer.keySet().stream())
                .distinct()
                .forEach(name -> listenerSetting(name).ifPresent(settings::add));
        settings.sort(Comparator.comparing(setting -> setting.key().name()));
        return settings;
    }

    /// The settings that have a cluster-wide dynamic value, sorted by name.
    public List<EffectiveSetting> allNodes() {
        List<EffectiveSetting> settings = new ArrayList<>();
        for (ConfigKey key : catalog.keys(ConfigResource.Type.BROKER)) {
            String value = dynamicAllNodes.get(key.name());
            if (value == null) continue;
            ConfigSource source = ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG;
            Synonym only = new Synonym(key.name(), shown(key, value), source);
            settings.add(new EffectiveSetting(key, only.value(), source, List.of(only)));
        }
        return settings;
    }

    /// The effective value of a setting of the topic `name`. Empty if it has none.
    public Optional<String> topicValue(String name, String setting) {
        return value(new ConfigResource(ConfigResource.Type.TOPIC, name), setting);
    }

    /// The effective value of a setting of this node. Empty if it has none.
    public Optional<String> nodeValue(String setting) {
        return catalog.find(ConfigResource.Type.BROKER, setting)
                .map(key -> nodeSetting(key).value());
    }

    /// The value that `setting`, which must exist, would have for a topic or group whose own configs were `own`.
    public String valueIf(ConfigResource.Type type, Map<String, String> own, String setting) {
        ConfigKey key = catalog.find(type, setting)
                .orElseThrow(() -> new IllegalArgumentException("no such setting: " + setting));
        String value = inherited(key, own, new ConfigResource(type, "")).value();
        return value == null ? "" : value;
    }

    /// The `min.insync.replicas` of a topic with that many replicas and no value of its own.
    public int defaultMinInSync(int replicationFactor) {
        List<Synonym> found = new ArrayList<>();
        collectFromNode(found, List.of(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG));
        if (nobodySet(found)) return replicationFactor >= REPLICAS_FOR_TWO_IN_SYNC ? 2 : 1;
        return Integer.parseInt(requireNonNull(found.getFirst().value()).strip());
    }

    private Optional<String> value(ConfigResource resource, String setting) {
        return catalog.find(resource.type(), setting)
                .map(key -> inherited(key, image.configOf(resource), resource).value());
    }

    private List<EffectiveSetting> inherited(ConfigResource resource) {
        Map<String, String> own = image.configOf(resource);
        List<EffectiveSetting> settings = new ArrayList<>();
        for (ConfigKey key : described(resource.type(), own::containsKey)) settings.add(inherited(key, own, resource));
        return settings;
    }

    private List<ConfigKey> described(ConfigResource.Type type, Predicate<String> isSet) {
        List<ConfigKey> keys = new ArrayList<>(catalog.keys(type));
        for (ConfigKey key : catalog.internalKeys(type)) if (isSet.test(key.name())) keys.add(key);
        keys.sort(Comparator.comparing(ConfigKey::name));
        return keys;
    }

    private EffectiveSetting inherited(ConfigKey key, Map<String, String> own, ConfigResource resource) {
        ConfigSource ownSource = ownSource(resource);
        List<Synonym> found = new ArrayList<>();
        collect(found, List.of(key.name()), own, ownSource);
        if (!InternalTopics.ignoresNodeDefault(resource.name(), key.name())) collectFromNode(found, key.synonyms());
        if (nobodySet(found) && wantsTwoInSync(key, resource)) {
            found.addFirst(new Synonym(key.name(), "2", ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG));
        }
        if (found.isEmpty())
            return new EffectiveSetting(key, key.defaultValue(), ConfigSource.DEFAULT_CONFIG, List.of());
        Synonym strongest = found.getFirst();
        String value = strongest.value();
        if (value != null && strongest.source() != ownSource)
            value = ConfigSynonyms.inTopicUnit(strongest.name(), value);
        return new EffectiveSetting(key, value, strongest.source(), found);
    }

    private static boolean nobodySet(List<Synonym> found) {
        return found.stream().allMatch(one -> one.source() == ConfigSource.DEFAULT_CONFIG);
    }

    private boolean wantsTwoInSync(ConfigKey key, ConfigResource resource) {
        if (resource.type() != ConfigResource.Type.TOPIC) return false;
        if (!key.name().equals(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG)) return false;
        return image.topic(resource.name())
                .filter(topic -> topic.replicationFactor() >= REPLICAS_FOR_TWO_IN_SYNC)
                .isPresent();
    }

    private EffectiveSetting nodeSetting(ConfigKey key) {
        List<Synonym> found = new ArrayList<>();
        collectFromNode(found, key.synonyms());
        // A synonym with higher precedence does not change this setting's own value, such as
        // `log.retention.hours`.
        while (!found.isEmpty() && !found.getFirst().name().equals(key.name())) found.removeFirst();
        if (found.isEmpty())
            return new EffectiveSetting(key, shown(key, key.defaultValue()), ConfigSource.DEFAULT_CONFIG, List.of());
        Synonym strongest = found.getFirst();
        return new EffectiveSetting(key, strongest.value(), strongest.source(), found);
    }

    /// The setting for `listener.name.NAME.[MECHANISM.]BASE`, which has the type and the secrecy of BASE; empty for
    /// other names.
    private Optional<EffectiveSetting> listenerSetting(String name) {
        Matcher parts = OF_LISTENER.matcher(name);
        if (!parts.matches()) return Optional.empty();
        return catalog.find(ConfigResource.Type.BROKER, parts.group(1) + parts.group(2))
                .or(() -> catalog.find(ConfigResource.Type.BROKER, parts.group(2)))
                .map(base -> {
                    List<String> names = List.of(name, base.name());
                    ConfigKey key = new ConfigKey(
                            name,
                            base.type(),
                            null,
                            base.documentation(),
                            names,
                            true,
                            base.sensitive(),
                            base.honoured());
                    List<Synonym> found = new ArrayList<>();
                    collectFromNode(found, names);
                    found.replaceAll(one -> new Synonym(one.name(), shown(key, one.value()), one.source()));
                    while (!found.getFirst().name().equals(name)) found.removeFirst();
                    return new EffectiveSetting(
                            key, found.getFirst().value(), found.getFirst().source(), found);
                });
    }

    private void collectFromNode(List<Synonym> found, List<String> names) {
        collect(found, names, dynamicNode, ConfigSource.DYNAMIC_BROKER_CONFIG);
        collect(found, names, dynamicAllNodes, ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
        collect(found, names, staticNode, ConfigSource.STATIC_BROKER_CONFIG);
        for (String name : names) {
            ConfigKey key = catalog.find(ConfigResource.Type.BROKER, name).orElse(null);
            if (key != null && key.defaultValue() != null)
                found.add(new Synonym(name, shown(key, key.defaultValue()), ConfigSource.DEFAULT_CONFIG));
        }
    }

    private void collect(List<Synonym> found, List<String> names, Map<String, String> layer, ConfigSource source) {
        for (String name : names) {
            String value = layer.get(name);
            if (value != null) found.add(new Synonym(name, isSensitive(name) ? null : value, source));
        }
    }

    private boolean isSensitive(String nodeSetting) {
        return catalog.find(ConfigResource.Type.BROKER, nodeSetting)
                .map(ConfigKey::sensitive)
                .orElse(false);
    }

    private static @Nullable String shown(ConfigKey key, @Nullable String value) {
        return key.sensitive() ? null : value;
    }

    private static ConfigSource ownSource(ConfigResource resource) {
        return switch (resource.type()) {
            case TOPIC -> ConfigSource.TOPIC_CONFIG;
            case GROUP -> ConfigSource.GROUP_CONFIG;
            case CLIENT_METRICS -> ConfigSource.CLIENT_METRICS_CONFIG;
            case BROKER, BROKER_LOGGER, UNKNOWN ->
                throw new IllegalArgumentException("nothing is inherited by " + resource);
        };
    }
}
