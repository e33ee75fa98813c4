package io.chronik.groups.coordinator;

import io.chronik.coordinators.BatchBuffers;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.jspecify.annotations.Nullable;

/// The node's static group settings, overlaid with those that can be changed dynamically. Kafka's coordinator reads
/// these each time that it needs one. Any thread.
final class ChangingConfig extends AbstractConfig {
    private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();
    private static final String ASSIGNMENT_INTERVAL =
            GroupCoordinatorConfig.CONSUMER_GROUP_ASSIGNMENT_INTERVAL_MS_CONFIG;
    private static final String SHARE_INTERVAL = GroupCoordinatorConfig.SHARE_GROUP_ASSIGNMENT_INTERVAL_MS_CONFIG;
    private static final String STREAMS_INTERVAL = GroupCoordinatorConfig.STREAMS_GROUP_ASSIGNMENT_INTERVAL_MS_CONFIG;
    private static final String CACHED_BUFFER = GroupCoordinatorConfig.CACHED_BUFFER_MAX_BYTES_CONFIG;
    private static final List<String> CHANGING =
            List.of(ASSIGNMENT_INTERVAL, CACHED_BUFFER, SHARE_INTERVAL, STREAMS_INTERVAL);

    /// While true, a share group is assigned without waiting for the node's assignment interval.
    static final ScopedValue<Boolean> URGENT_SHARE_ASSIGNMENT = ScopedValue.newInstance();

    private final Map<String, String> started;
    private volatile Map<String, Integer> changed = Map.of();

    ChangingConfig(ConfigDef keys, Map<String, String> started) {
        super(keys, started, false);
        this.started = started;
    }

    /// The constructor above asks too, before there is anything to change.
    @Override
    @SuppressWarnings("NullAway")
    protected @Nullable Object get(String key) {
        if (key.equals(SHARE_INTERVAL) && URGENT_SHARE_ASSIGNMENT.orElse(false)) return 0;
        Integer value = changed == null ? null : changed.get(key);
        return value == null ? super.get(key) : value;
    }

    void follow(int nodeId, ClusterImage image) {
        EffectiveConfig effective = new EffectiveConfig(CATALOG, image, nodeId, started);
        Map<String, Integer> next = new HashMap<>();
        for (String key : CHANGING) {
            effective.nodeValue(key).ifPresent(value -> next.put(key, Integer.valueOf(value.strip())));
        }
        // The bounds may have changed with a restart, after the value was taken.
        clamp(
                next,
                ASSIGNMENT_INTERVAL,
                GroupCoordinatorConfig.CONSUMER_GROUP_MIN_ASSIGNMENT_INTERVAL_MS_CONFIG,
                GroupCoordinatorConfig.CONSUMER_GROUP_MAX_ASSIGNMENT_INTERVAL_MS_CONFIG);
        clamp(
                next,
                STREAMS_INTERVAL,
                GroupCoordinatorConfig.STREAMS_GROUP_MIN_ASSIGNMENT_INTERVAL_MS_CONFIG,
                GroupCoordinatorConfig.STREAMS_GROUP_MAX_ASSIGNMENT_INTERVAL_MS_CONFIG);
        next.computeIfPresent(
                CACHED_BUFFER,
                (_, bytes) -> bytes == GroupCoordinatorConfig.CACHED_BUFFER_MAX_BYTES_DEFAULT
                        ? BatchBuffers.maxCachedBytes(bytes)
                        : bytes);
        clamp(
                next,
                SHARE_INTERVAL,
                GroupCoordinatorConfig.SHARE_GROUP_MIN_ASSIGNMENT_INTERVAL_MS_CONFIG,
                GroupCoordinatorConfig.SHARE_GROUP_MAX_ASSIGNMENT_INTERVAL_MS_CONFIG);
        changed = Map.copyOf(next);
    }

    private void clamp(Map<String, Integer> values, String key, String minKey, String maxKey) {
        values.computeIfPresent(key, (_, value) -> Math.clamp(value, getInt(minKey), getInt(maxKey)));
    }
}
