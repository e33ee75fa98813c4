package io.chronik.server.recovery;

import io.chronik.api.history.Fate;
import io.chronik.api.history.LogFacts;
import io.chronik.api.history.LogPosition;
import io.chronik.log.read.LogView;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.recovery.Loss;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongBiFunction;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/// Moves back the groups and queues that were ahead of a log, and lists them. A restore and a recovery use it
/// before any coordinator runs. After an unclean election, a running coordinator needs only [#validOffset].
public final class OffsetRewinds {
    public record RewoundOffset(String group, String topic, int partition, long fromOffset, long toOffset) {}

    private final ClusterImage image;
    private final ToLongBiFunction<Uuid, Integer> endOffsets;
    private final List<RewoundOffset> rewound = new ArrayList<>();

    /// @param endOffsets `Long.MAX_VALUE` for a partition that has lost nothing at its end
    OffsetRewinds(ClusterImage image, ToLongBiFunction<Uuid, Integer> endOffsets) {
        this.image = image;
        this.endOffsets = endOffsets;
    }

    /// Where a consumer that has committed `offset` at `timeMs` must go on, so that it skips no record.
    public static long validOffset(ClusterImage image, Uuid topicId, int partition, long offset, long timeMs) {
        return validOffset(image, topicId, partition, offset, log -> log.positionAtTime(offset, timeMs));
    }

    /// Where a consumer that has committed `offset` with a leader epoch will go on.
    public static long validOffsetInEpoch(ClusterImage image, Uuid topicId, int partition, long offset, int epoch) {
        return validOffset(image, topicId, partition, offset, log -> log.positionInEpoch(offset, epoch));
    }

    private static long validOffset(
            ClusterImage image, Uuid topicId, int partition, long offset, Function<LogFacts, LogPosition> position) {
        List<Loss> losses = image.recovery().losses().of(topicId, partition);
        if (losses.isEmpty()) return offset;
        LogFacts log = LogFacts.ofLosses(topicId, partition, losses);
        return switch (Fate.of(position.apply(log), log)) {
            // As in Kafka, the consumer deals with removed records.
            case Fate.Continues _, Fate.Removed _ -> offset;
            case Fate.Diverged(LogPosition at) -> at.offset();
            case Fate.Renamed _, Fate.OtherTopic _ ->
                throw new IllegalStateException("a commit is moved to its topic before it is compared with the log");
        };
    }

    /// The offset for a commit that is about to lose its leader epoch, by which its consumer would find an earlier
    /// election.
    long ofCommit(String group, TopicIdPartition id, InternalFormats.Offsets.Commit commit) {
        int partition = id.partition();
        long offset = Math.min(
                endOffsets.applyAsLong(id.topicId(), partition),
                commit.leaderEpoch() < 0
                        ? validOffset(image, id.topicId(), partition, commit.offset(), commit.timeMs())
                        : validOffsetInEpoch(image, id.topicId(), partition, commit.offset(), commit.leaderEpoch()));
        if (offset < commit.offset())
            rewound.add(new RewoundOffset(group, id.topic(), partition, commit.offset(), offset));
        return offset;
    }

    /// The snapshots that cut the states in one partition of `__share_group_state`. Blocks on the disk.
    List<SimpleRecord> ofShareStates(LogView log, InternalFormats.ShareStates format, long nowMs) throws IOException {
        List<SimpleRecord> all = new ArrayList<>();
        NewestValues.forEach(
                log,
                (_, record) -> all.add(
                        new SimpleRecord(Utils.toNullableArray(record.key()), Utils.toNullableArray(record.value()))));
        List<SimpleRecord> snapshots = new ArrayList<>();
        for (var rewind : format.rewind(all, endOffsets, nowMs)) {
            snapshots.add(rewind.snapshot());
            rewound.add(new RewoundOffset(
                    rewind.group(),
                    image.topic(rewind.topicId())
                            .map(TopicImage::name)
                            .orElse(rewind.topicId().toString()),
                    rewind.partition(),
                    rewind.reachedOffset(),
                    endOffsets.applyAsLong(rewind.topicId(), rewind.partition())));
        }
        return snapshots;
    }

    List<RewoundOffset> rewound() {
        return List.copyOf(rewound);
    }
}
