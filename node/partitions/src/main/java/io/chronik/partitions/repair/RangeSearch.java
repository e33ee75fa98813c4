package io.chronik.partitions.repair;

import io.chronik.api.extension.PeerCall;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.read.LogView;
import io.chronik.log.read.NotLoaded;
import io.chronik.log.read.OffsetOutOfRange;
import io.chronik.log.repair.Patch;
import io.chronik.log.repair.PatchSource;
import io.chronik.log.repair.SegmentRepair;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.LogDamaged;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.extension.Extension.Reply;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import java.io.IOException;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/// Looks for an intact copy of the first offsets of [fromOffset, toOffset): on the other replicas, in the object
/// store, and last on this disk again. Used once; its steps run one after the other on the disk readers.
final class RangeSearch {
    /// A read needs a manifest, its pages, an index and a block.
    private static final int MAX_DOWNLOADS = 8;

    private static final int STORE = -1;

    sealed interface Result {}

    /// @param source a node, which may be this one, or [#STORE]
    record Found(Patch patch, PatchSource source) implements Result {}

    /// No source that has responded has anything below `nextOffset`.
    record Missing(long nextOffset, Reason reason) implements Result {}

    /// A later reason takes precedence.
    enum Reason {
        NO_COPY,
        /// A source has not responded, or its batches are not proven to be the same yet.
        UNDECIDED,
        /// A replica that can lead lacks these records or may have others, and they are not committed here.
        UNCOMMITTED,
        /// A replica in the ISR runs a release that can only be copied as a whole, or has too little heap for a batch.
        OLD_RELEASE,
        /// The metadata starts the log later, or it starts later on all other replicas.
        DELETED
    }

    private final Repairs.Context context;
    private final ReadOnlyReplica partition;
    private final PartitionImage state;
    private final SegmentRepair repair;
    private final long fromOffset;
    private final long toOffset;
    private final PartitionView view;
    private final ReplicaMatch match;
    private final Set<Integer> silent;
    private final boolean isLasting;
    private int downloads;
    private long nextOffset;
    private long lowestStartOffset = Long.MAX_VALUE;
    private long confirmedStartOffset;
    private Reason reason = Reason.NO_COPY;

    /// The nodes in `silent` are not asked, and those that do not respond are added. A download can be corrupted on
    /// its way, so a damaged object counts as such only if earlier rounds have failed for some time: `isLasting`.
    RangeSearch(
            Repairs.Context context,
            ReadOnlyReplica partition,
            SegmentRepair repair,
            long fromOffset,
            long toOffset,
            Set<Integer> silent,
            boolean isLasting) {
        this.context = context;
        this.partition = partition;
        this.repair = repair;
        this.fromOffset = fromOffset;
        this.toOffset = toOffset;
        this.silent = silent;
        this.isLasting = isLasting;
        this.state = context.stateOf(partition.id());
        this.view = partition.view();
        this.nextOffset = toOffset;
        this.match = new ReplicaMatch(view.log(), toOffset, view.highWatermark(), state.uncleanEpoch());
    }

    CompletableFuture<Result> run() {
        return askNext(state.replicas().stream()
                .filter(node -> node != context.nodeId())
                .sorted(Comparator.comparing(
                                (Integer node) -> !repair.preferredSource().equals(OptionalInt.of(node)))
                        .thenComparing(node -> !state.isr().contains(node)))
                .iterator());
    }

    private CompletableFuture<Result> askNext(Iterator<Integer> nodes) {
        if (!nodes.hasNext()) return afterReplicas();
        int node = nodes.next();
        return ask(node)
                .handleAsync(
                        (copy, failure) -> failure == null ? onResponse(node, copy) : onSilence(node),
                        context.diskReaders())
                .thenCompose(
                        found -> found.isEmpty() ? askNext(nodes) : CompletableFuture.completedFuture(found.get()));
    }

    /// Empty if the node runs a release that does not know the request, or cannot send that batch.
    private CompletableFuture<Optional<RangeCopy>> ask(int node) {
        if (silent.contains(node)) return CompletableFuture.failedFuture(Errors.REPLICA_NOT_AVAILABLE.exception());
        var request = new RangeRequest(
                partition.id().topicId(), partition.id().partition(), fromOffset, toOffset, match.proofOffset(), true);
        return new PeerCall<>(RangeRequest.EXTENSION, PeerNetwork.Purpose.REPAIR, context.timeoutMs())
                .exchange(context.peers(), node, request)
                .thenApply(Reply::checked);
    }

    private Optional<Found> onSilence(int node) {
        silent.add(node);
        lowestStartOffset = 0;
        return missed(Reason.UNDECIDED);
    }

    private Optional<Found> onResponse(int node, Optional<RangeCopy> response) {
        if (response.isEmpty()) {
            lowestStartOffset = 0;
            return missed(state.isr().contains(node) ? Reason.OLD_RELEASE : Reason.NO_COPY);
        }
        RangeCopy copy = hasAllCommitted(node) ? response.get().committedTo(view.highWatermark()) : response.get();
        noteStartOf(copy);
        boolean areInSync = state.isr().contains(node) && state.isr().contains(context.nodeId());
        Patch patch = Patch.of(fromOffset, toOffset, (areInSync ? match.inOneHistory() : match).proven(copy));
        if (!patch.isEmpty()) return Optional.of(new Found(patch, new PatchSource(node, copy.level())));
        if (copy.intactOffset() > fromOffset) nextOffset = Math.min(nextOffset, copy.intactOffset());
        return missed(whyUnusable(node, copy));
    }

