package io.chronik.tiers.copy;

import io.chronik.base.Backoff;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.server.partitions.RemoteParts;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.upkeep.CopyUpkeep;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The copying of one partition in one leader epoch. Owned by the copier's lane, except for [#status()].
///
/// At most one plan, one transfer and one commit are under way. A commit that needs no objects does not wait for the
/// transfer, whose result is then fitted onto the newer remote log.
final class LedPartition {
    static final String TOO_SLOW = "An upload took longer than chronik.storage.cleanup.interval.ms allows.";

    private static final Logger LOG = LoggerFactory.getLogger(LedPartition.class);

    private final Copier copier;
    private final Copier.Ports ports;
    private final Partition partition;
    private final int leaderEpoch;
    private final RetentionGate retention;
    private final Backlog backlog = new Backlog();
    private final CutMarks marks = new CutMarks();
    private final List<Deletion> deletions = new ArrayList<>(0);

    private final CopyUpkeep upkeep;

    private boolean isReplicated;
    private boolean replacesCopy;
    private boolean isEnded;
    private boolean isPlanning;
    private boolean isCommitting;
    private boolean isTransferring;
    private @Nullable Transfer queued;
    private @Nullable Upload upload;
    private @Nullable Uploaded uploaded;

    /// The controller has this version, so a replica with a lower one is out of date.
    private long knownVersion;

    // A plan holds until `planAtMs`, or until one of the next three changes. Times are monotonic.
    private long planAtMs = Long.MIN_VALUE;
    private long plannedStableEnd;
    private long plannedLocalStart;
    private boolean plannedTiered;
    private long plannedVersion;
    private long retentionAtMs = Long.MIN_VALUE;
    private long transferAtMs = Long.MIN_VALUE;
    private long commitAtMs = Long.MIN_VALUE;
    private long backoffMs;

    /// The records below it are urgent: they have waited for earlier leaders, or a deleter waits for them.
    private long inheritedEnd = -1;

    private long emptyEnd = -1;
    private boolean wholeCopyFailed;
    private long pendingBytes;
    private long dueSinceMs = -1;
    private @Nullable String failure;
    private volatile @Nullable CopyStatus status;
    private volatile long completeMs = -1;

    private record Deletion(long offset, CompletableFuture<Long> done) {}

    /// A [Step.Copy] or [Step.Load] that waits for its turn.
    private record Transfer(Situation planned, Step step) {}

    LedPartition(Copier copier, Copier.Ports ports, Partition partition, int leaderEpoch) {
        this.copier = copier;
        this.ports = ports;
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.retention = new RetentionGate(ports.holds(), partition, ports.lane(), this::invalidatePlan);
        this.upkeep = copier.newUpkeep(partition);
    }

    CopyUpkeep upkeep() {
        return upkeep;
    }

    boolean leads(PartitionView view) {
        return !isEnded && view.leading() && view.leaderEpoch() == leaderEpoch;
    }

    /// Whether a commit or a request depends on this object.
    boolean isBusy() {
        return isCommitting || !deletions.isEmpty() || partition.isTieringInDoubt();
    }

    /// Empty until the first plan. Any thread.
    Optional<CopyStatus> status() {
        long complete = completeMs; // Read first, so that the end offset is no older.
        return Optional.ofNullable(status).map(published -> published.withCompleteMs(complete));
    }

    void deleteRecords(long offset, CompletableFuture<Long> done) {
        deletions.add(new Deletion(offset, done));
        commitAtMs = Long.MIN_VALUE;
        advance();
    }

    /// Empty if the high watermark is not known yet.
    Optional<CutMark> mark(long cutId) {
        long wallMs = ports.clock().nowMs();
        PartitionView view = partition.view();
        if (!leads(view) || !view.servesLatest()) return Optional.empty();
        CutMark mark = marks.add(cutId, partition.id(), view, wallMs);
        if (marks.isPending()) planAtMs = Long.MIN_VALUE;
        return Optional.of(mark);
    }

    long cutEndOffset() {
        return marks.reachedEnd();
    }

