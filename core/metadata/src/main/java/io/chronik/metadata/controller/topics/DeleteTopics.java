package io.chronik.metadata.controller.topics;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.configs.TrashSettings;
import io.chronik.metadata.link.MirrorRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// DeleteTopics, by name (all versions) and by id (version 6). Topics move to the trash, if there is one.
public final class DeleteTopics {
    private final ClusterImage image;
    private final DeleteTopicsResponseData response = new DeleteTopicsResponseData();
    private final List<Command> commands = new ArrayList<>();
    private final Set<Uuid> deleted = new HashSet<>();

    private final PartitionMutationQuota quota;

    private final boolean usesTrash;
    private final long nowMs;

    private DeleteTopics(ClusterImage image, PartitionMutationQuota quota, boolean usesTrash, long nowMs) {
        this.usesTrash = usesTrash;
        this.nowMs = nowMs;
        this.image = image;
        this.quota = quota;
    }

    /// The deleted partitions are charged to `quota`.
    public static Decision<DeleteTopicsResponseData> decide(
            DeleteTopicsRequestData request,
            ClusterImage image,
            ControllerSettings settings,
            ConfigCatalog catalog,
            PartitionMutationQuota quota,
            long nowMs) {
        List<DeleteTopicState> topics = new ArrayList<>(request.topics());
        request.topicNames().forEach(name -> topics.add(new DeleteTopicState().setName(name)));
        DeleteTopics decision =
                new DeleteTopics(image, quota, TrashSettings.retentionMs(image, settings, catalog) > 0, nowMs);
        if (settings.topicDeletion()) {
            decision.delete(topics);
        } else {
            topics.forEach(topic -> decision.reject(topic, Errors.TOPIC_DELETION_DISABLED, null));
        }
        return new Decision<>(decision.commands, decision.response);
    }

    private void delete(List<DeleteTopicState> topics) {
        Map<Object, Integer> times = new HashMap<>();
        topics.forEach(topic -> times.merge(keyOf(topic), 1, Integer::sum));
        Set<Object> rejectedDuplicates = new HashSet<>();
        for (DeleteTopicState topic : topics) {
            if (times.getOrDefault(keyOf(topic), 0) == 1 || !isWellFormed(topic)) {
                delete(topic);
            } else if (rejectedDuplicates.add(keyOf(topic))) {
                reject(
                        topic,
                        Errors.INVALID_REQUEST,
                        topic.name() == null ? "Duplicate topic id." : "Duplicate topic name.");
            }
        }
    }

    private void delete(DeleteTopicState requested) {
        if (!isWellFormed(requested)) {
            reject(
                    requested,
                    Errors.INVALID_REQUEST,
                    requested.name() == null
                            ? "Neither topic name nor id were specified."
                            : "You may not specify both topic name and topic id.");
            return;
        }
        Optional<TopicImage> topic =
                requested.name() == null ? image.topic(requested.topicId()) : image.topic(requested.name());
        if (topic.isEmpty()) {
            reject(
                    requested,
                    requested.name() == null ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION,
                    null);
        } else if (topic.get().name().equals(InternalTopics.SCHEMAS)) {
            reject(
                    requested,
                    Errors.INVALID_REQUEST,
                    "The topic " + InternalTopics.SCHEMAS + " holds the schema registry and cannot be deleted, because"
                            + " schema ids would be reused. Delete subjects instead.");
        } else if (!deleted.add(topic.get().id())) {
            reject(
                    requested,
                    Errors.INVALID_REQUEST,
                    "The provided topic name maps to an ID that was already supplied.");
        } else if (mayDelete(requested, topic.get())) {
            commands.add(deletion(topic.get()));
            response.responses()
                    .add(new DeletableTopicResult()
                            .setName(topic.get().name())
                            .setTopicId(topic.get().id())
                            .setErrorCode(Errors.NONE.code()));
        }
    }

    /// An internal topic skips the trash. Its coordinator creates it again at once, and cannot use another name.
    private Command deletion(TopicImage topic) {
        return usesTrash && !InternalTopics.contains(topic.name())
                ? new TrashCommand.TrashTopic(topic.id(), nowMs)
                : new Command.DeleteTopic(topic.id());
    }

    private boolean mayDelete(DeleteTopicState requested, TopicImage topic) {
        if (TrashSettings.isProtected(image, topic.name())) {
            reject(
                    requested,
                    Errors.POLICY_VIOLATION,
                    "The topic " + topic.name() + " is protected against deletion. To delete it, first set "
                            + TrashSettings.PROTECTION + "=false on the topic.");
            return false;
        }
        Optional<String> mirrored = MirrorRules.deletionProblem(image.links(), topic.id());
        if (mirrored.isPresent()) {
            reject(requested, Errors.POLICY_VIOLATION, mirrored.get());
            return false;
        }
        try {
            quota.take(topic.partitions().size());
            return true;
        } catch (ThrottlingQuotaExceededException rejected) {
            reject(requested, Errors.THROTTLING_QUOTA_EXCEEDED, rejected.getMessage());
            return false;
        }
    }

    private void reject(DeleteTopicState requested, Errors error, @Nullable String message) {
        response.responses()
                .add(new DeletableTopicResult()
                        .setName(requested.name())
                        .setTopicId(requested.topicId())
                        .setErrorCode(error.code())
                        .setErrorMessage(message == null ? error.message() : message));
    }

    /// Exactly one of name and id.
    private static boolean isWellFormed(DeleteTopicState requested) {
        return (requested.name() == null) != requested.topicId().equals(Uuid.ZERO_UUID);
    }

    private static Object keyOf(DeleteTopicState requested) {
        return requested.name() == null ? requested.topicId() : requested.name();
    }
}
