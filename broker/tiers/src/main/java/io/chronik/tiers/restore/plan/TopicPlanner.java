package io.chronik.tiers.restore.plan;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.TieringConfig;
import io.chronik.metadata.controller.recovery.RecoveryPlanner;
import io.chronik.metadata.controller.trash.RestoreDecision;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.TopicOrigin;
import io.chronik.tiers.backup.point.PartitionKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/// Plans the topics of one backup point.
///
/// A partition is served from the store (mode RESTORED) where that is possible, so its size does not matter. It is
/// downloaded (mode LOADING) if it is compacted or internal, or if it ends inside a segment.
public final class TopicPlanner {
    /// The topic setting with which a load skips any lost object. It is for one restore, so it is not restored itself.
    public static final String ALLOW_LOST_OBJECTS = "chronik.restore.allow.lost.objects";

    /// These settings name nodes of the old cluster.
    private static final List<String> THROTTLES =
            List.of("leader.replication.throttled.replicas", "follower.replication.throttled.replicas");
    /// A restore that is quicker needs no note about retention.
    private static final long NOTABLE_AGE_MS = 3_600_000;

    /// An end of a partition before the end of its copy.
    ///
    /// @param sizeBytes of the batches below `endOffset`
    /// @param timeMs the time that was asked for
    public record Cut(long endOffset, long sizeBytes, List<RemoteLog.OpenTransaction> open, long timeMs) {}

    /// How a topic is to differ from its backup.
    ///
    /// @param cuts by partition
    /// @param hasOtherProducers whether the topic joins a cluster whose producer ids may equal those of the backup
    public record Target(
            String name, Uuid id, Map<String, String> configs, Map<Integer, Cut> cuts, boolean hasOtherProducers) {
        static Target unchanged(TopicImage topic) {
            return new Target(topic.name(), topic.id(), Map.of(), Map.of(), false);
        }
    }

    private final RestoreSource source;
    private final EffectiveConfig defaults;
    private final SortedMap<String, String> inherited;
    private final long nowMs;

    /// `defaults` are those of the cluster that is restored to.
    public TopicPlanner(RestoreSource source, EffectiveConfig defaults, long nowMs) {
        this.source = source;
        this.defaults = defaults;
        this.inherited = new InheritedSettings(source, defaults).ofTopics();
        this.nowMs = nowMs;
    }

