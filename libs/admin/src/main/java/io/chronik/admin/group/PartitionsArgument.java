package io.chronik.admin.group;

import java.util.Arrays;
import java.util.List;

/// `TOPIC` or `TOPIC:0,3`: a topic, all its partitions or some. Topic names contain no colon.
public record PartitionsArgument(String topic, List<Integer> partitions) {
    /// Whether the argument means this partition of its topic.
    public boolean includes(int partition) {
        return partitions.isEmpty() || partitions.contains(partition);
    }

    public static PartitionsArgument parse(String text) {
        int at = text.indexOf(':');
        if (at < 0) {
            return new PartitionsArgument(text, List.of());
        }
        try {
            return new PartitionsArgument(
                    text.substring(0, at),
                    Arrays.stream(text.substring(at + 1).split(","))
                            .map(Integer::valueOf)
                            .toList());
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("'" + text + "': expected TOPIC or TOPIC:0,3", e);
        }
    }
}