    Stream<CutMark> marks(Collection<Long> cutIds) {
        if (marks.retain(cutIds)) planAtMs = Long.MIN_VALUE;
        if (marks.isPending()) advance();
        return marks.all();
    }

    /// Something has changed that the replica does not show, such as a setting.
    void invalidatePlan() {
        planAtMs = Long.MIN_VALUE;
        retentionAtMs = Long.MIN_VALUE;
    }

    /// A deleter waits for the upload of the records below `endOffset`.
    void hurry(long endOffset) {
        if (inheritedEnd < 0 || endOffset <= inheritedEnd) return;
        inheritedEnd = endOffset;
        planAtMs = Long.MIN_VALUE;
    }

    void end() {
        isEnded = true;
        queued = null;
        if (upload != null) upload.cancel();
        failDeletions(Errors.NOT_LEADER_OR_FOLLOWER.exception());
    }

    /// Does what is possible now. For an idle partition, this only compares a few numbers.
    void advance() {
        long wallMs = ports.clock().nowMs();
        PartitionView view = partition.view();
        if (!leads(view)) end();
        RemoteLog log = RemoteParts.logOf(view);
        if (isEnded || isCommitting || log.version() < knownVersion || log.mode() == RemoteLog.Mode.LOADING) return;
        long nowMs = ports.lane().nowMs();
        if (view.servesLatest()) observe(view, log, nowMs, wallMs);
        upkeep.onSeen(log);
        if (log.mode() == RemoteLog.Mode.RESTORED
                && log.startOffset() == view.log().startOffset()) checkReplicas(log);
        else isReplicated = false;
        if (nowMs < commitAtMs || commitDeletions(view, log) || commitUploaded(log)) return;
        // A new version makes the controller reject the commit that is in doubt.
        if (partition.isTieringInDoubt()) commit(log, log);
        else if (view.servesLatest() && !isPlanning && needsPlan(view, log, nowMs)) plan(view, log, nowMs, wallMs);
    }

    private void observe(PartitionView view, RemoteLog log, long nowMs, long wallMs) {
        if (inheritedEnd < 0) inheritedEnd = view.lastStableOffset();
        long copiedEnd = Math.max(RemoteLogs.copiedEnd(log, view.log()), emptyEnd);
        backlog.onSeen(view.lastStableOffset(), view.highWatermark(), copiedEnd, nowMs, wallMs);
        if (marks.isPending() && marks.onSeen(view.log(), log, copiedEnd, manifest(log))) planAtMs = Long.MIN_VALUE;
        CopyStatus published = status;
        if (published != null && published.endOffset() != log.endOffset()) publish(log);
        completeMs = backlog.completeMs();
    }

    private void checkReplicas(RemoteLog log) {
        partition.lane().execute(() -> {
            boolean hasAll = partition.isOnAllReplicasFrom(log.startOffset());
            ports.lane().execute(() -> {
                if (hasAll != isReplicated) planAtMs = Long.MIN_VALUE;
                isReplicated = hasAll;
            });
        });
    }

    private boolean commitDeletions(PartitionView view, RemoteLog log) {
        if (deletions.isEmpty()) return false;
        List<Deletion> done = deletions.stream()
                .filter(deletion ->
                        deletion.done.isDone() || (log.mode().isServed() && deletion.offset <= log.startOffset()))
                .toList();
        deletions.removeAll(done);
        done.forEach(deletion -> deletion.done.complete(view.startOffset()));
        if (!view.tiered()) failDeletions(Errors.NOT_LEADER_OR_FOLLOWER.exception("Tiering has been switched off."));
        if (deletions.isEmpty()) return false;
        long offset = deletions.stream().mapToLong(Deletion::offset).max().orElseThrow();
        RemoteLog stable = log.endOffset() > view.lastStableOffset() ? RemoteLogs.emptyAt(log, 0) : log;
        RemoteLog served = log.mode().isServed() ? log : RemoteLogs.tiered(stable, view.log(), manifest(log));
        commit(log, RemoteLogs.from(served, offset, served.isEmpty() ? Optional.empty() : manifest(log)));
        return true;
    }

    private void failDeletions(Throwable cause) {
        List<Deletion> failed = List.copyOf(deletions);
        deletions.clear();
        failed.forEach(deletion -> deletion.done.completeExceptionally(cause));
    }

