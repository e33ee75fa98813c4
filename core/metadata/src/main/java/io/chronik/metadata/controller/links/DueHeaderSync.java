package io.chronik.metadata.controller.links;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.topics.GroupWaits;
import io.chronik.metadata.link.LinkSync.Problem;
import io.chronik.metadata.link.Mirror;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Adds the due headers of a source's share groups to the marks of a link's mirrors. Pure.
public final class DueHeaderSync {
    /// The length of all names in one mark. The source's users choose them, and each costs memory and a search of the
    /// log.
    private static final int MAX_CHARS = 1_000;

    private DueHeaderSync() {}

    public static Decision<List<Problem>> follow(ClusterImage image, String link, Set<String> headers, long nowMs) {
        List<Command> commands = new ArrayList<>();
        List<Problem> problems = new ArrayList<>();
        for (Mirror mirror : MirrorTransitions.liveMirrors(image, link)) {
            Set<String> all = new HashSet<>(GroupWaits.dueHeaders(image, mirror.topicId()));
            if (!mirror.isReadOnly() || !all.addAll(headers)) continue;
            if (all.stream().mapToInt(String::length).sum() <= MAX_CHARS) {
                commands.addAll(GroupWaits.begin(image, mirror.topicId(), headers, nowMs));
            } else {
                problems.add(
                        new Problem(
                                mirror.topic(),
                                "The names of the source's due headers exceed " + MAX_CHARS
                                        + " characters. Configure its share groups here before you promote, or retention may delete delayed jobs."));
            }
        }
        return new Decision<>(commands, problems);
    }
}
