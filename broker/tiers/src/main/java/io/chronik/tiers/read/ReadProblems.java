package io.chronik.tiers.read;

import io.chronik.base.Lane;
import io.chronik.objectstore.StoreFailure;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs and remembers the objects that could not be read. Thread-safe.
final class ReadProblems {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteReads.class);
    private static final long REMEMBERED_MS = 600_000;
    private static final long LOG_INTERVAL_MS = 10_000;

    /// Beyond this, a transient failure is forgotten first.
    private static final int MAX_COUNT = 100;

    /// The failure matters until the log starts at `endOffset`.
    private record Entry(RemoteReads.Problem problem, long endOffset, long failedMs) {}

    /// `part` is a block's number, or -1. One damaged block must stay listed while the others are read.
    private record Place(String key, int part) {}

    private final Lane clock;
    private final Map<Place, Entry> entries = new LinkedHashMap<>();
    private final Map<Boolean, Long> loggedMsByDamage = new HashMap<>();
    private long count;

    ReadProblems(Lane clock) {
        this.clock = clock;
    }

    /// Whether asking again is pointless until somebody repairs the object.
    static boolean isDamage(Throwable failure) {
        return StoreFailure.in(failure)
                .filter(known -> known.kind() == StoreFailure.Kind.NO_SUCH_OBJECT
                        || known.kind() == StoreFailure.Kind.DAMAGED_OBJECT)
                .isPresent();
    }

    /// Whether readers are to be told of `failure`. A wrong checksum may come from the transfer, so it must repeat.
    synchronized boolean isConfirmedDamage(String key, int part, Throwable failure) {
        if (!isDamage(failure)) return false;
        if (StoreFailure.in(failure).orElseThrow().kind() == StoreFailure.Kind.NO_SUCH_OBJECT) return true;
        Entry earlier = entries.get(new Place(key, part));
        if (earlier != null) return earlier.problem.damaged();
        // With so much damage, the earlier failure may have been forgotten.
        return entries.size() >= MAX_COUNT && entries.values().stream().allMatch(each -> each.problem.damaged());
    }

    static String messageOf(Throwable failure) {
        return StoreFailure.in(failure).map(Throwable::getMessage).orElseGet(failure::toString);
    }

    synchronized void onFailed(TopicIdPartition partition, String key, int part, long endOffset, Throwable failure) {
        count++;
        long nowMs = clock.nowMs();
        String extent = isDamage(failure) ? " [the damage ends before offset " + endOffset + "]" : "";
        var problem = new RemoteReads.Problem(partition, key, isDamage(failure), messageOf(failure) + extent);
        boolean isNewDamage = problem.damaged()
                && entries.size() < MAX_COUNT
                && entries.values().stream()
                        .noneMatch(known ->
                                known.problem.damaged() && known.problem.key().equals(key));
        entries.put(new Place(key, part), new Entry(problem, endOffset, nowMs));
        if (entries.size() > MAX_COUNT) {
            entries.remove(entries.entrySet().stream()
                    .min(Comparator.comparing(each -> each.getValue().problem.damaged()))
                    .orElseThrow()
                    .getKey());
        }
        Long loggedMs = loggedMsByDamage.get(problem.damaged());
        if (!isNewDamage && loggedMs != null && nowMs - loggedMs < LOG_INTERVAL_MS) return;
        loggedMsByDamage.put(problem.damaged(), nowMs);
        (problem.damaged() ? LOG.atError() : LOG.atWarn())
                .addKeyValue("partition", partition.topicPartition())
                .addKeyValue("object", key)
                .addKeyValue("reason", problem.message())
                .log(
                        problem.damaged()
                                ? "an object is missing or damaged; its readers get CORRUPT_MESSAGE"
                                : "cannot read from the object store; readers of old records wait");
    }

    synchronized void onRead(String key, int part) {
        entries.remove(new Place(key, part));
    }

    synchronized long count() {
        return count;
    }

    synchronized List<RemoteReads.Problem> current(ToLongFunction<TopicIdPartition> logStarts) {
        long nowMs = clock.nowMs();
        entries.values()
                .removeIf(entry -> nowMs - entry.failedMs >= REMEMBERED_MS
                        || logStarts.applyAsLong(entry.problem.partition()) >= entry.endOffset);
        return entries.values().stream().map(Entry::problem).distinct().toList();
    }
}
