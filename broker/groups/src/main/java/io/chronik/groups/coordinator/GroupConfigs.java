package io.chronik.groups.coordinator;

import io.chronik.metadata.ClusterImage;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Passes dynamic settings from the metadata to the coordinator: those of single groups (KIP-848, such as
/// `consumer.session.timeout.ms`), and the node's defaults for all others. Used by one thread.
final class GroupConfigs {
    private static final Logger LOG = LoggerFactory.getLogger(GroupConfigs.class);

    private final int nodeId;
    private final GroupSettings ofNode;
    private ClusterImage seen = ClusterImage.EMPTY;

    GroupConfigs(int nodeId, GroupSettings ofNode) {
        this.nodeId = nodeId;
        this.ofNode = ofNode;
    }

    @SuppressWarnings("ReferenceEquality") // What did not change is shared.
    void advanceTo(ClusterImage next, GroupCoordinator coordinator) {
        if (next.configs() != seen.configs()) {
            ofNode.follow(nodeId, next);
            for (ConfigResource resource : next.configsChangedSince(seen)) {
                if (isGroup(resource)) tell(coordinator, resource.name(), next.configOf(resource));
            }
        }
        seen = next;
    }

    /// The library checks settings again, perhaps by other rules than those by which they were taken. A group whose
    /// settings it refuses keeps those that it has, and the others get theirs.
    private static void tell(GroupCoordinator coordinator, String groupId, Map<String, String> settings) {
        Properties properties = new Properties();
        properties.putAll(settings);
        try {
            coordinator.updateGroupConfig(groupId, properties);
        } catch (RuntimeException e) {
            LOG.atWarn().addKeyValue("group", groupId).setCause(e).log("Rejected a group's new settings");
        }
    }

    private static boolean isGroup(ConfigResource resource) {
        return resource.type() == ConfigResource.Type.GROUP;
    }
}
