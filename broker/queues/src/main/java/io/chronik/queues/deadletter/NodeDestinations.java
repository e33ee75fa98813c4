package io.chronik.queues.deadletter;

import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.protocol.deadletter.DeadLetter;
import io.chronik.server.api.configs.DeadLetterOwner;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/// Finds destinations in a node's current metadata. It rejects those to which the group's [DeadLetterOwner] could
/// not have copied the records. Thread-safe.
///
/// @param settings the node's static configuration
public record NodeDestinations(
        Supplier<ClusterImage> images,
        int nodeId,
        Map<String, String> settings,
        Function<Caller, ClientPermissions> permissions)
        implements Destination.Source {
    private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();

    @Override
    public Destination of(String groupId, TopicIdPartition source) {
        ClusterImage image = images.get();
        Destination found =
                Destination.of(image, new EffectiveConfig(CATALOG, image, nodeId, settings), groupId, source);
        ClientPermissions owner =
                DeadLetterOwner.of(image, groupId).map(permissions).orElse(null);
        if (owner == null || !(found instanceof Destination.Ready ready)) return found;
        String topic = ready.partition().topic();
        if (DeadLetterOwner.isRevoked(owner.principal()))
            return new Destination.Unusable("the dead-letter topic " + topic + " is forbidden: it was set by "
                    + owner.principal().getName() + ", who was then revoked. Set " + DeadLetter.TOPIC_SETTING
                    + " again");
        if (!may(owner, AclOperation.WRITE, topic)) return forbidden(owner, topic, "WRITE on it");
        if (ready.copiesRecords() && !may(owner, AclOperation.READ, source.topic()))
            return forbidden(owner, topic, "READ on " + source.topic());
        return ready;
    }

    private static boolean may(ClientPermissions owner, AclOperation operation, String topic) {
        return owner.isAllowed(Permission.of(ResourceType.TOPIC, operation).on(topic));
    }

    private static Destination forbidden(ClientPermissions owner, String topic, String missing) {
        return new Destination.Unusable("the dead-letter topic " + topic + " is forbidden: it was set by "
                + owner.principal() + ", who is not authorized for " + missing + ". Add that ACL, or set "
                + DeadLetter.TOPIC_SETTING + " again as a user who has it");
    }
}