    /// The upload is kept until the replica has it or it no longer fits, so a lost response does not waste it.
    private boolean commitUploaded(RemoteLog log) {
        Uploaded objects = uploaded;
        if (objects == null) return false;
        if (log.manifest().equals(objects.next().manifest())) onUploadCommitted(objects);
        else {
            Optional<RemoteLog> next = objects.onto(log);
            if (next.isPresent()) {
                ports.manifests()
                        .put(
                                partition.id().topicId(),
                                partition.id().partition(),
                                objects.next().manifest().orElseThrow(),
                                objects.manifest());
                commit(log, next.get());
                return true;
            }
        }
        uploaded = null;
        planAtMs = Long.MIN_VALUE;
        return false;
    }

    private void onUploadCommitted(Uploaded objects) {
        RemoteLog base = objects.base();
        RemoteSegment first = objects.manifest().segmentsFrom(base.endOffset()).stream()
                .findFirst()
                .orElse(null);
        if (base.mode().isServed() && first != null && first.baseOffset() > base.endOffset()) {
            LOG.atWarn()
                    .addKeyValue("partition", partition.id())
                    .addKeyValue("fromOffset", base.endOffset())
                    .addKeyValue("endOffset", first.baseOffset())
                    .log("records were deleted locally before they were uploaded; the log has a gap there");
        }
        if (replacesCopy) upkeep.onReplaced();
        wholeCopyFailed = false;
        dueSinceMs = -1;
        onSuccess();
    }

    private void commit(RemoteLog current, RemoteLog next) {
        if (!current.mode().isServed()
                && next.mode().isServed()
                && !partition.proposeTiering(leaderEpoch, current.version(), next.startOffset())) {
            invalidatePlan();
            return;
        }
        isCommitting = true;
        queued = null;
        TopicIdPartition id = partition.id();
        var change = new CopyCommit.Change(
                id.topicId(), id.partition(), copier.nodeId(), leaderEpoch, RemoteLogs.succeeding(current, next));
        copier.commits().add(change, this::onCommitResult, cause -> {
            isCommitting = false;
            planAtMs = Long.MIN_VALUE;
            commitAtMs = onFailure("The controller did not commit the copy: " + describe(cause));
        });
    }

    private void onCommitResult(CopyCommit.Result result) {
        isCommitting = false;
        knownVersion = result.version();
        emptyEnd = -1;
        planAtMs = Long.MIN_VALUE;
        switch (result.outcome()) {
            case COMMITTED -> {
                if (dueSinceMs < 0) onSuccess();
            }
            // The replica is about to learn of the change.
            case CONFLICT, NOT_LEADER ->
                commitAtMs = ports.lane().nowMs() + copier.settings().tickMs();
            case OLD_GENERATION -> onRejected(TOO_SLOW);
            case INVALID -> onRejected("The controller rejected the copy as invalid.");
        }
        // The replica's lane may still have the new remote log in its queue.
        partition.lane().execute(() -> ports.lane().execute(this::advance));
    }

    private void onRejected(String why) {
        uploaded = null;
        wholeCopyFailed = true;
        commitAtMs = onFailure(why);
    }

    private boolean needsPlan(PartitionView view, RemoteLog log, long nowMs) {
        return nowMs >= planAtMs
                || (queued == null && nowMs >= transferAtMs && isUpkeepDue(false, nowMs))
                || view.lastStableOffset() != plannedStableEnd
                || view.log().startOffset() != plannedLocalStart
                || view.tiered() != plannedTiered
                || log.version() != plannedVersion;
    }

