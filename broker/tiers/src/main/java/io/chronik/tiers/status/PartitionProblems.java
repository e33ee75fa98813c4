package io.chronik.tiers.status;

import io.chronik.protocol.DurationText;
import io.chronik.tiers.copy.UploadStatus;
import io.chronik.tiers.read.RemoteReads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;

/// Decides which late uploads and failed reads of a node need an operator. Pure.
record PartitionProblems(List<UploadStatus> copies, List<RemoteReads.Problem> reads, long nowMs) {
    /// A change of leader or controller can fail an attempt, and the next one succeeds.
    static final long FAILING_MS = 10_000;
    /// Uploads work, but do not keep up.
    static final long SLOW_MS = 300_000;

    long lagMs(UploadStatus copy) {
        return copy.dueSinceMs() < 0 ? 0 : Math.max(0, nowMs - copy.dueSinceMs());
    }

    /// For each partition that has problems, the worst one.
    Map<TopicIdPartition, String> byPartition() {
        Map<TopicIdPartition, String> problems = new HashMap<>();
        reads.forEach(read -> problems.put(read.partition(), read.message()));
        late().forEach(copy -> problems.put(copy.partition(), lateness(copy)));
        reads.stream()
                .filter(RemoteReads.Problem::damaged)
                .forEach(read -> problems.put(read.partition(), read.message()));
        return problems;
    }

    /// One sentence for each kind of problem, however many partitions have it.
    List<String> findings() {
        List<String> findings = new ArrayList<>();
        late().max(Comparator.comparingLong(this::lagMs))
                .ifPresent(worst -> findings.add("Uploads to the object store are late for "
                        + named(worst.partition(), late().map(UploadStatus::partition))
                        + ", so their records stay on the local disks: " + lateness(worst)));
        unreadable(true, "An object is missing or damaged, so consumers get CORRUPT_MESSAGE from ")
                .ifPresent(findings::add);
        unreadable(false, "Reads from the object store fail, so consumers wait for the old records of ")
                .ifPresent(findings::add);
        return findings;
    }

    private Stream<UploadStatus> late() {
        return copies.stream().filter(copy -> lagMs(copy) >= (copy.failure().isPresent() ? FAILING_MS : SLOW_MS));
    }

    private String lateness(UploadStatus copy) {
        return "an upload has been due for " + DurationText.text(Duration.ofMillis(lagMs(copy))) + ". "
                + copy.failure()
                        .orElse("Check the bandwidth to the store, and remote.log.manager.copy.max.bytes.per.second.");
    }

    private Optional<String> unreadable(boolean damaged, String effect) {
        List<RemoteReads.Problem> failed =
                reads.stream().filter(read -> read.damaged() == damaged).toList();
        if (failed.isEmpty()) return Optional.empty();
        RemoteReads.Problem last = failed.getLast();
        return Optional.of(effect + named(last.partition(), failed.stream().map(RemoteReads.Problem::partition)) + ": "
                + last.message());
    }

    private static String named(TopicIdPartition one, Stream<TopicIdPartition> all) {
        long others = all.distinct().count() - 1;
        return one.topicPartition()
                + (others == 0 ? "" : " and " + others + (others == 1 ? " other partition" : " other partitions"));
    }
}
