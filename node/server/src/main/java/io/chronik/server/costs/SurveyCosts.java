package io.chronik.server.costs;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.metadata.ClusterImage;
import io.chronik.protocol.cost.Cost;
import io.chronik.protocol.cost.Costs;
import io.chronik.server.feature.CostSource.TopicUser;
import io.chronik.server.trash.UndoOutlook;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.ResourceType;

/// Turns the nodes' responses to a [Survey] into the costs that one client may know. What could not be counted, or must
/// not be shown, is still reported as a possible loss. Pure.
final class SurveyCosts {
    private record Key(int question, String topic) {}

    /// Both counts are [Cost#UNCOUNTED] unless every partition was counted, for a client that may know it.
    private record Count(long affected, long all) {
        static final Count UNKNOWN = new Count(Cost.UNCOUNTED, Cost.UNCOUNTED);

        String text() {
            return equals(UNKNOWN) ? "its records" : Cost.records(affected);
        }
    }

    private final ClusterImage image;
    private final Set<String> namedTopics;
    private final UndoOutlook undo;
    private final ClientPermissions permissions;
    private final Map<Key, List<Survey.Tally>> tallies = new HashMap<>();
    private final Map<String, List<TopicUser>> users;

    /// @param namedTopics those that the request names; the client may not know of the others
    SurveyCosts(
            ClusterImage image,
            Set<String> namedTopics,
            Collection<Survey.Response> responses,
            UndoOutlook undo,
            ClientPermissions permissions) {
        this.image = image;
        this.namedTopics = namedTopics;
        this.undo = undo;
        this.permissions = permissions;
        for (Survey.Response response : responses)
            for (Survey.Tally tally : response.tallies())
                tallies.computeIfAbsent(new Key(tally.question(), tally.topic()), _ -> new ArrayList<>())
                        .add(tally);
        this.users = responses.stream()
                .flatMap(response -> response.users().stream())
                .collect(Collectors.groupingBy(TopicUser::topic));
    }

    List<Cost> costs(List<Question> questions) {
        List<Cost> costs = new ArrayList<>();
        for (int index = 0; index < questions.size(); index++) {
            Question question = questions.get(index);
            for (String topic : question.topics()) {
                Count count = count(new Key(index, topic));
                boolean isFree = question instanceof Question.Lost ? count.all == 0 : count.affected == 0;
                if (isFree && !(question instanceof Question.Deleted)) continue;
                boolean isVisible = mayDescribe(ResourceType.TOPIC, topic);
                if (!isVisible && !namedTopics.contains(topic)) costs.add(ofHiddenTopics(question));
                else costs.add(cost(question, topic, isVisible ? count : Count.UNKNOWN));
                if (question instanceof Question.Deleted deleted && deleted.purges())
                    ofNamesakes(topic).ifPresent(costs::add);
                if (isVisible) ofUsers(question, topic).ifPresent(costs::add);
            }
        }
        return costs;
    }

    /// Around an election, two nodes can count one partition.
    private Count count(Key key) {
        Set<Integer> counted = new HashSet<>();
        long affected = 0;
        long all = 0;
        for (Survey.Tally tally : tallies.getOrDefault(key, List.of())) {
            counted.addAll(tally.partitions());
            affected += tally.affected();
            all += tally.all();
        }
        int partitions =
                image.topic(key.topic).map(topic -> topic.partitions().size()).orElse(0);
        return counted.size() < partitions ? Count.UNKNOWN : new Count(affected, all);
    }

    private Cost cost(Question question, String topic, Count count) {
        return switch (question) {
            case Question.Lost lost -> lost.loss().cost(topic, count.affected, count.all);
            case Question.Repartitioned _ -> Cost.ofMorePartitions(topic, count.affected);
            case Question.Trimmed _ ->
                new Cost(Cost.Kind.DATA_LOSS, topic, count.affected, "loses " + count.text() + " for good");
            case Question.Released released ->
                new Cost(
                        Cost.Kind.DATA_LOSS,
                        topic,
                        count.affected,
                        released.cause() + ", so retention can delete " + (count.equals(Count.UNKNOWN) ? "" : "up to ")
                                + count.text());
            case Question.Deleted deleted -> {
                Optional<String> reason = deleted.purges()
                        ? Optional.of("")
                        : undo.whyNotKept(topic).map(why -> ", because " + why);
                yield reason.map(why -> new Cost(
                                Cost.Kind.NO_UNDO,
                                topic,
                                count.affected,
                                "is deleted for good with " + count.text() + why))
                        .orElse(new Cost(
                                Cost.Kind.TRASH, topic, count.affected, "goes to the trash with " + count.text()));
            }
        };
    }

    private Optional<Cost> ofNamesakes(String topic) {
        long count = image.trash().oldestFirst().stream()
                .filter(trashed -> trashed.name().equals(topic))
                .count();
        if (count == 0) return Optional.empty();
        return Optional.of(new Cost(
                Cost.Kind.NO_UNDO,
                topic,
                "the trash also loses " + count + (count == 1 ? " deleted topic" : " deleted topics")
                        + " of this name, with all records"));
    }

    private static Cost ofHiddenTopics(Question question) {
        String records = "records in topics that you may not describe";
        return question instanceof Question.Released released && released.type() == ConfigResource.Type.GROUP
                ? new Cost(
                        Cost.Kind.DATA_LOSS,
                        Cost.OF_GROUP + released.name(),
                        released.cause() + ", so retention can delete " + records)
                : new Cost(Cost.Kind.DATA_LOSS, "", "the change can delete " + records);
    }

    /// New settings or partitions are routine for a topic's readers, but not for an application's state.
    private Optional<Cost> ofUsers(Question question, String topic) {
        boolean isDeleted = question instanceof Question.Deleted;
        List<TopicUser> concerned = users.getOrDefault(topic, List.of()).stream()
                .filter(user -> isDeleted || question instanceof Question.Trimmed || user.isState())
                .toList();
        if (concerned.isEmpty()) return Optional.empty();
        List<String> uses = concerned.stream()
                .map(user -> nameOf(user) + " " + user.use())
                .distinct()
                .sorted()
                .toList();
        boolean losesState = isDeleted && concerned.stream().anyMatch(TopicUser::isState);
        return Optional.of(new Cost(
                losesState ? Cost.Kind.STATE_LOSS : Cost.Kind.WARNING, topic, "is in use: " + Costs.some(uses, "; ")));
    }

    private String nameOf(TopicUser user) {
        if (mayDescribe(user.type(), user.name())) return user.user();
        return user.type() == ResourceType.GROUP ? "a group" : "a client";
    }

    private boolean mayDescribe(ResourceType type, String name) {
        return permissions.isAllowed(Permission.of(type, AclOperation.DESCRIBE).on(name));
    }
}
