package io.chronik.tiers.copy;

import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.net.response.ErrorResponses;
import io.chronik.partitions.RemoteParts;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReplicaTiering;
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
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The copying of one partition in one leader epoch. Owned by the copier's lane, except for [CopyHealth#status()].
///
/// At most one plan, one transfer and one commit are under way. A commit that needs no objects does not wait for the
/// transfer, whose result is then fitted onto the newer remote log. So each of the three has its own state, the plan's
/// being in [PlanSchedule]. After [#end()], what is under way still reports back, but nothing new begins.
///
/// ```
///   Transfer:  Idle ──a plan──▶ Queued ──its turn──▶ Running ──new objects──▶ Stored
///               ▲                 │                   │   └──fails──▶ Paused    │
///               ├─a commit, a plan┘                   │                         │
///               ├──────────────────────nothing new────┘                         │
///               └──the replica has them, they no longer fit, or were rejected───┘
///
///   Commit:    Ready ──▶ Sent ──committed──▶ Ready
///                         └──rejected or failed──▶ Paused ──DeleteRecords──▶ Ready
/// ```
///
/// `Paused` acts like `Idle` or `Ready` once its time has passed.
final class LedPartition {
    static final String TOO_SLOW = "An upload took longer than chronik.storage.cleanup.interval.ms allows.";

    private static final Logger LOG = LoggerFactory.getLogger(LedPartition.class);

    private final Copier copier;
    private final Copier.Ports ports;
    private final ReplicaTiering partition;
    private final int leaderEpoch;
    private final RetentionGate retention;
    private final CopyUpkeep upkeep;
    private final CopyHealth health;
    private final PlanSchedule plans = new PlanSchedule();
    private final CutMarks marks = new CutMarks();
    private final List<Deletion> deletions = new ArrayList<>(0);

    private Transfer transfer = new Transfer.Idle();
    private Commit commit = new Commit.Ready();
    private boolean isEnded;

    /// The controller has this version, so a replica with a lower one is out of date.
    private long knownVersion;

    /// The records below it are urgent: they have waited for earlier leaders, or a deleter waits for them.
    private long inheritedEnd = -1;

    // What the next plan is told; see Situation.
    private long emptyEnd = -1;
    private boolean isReplicated;
    private boolean wholeCopyFailed;

    private record Deletion(long offset, CompletableFuture<Long> done) {}

    private sealed interface Transfer {
        record Idle() implements Transfer {}

        record Paused(long untilMs) implements Transfer {}

        record Queued(Situation planned, Step step) implements Transfer {}

        record Running(Runnable cancel) implements Transfer {}

        /// The objects are kept until the replica has them or they no longer fit, so a lost response wastes none.
        record Stored(UploadedObjects objects, boolean replacesCopy) implements Transfer {}
    }

    private sealed interface Commit {
        record Ready() implements Commit {}

        /// A plan or a transfer can end during a pause, and commit. A success then returns to that pause.
        record Sent(Commit before) implements Commit {}

        record Paused(long untilMs) implements Commit {}
    }

    LedPartition(Copier copier, Copier.Ports ports, ReplicaTiering partition, int leaderEpoch) {
        this.copier = copier;
        this.ports = ports;
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.retention = new RetentionGate(ports.holds(), partition.readOnly(), ports.lane(), this::invalidatePlan);
        this.upkeep = copier.newUpkeep(partition.readOnly());
        this.health = new CopyHealth(ports, partition.readOnly(), leaderEpoch);
    }

    CopyUpkeep upkeep() {
        return upkeep;
    }

    boolean leads(PartitionView view) {
        return !isEnded && view.leading() && view.leaderEpoch() == leaderEpoch;
    }

    /// Whether a commit or a request depends on this object.
    boolean isBusy() {
        return commit instanceof Commit.Sent || !deletions.isEmpty() || partition.isInDoubt();
    }

    CopyHealth health() {
        return health;
    }

    void deleteRecords(long offset, CompletableFuture<Long> done) {
        deletions.add(new Deletion(offset, done));
        commit = commit instanceof Commit.Sent ? new Commit.Sent(new Commit.Ready()) : new Commit.Ready();
        advance();
    }

    /// Empty if the high watermark is not known yet.
    Optional<CutMark> mark(long cutId) {
        long wallMs = ports.clock().nowMs();
        PartitionView view = partition.view();
        if (!leads(view) || !view.servesLatest()) return Optional.empty();
        CutMark mark = marks.add(cutId, partition.id(), view, wallMs);
        if (marks.isPending()) plans.invalidate();
        return Optional.of(mark);
    }

    long cutEndOffset() {
        return marks.reachedEnd();
    }

