package io.chronik.simulator.tiers;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.log.read.LogView;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.Replica;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.apache.kafka.common.record.internal.RecordBatch;

/// What the oracle knows about one partition: its [Twin], its committed copies, and which records may be gone.
final class PartitionModel {
    /// More than any record of the workload takes, with its batch header.
    private static final int MAX_RECORD_BYTES = 500;

    private final Twin twin = new Twin();
    private final TopicRules rules;
    private final NavigableMap<Long, StoredCopy> copiesByVersion = new TreeMap<>(Map.of(0L, StoredCopy.NONE));
    // By node.
    private final Map<Integer, Long> endOffsets = new TreeMap<>();
    private final Map<Integer, Long> skippedFrom = new TreeMap<>();

    private long requestedEndOffset;
    private long releasedEndOffset;
    private long maxLogEndOffset;
    private int uncleanEpoch = PartitionImage.NEVER;
    private boolean isRewound;
    /// The latest leader epoch and high watermark since the unclean election.
    private int followedEpoch = -1;

    private long followedOffset;

    PartitionModel(TopicRules rules) {
        this.rules = rules;
    }

    TopicRules rules() {
        return rules;
    }

    Twin twin() {
        return twin;
    }

    StoredCopy copy() {
        return copiesByVersion.lastEntry().getValue();
    }

    StoredCopy copy(RemoteLog log) {
        StoredCopy copy = copiesByVersion.floorEntry(log.version()).getValue();
        check(copy.log().equals(log), "S6: a replica has %s, and %s was committed", log, copy.log());
        return copy;
    }

    void add(StoredCopy copy) {
        copiesByVersion.put(copy.log().version(), copy);
    }

    /// The operator has given up the records below `offset`, by DeleteRecords or by switching tiering off.
    void release(long offset) {
        requestedEndOffset = Math.max(requestedEndOffset, offset);
        releasedEndOffset = Math.max(releasedEndOffset, offset);
    }

    long requestedEndOffset() {
        return requestedEndOffset;
    }

    void onAssigned(PartitionImage state) {
        uncleanEpoch = state.uncleanEpoch();
    }

    /// An unclean election has lost the marker of a transaction whose records have expired. As in T5, the replicas that
    /// still know it stop at the log start.
    boolean mayHangAt(long startOffset) {
        return isUnclean() && twin().hasOpenBelow(startOffset);
    }

    boolean isUnclean() {
        return uncleanEpoch != PartitionImage.NEVER;
    }

    /// Whether consumers read from `replica`, as `ReadReplicas` has it, and it knows of the unclean election, if any.
    boolean isServedBy(Replica replica) {
        PartitionView view = replica.partition().view();
        boolean isInSync = view.role() == PartitionView.Role.FOLLOWING
                && view.assignment().isr().contains(replica.node().id());
        return (view.leading() || isInSync) && (!isUnclean() || (isRewound && view.leaderEpoch() >= uncleanEpoch));
    }

    /// After an unclean election the twin keeps what is in the served copy or was in the new leader's log, and
    /// continues with what that leader commits. Returns whether `leader` has restarted its log after the copy.
    boolean followUnclean(PartitionView leader, LongFunction<RecordBatch> batches) {
        if (!isUnclean() || leader.leaderEpoch() < uncleanEpoch) return false;
        RemoteLog remote = copy().log();
        LogView log = leader.log();
        boolean restarts =
                !isRewound && remote.mode().isServed() && !remote.isEmpty() && log.startOffset() == remote.endOffset();
        // A crash can take what the new leader had not synced, as long as it has not committed that.
        if (leader.leaderEpoch() > followedEpoch) {
            long endOffset =
                    Math.max(followedOffset, commonEnd(log, remote.mode().isServed() ? remote.endOffset() : 0));
            if (!isRewound || endOffset < twin.endOffset()) twin.truncateTo(endOffset);
        }
        isRewound = true;
        followedEpoch = Math.max(followedEpoch, leader.leaderEpoch());
        followedOffset = Math.max(followedOffset, leader.highWatermark());
        for (long offset; (offset = Math.max(twin.endOffset(), log.startOffset())) < leader.highWatermark(); ) {
            twin.add(batches.apply(offset));
        }
        return restarts;
    }

    private long commonEnd(LogView log, long servedEndOffset) {
        long offset = Math.max(log.startOffset(), servedEndOffset);
        for (Twin.Entry entry : twin.from(offset)) {
            if (!log.epochAt(entry.endOffset() - 1).equals(OptionalInt.of(entry.epoch()))) break;
            offset = entry.endOffset();
        }
        return offset;
    }

    void onLog(Replica replica, LogView log) {
        maxLogEndOffset = Math.max(maxLogEndOffset, log.endOffset());
        Long before = endOffsets.put(replica.node().id(), log.endOffset());
        if (before != null && before < log.startOffset())
            skippedFrom.merge(replica.node().id(), before, Math::min);
    }

    /// Whether `replica` has jumped to the local start of its leader from `offset` or below.
    boolean hasSkipped(Replica replica, long offset) {
        return skippedFrom.getOrDefault(replica.node().id(), Long.MAX_VALUE) <= offset;
    }

    /// Every record below this offset was given up, or has expired. It never decreases.
    long releasedEndOffset(long nowMs) {
        // A replica counts its uncommitted records towards the size of its log.
        long sizeBytes = twin.sizeBytes() + MAX_RECORD_BYTES * Math.max(0, maxLogEndOffset - twin.endOffset());
        for (Twin.Entry entry : twin.from(releasedEndOffset)) {
            boolean tooOld = rules.retentionMs() >= 0
                    && entry.timestampsMs().stream()
                            .allMatch(timestampMs -> timestampMs <= nowMs - rules.retentionMs());
            boolean tooMuch = rules.retentionBytes() >= 0 && sizeBytes - entry.endPosition() >= rules.retentionBytes();
            if (!tooOld && !tooMuch) break;
            releasedEndOffset = entry.endOffset();
        }
        return releasedEndOffset;
    }
}
