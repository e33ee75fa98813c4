package io.chronik.tiers.restore.time;

import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.PartitionKey;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.restore.load.CopyReader;
import io.chronik.tiers.restore.plan.RestoreSource;
import io.chronik.tiers.restore.plan.TopicPlanner;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Gatherers;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/// A topic as it was at a time. Its settings and start offsets are those of the point before that time, and its last
/// records come from the points after it. Where those cannot give a state that the topic had, it is the state of an
/// earlier point, and a note says so. Used once; blocks on the store.
public final class TopicAtTime {
    private static final int PARALLEL_READS = 8;
    private static final int MAX_COMMITS = 200_000;
    private static final int RANGES_IN_NOTE = 20;

    /// Stores the manifest of a partition whose segments come from several points.
    public interface ManifestWriter {
        boolean canWrite();

        ObjectAddress write(int partition, Manifest manifest);
    }

    /// @param source has the topic's copies and settings
    /// @param cuts by partition, for those that end before their copy does
    /// @param configs replace those of `source`
    public record Result(
            RestoreSource source,
            Map<Integer, TopicPlanner.Cut> cuts,
            Map<String, String> configs,
            List<String> notes) {}

    private final CopyReader reader;
    private final ManifestWriter manifests;
    private final Uuid topicId;
    private final long timeMs;
    private final Set<String> notes = new LinkedHashSet<>();

    public TopicAtTime(CopyReader reader, ManifestWriter manifests, Uuid topicId, long timeMs) {
        this.reader = reader;
        this.manifests = manifests;
        this.topicId = topicId;
        this.timeMs = timeMs;
    }

    /// @param sources the points that [TopicSearch] has found
    public Result of(List<RestoreSource> sources) {
        long pointMs = sources.getFirst().point().timeMs();
        if (pointMs == timeMs && sources.size() > 1) return of(sources.subList(0, 1));
        List<PartitionAtTime> partitions = inParallel(
                PartitionKey.of(topicIn(sources.getLast())), key -> new PartitionAtTime(reader, sources, key, timeMs));
        if (partitions.stream().anyMatch(PartitionAtTime::hasTwoHistories)) {
            notes.add(
                    "An unclean leader election or a recovery replaced records around that time. It has those from before.");
            return of(sources.subList(0, sources.size() - 1));
        }
        keepTransactionsWhole(partitions);
        note(
                "The backup lacks records that were deleted before a retained point had them",
                partitions,
                PartitionAtTime::gaps);
        Optional<String> obstacle = obstacle(partitions);
        obstacle.ifPresent(notes::add);
        if (obstacle.isPresent() && sources.size() > 1) return of(sources.subList(0, sources.size() - 1));
        note("Records are left out so that no transaction is restored in part", partitions, PartitionAtTime::leftOut);
        note(
                "It includes records that were deleted between the backup points around that time",
                partitions,
                PartitionAtTime::deletedSince);
        note(
                "It includes records with old timestamps that may have been written after that time (--to-time "
                        + Instant.ofEpochMilli(pointMs) + " restores only the point before them)",
                partitions,
                PartitionAtTime::backdated);
        long includingMs = inParallel(partitions, PartitionAtTime::searchHidden).stream()
                .mapToLong(HiddenRecords::includingMs)
                .max()
                .orElse(timeMs);
        note(
                "Records are left out that were written before that time if a producer's clock was ahead (--to-time "
                        + Instant.ofEpochMilli(includingMs) + " includes them)",
                partitions,
                partition -> partition.hidden.offsets());
        note(
                "Later records could not be checked for earlier timestamps, because an object is missing or damaged",
                partitions,
                partition -> partition.hidden.unsearched());
        long completeMs =
                partitions.stream().mapToLong(PartitionAtTime::completeMs).min().orElse(timeMs);
        if (completeMs == BackupPoint.NEVER)
            notes.add("Its first copy was not complete, so it lacks the records from END on.");
        else if (completeMs < timeMs)
            notes.add("It lacks any records that were written between " + Instant.ofEpochMilli(completeMs) + " and "
                    + Instant.ofEpochMilli(timeMs) + ".");
        return result(sources, partitions);
    }

    private static void keepTransactionsWhole(List<PartitionAtTime> all) {
        List<PartitionAtTime> partitions =
                all.stream().filter(PartitionAtTime::mayBeTransactional).toList();
        if (partitions.size() < 2) return;
        List<CommitScan> scans =
                inParallel(partitions, partition -> partition.scanCommits(MAX_COMMITS / partitions.size()));
        CommitScan.agree(scans);
        for (int i = 0; i < scans.size(); i++)
            partitions.get(i).endAt(scans.get(i).endOffset());
    }

    private Optional<String> obstacle(List<PartitionAtTime> partitions) {
        for (PartitionAtTime partition : partitions) {
            if (partition.isCompactedTooFar())
                return Optional.of(
                        "The backup point after that time may lack values that were overwritten and compacted in between.");
            if (partition.copy().needsManifest() && !manifests.canWrite())
                return Optional.of(
                        "Its records are in several backup points, and joining them needs a store that this cluster can write to.");
            long startOffset = partition.copy().log().startOffset();
            if (partition.mayBeTransactional()
                    && partition.gaps().stream().anyMatch(gap -> gap.fromOffset() > startOffset))
                return Optional.of("The missing records may be parts of transactions.");
        }
        return Optional.empty();
    }

