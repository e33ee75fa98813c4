package io.chronik.queues.deadletter;

import io.chronik.base.SchemaBinding;
import io.chronik.host.config.TopicSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.ListValue;
import io.chronik.metadata.controller.configs.SchemaValidationCheck;
import io.chronik.protocol.deadletter.DeadLetter;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;

/// Where the dead letters of a share partition go, according to the cluster's metadata.
public sealed interface Destination {
    /// The topic setting that allows dead letters.
    String ENABLE = "errors.deadletterqueue.group.enable";

    /// The topic does not exist, and the node may create it.
    ///
    /// @param configs what it needs to take the source topic's records, and to decode them
    record ToCreate(String topic, Map<String, String> configs) implements Destination {}

    /// @param reason what is wrong, and how to fix it
    record Unusable(String reason) implements Destination {}

    /// @param copiesRecords whether dead letters get the key, value, headers and timestamp of the original
    /// @param otherContext the source's schema context, if the ids in the copies are looked up in another
    record Ready(
            TopicIdPartition partition,
            boolean copiesRecords,
            int maxBatchBytes,
            boolean isCompacted,
            Optional<String> otherContext)
            implements Destination {}

    /// `configs` are those of `image`. Settings that an earlier release stored without checking may be invalid.
    static Destination of(ClusterImage image, EffectiveConfig configs, String groupId, TopicIdPartition source) {
        Map<String, String> group = image.configOf(new ConfigResource(ConfigResource.Type.GROUP, groupId));
        String name = group.getOrDefault(DeadLetter.TOPIC_SETTING, "").strip();
        if (name.isEmpty()) return new Unusable("the group has no dead-letter topic. Set " + DeadLetter.TOPIC_SETTING);
        String another = "Set " + DeadLetter.TOPIC_SETTING + " to another topic";
        if (name.startsWith("__") || !Topic.isValid(name))
            return new Unusable("the dead-letter topic has an invalid or internal name. " + another);
        if (name.equals(source.topic())) return unusable(name, "is the topic that the records come from. " + another);
        String prefix = configs.nodeValue("errors.deadletterqueue.topic.name.prefix")
                .orElse("")
                .strip();
        if (!name.startsWith(prefix)) {
            return unusable(
                    name,
                    "does not start with '" + prefix + "'. " + another
                            + ", or change errors.deadletterqueue.topic.name.prefix for the cluster");
        }
        TopicImage topic = image.topic(name).orElse(null);
        if (topic == null) {
            return isTrue(configs.nodeValue("errors.deadletterqueue.auto.create.topics.enable")
                            .orElse(""))
                    ? toCreate(image, configs, name, source.topic())
                    : unusable(name, "does not exist. Run: chronik topic create " + name + " -c " + ENABLE + "=true");
        }
        if (!isTrue(configs.topicValue(name, ENABLE).orElse("")))
            return unusable(name, "does not accept dead letters. " + alter(name, ENABLE + "=true"));
        if (image.links().readOnlyMirror(topic.id()).isPresent())
            return unusable(name, "is a read-only mirror. " + another + ", or run chronik link promote");
        boolean copies = isTrue(group.getOrDefault("errors.deadletterqueue.copy.record.enable", "true"));
        return new Ready(
                new TopicIdPartition(
                        topic.id(), source.partition() % topic.partitions().size(), name),
                copies,
                maxBatchBytes(configs, name, source.topic()),
                ListValue.elements(configs.topicValue(name, "cleanup.policy").orElseThrow())
                        .contains("compact"),
                Optional.of(contextOf(image, source.topic()))
                        .filter(context -> copies && !context.equals(contextOf(image, name))));
    }

    private static ToCreate toCreate(ClusterImage image, EffectiveConfig configs, String topic, String source) {
        Map<String, String> settings = new TreeMap<>(ownConfigs(image, source));
        Optional<String> base = SchemaBinding.baseNameAfterRename(source, topic, settings);
        settings.keySet().retainAll(SchemaBinding.SETTINGS);
        if (image.topic(InternalTopics.SCHEMAS).isPresent() && SchemaValidationCheck.allowsBaseName(image)) {
            base.ifPresent(names -> settings.put(SchemaBinding.BASE_NAME, names));
            // A restore before metadata version 10 has not listed its context.
            image.topic(source)
                    .filter(found -> image.tiers().restores().topics().containsKey(found.id()))
                    .map(found -> SchemaBinding.restoredContexts(
                            settings, image.trash().allIds(found.id())))
                    .ifPresent(all -> settings.putIfAbsent(SchemaBinding.RESTORED_CONTEXTS, String.join(",", all)));
        }
        int sourceBytes = maxMessageBytes(configs, source);
        if (sourceBytes > maxMessageBytes(configs, topic))
            settings.put("max.message.bytes", Integer.toString(sourceBytes));
        return new ToCreate(topic, settings);
    }

    private static String contextOf(ClusterImage image, String topic) {
        return SchemaBinding.ofValues(topic, ownConfigs(image, topic)).context();
    }

    private static Map<String, String> ownConfigs(ClusterImage image, String topic) {
        return image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic));
    }

    /// A limit below the source topic's is meant as it is.
    private static int maxBatchBytes(EffectiveConfig configs, String topic, String source) {
        int maxBytes = maxMessageBytes(configs, topic);
        return maxBytes < maxMessageBytes(configs, source) ? maxBytes : TopicSettings.withRoomForDeadLetter(maxBytes);
    }

    private static int maxMessageBytes(EffectiveConfig configs, String topic) {
        return Integer.parseInt(
                configs.topicValue(topic, "max.message.bytes").orElseThrow().strip());
    }

    /// The sentence that tells an operator how to change a topic's setting.
    static String alter(String topic, String setting) {
        return "Run: chronik topic alter " + topic + " -c " + setting;
    }

    private static Unusable unusable(String topic, String problem) {
        return new Unusable("the dead-letter topic " + topic + " " + problem);
    }

    private static boolean isTrue(String value) {
        return Boolean.parseBoolean(value.strip());
    }

    /// Decides from the current metadata. Thread-safe.
    interface Source {
        Destination of(String groupId, TopicIdPartition source);
    }
}