    private void plan(PartitionView view, RemoteLog log, long nowMs, long wallMs) {
        boolean checksRetention = nowMs >= retentionAtMs || view.log().startOffset() != plannedLocalStart;
        if (checksRetention) retentionAtMs = nowMs + copier.settings().taskIntervalMs();
        planAtMs = retentionAtMs;
        plannedStableEnd = view.lastStableOffset();
        plannedLocalStart = view.log().startOffset();
        plannedTiered = view.tiered();
        plannedVersion = log.version();
        Set<Situation.Flag> flags = EnumSet.noneOf(Situation.Flag.class);
        if (checksRetention) flags.add(Situation.Flag.RETENTION_CHECK_DUE);
        if (isTransferring) flags.add(Situation.Flag.UPLOADING);
        if (upkeep.isRecopyDue()) flags.add(Situation.Flag.DAMAGED);
        if (isReplicated) flags.add(Situation.Flag.REPLICATED);
        if (failure == null && !view.log().damaged() && copier.mayMerge()) flags.add(Situation.Flag.MAY_MERGE);
        if (wholeCopyFailed) flags.add(Situation.Flag.WHOLE_COPY_FAILED);
        if (copier.isDiskFilling()) flags.add(Situation.Flag.DISK_FILLING);
        boolean isInherited =
                Math.max(RemoteLogs.copiedEnd(log, view.log()), view.log().startOffset()) < inheritedEnd;
        if (isInherited || completeMs < copier.hurriedToMs()) flags.add(Situation.Flag.HURRIED);
        if (marks.isDue(view)) flags.add(Situation.Flag.HURRIED);
        var progress = new Situation.Progress(
                marks.goal(view, log, wallMs), backlog.pendingMs(nowMs), completeMs, emptyEnd, flags);
        isPlanning = true;
        copier.plan(
                this,
                new Situation(
                        view,
                        log,
                        manifest(log),
                        copier.settingsOf(partition.id().topic()),
                        copier.settings(),
                        wallMs,
                        ports.clock().retentionNowMs(),
                        retention::clear,
                        progress));
    }

    void onPlanned(Situation planned, Planner.Plan plan) {
        isPlanning = false;
        if (!isCurrent(planned)) {
            invalidatePlan();
            advance();
            return;
        }
        pendingBytes = plan.pendingBytes();
        queued = null;
        long nowMs = ports.lane().nowMs();
        Step step = givesWayToUpkeep(plan.step(), planned, nowMs) ? new Step.Upkeep() : plan.step();
        switch (step) {
            case Step.Change(RemoteLog next) -> {
                retentionAtMs = Long.MIN_VALUE; // Until a check finds nothing to do.
                commit(planned.log(), next);
            }
            case Step.Copy _, Step.Load _, Step.Upkeep _ -> enqueue(new Transfer(planned, step), nowMs);
            case Step.Wait(long delayMs) -> {
                if (planAtMs > nowMs && delayMs < planAtMs - nowMs) planAtMs = nowMs + delayMs;
                if (!isTransferring && dueSinceMs >= 0) {
                    dueSinceMs = -1;
                    onSuccess();
                }
            }
        }
        publish(planned.log());
    }

    private boolean givesWayToUpkeep(Step step, Situation planned, long nowMs) {
        if (step instanceof Step.Change || (step instanceof Step.Copy copy && copy.extent() != Step.Extent.APPEND))
            return false;
        return RemoteLogs.matches(planned.log(), planned.view().log())
                && isUpkeepDue(!(step instanceof Step.Wait), nowMs);
    }

    private boolean isUpkeepDue(boolean isOtherDue, long nowMs) {
        return !isTransferring
                && nowMs >= upkeep.dueAtMs(isOtherDue)
                && ports.access().generation().isPresent();
    }

    void onPlanningFailed(Throwable cause) {
        isPlanning = false;
        retentionAtMs = Long.MIN_VALUE;
        planAtMs = onFailure(describe(cause));
    }

    private boolean isCurrent(Situation planned) {
        PartitionView view = partition.view();
        long version = planned.log().version();
        return leads(view)
                && !isCommitting
                && uploaded == null
                && version >= knownVersion
                && version == view.remote().version();
    }

    private void enqueue(Transfer transfer, long nowMs) {
        if (transfer.step instanceof Step.Copy && dueSinceMs < 0) dueSinceMs = transfer.planned.nowMs();
        if (isTransferring) return;
        if (nowMs < transferAtMs) planAtMs = Math.min(planAtMs, transferAtMs);
        else {
            queued = transfer;
            copier.awaitTurn(this);
        }
    }

