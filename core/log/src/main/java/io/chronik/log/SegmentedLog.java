package io.chronik.log;

import io.chronik.base.Invariant;
import io.chronik.base.MemoryPool;
import io.chronik.log.batch.AppendDecision;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.AppendResult.Appended;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.batch.FetchedBatches;
import io.chronik.log.batch.MirroredProducerIds;
import io.chronik.log.batch.TimeSpan;
import io.chronik.log.checkpoint.CheckpointSchedule;
import io.chronik.log.checkpoint.CheckpointWriter;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.checkpoint.OffsetCheckpoints;
import io.chronik.log.cleaner.Compaction;
import io.chronik.log.cleaner.ExpiredRecords;
import io.chronik.log.cleaner.LocalRetention;
import io.chronik.log.cleaner.RetentionReach;
import io.chronik.log.cleaner.Uploaded;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogSettings.Durability;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.file.RecentBatches;
import io.chronik.log.producer.ClientAppend;
import io.chronik.log.producer.CoordinatorAppend;
import io.chronik.log.producer.CutTransaction;
import io.chronik.log.producer.LastStableOffset;
import io.chronik.log.producer.ProducerSnapshot;
import io.chronik.log.producer.ProducerStates;
import io.chronik.log.producer.StartSnapshot;
import io.chronik.log.read.LogState;
import io.chronik.log.read.TimeOrder;
import io.chronik.log.recovery.LogRecovery.Recovered;
import io.chronik.log.repair.LogPrefix;
import io.chronik.log.repair.SegmentRepair;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.HeaderReplay;
import io.chronik.log.segment.IndexMemory;
import io.chronik.log.segment.LogDamaged;
import io.chronik.log.segment.Segment;
import io.chronik.log.sync.SyncTask;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The [PartitionLog] implementation: a sequence of segment files of which only the last grows. The partition's
/// lane owns it, and other threads see the [LogState] that it publishes after each change. An idle log has no open
/// files.
///
/// [LogExtent] holds the offsets and epochs, [LogSegments] the files, [ProducerStates] the producers,
/// [SyncProgress] the durable end, and [CheckpointSchedule] the recovery point. This class orders their steps so
/// that a crash at any point is safe:
///
/// - An append is validated before anything changes, and is published only after its write has succeeded.
/// - A checkpoint is written only after all data in it is durable.
/// - Retention makes the new start offset durable before it deletes a file, and deletes a segment only after a
///   snapshot covers its producers.
/// - A truncation invalidates the commit journal's records and the checkpoints before it changes a segment.
///
/// A failed append can be retried. A failed truncation or compaction swap leaves the files in an unknown state, so
/// the log rejects appends until it is opened again.
final class SegmentedLog implements PartitionLog {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentedLog.class);

    private final LogContext context;
    private final LogSegments segments;
    private final ProducerStates producers;
    private final SyncProgress synced;
    private final CheckpointSchedule checkpoints;
    private final CompactionDriver compaction;
    private final RepairDriver repair;
    private final Consumer<PartitionLog> onClosed;
    private final LogExtent extent;
    private final long missedProducersEndOffset;
    private final Optional<DamagedRange> unconfirmed;
    private final Supplier<LogState> latest;
    private LogSettings settings;
    private boolean mirror;
    private @Nullable Uploaded uploaded;
    private boolean endsAfterGap;
    private long writtenBytes;
    private long lastAppendMs;
    private TimeOrder timeOrder = TimeOrder.UNKNOWN;
    private volatile @Nullable Throwable failed;
    /// Null unless [#countIndexesIn] was called.
    private @Nullable IndexMemory indexMemory;
    private volatile LogState view;

    SegmentedLog(LogContext context, LogSettings settings, Recovered recovered, Consumer<PartitionLog> onClosed) {
        this.context = context;
        this.settings = settings;
        this.onClosed = onClosed;
        this.segments = new LogSegments(context, recovered.segments(), recovered.rolled(), this::requestCheckpoint);
        this.extent = new LogExtent(
                OffsetCheckpoints.of(context.files()), recovered.start(), recovered.endOffset(), recovered.epochs());
        this.producers = recovered.producers();
        this.missedProducersEndOffset = recovered.missedEndOffset();
        this.unconfirmed = recovered.unconfirmed();
        this.synced = new SyncProgress(context, segments.last(), extent.end());
        this.checkpoints = new CheckpointSchedule(
                new CheckpointWriter(
                        context.files(),
                        context.services().closedLogs(),
                        context.services().background()),
                context.services().options().checkpointBytes(),
                recovered.recoveryPoint());
        this.compaction =
                new CompactionDriver(context, segments, synced, checkpoints, this::publish, recovered.cleanEndOffset());
        this.repair = new RepairDriver(context, segments, synced, checkpoints, extent, producers);
        forgetMissedProducers();
        this.latest = this::view;
        this.view = state();
    }

    @Override
    public TopicIdPartition id() {
        return context.id();
    }

    @Override
    public LogState view() {
        return view;
    }

    private void publish() {
        view = state();
        countIndex();
    }

    private void countIndex() {
        if (indexMemory != null) indexMemory.onChanged(segments.last());
    }

    private void stopCounting() {
        producers.stopCounting();
        if (indexMemory != null) indexMemory.onChanged(null);
        indexMemory = null;
    }

    private LogState state() {
        return new LogState(
                latest,
                context.files(),
                producers,
                segments.all(),
                segments.tail(),
                extent.start(),
                extent.end(),
                settings.durability() == Durability.PAGE_CACHE ? extent.end() : synced.endOffset(),
                extent.epochs(),
                synced.generation(),
                segments.layout(),
                context.damage().rewriteCount(),
                segments.sealedEndOffset(extent.end()),
                compaction.cleanEndOffset(),
                writtenBytes,
                timeOrder);
    }

    // ---- Appending ----

    @Override
    public AppendResult appendAsLeader(MemoryRecords records, int leaderEpoch, Origin origin, long nowMs) {
        checkWritableAsLeader();
        ByteBuffer batches = records.buffer();
        AppendDecision decision = switch (origin) {
            case CLIENT -> ClientAppend.decide(batches, settings, producers, () -> knowsAllProducers(nowMs), nowMs);
            case COORDINATOR -> CoordinatorAppend.decide(batches, settings, producers, nowMs);
        };
        return append(decision, leaderEpoch, nowMs);
    }

    private AppendResult append(AppendDecision decision, int leaderEpoch, long nowMs) {
        return switch (decision) {
            case AppendDecision.Skip(AppendResult answer) -> answer;
            case AppendDecision.Write(ByteBuffer batches, long logAppendTimeMs, TimeSpan times) -> {
                long baseOffset = extent.end();
                BatchHeader.assign(batches, baseOffset, leaderEpoch);
                write(batches, times, nowMs);
                yield new Appended(baseOffset, extent.end() - 1, logAppendTimeMs);
            }
        };
    }

    /// Whether the log has the state of every producer that can be past its first batch: no records were removed,
    /// the log is too young for any producer to have expired, and none can come from a deleted topic.
    private boolean knowsAllProducers(long nowMs) {
        boolean hasAll = extent.start() == 0 && compaction.cleanEndOffset() == 0 && !view.damaged();
        long expirationMs = context.services().options().producerIdExpirationMs();
        return hasAll && producers.mayBeAll() && segments.areYoungerThan(expirationMs, nowMs);
    }

    @Override
    public boolean admitTransaction(long producerId, short producerEpoch, boolean ownEpoch, long askedAt) {
        return producers.admit(producerId, producerEpoch, ownEpoch, askedAt);
    }

    @Override
    public void onRetriableRejection(MemoryRecords records) {
        ByteBuffer sent = records.buffer();
        if (sent.remaining() >= BatchHeader.SIZE) producers.onRetriableRejection(sent, sent.position());
    }

    @Override
    public AppendResult appendMarker(EndMarker marker, int transactionVersion, int leaderEpoch, long nowMs) {
        checkWritableAsLeader();
        AppendDecision decision =
                ClientAppend.decide(() -> producers.decide(marker, transactionVersion, extent.end(), nowMs));
        return append(decision, leaderEpoch, nowMs);
    }

    @Override
    public LastStableOffset lastStableOffset(long highWatermark) {
        return producers.lastStableOffset(extent.start(), belowUnseen(highWatermark));
    }

    @Override
    public FollowerAppend appendAsFollower(MemoryRecords records, long nowMs) {
        checkWritable();
        extent.forgetEmptyEpoch();
        ByteBuffer batches = records.buffer();
        // The start offset of an empty log can be inside a batch, and batches are stored whole.
        boolean inside = extent.start() == extent.end() && FetchedBatches.beginBelow(batches, extent.end());
        long expected = inside ? BatchHeader.baseOffset(batches, batches.position()) : extent.end();
        Optional<String> wrong =
                FetchedBatches.findProblem(batches, expected, extent.epochs().lastEpoch());
        if (wrong.isPresent()) return new FollowerAppend.Rejected(wrong.get());
        long firstToRead = extent.start();
        if (inside) restartAt(expected);
        if (batches.hasRemaining()) write(batches, null, nowMs);
        if (inside) advanceStartOffset(firstToRead);
        return new FollowerAppend.Appended(extent.end());
    }

    @Override
    public FollowerAppend appendMirrored(ByteBuffer batches, long endOffset, int leaderEpoch, long nowMs) {
        Optional<String> wrong = MirrorAppend.findProblem(batches, extent.end());
        if (wrong.isPresent()) return new FollowerAppend.Rejected(wrong.get());
        mirrorAppend(leaderEpoch, nowMs).run(batches, endOffset);
        return new FollowerAppend.Appended(extent.end());
    }

    @Override
    public void abortInGap(long producerId, int leaderEpoch, long nowMs) {
        mirrorAppend(leaderEpoch, nowMs).abort(producerId, RecordBatch.NO_TIMESTAMP);
    }

    @Override
    public void abortMirroredTransactions(int leaderEpoch, long nowMs) {
        for (long producerId : producers.mirroredInTransaction()) {
            mirrorAppend(leaderEpoch, nowMs).abort(producerId, nowMs);
            LOG.atWarn()
                    .addKeyValue("partition", id())
                    .addKeyValue("sourceProducerId", MirroredProducerIds.sourceIdOf(producerId))
                    .log("aborted a transaction that was open at the source when its mirror was promoted");
        }
    }

    private MirrorAppend mirrorAppend(int leaderEpoch, long nowMs) {
        checkWritableAsLeader();
        return new MirrorAppend(producers, extent.end(), leaderEpoch, batches -> write(batches, null, nowMs));
    }

    /// Without the unseen batches, a retry could be written twice, or a marker could miss its transaction.
    private void checkWritableAsLeader() {
        checkWritable();
        Optional<DamagedRange> unseen = view.awaitedUnseen();
        if (unseen.isPresent())
            throw LogFailure.of("appends wait for a repair", context.damage().failure(unseen.get()));
    }

    private void checkWritable() {
        Throwable cause = failed == null ? context.services().failure().get() : failed;
        if (cause != null) throw new LogFailure(id() + " accepts no more appends after a failure", cause, false);
    }

    /// Writes complete batches with assigned offsets. Either all of them become visible or none.
    private void write(ByteBuffer batches, @Nullable TimeSpan times, long nowMs) {
        long baseOffset = extent.end();
        Segment segment = segments.write(batches, extent.end(), settings, nowMs);
        int indexIntervalBytes = settings.segment().indexIntervalBytes();
        if (indexMemory != null && indexMemory.isShort()) {
            indexIntervalBytes = IndexMemory.sparse(indexIntervalBytes);
            RecentBatches.shorten(segment.file().recent());
        }
        for (int at = batches.position(); at < batches.limit(); at += (int) BatchHeader.sizeBytes(batches, at)) {
            endsAfterGap = BatchHeader.baseOffset(batches, at) != extent.end();
            extent.onAppended(batches, at);
            producers.onAppended(batches, at, nowMs);
            segment.onWritten(batches, at, indexIntervalBytes, nowMs);
        }
        if (times != null)
            timeOrder = timeOrder.with(
                    new TimeOrder.Zone(baseOffset, extent.end(), batches.remaining(), times), extent.start());
        writtenBytes += batches.remaining();
        lastAppendMs = nowMs;
        publish();
    }

    @Override
    public void beginEpoch(int leaderEpoch) {
        producers.forgetAdmitted();
        extent.beginEpoch(leaderEpoch);
        publish();
    }

    @Override
    public void admitFormerProducers() {
        producers.admitFormer();
    }

    @Override
    public void countProducersIn(MemoryPool pool) {
        producers.countIn(pool);
    }

    @Override
    public void countIndexesIn(MemoryPool pool) {
        indexMemory = new IndexMemory(pool);
        countIndex();
    }

    @Override
    public void forgetIdleProducers(long olderThanMs) {
        producers.forgetIdle(olderThanMs);
    }

    // ---- Durability ----

    @Override
    public SyncTask syncTask() {
        return synced.task(view);
    }

    @Override
    public void onSynced(SyncTask task) {
        LogSyncTask done = (LogSyncTask) task;
        if (!synced.onSynced(done)) return;
        segments.onSynced(done);
        view = state();
        checkpoints.onDurable(done.endOffset());
        if (checkpoints.isDue(writtenBytes, lastAppendMs)) requestCheckpoint();
    }

    private void requestCheckpoint() {
        if (!checkpoints.canTake(extent.end())) return;
        checkpoints.take(image(), writtenBytes, lastAppendMs);
        checkpoints.onDurable(synced.endOffset());
    }

    private CheckpointWriter.Image image() {
        ProducerSnapshot known = producers.snapshot(extent.end());
        return CheckpointWriter.Image.of(extent.start(), known, segments.all(), view.damage(), extent.epochs());
    }

    @Override
    public void configure(LogSettings changed) {
        boolean stricter = settings.durability() == Durability.PAGE_CACHE && changed.durability() == Durability.FSYNC;
        if (stricter) onSynced(synced.syncNow(view));
        if (changed.durability() != settings.durability()) segments.endTail();
        settings = changed;
        context.indexes().configure(changed.segment().indexIntervalBytes());
        publish();
    }

    @Override
    public void setMirror(boolean isMirror) {
        mirror = isMirror;
        closeDeletedMirroredTransactions();
    }

    /// Not in a mirror, whose next abort marker must also cover what a replica with a lower start offset still has.
    private void closeDeletedMirroredTransactions() {
        if (!mirror) producers.closeMirroredBelow(extent.start());
    }

    @Override
    public void setUploaded(@Nullable Uploaded changed) {
        uploaded = changed;
    }

    @Override
    public boolean isTieringEnabled() {
        return settings.tiering().enabled();
    }

    @Override
    public void abortCutTransactions(List<CutTransaction> open, long fromOffset, int leaderEpoch, long nowMs) {
        checkWritable();
        try {
            HeaderReplay replay = new HeaderReplay(segments.all(), context.files());
            for (ByteBuffer marker : CutTransactions.markers(open, replay, fromOffset, nowMs)) {
                var _ = append(AppendDecision.Write.marker(marker), leaderEpoch, nowMs);
            }
        } catch (IOException | LogDamaged e) {
            throw LogFailure.of("search for transaction markers in " + id(), e);
        }
    }

    @Override
    public long missedProducersEndOffset() {
        return missedProducersEndOffset;
    }

    @Override
    public void doubtUnconfirmedEnd() {
        if (unconfirmed.isEmpty() || unconfirmed.get().toOffset() != extent.end()) return;
        context.damage().report(unconfirmed.get());
        context.damage().afterProducerReplay(0);
    }

    @Override
    public void confirmEnd() {
        if (!endsAfterGap || failed != null || synced.endOffset() < extent.end()) return;
        endsAfterGap = false;
        checkpoints.writeNow(image());
        try {
            context.directory().sync();
        } catch (IOException e) {
            context.services().reportFsyncFailure(e);
        }
    }

    @Override
    public ProducerSnapshot producersAtStart() {
        return producers.before(extent.start());
    }

    @Override
    public void adoptProducers(ProducerSnapshot snapshot) {
        Invariant.check(producers.isEmpty() && snapshot.offset() == extent.end(), "producers must fit an empty log");
        producers.adopt(snapshot);
        writeStartSnapshot(snapshot);
        requestCheckpoint();
    }

    @Override
    public boolean isCompacted() {
        return settings.compaction().enabled();
    }

    // ---- Retention ----

    @Override
    public LogStart start() {
        return extent.logStart();
    }

    @Override
    public long expiredEndOffset(long fromOffset, long toOffset, boolean lags, long nowMs) {
        return new ExpiredRecords(view.from(fromOffset), settings, lags, nowMs).endOffset(toOffset);
    }

    @Override
    public void advanceStartOffset(long newStartOffset) {
        advanceStart(LogStart.confirmed(newStartOffset));
        extent.confirm(newStartOffset);
    }

    private void advanceStart(LogStart next) {
        long newStartOffset = next.offset();
        if (newStartOffset <= extent.start()) return;
        Invariant.check(newStartOffset <= extent.end(), "start %d above the end %d", newStartOffset, extent.end());
        keepProducersBelow(newStartOffset);
        try {
            extent.startAt(next);
        } catch (IOException e) {
            context.services().reportFsyncFailure(e);
            throw LogFailure.of("start offset of " + id() + " not written", e);
        }
        context.damage().forgetBelow(newStartOffset);
        forgetMissedProducers();
        checkpoints.onStale();
        closeDeletedMirroredTransactions();
        publish();
    }

    @Override
    public long deleteOldSegments(long highWatermark, long nowMs) {
        segments.rollWhenOld(settings, nowMs);
        countIndex();
        requestCheckpoint();
        // A segment may be deleted only after a snapshot covers its producer state.
        long removable = producers.isEmpty() ? highWatermark : Math.min(highWatermark, checkpoints.recoveryPoint());
        long freed = removeOldest(retention().deletable(segments.all(), extent.start(), belowUnseen(removable), nowMs));
        storeConfirmation();
        producers.expire(nowMs - context.services().options().producerIdExpirationMs());
        if (settings.durability() == Durability.PAGE_CACHE && synced.endOffset() < extent.end()) {
            onSynced(synced.syncNow(view));
        }
        return freed;
    }

    @Override
    public RetentionReach retentionReach(long highWatermark, long nowMs) {
        return retention().reach(segments.all(), extent.start(), belowUnseen(highWatermark), nowMs);
    }

    /// Until their repair, neither the age nor the producers of unseen batches are known.
    private long belowUnseen(long offset) {
        Optional<DamagedRange> unseen = view.awaitedUnseen();
        return unseen.isEmpty() ? offset : Math.min(offset, unseen.get().fromOffset());
    }

    private void storeConfirmation() {
        context.attempt("could not store that a deletion is confirmed", extent::storeConfirmation);
    }

    private LocalRetention retention() {
        return mirror ? LocalRetention.NONE : new LocalRetention(settings.retention(), settings.tiering(), uploaded);
    }

    private long removeOldest(int count) {
        if (count == 0) return 0;
        List<Segment> removed = segments.all().subList(0, count);
        if (count == segments.all().size()) segments.roll();
        // Otherwise the start offset moves, which writes it.
        if (removed.getLast().nextOffset() <= extent.start()) keepProducersBelow(extent.start());
        // The start offset must be durable before a file is deleted, or recovery would report the gap as damage.
        advanceStartPast(removed);
        segments.dropOldest(count);
        publish();
        long freed = LogSegments.sizeOf(removed);
        requestCheckpoint();
        segments.deleteLater(removed);
        LOG.atInfo()
                .addKeyValue("partition", id())
                .addKeyValue("segments", count)
                .addKeyValue("bytes", freed)
                .addKeyValue("startOffset", extent.start())
                .log("old segments deleted");
        return freed;
    }

    /// The batches below `startOffset` are no longer repaired, and are about to be deleted.
    private void keepProducersBelow(long startOffset) {
        if (uploaded != null && startOffset > 0) writeStartSnapshot(producers.before(startOffset));
    }

    /// A failure must not stop the deletion, which may be what frees a full disk.
    private void writeStartSnapshot(ProducerSnapshot snapshot) {
        try {
            context.directory().create();
            new StartSnapshot(context.files()).write(snapshot);
            context.files().directory().sync();
        } catch (IOException e) {
            context.services().reportFsyncFailure(e);
            LOG.atWarn()
                    .addKeyValue("partition", id())
                    .setCause(e)
                    .log(
                            "could not write the producer state; after a crash, a retry of an old batch may be written twice");
        }
    }

    private void advanceStartPast(List<Segment> removed) {
        LogStart unconfirmed = new LogStart(removed.getLast().nextOffset(), 0);
        try {
            advanceStart(unconfirmed);
        } catch (LogFailure failure) {
            if (!failure.diskFull()) throw failure;
            // The disk is full, and only retention can free it. Deleting the indexes first makes room for the small
            // checkpoint file.
            segments.deleteIndexes(removed);
            advanceStart(unconfirmed);
        }
    }

    @Override
    public Optional<Compaction> prepareCompaction(long highWatermark, long keptOffset, long nowMs) {
        if (uploaded != null) return Optional.empty(); // Removing a tombstone would reveal older values.
        if (repair.isRunning()) return Optional.empty();
        long limitOffset = Math.min(lastStableOffset(highWatermark).offset(), keptOffset);
        return compaction.prepare(settings, limitOffset, view, producers, nowMs);
    }

    @Override
    public long compactionEndOffset(long highWatermark, long nowMs) {
        if (uploaded != null || repair.isRunning()) return 0;
        List<Segment> due = compaction.due(
                compaction.policy(settings, lastStableOffset(highWatermark).offset(), view, nowMs));
        return due.isEmpty() ? 0 : due.getLast().nextOffset();
    }

    @Override
    public void roll() {
        Segment last = segments.last();
        if (failed != null || last == null || last.isEmpty() || !last.isOpen()) return;
        segments.roll();
        publish();
    }

    @Override
    public long completeCompaction(Compaction done) {
        try {
            long savedBytes = compaction.complete(done, failed == null && !view.damaged(), extent.epochs());
            if (failed == null) requestCheckpoint();
            return savedBytes;
        } catch (IOException e) {
            throw broken("compaction of " + id(), e);
        }
    }

    // ---- Repair ----

    @Override
    public void repairWith(Runnable listener) {
        context.damage().repairWith(listener);
    }

    @Override
    public void declareLostBelow(long endOffset, long nowMs) {
        if (endOffset <= extent.end()) return;
        segments.addLost(extent.end(), endOffset, nowMs);
        context.damage().afterProducerReplay(0); // Recovery has not seen these batches either.
        extent.skipTo(endOffset);
        synced.restartAt(endOffset);
        publish();
        requestCheckpoint();
    }

    @Override
    public boolean isBroken() {
        return failed != null;
    }

    @Override
    public void onNoIntactCopy(List<DamagedRange> ranges) {
        context.damage().onNoIntactCopy(ranges);
    }

    @Override
    public void healCheckpoints() {
        if (failed != null || !context.damage().takeCheckpointCheck()) return;
        if (repair.healCheckpoints(compaction.cleanEndOffset())) requestCheckpoint();
        if (!new StartSnapshot(context.files()).covers(extent.start())) keepProducersBelow(extent.start());
    }

    @Override
    public Optional<SegmentRepair> prepareRepair(DamagedRange range) {
        checkWritable();
        if (compaction.isBusy() || repair.isRunning() || !view.damage().contains(range)) return Optional.empty();
        if (range.segmentBaseOffset() >= segments.sealedEndOffset(extent.end())) {
            segments.roll();
            publish();
        }
        return Optional.of(repair.prepare(view, range, settings));
    }

    @Override
    public boolean completeRepair(SegmentRepair done, long nowMs) {
        try {
            boolean applies = repair.accept(done, compaction.cleanEndOffset(), nowMs) && failed == null;
            if (applies) {
                if (synced.endOffset() < extent.end()) onSynced(synced.syncNow(view));
                repair.apply(done, image().checkpoint(), compaction.cleanEndOffset(), nowMs);
                forgetMissedProducers();
                closeDeletedMirroredTransactions();
                publish();
                requestCheckpoint();
            }
            return applies;
        } catch (IOException e) {
            throw broken("repair of " + id(), e);
        }
    }

    private void forgetMissedProducers() {
        long endOffset = context.damage().takeForgottenEndOffset();
        if (endOffset == 0) return;
        producers.onMissedBelow(endOffset);
        keepProducersBelow(extent.start());
    }

    // ---- Restored records ----

    @Override
    public LogPrefix preparePrefix() {
        return new LogPrefix(view, settings);
    }

    @Override
    public boolean prepend(LogPrefix prefix, long lowestOffset) {
        checkWritable();
        long startOffset = Math.max(prefix.baseOffset(), lowestOffset);
        try {
            if (startOffset >= extent.start()
                    || repair.isRunning()
                    || compaction.isBusy()
                    || view.damaged()
                    || !prefix.fits(view)) return false;
            if (synced.endOffset() < extent.end()) onSynced(synced.syncNow(view));
            if (!new StartSnapshot(context.files()).covers(extent.start())) keepProducersBelow(extent.start());
            repair.prepend(prefix, startOffset, () -> image().checkpoint());
        } catch (IOException e) {
            throw broken("adding restored records to " + id(), e);
        }
        compaction.onTruncated(startOffset);
        producers.admitFormer();
        publish();
        requestCheckpoint();
        return true;
    }

    @Override
    public void setRestoredEnd(long endOffset) {
        producers.setRestoredEnd(endOffset);
    }

    // ---- Truncation ----

    @Override
    public void truncateTo(long newEndOffset) {
        if (newEndOffset >= extent.end()) return;
        LOG.atInfo()
                .addKeyValue("partition", id())
                .addKeyValue("fromOffset", newEndOffset)
                .addKeyValue("endOffset", extent.end())
                .log("log truncated");
        try {
            if (newEndOffset < extent.start()) new StartSnapshot(context.files()).delete();
            beforeTruncation();
            extent.onTruncated(segments.truncateTo(newEndOffset));
            afterTruncation();
        } catch (IOException | LogDamaged e) {
            throw broken("truncation of " + id() + " failed", e);
        }
    }

    /// Invalidates everything outside the segments that describes the log, so that recovery cannot trust it.
    private void beforeTruncation() throws IOException {
        synced.beforeTruncation();
        checkpoints.beforeTruncation();
    }

    private void afterTruncation() throws IOException {
        timeOrder = timeOrder.truncatedTo(extent.end());
        context.damage().forgetFrom(extent.end());
        synced.onTruncated(extent.end());
        compaction.onTruncated(extent.end());
        producers.onTruncated(extent.end(), new HeaderReplay(segments.all(), context.files()), lastAppendMs);
        closeDeletedMirroredTransactions();
        forgetMissedProducers();
        publish();
        requestCheckpoint();
    }

    @Override
    public void restartAt(LogStart start) {
        long offset = start.offset();
        truncateTo(offset);
        LOG.atInfo()
                .addKeyValue("partition", id())
                .addKeyValue("fromOffset", extent.end())
                .addKeyValue("toOffset", offset)
                .log("log emptied; it restarts at a new offset");
        try {
            new StartSnapshot(context.files()).delete();
            beforeTruncation();
            // Written before the files are deleted, so that recovery treats everything below it as deleted.
            OffsetCheckpoints.of(context.files()).writeStart(start);
            segments.clear();
        } catch (IOException e) {
            throw broken("emptying " + id() + " failed", e);
        }
        extent.restartAt(start);
        synced.restartAt(offset);
        compaction.restartAt(offset);
        producers.clear();
        publish();
        context.damage().forgetFrom(0);
        context.damage().forgetBelow(offset);
    }

    /// Marks the log as failed, because the state of its files is unknown.
    private LogFailure broken(String what, Exception cause) {
        failed = cause;
        context.services().reportFsyncFailure(cause);
        return LogFailure.of(what, cause);
    }

    // ---- Closing ----

    @Override
    public void close() {
        stopCounting();
        boolean intact = context.services().failure().get() == null;
        if (synced.endOffset() < extent.end() && intact) onSynced(synced.syncNow(view));
        if (intact && failed == null) storeConfirmation();
        synced.release();
        context.directory().release();
        boolean isKnown = failed == null && synced.endOffset() == extent.end();
        if (isKnown && (view.damaged() || !checkpoints.isCurrent(extent.end()))) checkpoints.onClosed(image());
        checkpoints.stop();
        segments.retire();
        onClosed.accept(this);
    }

    @Override
    public void delete() {
        stopCounting();
        synced.release();
        checkpoints.stop();
        segments.onAllDeleted();
        segments.retire();
        failed = new IllegalStateException("deleted");
        onClosed.accept(this);
        try {
            // The partition may be created again, and must then be empty.
            context.services().closedLogs().forget();
            context.directory().deleteLater(context.services().background());
        } catch (IOException e) {
            throw LogFailure.of("deletion of " + id(), e);
        }
    }
}
