package io.chronik.queues;

import io.chronik.admin.redrive.DeadLetter;
import io.chronik.metadata.ClusterImage;
import io.chronik.queues.deadletter.Destination;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/// The groups and topics whose settings need work from a node even while no consumer runs. Immutable.
///
/// @param derivedFrom the configs of an image
/// @param dueHeaders the name of the due time's header, for each group with delays
record QueueUses(
        Object derivedFrom,
        Map<String, String> dueHeaders,
        Set<String> deadLetterGroups,
        Set<String> deadLetterTopics) {
    static final QueueUses NONE = new QueueUses(new Object(), Map.of(), Set.of(), Set.of());

    /// This object, unless the configs have changed.
    @SuppressWarnings("ReferenceEquality") // Images share the configs that have not changed.
    QueueUses in(ClusterImage image) {
        if (derivedFrom == image.configs()) return this;
        QueueUses found = new QueueUses(image.configs(), new HashMap<>(), new HashSet<>(), new HashSet<>());
        image.configs().forEach(found::add);
        return found;
    }

    boolean isEmpty() {
        return dueHeaders.isEmpty() && deadLetterGroups.isEmpty() && deadLetterTopics.isEmpty();
    }

    private void add(ConfigResource resource, Map<String, String> own) {
        String name = resource.name();
        if (resource.type() == ConfigResource.Type.TOPIC && isTrue(own.get(Destination.ENABLE)))
            deadLetterTopics.add(name);
        if (resource.type() != ConfigResource.Type.GROUP) return;
        if (!own.getOrDefault(DeadLetter.TOPIC_SETTING, "").isBlank()) deadLetterGroups.add(name);
        if (isTrue(own.get("chronik.share.delay.enable")))
            dueHeaders.put(
                    name,
                    own.getOrDefault("chronik.share.delay.header", "chronik.due")
                            .strip());
    }

    private static boolean isTrue(@Nullable String value) {
        return value != null && Boolean.parseBoolean(value.strip());
    }
}