    private Result result(List<RestoreSource> sources, List<PartitionAtTime> partitions) {
        // Partitions that were added between the points count only if they had records at the time.
        int count = partitions.stream()
                .filter(partition -> partition.endOffset() > 0)
                .mapToInt(partition -> partition.key.index() + 1)
                .max()
                .orElse(0);
        RestoreSource base = sources.stream()
                .filter(source -> topicIn(source).partitions().size() >= count)
                .findFirst()
                .orElseThrow();
        if (!configsIn(sources.getFirst()).equals(configsIn(sources.getLast()))) {
            notes.add("Its settings were changed around that time. It has those of "
                    + Instant.ofEpochMilli(base.point().timeMs()) + ".");
        }
        ClusterImage image = base.point().image();
        Map<Integer, TopicPlanner.Cut> cuts = new HashMap<>();
        for (PartitionAtTime partition : partitions) {
            JoinedCopy copy = partition.copy();
            if (copy.needsManifest()) {
                Manifest manifest = new Manifest(List.of(), copy.segments(), LeaderEpochHistory.EMPTY);
                copy = copy.listedBy(
                        Optional.of(manifests.write(partition.key.index(), manifest)),
                        copy.log().startOffset());
            }
            image = partition.key.withLog(image, copy.log());
            partition.cut().ifPresent(cut -> cuts.put(partition.key.index(), cut));
        }
        List<Long> completeMs =
                partitions.stream().map(PartitionAtTime::completeMs).toList();
        BackupPoint point = base.point()
                .with(image, Map.of(topicId, completeMs), base.point().details());
        Map<String, String> configs = base.point().timeMs() > timeMs ? liftRetention(base, partitions) : Map.of();
        return new Result(base.withResolved(point), cuts, configs, List.copyOf(notes));
    }

    /// A retention from after the time that would delete restored records may be the mistake that is being undone.
    private Map<String, String> liftRetention(RestoreSource later, List<PartitionAtTime> partitions) {
        long pointMs = later.point().timeMs();
        Map<String, String> lifted = new TreeMap<>();
        boolean deletes = valueIn(later, TopicConfig.CLEANUP_POLICY_CONFIG).contains(TopicConfig.CLEANUP_POLICY_DELETE);
        for (PartitionAtTime partition : partitions) {
            JoinedCopy copy = partition.copy();
            if (!deletes || copy.segments().isEmpty()) continue;
            long ageMs = pointMs - Math.min(timeMs, copy.segments().getFirst().maxTimestamp());
            Map.of(
                            TopicConfig.RETENTION_MS_CONFIG,
                            ageMs,
                            TopicConfig.RETENTION_BYTES_CONFIG,
                            copy.log().sizeBytes())
                    .forEach((name, reached) -> {
                        long limit = Long.parseLong(valueIn(later, name));
                        if (limit >= 0 && reached >= limit) lifted.put(name, "-1");
                    });
        }
        if (!configsIn(later).isEmpty() || !lifted.isEmpty())
            notes.add("Its settings are from " + Instant.ofEpochMilli(pointMs) + ", after that time.");
        for (String name : lifted.keySet())
            notes.add("Unless -c sets it, it has " + name + "=-1 instead of " + valueIn(later, name)
                    + ", which would delete restored records.");
        return lifted;
    }

    private void note(
            String what, List<PartitionAtTime> partitions, Function<PartitionAtTime, List<JoinedCopy.Gap>> ranges) {
        List<String> all = partitions.stream()
                .flatMap(partition -> ranges.apply(partition).stream()
                        .map(gap -> gap.fromOffset() + " to " + (gap.endOffset() - 1) + " of partition "
                                + partition.key.index()))
                .toList();
        if (all.isEmpty()) return;
        int more = all.size() - RANGES_IN_NOTE;
        notes.add(what + ": offsets " + String.join(", ", all.subList(0, Math.min(all.size(), RANGES_IN_NOTE)))
                + (more > 0 ? ", and " + more + " more ranges." : "."));
    }

    private TopicImage topicIn(RestoreSource source) {
        return source.point().image().topic(topicId).orElseThrow();
    }

    private Map<String, String> configsIn(RestoreSource source) {
        return source.point()
                .image()
                .configOf(new ConfigResource(
                        ConfigResource.Type.TOPIC, topicIn(source).name()));
    }

    /// The topic's own value, or the one that it inherited in the backup's cluster.
    private String valueIn(RestoreSource source, String name) {
        return source.settings()
                .valueIf(ConfigResource.Type.TOPIC, configsIn(source), name)
                .strip();
    }

    private static <T, R> List<R> inParallel(List<T> items, Function<T, R> read) {
        return items.stream()
                .gather(Gatherers.mapConcurrent(PARALLEL_READS, read))
                .toList();
    }
}
