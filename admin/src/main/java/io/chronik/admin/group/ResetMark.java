package io.chronik.admin.group;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// What a reset leaves in the metadata of each offset that it commits: an undo needs nothing but the offsets, on any
/// node and after any restart. The group's next commit overwrites it.
///
/// @param number higher than that of any other mark that the group has
/// @param partitions how many that reset has moved
/// @param from null where nothing was committed
public record ResetMark(
        long number, int partitions, @Nullable Long from, long to) {
    private static final String BEGINNING = "chronik-reset ";
    private static final Pattern TEXT =
            Pattern.compile(BEGINNING + "([0-9]{1,18})/([0-9]{1,9}) from (none|[0-9]{1,18}) to ([0-9]{1,18})");

    String text() {
        return BEGINNING + number + "/" + partitions + " from " + (from == null ? "none" : from) + " to " + to;
    }

    /// Some clients commit the metadata again that they have found: with another `offset` it is no mark.
    public static Optional<ResetMark> of(long offset, @Nullable String metadata) {
        if (metadata == null || !metadata.startsWith(BEGINNING)) return Optional.empty();
        Matcher text = TEXT.matcher(metadata);
        if (!text.matches() || Long.parseLong(text.group(4)) != offset) return Optional.empty();
        Long from = text.group(3).equals("none") ? null : Long.valueOf(text.group(3));
        return Optional.of(new ResetMark(Long.parseLong(text.group(1)), Integer.parseInt(text.group(2)), from, offset));
    }

    static long lastNumber(Map<TopicPartition, OffsetAndMetadata> commits) {
        return marks(commits).values().stream()
                .mapToLong(ResetMark::number)
                .max()
                .orElse(0);
    }

    /// Empty unless all offsets of the last reset are as it has left them.
    static Optional<List<OffsetReset.Move>> undo(Map<TopicPartition, OffsetAndMetadata> commits) {
        long last = lastNumber(commits);
        Map<TopicPartition, ResetMark> marks = marks(commits);
        marks.values().removeIf(mark -> mark.number != last);
        if (marks.values().stream().noneMatch(mark -> mark.partitions == marks.size())) return Optional.empty();
        List<OffsetReset.Move> moves = new ArrayList<>();
        marks.forEach((partition, mark) -> moves.add(OffsetReset.Move.of(partition, mark.to, mark.from)));
        return Optional.of(moves);
    }

    private static Map<TopicPartition, ResetMark> marks(Map<TopicPartition, OffsetAndMetadata> commits) {
        Map<TopicPartition, ResetMark> marks = new TreeMap<>(GroupDetails.BY_NAME);
        commits.forEach(
                (partition, at) -> of(at.offset(), at.metadata()).ifPresent(mark -> marks.put(partition, mark)));
        return marks;
    }
}
