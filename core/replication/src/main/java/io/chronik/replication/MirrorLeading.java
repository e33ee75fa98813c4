package io.chronik.replication;

import io.chronik.log.PartitionLog.FollowerAppend;
import io.chronik.log.disk.LogFailure;
import io.chronik.replication.append.MirrorResult;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The part of the [Leading] role that writes for a link (`docs/design/links.md`): it appends the source's
/// batches, follows the source's log start offset, and aborts the source's open transactions when the mirror
/// is promoted. Runs on the partition's lane.
final class MirrorLeading {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorLeading.class);
    private static final long RETRY_MS = 1_000;

    private final ReplicaState replica;
    private final Leading leading;
    private long sourceStartOffset;
    private boolean retrying;

    MirrorLeading(ReplicaState replica, Leading leading) {
        this.replica = replica;
        this.leading = leading;
    }

    MirrorResult append(ByteBuffer batches, long endOffset) {
        return write(() -> switch (replica.log.mirror().append(batches, endOffset, leaderEpoch(), nowMs())) {
            case FollowerAppend.Appended _ -> new MirrorResult.Done();
            case FollowerAppend.Rejected(String why) -> new MirrorResult.Invalid(why);
        });
    }

    MirrorResult abortInGap(long producerId) {
        return write(() -> {
            replica.log.mirror().abortInGap(producerId, leaderEpoch(), nowMs());
            return new MirrorResult.Done();
        });
    }

    /// Needs neither the source nor any state outside the log, so every leader of a promoted mirror does it, before
    /// it takes anything from a client.
    void abortOpenTransactionsIfPromoted() {
        if (replica.assignment().isMirror() || retrying) return;
        MirrorResult result = write(() -> {
            if (replica.log.mirror().abortTransactions(leaderEpoch(), nowMs())) leading.onInheritedTransactionsEnded();
            return new MirrorResult.Done();
        });
        if (!(result instanceof MirrorResult.StorageFailed(String message))) return;
        LOG.atWarn()
                .addKeyValue("partition", replica.id)
                .addKeyValue("cause", message)
                .log("could not abort the open transactions of a promoted mirror; retrying");
        retrying = true;
        replica.lane.after(RETRY_MS, () -> {
            retrying = false;
            if (replica.role() == leading) abortOpenTransactionsIfPromoted();
        });
    }

    private MirrorResult write(Supplier<MirrorResult> change) {
        long endBefore = replica.log.view().endOffset();
        MirrorResult result;
        try {
            result = change.get();
        } catch (LogFailure failure) {
            result = new MirrorResult.StorageFailed(String.valueOf(failure.getMessage()));
        }
        if (replica.log.view().endOffset() > endBefore) leading.afterAppend();
        return result;
    }

    void onSourceStart(long startOffset) {
        sourceStartOffset = Math.max(sourceStartOffset, startOffset);
        followSourceStart();
    }

    /// Until its first start, the offsets that a new mirror has skipped look like a part of its log.
    boolean awaitsFirstStart() {
        return sourceStartOffset > 0 && replica.log.view().startOffset() == 0;
    }

    /// The high watermark has advanced. Moving the start waits for the disk, so it is an event of its own.
    void onCommitted() {
        if (canFollowSourceStart()) replica.lane.execute(this::followSourceStart);
    }

    /// The start must stay below the high watermark, because what is above can still be truncated.
    private boolean canFollowSourceStart() {
        return sourceStartOffset > replica.log.view().startOffset() && sourceStartOffset <= replica.highWatermark();
    }

    private void followSourceStart() {
        if (replica.role() != leading || !canFollowSourceStart()) return;
        try {
            replica.deleteBelow(sourceStartOffset);
            replica.publish();
            replica.notifyListeners(); // Followers wait for the new log start offset.
        } catch (LogFailure failure) {
            LOG.atWarn()
                    .addKeyValue("partition", replica.id)
                    .setCause(failure)
                    .log("a mirror could not advance its log start offset; retrying after the next fetch");
            sourceStartOffset = 0;
            replica.publish();
        }
    }

    private int leaderEpoch() {
        return replica.assignment().leaderEpoch();
    }

    private long nowMs() {
        return replica.wallClock.nowMs();
    }
}
