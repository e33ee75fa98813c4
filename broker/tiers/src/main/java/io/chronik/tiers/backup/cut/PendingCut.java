package io.chronik.tiers.backup.cut;

import static java.util.Objects.requireNonNull;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.backup.point.PartitionKey;
import io.chronik.tiers.copy.CutMark;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A cut, and the copies that have reached it so far. A partition that is neither reached nor awaited has missed it.
final class PendingCut {
    /// @param isAtomic whether no transaction was committed in part while the partitions were marked
    /// @param topics those that the coordinators know transactions in
    record Commits(boolean isAtomic, Set<String> topics) {}

    record Reached(RemoteLog log, long cleanEndOffset) {}

    final long id;

    /// The cut has everything that was committed at this time.
    final long timeMs;

    /// The image from after the last mark.
    final ClusterImage image;

    private final Commits commits;
    private final Map<PartitionKey, CutMark> marks = new HashMap<>();
    private final Map<PartitionKey, Reached> reached = new HashMap<>();

    /// The generation of the store claim when each was last known not to be reached.
    private final Map<PartitionKey, Long> awaited = new HashMap<>();

    PendingCut(long id, long timeMs, ClusterImage image, Commits commits, List<CutMark> reported) {
        this.id = id;
        this.timeMs = timeMs;
        this.image = image;
        this.commits = commits;
        for (CutMark mark : reported) {
            // A replaced leader has an old high watermark.
            if (leaderOf(mark, image).isEmpty()) continue;
            PartitionKey key = keyOf(mark);
            marks.put(key, mark);
            if (mark.version() < 0) awaited.put(key, image.tiers().generation());
            else if (mark.version() == key.logIn(image).version())
                reached.put(key, new Reached(key.logIn(image), mark.cleanEndOffset()));
        }
    }

    /// Returns whether this has ended the wait. `now` is from after the responses.
    boolean onMarks(Map<Integer, CutNodes.Response> responses, ClusterImage now) {
        if (isSettled()) return false;
        Map<PartitionKey, CutMark> reported = new HashMap<>();
        responses.values().stream()
                .flatMap(response -> response.marks().stream())
                .filter(mark -> mark.cutId() == id && leaderOf(mark, image).isPresent())
                .forEach(mark -> reported.put(keyOf(mark), mark));
        for (PartitionKey key : List.copyOf(awaited.keySet())) {
            CutMark mark = reported.get(key);
            Optional<Integer> leader = leaderOf(requireNonNull(marks.get(key)), now);
            if (mark != null && mark.log().isPresent())
                onReached(key, new Reached(mark.log().get(), mark.cleanEndOffset()), now);
            else if (leader.isEmpty() || (mark == null && responses.containsKey(leader.get()))) awaited.remove(key);
            else if (mark != null) awaited.put(key, now.tiers().generation());
        }
        return isSettled();
    }

    /// The collector deletes a replaced manifest in its second sweep, and has not known that this one is needed.
    private void onReached(PartitionKey key, Reached copy, ClusterImage now) {
        long sweeps = now.tiers().generation() - requireNonNull(awaited.remove(key));
        if (sweeps <= 1 || copy.log.isEmpty() || copy.log.equals(key.logIn(now))) reached.put(key, copy);
    }

    boolean isSettled() {
        return awaited.isEmpty();
    }

    boolean isAtomic() {
        return commits.isAtomic;
    }

    Optional<Reached> reached(PartitionKey key) {
        return Optional.ofNullable(reached.get(key));
    }

    boolean isTransactional(PartitionKey key, String topic) {
        CutMark mark = marks.get(key);
        return mark == null ? commits.topics.contains(topic) : mark.isTransactional();
    }

    /// For a partition that is not [transactional][#isTransactional]: whether that was known of all that `copy` has.
    boolean rulesOutTransactions(PartitionKey key, RemoteLog copy) {
        return (marks.containsKey(key) || commits.isAtomic)
                && copy.endOffset() <= key.logIn(image).endOffset();
    }

    Stream<RemoteLog> logs() {
        return reached.values().stream().map(Reached::log);
    }

    private static Optional<Integer> leaderOf(CutMark mark, ClusterImage image) {
        return keyOf(mark)
                .in(image)
                .filter(state -> state.leaderEpoch() == mark.leaderEpoch())
                .map(PartitionImage::leader);
    }

    private static PartitionKey keyOf(CutMark mark) {
        return new PartitionKey(mark.topicId(), mark.partition());
    }
}