    Stream<CutMark> marks(Collection<Long> cutIds) {
        if (marks.retain(cutIds)) plans.invalidate();
        if (marks.isPending()) advance();
        return marks.all();
    }

    /// Something has changed that the replica does not show, such as a setting.
    void invalidatePlan() {
        plans.invalidate();
        plans.recheckRetention();
    }

    /// A deleter waits for the upload of the records below `endOffset`.
    void hurry(long endOffset) {
        if (inheritedEnd < 0 || endOffset <= inheritedEnd) return;
        inheritedEnd = endOffset;
        plans.invalidate();
    }

    void end() {
        isEnded = true;
        dequeue();
        if (transfer instanceof Transfer.Running(Runnable cancel)) cancel.run();
        failDeletions(Errors.NOT_LEADER_OR_FOLLOWER.exception());
    }

    /// Does what is possible now. For an idle partition, this only compares a few numbers.
    void advance() {
        long wallMs = ports.clock().nowMs();
        PartitionView view = partition.view();
        if (!leads(view)) end();
        RemoteLog log = RemoteParts.logOf(view);
        if (isEnded || commit instanceof Commit.Sent) return;
        if (log.version() < knownVersion || log.mode() == RemoteLog.Mode.LOADING) return;
        long nowMs = ports.lane().nowMs();
        if (view.servesLatest()) observe(view, log, nowMs, wallMs);
        upkeep.onSeen(log);
        if (log.mode() == RemoteLog.Mode.RESTORED
                && log.startOffset() == view.log().startOffset()) checkReplicas(log);
        else isReplicated = false;
        if (commit instanceof Commit.Paused(long untilMs) && nowMs < untilMs) return;
        if (commitDeletions(view, log) || commitUploaded(log)) return;
        // A new version makes the controller reject the commit that is in doubt.
        if (partition.isInDoubt()) commit(log, log);
        else if (view.servesLatest() && needsPlan(view, log, nowMs)) plan(view, log, nowMs, wallMs);
    }

    private void observe(PartitionView view, RemoteLog log, long nowMs, long wallMs) {
        if (inheritedEnd < 0) inheritedEnd = view.lastStableOffset();
        long copiedEnd = Math.max(RemoteLogs.copiedEnd(log, view.log()), emptyEnd);
        if (marks.isPending() && marks.onSeen(view.log(), log, copiedEnd, manifest(log))) plans.invalidate();
        health.onSeen(view, log, copiedEnd, nowMs, wallMs);
    }

