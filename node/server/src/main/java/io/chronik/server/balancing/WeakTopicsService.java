package io.chronik.server.balancing;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.metadata.controller.topics.TopicDefaults;
import io.chronik.protocol.balancing.WeakTopics;
import io.chronik.protocol.extension.Extension;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/// Lists the topics that are weaker than the default. The caller learns the replicas of the topics that it may
/// describe, and `min.insync.replicas` where it may describe the configs.
record WeakTopicsService(Supplier<TopicDefaults> defaults) implements ExtensionService<WeakTopics.Request, WeakTopics> {
    @Override
    public Extension<WeakTopics.Request, WeakTopics> extension() {
        return WeakTopics.EXTENSION;
    }

    @Override
    public void authorize(WeakTopics.Request request, ClientPermissions permissions) {}

    @Override
    public WeakTopics handle(WeakTopics.Request request, ClientPermissions permissions) {
        TopicDefaults now = defaults.get();
        List<WeakTopics.Topic> shown = new ArrayList<>();
        for (TopicDefaults.WeakTopic topic : now.weakTopics()) {
            if (!may(permissions, AclOperation.DESCRIBE, topic.name())) continue;
            Optional<Integer> minInSync =
                    topic.minInSync().filter(_ -> may(permissions, AclOperation.DESCRIBE_CONFIGS, topic.name()));
            if (topic.lacksReplicas() || minInSync.isPresent())
                shown.add(new WeakTopics.Topic(
                        topic.name(), topic.replicas(), topic.lacksReplicas(), minInSync, topic.isInSync()));
        }
        return new WeakTopics(now.repairedReplicas(), shown);
    }

    private static boolean may(ClientPermissions permissions, AclOperation operation, String topic) {
        return permissions.isAllowed(
                Permission.of(ResourceType.TOPIC, operation).on(topic));
    }

    @Override
    public List<AdminChange> changes(WeakTopics.Request request, short errorCode) {
        return List.of();
    }
}
