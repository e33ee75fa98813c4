package io.chronik.metadata.controller.links;

import static org.apache.kafka.common.config.ConfigResource.Type.TOPIC;
import static org.apache.kafka.common.config.TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;

import io.chronik.base.SchemaBinding;
import io.chronik.metadata.config.ApplyOwner;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.TieringConfig;
import io.chronik.metadata.controller.configs.ConfigValueCheck;
import io.chronik.metadata.controller.links.SourceTopic.Config;
import io.chronik.metadata.controller.links.SourceTopic.Origin;
import io.chronik.metadata.link.MirrorRules;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Translates the effective configs of a source topic into the configs of its mirror. A value that the source takes
/// from its brokers or defaults becomes the mirror's own if this cluster's default differs. Otherwise a shorter
/// default retention here would delete the records after the promotion.
public final class MirrorConfigs {
    public static final String UNREADABLE = "The topic's configs are not copied, because the link's user lacks the"
            + " permission DescribeConfigs on it. A new mirror keeps its records for ever instead.";

    private static final Map<String, String> KEEP_EVERYTHING =
            Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1");

    private final ConfigCatalog catalog;
    private final EffectiveConfig local;
    private final Map<String, String> localDefaults = new HashMap<>();

    public MirrorConfigs(ConfigCatalog catalog, EffectiveConfig local) {
        this.catalog = catalog;
        this.local = local;
    }

    /// The mirror's own values of the configs that [follow][MirrorRules#isFollowed] the source. If it is unknown how
    /// long the source keeps records, the mirror keeps them for ever.
    public SortedMap<String, String> followed(SourceTopic topic) {
        SortedMap<String, String> configs = new TreeMap<>();
        boolean isRetentionKnown = !topic.configs().isEmpty();
        for (Config config : topic.configs()) {
            if (isBinding(config)
                    && config.origin() == Origin.TOPIC
                    && whyNotCopied(config).isEmpty()) configs.put(config.name(), config.value());
            if (!MirrorRules.isFollowed(config.name())) continue;
            if (whyNotCopied(config).isPresent()) isRetentionKnown &= !KEEP_EVERYTHING.containsKey(config.name());
            else if (config.origin() == Origin.TOPIC || !config.value().equals(localDefault(config.name())))
                configs.put(config.name(), config.value());
        }
        if (!isRetentionKnown) configs.putAll(KEEP_EVERYTHING);
        return configs;
    }

    /// Whether the config says what the schema ids in the records mean. The source decides that, if it has the setting.
    static boolean isBinding(Config config) {
        return SchemaBinding.SETTINGS.contains(config.name());
    }

    /// The configs of a new mirror: the followed ones, and once, those that the topic sets of the others.
    public SortedMap<String, String> initial(SourceTopic topic, int replicationFactor) {
        SortedMap<String, String> configs = followed(topic);
        for (Config config : topic.configs()) {
            if (MirrorRules.isFollowed(config.name()) || whyNotCopied(config).isPresent()) continue;
            if (config.name().equals(ApplyOwner.SETTING)) continue;
            if (config.name().equals(MIN_IN_SYNC_REPLICAS_CONFIG)) {
                int wanted = Integer.parseInt(config.value().strip());
                if (wanted > 1 || config.origin() == Origin.TOPIC)
                    configs.put(config.name(), Integer.toString(minIsr(wanted, topic, replicationFactor)));
            } else if (config.origin() == Origin.TOPIC) {
                configs.put(config.name(), config.value());
            }
        }
        return configs;
    }

    /// With fewer replicas, the mirror must stay writable with a replica down if the source does.
    private static int minIsr(int wanted, SourceTopic topic, int replicationFactor) {
        int spare = wanted < topic.replicationFactor() ? 1 : 0;
        return Math.clamp(replicationFactor - spare, 1, wanted);
    }

    /// What someone has set at the source and the mirror does not get: the reason, by `name=value`.
    public SortedMap<String, String> dropped(SourceTopic topic) {
        SortedMap<String, String> dropped = new TreeMap<>();
        for (Config config : topic.configs()) {
            String usual = catalog.find(TOPIC, config.name())
                    .map(ConfigKey::defaultValue)
                    .orElse("");
            if (config.origin() == Origin.DEFAULT || config.value().equals(usual)) continue;
            whyNotCopied(config).ifPresent(reason -> dropped.put(config.name() + "=" + config.value(), reason));
        }
        return dropped;
    }

    private Optional<String> whyNotCopied(Config config) {
        String name = config.name();
        ConfigKey key = catalog.find(TOPIC, name).orElse(null);
        if (key == null) return Optional.of("Chronik does not have this setting");
        if (!key.honoured()) return Optional.of("it has no effect in Chronik");
        if (TieringConfig.TOPIC_SETTINGS.contains(name))
            return Optional.of("a mirror keeps all its records on the local disks; set it after the promotion");
        if (name.equals(TieringConfig.ICEBERG_ENABLE))
            return Optional.of("it would start a second table; set it here if you want one");
        if (name.endsWith(".throttled.replicas")) return Optional.of("it refers to the source's brokers");
        if (name.startsWith("chronik.") && name.contains(".schema.") && !isBinding(config))
            return Optional.of("it needs the source's schemas; import them, then set it here");
        return ConfigValueCheck.problem(catalog, TOPIC, name, config.value());
    }

    private String localDefault(String name) {
        return localDefaults.computeIfAbsent(name, _ -> local.valueIf(TOPIC, Map.of(), name));
    }
}