    /// Returns whether it has begun a transfer, whose end it reports to the copier.
    boolean onTurn() {
        Transfer transfer = queued;
        queued = null;
        if (transfer == null || !isCurrent(transfer.planned)) return false;
        Situation planned = transfer.planned;
        replacesCopy = transfer.step instanceof Step.Copy(Step.Extent extent, long _) && extent != Step.Extent.APPEND;
        if (transfer.step instanceof Step.Upkeep) return startUpkeep(transfer);
        upkeep.onOtherTransfer(replacesCopy);
        if (transfer.step instanceof Step.Copy copy) {
            OptionalLong generation = ports.access().generation();
            if (generation.isEmpty()) {
                copier.onNoAccess();
                return false;
            }
            upload = new Upload(ports, partition, planned, copy, generation.getAsLong(), copier::throttle);
            whenTransferred(upload.start(), copy, result -> onUploaded(planned, copy, result));
        } else {
            TopicIdPartition id = partition.id();
            whenTransferred(ports.manifests().load(id.topicId(), id.partition(), planned.log()), transfer.step, _ -> {
                retentionAtMs = Long.MIN_VALUE;
                onSuccess();
            });
        }
        return true;
    }

    private boolean startUpkeep(Transfer transfer) {
        OptionalLong generation = ports.access().generation();
        if (generation.isEmpty()) {
            copier.onNoAccess();
            return false;
        }
        RemoteLog base = transfer.planned.log();
        var writer = new UpkeepWriter(ports, partition, transfer.planned, generation.getAsLong(), copier::throttle);
        whenTransferred(
                upkeep.start(writer.context()),
                transfer.step,
                result -> result.ifPresent(imported -> uploaded =
                        new Uploaded(base, base.withManifest(Optional.of(imported.address())), imported.manifest())));
        return true;
    }

    private <T> void whenTransferred(CompletableFuture<T> transfer, Step step, Consumer<T> onResult) {
        isTransferring = true;
        var _ = transfer.whenComplete((result, cause) -> ports.lane().execute(() -> {
            isTransferring = false;
            upload = null;
            planAtMs = Long.MIN_VALUE;
            if (cause == null) onResult.accept(result);
            else if (leads(partition.view())) {
                wholeCopyFailed |= step instanceof Step.Copy copy && copy.extent() == Step.Extent.WHOLE;
                transferAtMs = onFailure(describe(cause));
            }
            copier.onTransferEnded();
            advance();
        }));
    }

    private void onUploaded(Situation planned, Step.Copy step, Optional<Uploaded> result) {
        RemoteLog base = planned.log();
        if (result.isPresent()) uploaded = result.get();
        else if (!isCurrent(planned)) return;
        else if (step.extent() == Step.Extent.APPEND || base.isEmpty()) emptyEnd = step.limitOffset();
        else commit(base, RemoteLogs.emptyAt(base, planned.view().log().startOffset()));
    }

    private Optional<Manifest> manifest(RemoteLog log) {
        return ports.manifests().cached(partition.id().topicId(), partition.id().partition(), log);
    }

    private void onSuccess() {
        failure = null;
        backoffMs = 0;
    }

    /// Returns when to try again.
    private long onFailure(String why) {
        CopySettings settings = copier.settings();
        if (!isEnded) {
            copier.onFailure(partition.id(), why);
            failure = why;
            publish(RemoteParts.logOf(partition.view()));
        }
        backoffMs = new Backoff(settings.minBackoffMs(), settings.maxBackoffMs()).after(backoffMs);
        return ports.lane().nowMs() + backoffMs;
    }

    private static String describe(Throwable thrown) {
        Throwable cause =
                thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }

    private void publish(RemoteLog log) {
        long pendingMs = pendingBytes == 0 ? -1 : backlog.pendingMs(ports.lane().nowMs());
        status = new CopyStatus(
                partition.id(),
                leaderEpoch,
                log.mode(),
                log.endOffset(),
                -1,
                pendingBytes,
                pendingMs < 0 ? -1 : ports.clock().nowMs() - pendingMs,
                dueSinceMs,
                Optional.ofNullable(failure));
    }
}
