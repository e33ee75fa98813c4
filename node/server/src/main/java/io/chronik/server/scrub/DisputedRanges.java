package io.chronik.server.scrub;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// The ranges in which scrubs have found that replicas differ. Each stays until a later [ScrubPass] has compared all
/// replicas of its partition. When they are many, those of a partition are joined, so that one bad partition neither
/// fills the heap nor hides another. Thread-safe.
final class DisputedRanges {
    private static final int MAX_SEPARATE = 100;

    /// Both offsets are inclusive.
    record Range(TopicIdPartition id, long firstOffset, long lastOffset) {
        String line() {
            return id.topicId() + " " + id.partition() + " " + id.topic() + " " + firstOffset + " " + lastOffset;
        }

        static Range parse(String line) {
            String[] words = line.split(" ", -1);
            return new Range(
                    new TopicIdPartition(Uuid.fromString(words[0]), Integer.parseInt(words[1]), words[2]),
                    Long.parseLong(words[3]),
                    Long.parseLong(words[4]));
        }
    }

    private final Predicate<TopicIdPartition> isOnThisNode;
    private final List<Range> earlier = new ArrayList<>();
    /// The ranges that the latest pass has found.
    private final List<Range> found = new ArrayList<>();

    DisputedRanges(Predicate<TopicIdPartition> isOnThisNode) {
        this.isOnThisNode = isOnThisNode;
    }

    /// `lines` are from [#lines].
    synchronized void load(List<String> lines) {
        lines.stream().map(Range::parse).forEach(earlier::add);
    }

    synchronized List<String> lines() {
        return Stream.concat(earlier.stream(), found.stream())
                .distinct()
                .map(Range::line)
                .toList();
    }

    synchronized void beginPass() {
        Set<TopicIdPartition> again = found.stream().map(Range::id).collect(Collectors.toSet());
        earlier.removeIf(range -> again.contains(range.id) || !isOnThisNode.test(range.id));
        earlier.addAll(found);
        found.clear();
    }

    /// Returns false if it has only widened the last range. Those of one partition must follow each other.
    synchronized boolean add(TopicIdPartition id, long firstOffset, long lastOffset) {
        boolean joins = found.size() >= MAX_SEPARATE && isFoundIn(id);
        long first = joins ? Math.min(firstOffset, found.getLast().firstOffset) : firstOffset;
        long last = joins ? Math.max(lastOffset, found.getLast().lastOffset) : lastOffset;
        if (joins) found.removeLast();
        found.add(new Range(id, first, last));
        return !joins;
    }

    /// Whether this pass has found a range in the partition that it is reading.
    synchronized boolean isFoundIn(TopicIdPartition id) {
        return !found.isEmpty() && found.getLast().id.equals(id);
    }

    /// This pass has read the whole partition, while all its replicas were in sync.
    synchronized void onCompared(TopicIdPartition id) {
        earlier.removeIf(range -> range.id.equals(id));
    }

    synchronized List<Range> all() {
        return Stream.concat(earlier.stream(), found.stream())
                .distinct()
                .filter(range -> isOnThisNode.test(range.id))
                .toList();
    }
}
