package io.chronik.queues.retention;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.share.DelaySettings;
import io.chronik.protocol.deadletter.DeadLetter;
import io.chronik.queues.deadletter.Destination;
import io.chronik.server.feature.CostSource.TopicUser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/// The groups and topics whose settings need work from a node even while no consumer runs. Immutable.
///
/// @param derivedFrom the configs of an image
/// @param groups the share groups that can make a job wait, by name
public record QueueUses(Object derivedFrom, List<Group> groups, Set<String> deadLetterTopics) {
    public static final QueueUses NONE = new QueueUses(new Object(), List.of(), Set.of());

    /// @param dueHeader the name of the due time's header; empty without delays
    /// @param deadLetterTopic empty if it has none
    /// @param copiesRecords false if a redrive may have to read originals, because copies are or may have been off
    public record Group(String id, String dueHeader, String deadLetterTopic, boolean copiesRecords) {
        /// Empty if the group's own settings make no job wait.
        static Optional<Group> of(String id, Map<String, String> own) {
            Group group = new Group(
                    id,
                    DelaySettings.dueHeader(own).orElse(""),
                    own.getOrDefault(DeadLetter.TOPIC_SETTING, "").strip(),
                    !own.containsKey("errors.deadletterqueue.copy.record.enable"));
            // Also a group that has switched one of these off: its jobs may still wait.
            boolean mayWait = !group.deadLetterTopic.isEmpty()
                    || own.keySet().stream().anyMatch(name -> name.startsWith("chronik.share."));
            return mayWait ? Optional.of(group) : Optional.empty();
        }
    }

    /// This object, unless the configs have changed.
    @SuppressWarnings("ReferenceEquality") // Images share the configs that have not changed.
    public QueueUses in(ClusterImage image) {
        if (derivedFrom == image.configs()) return this;
        QueueUses found = new QueueUses(image.configs(), new ArrayList<>(), new HashSet<>());
        image.configs().forEach(found::add);
        found.groups.sort(Comparator.comparing(Group::id));
        return found;
    }

    public boolean isEmpty() {
        return groups.isEmpty() && deadLetterTopics.isEmpty();
    }

    public boolean hasDeadLetters() {
        return groups.stream().anyMatch(group -> !group.deadLetterTopic.isEmpty());
    }

    public Set<String> deadLetterGroups() {
        return groups.stream()
                .filter(group -> !group.deadLetterTopic.isEmpty())
                .map(Group::id)
                .collect(Collectors.toSet());
    }

    /// The groups whose dead letters go to one of `topics`.
    public List<TopicUser> usersOf(Set<String> topics) {
        return groups.stream()
                .filter(group -> topics.contains(group.deadLetterTopic))
                .map(group -> new TopicUser(
                        group.deadLetterTopic,
                        ResourceType.GROUP,
                        group.id,
                        "group " + group.id,
                        "writes its dead letters to it",
                        false))
                .toList();
    }

    List<Group> delayGroups() {
        return groups.stream().filter(group -> !group.dueHeader.isEmpty()).toList();
    }

    private void add(ConfigResource resource, Map<String, String> own) {
        if (resource.type() == ConfigResource.Type.TOPIC && takesDeadLetters(own))
            deadLetterTopics.add(resource.name());
        if (resource.type() == ConfigResource.Type.GROUP)
            Group.of(resource.name(), own).ifPresent(groups::add);
    }

    static boolean takesDeadLetters(Map<String, String> ofTopic) {
        return isTrue(ofTopic.get(Destination.ENABLE));
    }

    private static boolean isTrue(@Nullable String value) {
        return value != null && Boolean.parseBoolean(value.strip());
    }
}
