package io.chronik.simulator.tiers;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.log.read.LogView;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.Replica;
import io.chronik.simulator.oracle.Oracle;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/// What the oracle knows about one partition: its [Twin], its committed copies, and which records may be gone.
final class PartitionModel {
    /// More than any record of the workload takes, with its batch header.
    private static final int MAX_RECORD_BYTES = 500;

    private final Twin twin = new Twin();
    private final Oracle oracle;
    private final int index;
    private final TopicRules rules;
    private final NavigableMap<Long, StoredCopy> copiesByVersion = new TreeMap<>(Map.of(0L, StoredCopy.NONE));
    // By node.
    private final Map<Integer, Long> endOffsets = new TreeMap<>();
    private final Map<Integer, Long> skippedFrom = new TreeMap<>();

    private long releasedEndOffset;
    private long maxLogEndOffset;
    private int uncleanEpoch = PartitionImage.NEVER;
    private boolean isRewound;
    /// The latest leader epoch and high watermark since the unclean election.
    private int followedEpoch = -1;

    private long followedOffset;

    PartitionModel(Oracle oracle, int index, TopicRules rules) {
        this.oracle = oracle;
        this.index = index;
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
        oracle.onGivenUp(index, offset);
        releasedEndOffset = Math.max(releasedEndOffset, offset);
    }

    long requestedEndOffset() {
        return oracle.givenUpOffset(index);
    }

    long compactedOffset() {
        return oracle.compactedOffset(index);
    }

    boolean mayBeCompacted(long offset) {
        return oracle.mayBeCompacted(index, offset);
    }

    /// Checks that `bytes` are the twin's batches from `fromOffset` on, at least up to `toOffset`, without some of what
    /// compaction may remove or is not `present`. Returns the twin's form of those that still have records.
    List<Twin.Entry> compareCompacted(
            ByteBuffer bytes, long fromOffset, long toOffset, LongPredicate present, Object where) {
        List<Twin.Entry> entries = new ArrayList<>();
        Set<Long> found = new HashSet<>();
        for (RecordBatch batch : MemoryRecords.readableRecords(bytes).batches()) {
            oracle.checkCompacted(index, batch, where);
            batch.forEach(record -> found.add(record.offset()));
            if (batch.iterator().hasNext())
                entries.add(twin.from(batch.baseOffset()).getFirst());
        }
        for (long offset = fromOffset; offset < toOffset; offset++)
            check(
                    found.contains(offset) || mayBeCompacted(offset) || !present.test(offset),
                    "S1: %s lacks offset %d",
                    where,
                    offset);
        return entries;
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
                    && LongStream.range(0, entry.timestampsMs().size())
                            .allMatch(at -> entry.timestampsMs().get((int) at) <= nowMs - rules.retentionMs()
                                    || mayBeCompacted(entry.baseOffset() + at));
            boolean tooMuch = rules.retentionBytes() >= 0 && sizeBytes - entry.endPosition() >= rules.retentionBytes();
            if (!tooOld && !tooMuch) break;
            releasedEndOffset = entry.endOffset();
        }
        return releasedEndOffset;
    }
}