    private void checkReplicas(RemoteLog log) {
        partition.lane().execute(() -> {
            boolean hasAll = partition.allReplicasStartAt(log.startOffset());
            ports.lane().execute(() -> {
                if (hasAll != isReplicated) plans.invalidate();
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
        RemoteLog stable = log.endOffset() > view.lastStableOffset() ? log.emptyAt(0) : log;
        RemoteLog served = log.mode().isServed() ? log : RemoteLogs.tiered(stable, view.log(), manifest(log));
        commit(log, RemoteLogs.from(served, offset, served.isEmpty() ? Optional.empty() : manifest(log)));
        return true;
    }

    private void failDeletions(Throwable cause) {
        List<Deletion> failed = List.copyOf(deletions);
        deletions.clear();
        failed.forEach(deletion -> deletion.done.completeExceptionally(cause));
    }

    private boolean commitUploaded(RemoteLog log) {
        if (!(transfer instanceof Transfer.Stored(UploadedObjects objects, boolean replacesCopy))) return false;
        if (log.manifest().equals(objects.next().manifest())) onUploadCommitted(objects, replacesCopy);
        else {
            Optional<RemoteLog> next = objects.onto(log);
            if (next.isPresent()) {
                TopicIdPartition id = partition.id();
                ObjectAddress address = objects.next().manifest().orElseThrow();
                ports.manifests().put(id.topicId(), id.partition(), address, objects.manifest());
                commit(log, next.get());
                return true;
            }
        }
        transfer = new Transfer.Idle();
        plans.invalidate();
        return false;
    }

    private void onUploadCommitted(UploadedObjects objects, boolean replacesCopy) {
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
        health.onUploadDone();
    }

    private void commit(RemoteLog current, RemoteLog next) {
        if (!current.mode().isServed()
                && next.mode().isServed()
                && !partition.propose(leaderEpoch, current.version(), next.startOffset())) {
            invalidatePlan();
            return;
        }
        commit = new Commit.Sent(commit);
        dequeue();
        TopicIdPartition id = partition.id();
        var change = new CopyCommit.Change(
                id.topicId(), id.partition(), copier.nodeId(), leaderEpoch, RemoteLogs.succeeding(current, next));
        copier.commits().add(change, this::onCommitResult, cause -> {
            plans.invalidate();
            commit = new Commit.Paused(onFailure("The controller did not commit the copy: " + describe(cause)));
        });
    }

    private void onCommitResult(CopyCommit.Result result) {
        if (commit instanceof Commit.Sent(Commit before)) commit = before;
        knownVersion = result.version();
        emptyEnd = -1;
        plans.invalidate();
        switch (result.outcome()) {
            case COMMITTED -> {
                if (!health.isUploadDue()) health.onSuccess();
            }
            // The replica is about to learn of the change.
            case CONFLICT, NOT_LEADER ->
                commit = new Commit.Paused(
                        ports.lane().nowMs() + copier.settings().tickMs());
            case OLD_GENERATION -> onRejected(TOO_SLOW);
            case INVALID -> onRejected("The controller rejected the copy as invalid.");
        }
        // The replica's lane may still have the new remote log in its queue.
        partition.lane().execute(() -> ports.lane().execute(this::advance));
    }

    private void onRejected(String why) {
        if (transfer instanceof Transfer.Stored) transfer = new Transfer.Idle();
        wholeCopyFailed = true;
        commit = new Commit.Paused(onFailure(why));
    }

    private boolean needsPlan(PartitionView view, RemoteLog log, long nowMs) {
        if (plans.isRunning()) return false;
        boolean mayTransfer = transfer instanceof Transfer.Idle
                || (transfer instanceof Transfer.Paused(long untilMs) && nowMs >= untilMs);
        return !plans.isValid(view, log, nowMs) || (mayTransfer && isUpkeepDue(false, nowMs));
    }

    private void plan(PartitionView view, RemoteLog log, long nowMs, long wallMs) {
        boolean checksRetention =
                plans.begin(view, log, nowMs, copier.settings().taskIntervalMs());
        Set<Situation.Flag> flags = EnumSet.noneOf(Situation.Flag.class);
        if (checksRetention) flags.add(Situation.Flag.RETENTION_CHECK_DUE);
        if (transfer instanceof Transfer.Running) flags.add(Situation.Flag.UPLOADING);
        if (upkeep.isRecopyDue()) flags.add(Situation.Flag.DAMAGED);
        if (isAged(log)) flags.add(Situation.Flag.AGED);
        if (isReplicated) flags.add(Situation.Flag.REPLICATED);
        if (!health.isFailing() && !view.log().damaged() && copier.mayMerge()) flags.add(Situation.Flag.MAY_MERGE);
        if (wholeCopyFailed) flags.add(Situation.Flag.WHOLE_COPY_FAILED);
        if (copier.isAnyDiskFilling(view.assignment().replicas())) flags.add(Situation.Flag.DISK_FILLING);
        boolean isInherited =
                Math.max(RemoteLogs.copiedEnd(log, view.log()), view.log().startOffset()) < inheritedEnd;
        if (isInherited || health.completeMs() < copier.hurriedToMs()) flags.add(Situation.Flag.HURRIED);
        if (marks.isDue(view)) flags.add(Situation.Flag.HURRIED);
        var progress = new Situation.Progress(
                marks.goal(view, log, wallMs), health.pendingMs(nowMs), health.completeMs(), emptyEnd, flags);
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

    /// A generation lasts at least one cleanup interval, and unlike a timer outlives this leader.
    private boolean isAged(RemoteLog log) {
        long generation = ports.access().generation().orElse(0);
        return log.compacted()
                && manifest(log)
                        .flatMap(known -> known.segments().stream().findFirst())
                        .filter(oldest -> generation - oldest.generation()
                                >= copier.settings().upkeep().maxGenerations())
                        .isPresent();
    }

    void onPlanned(Situation planned, Planner.Plan plan) {
        plans.onPlanned();
        if (!isCurrent(planned)) {
            invalidatePlan();
            advance();
            return;
        }
        health.onPending(plan.pendingBytes());
        dequeue();
        long nowMs = ports.lane().nowMs();
        Step step = givesWayToUpkeep(plan.step(), planned, nowMs) ? new Step.Upkeep() : plan.step();
        switch (step) {
            case Step.Change(RemoteLog next) -> {
                plans.recheckRetention(); // Until a check finds nothing to do.
                commit(planned.log(), next);
            }
            case Step.Copy _, Step.Load _, Step.Upkeep _ -> enqueue(planned, step, nowMs);
            case Step.Wait(long delayMs) -> {
                plans.expireIn(delayMs, nowMs);
                if (!(transfer instanceof Transfer.Running) && health.isUploadDue()) health.onUploadDone();
            }
        }
        health.publish(planned.log());
    }

    private boolean givesWayToUpkeep(Step step, Situation planned, long nowMs) {
        if (step instanceof Step.Change || step.replacesCopy()) return false;
        return RemoteLogs.matches(planned.log(), planned.view().log())
                && isUpkeepDue(!(step instanceof Step.Wait), nowMs);
    }

    private boolean isUpkeepDue(boolean isOtherDue, long nowMs) {
        return !(transfer instanceof Transfer.Running)
                && nowMs >= upkeep.dueAtMs(isOtherDue)
                && ports.access().generation().isPresent();
    }

    void onPlanningFailed(Throwable cause) {
        plans.onFailed(onFailure(describe(cause)));
    }

    private boolean isCurrent(Situation planned) {
        PartitionView view = partition.view();
        long version = planned.log().version();
        return leads(view)
                && !(commit instanceof Commit.Sent)
                && !(transfer instanceof Transfer.Stored)
                && version >= knownVersion
                && version == view.remote().version();
    }

    private void enqueue(Situation planned, Step step, long nowMs) {
        if (step instanceof Step.Copy) health.onUploadDue(planned.nowMs());
        if (transfer instanceof Transfer.Running) return;
        if (transfer instanceof Transfer.Paused(long untilMs) && nowMs < untilMs)
            plans.expireIn(untilMs - nowMs, nowMs);
        else {
            transfer = new Transfer.Queued(planned, step);
            copier.awaitTurn(this);
        }
    }

    private void dequeue() {
        if (transfer instanceof Transfer.Queued) transfer = new Transfer.Idle();
    }

    /// Returns whether it has begun a transfer, whose end it reports to the copier.
    boolean onTurn() {
        if (!(transfer instanceof Transfer.Queued(Situation planned, Step step))) return false;
        dequeue();
        if (!isCurrent(planned)) return false;
        if (!(step instanceof Step.Upkeep)) upkeep.onOtherTransfer(step.replacesCopy());
        if (step instanceof Step.Load) {
            startLoad(planned, step);
            return true;
        }
        OptionalLong generation = ports.access().generation();
        if (generation.isEmpty()) copier.onNoAccess();
        else if (step instanceof Step.Copy copy) startUpload(planned, copy, generation.getAsLong());
        else startUpkeep(planned, step, generation.getAsLong());
        return generation.isPresent();
    }

    private void startLoad(Situation planned, Step step) {
        TopicIdPartition id = partition.id();
        run(step, ports.manifests().load(id.topicId(), id.partition(), planned.log()), () -> {}, _ -> {
            plans.recheckRetention();
            health.onSuccess();
        });
    }

    private void startUpload(Situation planned, Step.Copy step, long generation) {
        Upload upload = new Upload(ports, partition.readOnly(), planned, step, generation, copier::throttle);
        run(step, upload.start(), upload::cancel, result -> onUploaded(planned, step, result));
    }

    private void startUpkeep(Situation planned, Step step, long generation) {
        RemoteLog base = planned.log();
        var writer = new UpkeepWriter(ports, partition.readOnly(), planned, generation, copier::throttle);
        run(step, upkeep.start(writer.context()), () -> {}, result -> {
            if (result.isEmpty()) return;
            RemoteLog next = base.withManifest(Optional.of(result.get().address()));
            transfer = new Transfer.Stored(
                    new UploadedObjects(base, next, result.get().manifest()), false);
        });
    }

    private <T> void run(Step step, CompletableFuture<T> work, Runnable cancel, Consumer<T> onResult) {
        transfer = new Transfer.Running(cancel);
        var _ = work.whenComplete((result, cause) -> ports.lane().execute(() -> {
            transfer = new Transfer.Idle();
            plans.invalidate();
            if (cause == null) onResult.accept(result);
            else if (leads(partition.view())) {
                wholeCopyFailed |= step instanceof Step.Copy copy && copy.extent() == Step.Extent.WHOLE;
                transfer = new Transfer.Paused(onFailure(describe(cause)));
            }
            copier.onTransferEnded();
            advance();
        }));
    }

    private void onUploaded(Situation planned, Step.Copy step, Optional<UploadedObjects> result) {
        RemoteLog base = planned.log();
        if (result.isPresent()) transfer = new Transfer.Stored(result.get(), step.replacesCopy());
        else if (!isCurrent(planned)) return;
        else if (step.extent() == Step.Extent.APPEND || base.isEmpty()) emptyEnd = step.limitOffset();
        else commit(base, base.emptyAt(planned.view().log().startOffset()));
    }

    private Optional<Manifest> manifest(RemoteLog log) {
        return ports.manifests().cached(partition.id().topicId(), partition.id().partition(), log);
    }

    /// Returns when to try again.
    private long onFailure(String why) {
        if (!isEnded) {
            copier.onFailure(partition.id(), why);
            health.onFailure(why);
        }
        return health.backOff(copier.settings());
    }

    private static String describe(Throwable thrown) {
        Throwable cause = ErrorResponses.causeOf(thrown);
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }
}
