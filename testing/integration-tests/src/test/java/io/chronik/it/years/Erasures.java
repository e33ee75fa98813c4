package io.chronik.it.years;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;

/// The keys that were erased from a compacted topic. They must leave the files of its replicas in the times of
/// `docs/operations/compaction.md`.
final class Erasures {
    static final Duration COMPACTION_LAG = Duration.ofDays(1);

    private static final Duration PATIENCE = Duration.ofDays(7);

    private final Site site;
    private final TopicPartition partition;
    private final Map<String, Instant> erased = new HashMap<>();
    /// When the value was found gone from the nodes that were `running`.
    private final Map<String, Instant> compacted = new HashMap<>();

    private List<Integer> running = List.of();

    Erasures(Site site, TopicPartition partition) {
        this.site = site;
        this.partition = partition;
    }

    static String valueOf(String key) {
        return "the address of " + key;
    }

    void onErased(String key) {
        erased.put(key, Instant.now());
    }

    void check() {
        // The week of a node that has returned begins with its own compaction.
        if (!running.containsAll(site.running())) compacted.clear();
        running = site.running();
        for (String key : List.copyOf(erased.keySet())) {
            if (!SharedClock.isOlder(Objects.requireNonNull(erased.get(key)), COMPACTION_LAG.plus(Workload.SLACK)))
                continue;
            assertThat(site.filesWith(partition, valueOf(key)))
                    .as("the files with the value of %s", key)
                    .isEmpty();
            Instant time = compacted.computeIfAbsent(key, _ -> Instant.now());
            if (!SharedClock.isOlder(time, PATIENCE.plus(Workload.SLACK))) continue;
            assertThat(site.filesWith(partition, key))
                    .as("the files with %s", key)
                    .isEmpty();
            if (running.equals(site.cluster().ids())) erased.remove(key);
        }
    }
}
