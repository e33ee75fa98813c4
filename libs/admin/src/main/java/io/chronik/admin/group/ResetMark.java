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

/// The metadata that a reset commits with each offset. An undo needs only these marks, so it works on any node and
/// after any restart. The group's next commit overwrites the mark.
///
/// @param number higher than that of any other mark of the group
/// @param partitions the number of partitions that the reset changed
/// @param from the previous offset; null if there was none
public record ResetMark(
        long number, int partitions, @Nullable Long from, long to) {
    private static final String BEGINNING = "chronik-reset ";
    private static final Pattern TEXT =
            Pattern.compile(BEGINNING + "([0-9]{1,18})/([0-9]{1,9}) from (none|[0-9]{1,18}) to ([0-9]{1,18})");

    String text() {
        return BEGINNING + number + "/" + partitions + " from " + (from == null ? "none" : from) + " to " + to;
    }

    /// Some clients commit old metadata again with a new offset, so a mark is valid only if it matches `offset`.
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

    /// The moves that undo the last reset. Empty if any of its offsets has changed since.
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
