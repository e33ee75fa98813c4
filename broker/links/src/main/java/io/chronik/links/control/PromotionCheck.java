package io.chronik.links.control;

import static io.chronik.links.progress.PartitionProgress.UNKNOWN;

import io.chronik.links.progress.PartitionProgress;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.links.MirrorTopics;
import io.chronik.metadata.controller.links.SourceTopic;
import io.chronik.metadata.link.Cutover;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Decides whether a mirror topic can be promoted without losing anything. Pure. Each method takes the progress of all
/// of the topic's partitions, in order, and returns why the topic cannot be promoted.
public final class PromotionCheck {
    /// Begins each problem of a link that explains why its supervisor has taken a promotion back.
    public static final String CANCELLED = "The promotion was cancelled: ";

    private PromotionCheck() {}

    /// A paused mirror does not notice that its source has been truncated and has grown to the same offset again.
    public static Optional<String> ofState(Mirror mirror) {
        return switch (mirror.state()) {
            case MirrorState.Failed(String cause) ->
                Optional.of("it has failed, so only --force promotes it: " + cause);
            case MirrorState.Paused _ ->
                Optional.of("it is paused, so it may differ from the source; resume it with chronik link resume "
                        + mirror.link() + ", or use --force");
            case MirrorState.Mirroring _, MirrorState.Promoting _, MirrorState.Promoted _ -> Optional.empty();
        };
    }

    /// A promotion that does not compare the records must wait for the leaders' own comparisons.
    public static Optional<String> ofDeletedKeys(ClusterImage image, Mirror mirror) {
        return summary(image.links().withheldPartitions(mirror.topicId()).stream()
                .map(partition -> "partition " + partition + " may have keys that the source has deleted")
                .toList());
    }

    /// Equal end offsets prove nothing until the leader has compared its last records with the source's, which it
    /// does whenever it starts to copy. `rows` must be from before copying has stopped.
    public static Optional<String> ofCopying(List<PartitionProgress> rows) {
        return summary(rows.stream()
                .filter(row -> row.state() != PartitionProgress.State.MIRRORING)
                .map(row -> "partition " + row.partition() + " has not been compared with the source yet"
                        + (row.error().isEmpty() ? "" : ": " + row.error()))
                .toList());
    }

    /// Compares the topics themselves. `source` is null if the source does not list the topic.
    public static Optional<String> ofTopic(Mirror mirror, int partitions, @Nullable SourceTopic source) {
        if (source == null) return Optional.of("the source does not have the topic, or hides it from the link's user");
        if (!source.hasId(mirror.sourceTopicId())) return Optional.of("the source's topic has been created anew");
        return source.partitions() == partitions
                ? Optional.empty()
                : Optional.of("the source has " + source.partitions() + " partitions, and the mirror " + partitions);
    }

    /// The source's topics that `link` selects, and has not mirrored. A topic that conflicts with one here was never
    /// going to be mirrored, so it is left out.
    public static List<String> notMirrored(ClusterImage image, Link link, Collection<String> sourceTopics) {
        Set<String> promoted = MirrorTopics.promotedNames(image, link.name());
        return sourceTopics.stream()
                .filter(LinkSpecs.selection(link))
                .filter(name -> image.topic(name).isEmpty() && !promoted.contains(name))
                .toList();
    }

    /// `probed` must have source end offsets that were read after the producers were to stop.
    public static Optional<String> ofPartitions(List<PartitionProgress> probed) {
        return summary(probed.stream()
                .flatMap(row -> problem(row).map(text -> "partition " + row.partition() + " " + text).stream())
                .toList());
    }

    /// Whether the source has received records between two probes.
    public static Optional<String> ofMovement(List<PartitionProgress> earlier, List<PartitionProgress> later) {
        return summary(IntStream.range(0, Math.min(earlier.size(), later.size()))
                .filter(i ->
                        hasMoved(earlier.get(i).sourceEndOffset(), later.get(i).sourceEndOffset()))
                .mapToObj(i -> "partition " + i + " is still being written at the source (its end moved from "
                        + earlier.get(i).sourceEndOffset() + " to "
                        + later.get(i).sourceEndOffset() + "); stop the producers first")
                .toList());
    }

    /// Whether the leaders have stopped copying, and have committed all that they copied.
    public static boolean isSettled(List<PartitionProgress> rows) {
        return rows.stream()
                .allMatch(row -> row.state() == PartitionProgress.State.STOPPED
                        && row.mirroredEndOffset() == row.logEndOffset());
    }

    /// @param settled a partition's progress after copying has stopped
    /// @param sourceEndOffset read after that, or -1
    public static Cutover cutover(PartitionProgress settled, long sourceEndOffset) {
        return new Cutover(
                settled.mirroredEndOffset(), sourceEndOffset, settled.lagRecords(), settled.openTransactions());
    }

    private static Optional<String> problem(PartitionProgress row) {
        if (row.state() == PartitionProgress.State.UNAVAILABLE || row.sourceEndOffset() == UNKNOWN)
            return Optional.of("cannot be compared with the source: " + row.error());
        if (row.logEndOffset() > row.sourceEndOffset()) {
            return Optional.of("ends at offset " + row.logEndOffset() + " here, but at " + row.sourceEndOffset()
                    + " at the source, which has lost records");
        }
        if (row.logEndOffset() < row.sourceEndOffset()) {
            return Optional.of("has a lag of " + row.lagRecords() + (row.lagRecords() == 1 ? " record" : " records")
                    + (row.error().isEmpty() ? "" : ": " + row.error()));
        }
        if (row.mirroredEndOffset() < row.sourceEndOffset())
            return Optional.of("has records that its in-sync replicas have not acknowledged yet");
        if (row.openTransactions() > 0) {
            return Optional.of("has " + row.openTransactions() + " open transaction"
                    + (row.openTransactions() == 1 ? "" : "s") + "; commit or abort at the source");
        }
        return Optional.empty();
    }

    private static boolean hasMoved(long before, long after) {
        return before != UNKNOWN && after != UNKNOWN && before != after;
    }

    private static Optional<String> summary(List<String> problems) {
        if (problems.size() <= 1) return problems.stream().findFirst();
        return Optional.of(problems.getFirst() + " (and " + (problems.size() - 1) + " more partition"
                + (problems.size() == 2 ? ")" : "s)"));
    }
}
