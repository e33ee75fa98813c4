package io.chronik.groups.coordinator;

import io.chronik.coordinators.CoordinatorTime;
import io.chronik.groups.coordinator.assignment.SharingAssignor;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.InternalTopics.InternalTopic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.coordinator.group.modern.share.ShareGroupConfig;

/// The group settings of a node, under Kafka's names (`group.*`, `offsets.*`). Unlike Kafka the event threads
/// default to two and the background threads to one: they run short events, and a node has other owners to run.
public final class GroupSettings {
    /// The setting is named as text, because Kafka deprecates the constant, but not yet the setting.
    private static final String PROTOCOLS_KEY = "group.coordinator.rebalance.protocols";

    private static final Map<String, String> OUR_DEFAULTS = Map.of(
            GroupCoordinatorConfig.GROUP_COORDINATOR_NUM_THREADS_CONFIG, "2",
            GroupCoordinatorConfig.GROUP_COORDINATOR_NUM_BACKGROUND_THREADS_CONFIG, "1");

    private final ChangingConfig changing;
    private final List<String> protocols;
    private final GroupCoordinatorConfig groups;
    private final ShareGroupConfig shareGroups;
    private final InternalTopic offsetsTopic;

    private GroupSettings(ChangingConfig settings, Map<String, String> properties) {
        this.changing = settings;
        this.protocols = List.copyOf(settings.getList(PROTOCOLS_KEY));
        this.groups = new GroupCoordinatorConfig(settings);
        this.shareGroups = new ShareGroupConfig(settings);
        this.offsetsTopic = InternalTopics.define(Topic.GROUP_METADATA_TOPIC_NAME, properties);
    }

    /// Reads the keys it knows from `properties` and ignores the others. A bad value throws `ConfigException` or
    /// `IllegalArgumentException` with a sentence that names the key.
    public static GroupSettings of(Map<String, String> properties) {
        Map<String, String> all = new HashMap<>(OUR_DEFAULTS);
        all.putAll(properties);
        all.compute(
                GroupCoordinatorConfig.SHARE_GROUP_ASSIGNORS_CONFIG,
                (_, name) -> name == null || name.strip().equals(SharingAssignor.NAME)
                        ? SharingAssignor.class.getName()
                        : name);
        // Topology descriptions are stored with their group, so the coordinator must load no plugin for them.
        all.remove(GroupCoordinatorConfig.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_PLUGIN_CLASS_CONFIG);
        ConfigDef keys = Utils.mergeConfigs(List.of(GroupCoordinatorConfig.CONFIG_DEF, ShareGroupConfig.CONFIG_DEF));
        return new GroupSettings(new ChangingConfig(keys, all), all);
    }

    public InternalTopic offsetsTopic() {
        return offsetsTopic;
    }

    /// Whether KIP-848 groups are served (`group.coordinator.rebalance.protocols` names `consumer`, as by
    /// default).
    public boolean servesConsumerProtocol() {
        return protocols.contains("consumer");
    }

    /// Whether streams groups (KIP-1071) are served.
    public boolean servesStreamsProtocol() {
        return protocols.contains("streams");
    }

    /// What the cluster's metadata says of node `nodeId` counts from now on, for the few settings that may change.
    void follow(int nodeId, ClusterImage image) {
        changing.follow(nodeId, image);
    }

    GroupCoordinatorConfig groups() {
        return groups;
    }

    ShareGroupConfig shareGroups() {
        return shareGroups;
    }

    /// Like [#groups()], but offsets are kept longer while the clock of `time` is in doubt.
    GroupCoordinatorConfig groupsOn(Time time) {
        return new GroupCoordinatorConfig(changing) {
            @Override
            public long offsetsRetentionMs() {
                return super.offsetsRetentionMs() + CoordinatorTime.doubtMs(time);
            }
        };
    }
}
