package io.chronik.server.authorization;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.trash.RestoreDecision;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/// An Iceberg table is named after its topic by default, so a table's name belongs to whoever controls the topic of
/// that name. Every request that can set a topic's configs checks this.
public final class TableNames {
    public static final String SETTING = RestoreDecision.TABLE_NAME;
    public static final String RULE =
            SETTING + " needs ALTER_CONFIGS on the topic that has the table's name, or CREATE if there is none.";

    private static final Permission CONFIGURE = Permission.of(ResourceType.TOPIC, AclOperation.ALTER_CONFIGS);
    private static final Permission CREATE =
            Permission.of(ResourceType.TOPIC, AclOperation.CREATE).orOnCluster(AclOperation.CREATE);

    private TableNames() {}

    /// Whether a client that may configure `topic` may give it this config. A topic can keep the table that it has.
    public static boolean authorize(
            String topic, String config, @Nullable String value, ClusterImage image, ClientPermissions permissions) {
        if (value == null || !config.equals(SETTING)) return true;
        String table = value.strip();
        String current = image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .getOrDefault(SETTING, topic);
        return table.isEmpty()
                || table.equals(topic)
                || table.equals(current.strip())
                || (image.topic(table).isEmpty() && permissions.isAllowed(CREATE.on(table)))
                || permissions.authorize(CONFIGURE.on(table));
    }

    public static void require(
            String topic, Map<String, String> configs, ClusterImage image, ClientPermissions permissions) {
        if (!authorize(topic, SETTING, configs.get(SETTING), image, permissions))
            throw new TopicAuthorizationException(RULE);
    }
}
