package io.chronik.metadata.controller.recovery;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.controller.recovery.RecoveredPartition.Status;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.StoreClaim;
import io.chronik.metadata.tier.TopicOrigin;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;

/// Decides which partitions a recovery takes from the object store, in the same way as a restore. It needs only the
/// metadata, with the newer copies that the command has found in the store.
record StoredCopies(ClusterImage before, boolean usesBackup) {
    /// The partition's new remote log, if its copy has records that the best surviving log lacks.
    Optional<RemoteLog> insteadOf(TopicIdPartition id, Survivor.Log best) {
        RemoteLog copy = before.tiers().remoteLog(id.topicId(), id.partition());
        if (copy.mode() == RemoteLog.Mode.LOADING) return Optional.of(copy);
        boolean isShorter = best.endOffset() < copy.endOffset();
        boolean hasDiverged = best.startOffset() < copy.endOffset() && best.lastEpoch() < copy.lastEpoch();
        // A leader that was replaced without knowing it can have a longer log of its own.
        boolean isReplaced = copy.mode().isServed()
                && copy.lastEpoch() >= 0
                && best.differsAt(copy.endOffset() - 1, copy.lastEpoch());
        if (!isShorter && !hasDiverged && !isReplaced) return Optional.empty();
        if (copy.mode().isServed()) return Optional.of(cut(copy, copy.mode()));
        // An unclean election has replaced the end of such a copy.
        boolean isOutdated = copy.lastEpoch() >= 0 && best.lastEpoch() > copy.lastEpoch();
        if (!usesBackup || copy.isEmpty() || isOutdated || isRebuilt(id)) return Optional.empty();
        boolean loads = copy.compacted() || InternalTopics.contains(id.topic());
        return Optional.of(cut(copy, loads ? RemoteLog.Mode.LOADING : RemoteLog.Mode.RESTORED));
    }

    /// A recovery resets all transactional ids, and a link copies its mirrors again.
    private boolean isRebuilt(TopicIdPartition id) {
        return id.topic().equals(Topic.TRANSACTION_STATE_TOPIC_NAME)
                || before.links().readOnlyMirror(id.topicId()).isPresent();
    }

    private static RemoteLog cut(RemoteLog copy, RemoteLog.Mode mode) {
        return new RemoteLog(
                copy.version() + 1,
                mode,
                copy.startOffset(),
                copy.endOffset(),
                copy.lastEpoch(),
                copy.sizeBytes(),
                copy.newestMs(),
                copy.manifest(),
                copy.open(),
                true,
                copy.compacted(),
                copy.copiedMs());
    }

    /// Records the recovered ends as those of a restore. Group offsets that come from the store move back to them, so
    /// the ends of an earlier restore must not stay.
    List<Command> origins(List<RecoveredPartition> partitions, long nowMs) {
        boolean loadsOffsets = partitions.stream()
                .anyMatch(one -> one.status() == Status.FROM_STORE
                        && InternalTopics.contains(one.id().topic()));
        Map<Uuid, List<RecoveredPartition>> byTopic = partitions.stream()
                .collect(Collectors.groupingBy(one -> one.id().topicId(), LinkedHashMap::new, Collectors.toList()));
        List<Command> commands = new ArrayList<>();
        byTopic.forEach((topicId, ofTopic) -> {
            boolean mayRewind = before.tiers().restores().topics().containsKey(topicId)
                    || ofTopic.stream().anyMatch(one -> one.status() != Status.IN_SYNC && !isRebuilt(one.id()));
            if ((loadsOffsets && mayRewind) || ofTopic.stream().anyMatch(one -> one.status() == Status.FROM_STORE))
                commands.add(new TierCommand.SetTopicOrigin(topicId, origin(ofTopic, nowMs)));
        });
        return commands;
    }

    private TopicOrigin origin(List<RecoveredPartition> ofTopic, long nowMs) {
        TopicIdPartition first = ofTopic.getFirst().id();
        String url = Optional.ofNullable(before.tiers().restores().topics().get(first.topicId()))
                .map(TopicOrigin::url)
                .or(() -> before.tiers().claim().map(StoreClaim::url))
                .orElse("");
        return new TopicOrigin(
                url,
                first.topic(),
                nowMs,
                nowMs,
                ofTopic.stream().map(this::range).toList(),
                List.of("These are its offsets after `chronik cluster recover`."));
    }

    private TopicOrigin.Range range(RecoveredPartition partition) {
        RemoteLog copy = partition.status() == Status.FROM_STORE
                ? before.tiers()
                        .remoteLog(partition.id().topicId(), partition.id().partition())
                : RemoteLog.NONE;
        return new TopicOrigin.Range(
                partition.log().startOffset(), partition.log().endOffset(), -1, copy.open());
    }
}
