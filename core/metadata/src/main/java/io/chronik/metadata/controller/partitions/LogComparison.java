package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.controller.ControllerSettings;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Elects the leaders of partitions that have no live ISR member, by comparing their replicas' logs
/// (`docs/design/replication.md`).
///
/// Every candidate has acknowledged all committed records, but one that had an unclean start may have lost some.
/// At most one machine is wrong, so the newer log of any two candidates is complete.
public final class LogComparison {
    public static final String DURABILITY = "chronik.durability";

    private static final Comparator<LogEnd> NEWEST_LAST = Comparator.comparingInt(LogEnd::lastEpoch)
            .thenComparingLong(LogEnd::endOffset)
            .thenComparing(LogEnd::isIntact);

    private final ClusterImage image;
    private final long waitMs;
    private final EffectiveConfig configs;
    private final ElrPolicy policy;
    private final Predicate<TopicImage> uncleanAllowed;

    /// `waitMs` is how long to wait for the log of a live replica.
    public LogComparison(ClusterImage image, ControllerSettings settings, ConfigCatalog catalog, long waitMs) {
        this.image = image;
        this.waitMs = waitMs;
        this.configs = settings.effective(catalog, image);
        this.policy = new ElrPolicy(image, configs);
        this.uncleanAllowed = UncleanElection.allowed(catalog, image, settings);
    }

    public List<Command> decide(Collection<PartitionKey> partitions, LogEnds ends) {
        ElectionBatches batches = new ElectionBatches();
        for (PartitionKey key : partitions) {
            PartitionImage state = key.in(image).orElse(null);
            if (state == null || state.hasLeader() || state.elr().isEmpty()) continue;
            elect(image.topic(key.topicId()).orElseThrow(), key, state, ends)
                    .ifPresent(election -> batches.add(key.topicId(), election));
        }
        return batches.commands();
    }

    private Optional<Command.Election> elect(TopicImage topic, PartitionKey key, PartitionImage state, LogEnds ends) {
        int index = key.partition();
        List<LogEnd> logs = ends.of(key, state, image);
        long live = state.replicas().stream()
                .filter(node -> image.node(node).filter(NodeImage::mayLead).isPresent())
                .count();
        boolean hasWaited = logs.stream().anyMatch(log -> log.waitedMs() >= waitMs);
        if (logs.size() < live && !hasWaited) return Optional.empty();

        List<LogEnd> candidates =
                logs.stream().filter(log -> state.isCandidate(log.node())).toList();
        LogEnd best = best(state, logs).orElse(null);
        if (best != null && isConfirmed(topic, state, candidates))
            return Optional.of(clean(topic, index, state, best, candidates));
        return hasWaited && uncleanAllowed.test(topic)
                ? new PartitionElections(image, uncleanAllowed).unclean(index, state, logs)
                : Optional.empty();
    }

    private boolean isConfirmed(TopicImage topic, PartitionImage state, List<LogEnd> candidates) {
        return candidates.size()
                        >= neededLogs(
                                state,
                                configs.topicValue(topic.name(), DURABILITY).orElse(""))
                || candidates.stream().anyMatch(log -> state.elr().eligible().contains(log.node()));
    }

    /// How many candidates must be compared. Without fsync, a power failure takes committed records from sound
    /// machines too, so two logs prove nothing.
    public static int neededLogs(PartitionImage state, String durability) {
        int all = state.candidates().size();
        return durability.strip().equals("page-cache") ? all : Math.min(2, all);
    }

    /// The best candidate. Empty if each lacks records that some replica knows to be committed.
    private static Optional<LogEnd> best(PartitionImage state, List<LogEnd> logs) {
        List<LogEnd> complete = complete(state, logs)
                .filter(log -> state.isCandidate(log.node()))
                .toList();
        return complete.stream()
                .max(Comparator.<LogEnd, Boolean>comparing(log -> isRepairable(log, complete))
                        .thenComparing(NEWEST_LAST));
    }

    /// Damaged records that no other candidate has were never committed, and must not become so.
    private static boolean isRepairable(LogEnd log, List<LogEnd> all) {
        return log.isIntact()
                || all.stream()
                        .anyMatch(other -> other.node() != log.node() && other.endOffset() >= log.damageEndOffset());
    }

    private static Stream<LogEnd> complete(PartitionImage state, List<LogEnd> logs) {
        // A high watermark from before an unclean election means nothing any more.
        long committed = logs.stream()
                .filter(log -> state.isCandidate(log.node()) || log.lastEpoch() >= state.uncleanEpoch())
                .mapToLong(LogEnd::highWatermark)
                .max()
                .orElse(0);
        return logs.stream().filter(log -> log.endOffset() >= committed);
    }

    /// The choice of an unclean election.
    static Optional<LogEnd> leastLoss(PartitionImage state, List<LogEnd> logs) {
        return best(state, logs).or(() -> complete(state, logs).max(NEWEST_LAST));
    }

    private Command.Election clean(
            TopicImage topic, int index, PartitionImage state, LogEnd best, List<LogEnd> candidates) {
        List<Integer> isr = candidates.stream()
                .filter(log -> log.equals(best) || (log.isSameAs(best) && log.isIntact()))
                .map(LogEnd::node)
                .toList();
        return new Command.Election(
                index,
                best.node(),
                isr,
                state.leaderEpoch() + 1,
                state.partitionEpoch() + 1,
                false,
                policy.after(topic, state, isr));
    }
}