    private void noteStartOf(RangeCopy copy) {
        // A node that has not heard of the tiering yet must not take an upload for a deletion.
        long startOffset = view.tiered() || !copy.tiered() ? copy.startOffset() : 0;
        lowestStartOffset = Math.min(lowestStartOffset, startOffset);
        confirmedStartOffset = Math.max(confirmedStartOffset, copy.start().confirmedOffset());
    }

    /// Why the response of `node` has no batch that this log may take.
    private Reason whyUnusable(int node, RangeCopy copy) {
        boolean unproven = copy.intactOffset() <= fromOffset;
        boolean lacks = unproven || copy.intactOffset() == RangeCopy.NOWHERE;
        if (lacks && state.isCandidate(node) && fromOffset >= view.highWatermark()) return Reason.UNCOMMITTED;
        // What a tiered replica has deleted is uploaded or expired, and the metadata is about to say which.
        boolean awaitsMetadata = (view.tiered() || copy.tiered())
                && copy.startOffset() > fromOffset
                && fromOffset >= view.remote().endOffset();
        return unproven || awaitsMetadata ? Reason.UNDECIDED : Reason.NO_COPY;
    }

    /// A candidate may never learn the high watermark from a leader that awaits a repair. While some are outside the
    /// ISR, the leader commits nothing that they lack.
    private boolean hasAllCommitted(int node) {
        return view.leading()
                && view.assignment().hasElr()
                && view.assignment().partitionEpoch() == state.partitionEpoch()
                && state.isCandidate(node);
    }

    private Optional<Found> missed(Reason why) {
        if (why.compareTo(reason) > 0) reason = why;
        return Optional.empty();
    }

    private CompletableFuture<Result> afterReplicas() {
        if (fromOffset < view.startOffset())
            return CompletableFuture.completedFuture(
                    new Missing(Math.min(toOffset, view.startOffset()), Reason.DELETED));
        long deletedOffset = Math.min(Math.min(lowestStartOffset, toOffset), view.highWatermark());
        // The producer state needs unseen batches for as long as consumers can read them.
        boolean isNeeded = repair.rangeAt(fromOffset).unseen()
                && view.remote().isServed()
                && fromOffset < view.remote().endOffset();

        // Intact records before the damage go too, so their deletion must be one that this replica has missed.
        boolean mayStartLater =
                fromOffset == view.log().startOffset() || (!view.tiered() && deletedOffset <= confirmedStartOffset);
        if (!isNeeded && state.replicas().size() > 1 && mayStartLater && deletedOffset > fromOffset) {
            return CompletableFuture.completedFuture(new Missing(deletedOffset, Reason.DELETED));
        }
        return download(true);
    }

    private CompletableFuture<Result> download(boolean mayWait) {
        RemoteLog remote = context.image()
                .get()
                .tiers()
                .remoteLog(partition.id().topicId(), partition.id().partition());
        if (fromOffset < remote.startOffset()) nextOffset = Math.min(nextOffset, remote.startOffset());
        if (fromOffset < remote.startOffset() || fromOffset >= remote.endOffset()) return readAgain();
        try {
            long end = Math.min(toOffset, remote.endOffset());
            LogView stored = context.registry()
                    .remoteStorage()
                    .reader(partition.id(), remote)
                    .over(view.localFrom(end));
            Patch patch = Patch.read(stored, fromOffset, end, RangeHandler.MAX_BYTES);
            // A log that was loaded from a backup has other batches than that, so only leader epochs prove a backup.
            RangeCopy copy = new RangeCopy(
                    LogStart.confirmed(remote.startOffset()),
                    remote.mode().isServed() ? remote.endOffset() : 0,
                    fromOffset,
                    -1,
                    false,
                    Optional.empty(),
                    patch.batches());
            patch = Patch.of(fromOffset, end, match.proven(copy));
            return patch.isEmpty() ? readAgain() : found(patch, new PatchSource(STORE, Optional.empty()));
        } catch (NotLoaded loading) {
            if (mayWait)
                return context.withinTimeout(loading.ready())
                        .thenComposeAsync(
                                ready -> download(ready && ++downloads < MAX_DOWNLOADS), context.diskReaders());
        } catch (LogDamaged alsoThere) {
            if (isLasting) return readAgain();
        } catch (IOException | OffsetOutOfRange retried) {
            // The next round sees a newer copy.
        }
        var _ = missed(Reason.UNDECIDED);
        return readAgain();
    }

    private CompletableFuture<Result> readAgain() {
        DamagedRange.Cause cause = repair.rangeAt(fromOffset).cause();
        boolean mayUseOwn = switch (cause) {
            case CORRUPT -> true;
            case MISMATCHED -> reason == Reason.NO_COPY;
            case OUTVOTED -> false;
        };
        try {
            if (mayUseOwn) {
                Patch own = repair.readAgain(fromOffset, nextOffset);
                if (!own.isEmpty() && own.fromOffset() == fromOffset)
                    return found(
                            own,
                            new PatchSource(
                                    context.nodeId(), Optional.of(view.log().compactionLevel())));
                if (!own.isEmpty()) nextOffset = own.fromOffset();
            }
            return CompletableFuture.completedFuture(new Missing(nextOffset, reason));
        } catch (IOException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    private static CompletableFuture<Result> found(Patch patch, PatchSource source) {
        return CompletableFuture.completedFuture(new Found(patch, source));
    }
}