    /// `topic` is from the image of the backup point.
    public TopicPlan plan(TopicImage topic, Target target) {
        ClusterImage image = source.point().image();
        List<String> notes = new ArrayList<>();
        SortedMap<String, String> configs =
                new TreeMap<>(image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic.name())));
        configs.keySet().removeAll(THROTTLES);
        configs.remove(ALLOW_LOST_OBJECTS);
        if (!target.name().equals(topic.name())) configs.keySet().removeAll(RestoreDecision.SETTINGS_OF_NAME);
        if (TieringConfig.isEnabled(configs) && source.ownUrl().isEmpty()) {
            configs.remove(TieringConfig.ENABLE);
            notes.add("It is no longer tiered, because this cluster has no " + TieringConfig.STORAGE_URL + ".");
        }
        if (TieringConfig.isTrue(configs, TieringConfig.ICEBERG_ENABLE)
                && source.ownUrl().isEmpty()) {
            configs.remove(TieringConfig.ICEBERG_ENABLE);
            notes.add("It has no Iceberg table, because this cluster has no " + TieringConfig.STORAGE_URL + ".");
        }
        image.links()
                .linkOf(topic.id())
                .ifPresent(link -> notes.add("It was a mirror of the link " + link + ", and accepts writes now."));
        List<Integer> withheld = image.links().withheldPartitions(topic.id());
        if (!withheld.isEmpty())
            notes.add("Its partitions " + withheld + " may have keys that the source of the link had deleted.");
        List<Integer> lacking = PartitionKey.of(topic).stream()
                .filter(source.point()::mayLackCompactedKeys)
                .map(PartitionKey::index)
                .toList();
        if (!lacking.isEmpty())
            notes.add(
                    "Its partitions " + lacking + " may lack keys: they were compacted with a transaction that is open"
                            + " in this backup point. An earlier point may have them.");
        configs.putAll(target.configs());
        if (!InternalTopics.contains(topic.name())) keepInherited(configs).ifPresent(notes::add);

        keepUnknownRetention(topic, configs).ifPresent(notes::add);
        boolean loads = InternalTopics.contains(topic.name()) || hasPolicy(configs, TopicConfig.CLEANUP_POLICY_COMPACT);
        List<TopicPlan.Start> starts = new ArrayList<>();
        List<TopicOrigin.Range> ranges = new ArrayList<>();
        for (int index = 0; index < topic.partitions().size(); index++) {
            RemoteLog copy = source.remoteLog(topic.id(), index);
            Cut cut = target.cuts().get(index);
            // Loading renumbers producers. An abort marker with a stranger's id could fence a local producer.
            boolean mayFence = target.hasOtherProducers() && !copy.open().isEmpty();
            boolean mayEndInSegment = cut != null || copy.mode() == RemoteLog.Mode.LOADING;
            RemoteLog log = restored(copy, cut, loads || mayFence || copy.compacted() || mayEndInSegment);
            int lastEpoch = Math.max(topic.partitions().get(index).leaderEpoch(), copy.lastEpoch());
            starts.add(new TopicPlan.Start(log, lastEpoch + RecoveryPlanner.EPOCH_SKIP));
            long completeMs = source.completeMs(topic.id(), index);
            ranges.add(new TopicOrigin.Range(
                    log.startOffset(), log.endOffset(), cut == null ? completeMs : cut.timeMs(), log.open()));
        }
        if (!target.configs().containsKey(TopicConfig.RETENTION_MS_CONFIG))
            checkRetention(configs, starts).ifPresent(notes::add);
        // A controller of an earlier release would reject a plan that has them.
        Optional<List<Uuid>> sourceIds = Optional.of(image.trash().allIds(topic.id()))
                .filter(_ -> !target.id().equals(topic.id())
                        && MetadataVersions.finalized(defaults.image()) >= MetadataVersions.RESTORE_SOURCES);
        TopicOrigin origin =
                new TopicOrigin(source.url(), topic.name(), source.point().timeMs(), nowMs, ranges, notes, sourceIds);
        return new TopicPlan(
                target.name(), target.id(), replicationFactor(topic), configs, starts, origin, Optional.empty());
    }

    private Optional<String> keepInherited(Map<String, String> configs) {
        SortedMap<String, String> added = new TreeMap<>(inherited);
        added.keySet().removeAll(configs.keySet());
        if (added.isEmpty()) return Optional.empty();
        configs.putAll(added);
        return Optional.of("Settings that it inherited are its own now, because the defaults here differ: "
                + InheritedSettings.text(added) + ".");
    }

    /// A default that nobody has chosen deletes nothing that the old nodes may have been told to keep.
    private Optional<String> keepUnknownRetention(TopicImage topic, Map<String, String> configs) {
        String name = TopicConfig.RETENTION_MS_CONFIG;
        Long oldestMs = source.oldestMs().get(topic.id());
        if (oldestMs == null || configs.containsKey(name) || !hasPolicy(configs, TopicConfig.CLEANUP_POLICY_DELETE))
            return Optional.empty();
        if (oldestMs > nowMs - Long.parseLong(value(configs, name)) || InheritedSettings.isChosen(defaults, name))
            return Optional.empty();
        configs.put(name, "-1");
        return Optional.of(
                "It has retention.ms=-1 now, because the backup does not say which retention it inherited, and the default would delete records at once. Set the retention that it should have.");
    }

    private static RemoteLog restored(RemoteLog copy, @Nullable Cut cut, boolean loads) {
        long endOffset = cut == null ? copy.endOffset() : cut.endOffset();
        boolean isEmpty = copy.startOffset() >= endOffset;
        return new RemoteLog(
                1,
                loads ? RemoteLog.Mode.LOADING : RemoteLog.Mode.RESTORED,
                copy.startOffset(),
                endOffset,
                isEmpty ? -1 : copy.lastEpoch(),
                cut == null ? copy.sizeBytes() : cut.sizeBytes(),
                cut == null ? copy.newestMs() : Math.min(copy.newestMs(), cut.timeMs()),
                isEmpty ? Optional.empty() : copy.manifest(),
                cut == null ? copy.open() : cut.open(),
                true,
                copy.compacted(),
                copy.copiedMs());
    }

    /// Records age in a backup too. If retention would empty the topic at once, it is extended by the age of the newest
    /// record, so that the topic has as long to live as when that record was written.
    private Optional<String> checkRetention(Map<String, String> configs, List<TopicPlan.Start> starts) {
        long retentionMs = Long.parseLong(value(configs, TopicConfig.RETENTION_MS_CONFIG));
        OptionalLong newestMs = starts.stream()
                .map(TopicPlan.Start::log)
                .filter(log -> !log.isEmpty())
                .mapToLong(RemoteLog::newestMs)
                .max();
        if (!hasPolicy(configs, TopicConfig.CLEANUP_POLICY_DELETE) || retentionMs < 0 || newestMs.isEmpty())
            return Optional.empty();
        long ageMs = nowMs - Math.max(0, newestMs.getAsLong());
        if (ageMs >= retentionMs) {
            configs.put(TopicConfig.RETENTION_MS_CONFIG, String.valueOf(retentionMs + ageMs));
            return Optional.of(
                    "Its retention.ms was raised from " + retentionMs + " to " + (retentionMs + ageMs)
                            + ", or retention would have deleted all its records at once. Set it back when you no longer need them.");
        }
        if (nowMs - source.point().timeMs() < NOTABLE_AGE_MS) return Optional.empty();
        return Optional.of("Records that have become older than its retention.ms (" + retentionMs
                + ") in the backup are deleted at the next retention check.");
    }

    /// The factor that the topic had, or was on its way to.
    private int replicationFactor(TopicImage topic) {
        ClusterImage image = source.point().image();
        int regrowing = image.recovery().replicationFactors().getOrDefault(topic.id(), topic.replicationFactor());
        return image.balancing().replicationFactors().getOrDefault(topic.id(), regrowing);
    }

    private boolean hasPolicy(Map<String, String> configs, String policy) {
        return value(configs, TopicConfig.CLEANUP_POLICY_CONFIG).contains(policy);
    }

    private String value(Map<String, String> configs, String name) {
        return defaults.valueIf(ConfigResource.Type.TOPIC, configs, name).strip();
    }
}
