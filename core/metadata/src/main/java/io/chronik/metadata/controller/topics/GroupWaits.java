package io.chronik.metadata.controller.topics;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.share.AwaitedGroups;
import io.chronik.metadata.share.DelaySettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/// Sets and reads the [AwaitedGroups] of topics. Pure.
public final class GroupWaits {
    private GroupWaits() {}

    /// Empty unless the topic waits for its groups, or lately did. A mirror waits until it is an ordinary topic.
    public static Optional<AwaitedGroups> current(ClusterImage image, Uuid topicId, long nowMs) {
        return image.links().linkOf(topicId).isPresent()
                ? Optional.of(new AwaitedGroups(nowMs, dueHeaders(image, topicId)))
                : Optional.ofNullable(image.awaitedGroups().get(topicId)).filter(mark -> !mark.isOver(nowMs));
    }

    /// Starts the wait anew, with `moreHeaders` added. It must precede the command that lets retention apply.
    public static List<Command> begin(ClusterImage image, Uuid topicId, Collection<String> moreHeaders, long nowMs) {
        List<String> headers = new ArrayList<>(dueHeaders(image, topicId));
        headers.addAll(moreHeaders);
        return canMark(image)
                ? List.of(new Command.AwaitGroups(topicId, new AwaitedGroups(nowMs, headers)))
                : List.of();
    }

    /// The commands for a mirror that becomes an ordinary topic. Its source may have groups that the link could not
    /// describe.
    public static List<Command> beginAfterMirroring(ClusterImage image, Uuid topicId, long nowMs) {
        return begin(image, topicId, List.of(DelaySettings.DEFAULT_HEADER), nowMs);
    }

    /// The mark for a topic of `backup` that is restored into `image`.
    public static Optional<AwaitedGroups> ofRestored(
            ClusterImage image, ClusterImage backup, Uuid topicId, long nowMs) {
        if (!canMark(image)) return Optional.empty();
        List<String> headers = new ArrayList<>(dueHeaders(backup, topicId));
        if (backup.links().linkOf(topicId).isPresent()) headers.add(DelaySettings.DEFAULT_HEADER);
        backup.configs().forEach((resource, configs) -> {
            if (resource.type() == ConfigResource.Type.GROUP)
                DelaySettings.dueHeader(configs).ifPresent(headers::add);
        });
        return Optional.of(new AwaitedGroups(nowMs, headers));
    }

    /// The due headers of the topic's mark, also if its wait is over.
    public static List<String> dueHeaders(ClusterImage image, Uuid topicId) {
        AwaitedGroups mark = image.awaitedGroups().get(topicId);
        return mark == null ? List.of() : mark.dueHeaders();
    }

    private static boolean canMark(ClusterImage image) {
        return MetadataVersions.finalized(image) >= MetadataVersions.AWAITED_GROUPS;
    }
}
