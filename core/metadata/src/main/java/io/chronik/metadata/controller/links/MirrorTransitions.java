package io.chronik.metadata.controller.links;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.controller.topics.GroupWaits;
import io.chronik.metadata.link.Cutover;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.metadata.link.MirrorState.Failed;
import io.chronik.metadata.link.MirrorState.Mirroring;
import io.chronik.metadata.link.MirrorState.Paused;
import io.chronik.metadata.link.MirrorState.Promoted;
import io.chronik.metadata.link.MirrorState.Promoting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;

/// Moves mirrors between their [states][MirrorState]. A mirror in a state that a transition does not start from is
/// left alone, so a late or repeated request changes nothing.
public final class MirrorTransitions {
    private MirrorTransitions() {}

    /// The mirrors of a link whose topics exist, sorted by name.
    public static List<Mirror> liveMirrors(ClusterImage image, String link) {
        return image.links().mirrorsOf(link).stream()
                .filter(mirror -> image.topic(mirror.topicId()).isPresent())
                .toList();
    }

    /// Keeps the first cause.
    public static List<Command> fail(ClusterImage image, Uuid topicId, String cause) {
        return move(image, topicId, state -> state instanceof Mirroring, new Failed(cause));
    }

    public static List<Command> noteEmpty(ClusterImage image, Uuid topicId, List<Integer> partitions) {
        return image.links().readOnlyMirror(topicId).stream()
                .<Command>map(mirror -> new LinkCommand.SetMirror(mirror.withEmpty(partitions)))
                .toList();
    }

    /// Makes a comparison with the source due at `endOffset`, unless one is due later.
    public static List<Command> noteGaps(ClusterImage image, Uuid topicId, int partition, long endOffset) {
        return image.links().readOnlyMirror(topicId).isPresent()
                        && endOffset > image.links().gapsEnd(topicId, partition)
                ? List.of(new LinkCommand.SetMirrorGaps(topicId, partition, endOffset))
                : List.of();
    }

    /// The comparison that was due at `endOffset` has passed. It says nothing about gaps that were noted since.
    public static List<Command> clearGaps(ClusterImage image, Uuid topicId, int partition, long endOffset) {
        return endOffset == image.links().gapsEnd(topicId, partition)
                ? List.of(new LinkCommand.SetMirrorGaps(topicId, partition, 0))
                : List.of();
    }

    public static List<Command> pause(ClusterImage image, String link, Predicate<String> topics) {
        return move(image, link, topics, state -> state instanceof Mirroring, new Paused());
    }

    /// A failed mirror is compared with its source again, and fails again if the cause remains.
    public static List<Command> resume(ClusterImage image, String link, Predicate<String> topics) {
        return move(image, link, topics, state -> state instanceof Paused || state instanceof Failed, new Mirroring());
    }

    /// Only `force` promotes a paused or failed mirror, which may differ from its source. So a cancelled promotion
    /// never resumes one. `force` also takes over a promotion that is not forced.
    public static List<Command> beginPromotion(ClusterImage image, Uuid topicId, boolean force, boolean skipsRecords) {
        Predicate<MirrorState> from = state -> switch (state) {
            case Mirroring _ -> true;
            case Paused _, Failed _ -> force;
            case Promoting(boolean forced, boolean skips) -> !forced && (force || (skipsRecords && !skips));
            case Promoted _ -> false;
        };
        return move(image, topicId, from, new Promoting(force, skipsRecords && !force));
    }

    /// Takes back a promotion that would lose something, unless it has been forced meanwhile.
    public static List<Command> cancelPromotion(ClusterImage image, Uuid topicId) {
        boolean isPaused = image.links()
                .linkOf(topicId)
                .flatMap(image.links()::link)
                .filter(link -> link.state() == Link.State.PAUSED)
                .isPresent();
        return move(image, topicId, MirrorTransitions::isUnforced, isPaused ? new Paused() : new Mirroring());
    }

    /// Ends the promotion of a mirror that differs from its source, unless it has been forced meanwhile.
    public static List<Command> failPromotion(ClusterImage image, Uuid topicId, String cause) {
        return move(image, topicId, MirrorTransitions::isUnforced, new Failed(cause));
    }

    private static boolean isUnforced(MirrorState state) {
        return state instanceof Promoting promoting && !promoting.forced();
    }

    /// From here on the topic accepts producers, and nothing makes it a mirror again.
    public static List<Command> completePromotion(
            ClusterImage image, Uuid topicId, List<Cutover> partitions, List<String> differences, long nowMs) {
        Optional<List<String>> recorded = Optional.of(differences)
                .filter(_ -> MetadataVersions.finalized(image) >= MetadataVersions.MIRROR_COMPARISON);
        MirrorState state = image.links().mirror(topicId).map(Mirror::state).orElse(null);
        if (!(state instanceof Promoting(boolean forced, boolean _))) return new ArrayList<>();
        List<Command> commands = new ArrayList<>(GroupWaits.beginAfterMirroring(image, topicId, nowMs));
        commands.addAll(move(image, topicId, _ -> true, new Promoted(nowMs, forced, partitions, recorded)));
        return commands;
    }

    private static List<Command> move(
            ClusterImage image, String link, Predicate<String> topics, Predicate<MirrorState> from, MirrorState to) {
        return liveMirrors(image, link).stream()
                .filter(mirror -> topics.test(mirror.topic()))
                .flatMap(mirror -> move(image, mirror.topicId(), from, to).stream())
                .toList();
    }

    private static List<Command> move(ClusterImage image, Uuid topicId, Predicate<MirrorState> from, MirrorState to) {
        return image.links().mirror(topicId).filter(mirror -> from.test(mirror.state())).stream()
                .<Command>map(mirror -> new LinkCommand.SetMirror(mirror.with(to)))
                .toList();
    }
}
