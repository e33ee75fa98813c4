package io.chronik.log;

import io.chronik.base.Invariant;
import io.chronik.base.MemoryPool;
import io.chronik.log.batch.AppendDecision;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.AppendResult.Appended;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.batch.FetchedBatches;
import io.chronik.log.batch.TimeSpan;
import io.chronik.log.checkpoint.CheckpointSchedule;
import io.chronik.log.checkpoint.CheckpointWriter;
import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.checkpoint.OffsetCheckpoints;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogSettings.Durability;
import io.chronik.log.disk.DiskFull;
import io.chronik.log.disk.FsyncFailure;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.disk.SystemError;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.file.RecentBatches;
import io.chronik.log.producer.ClientAppend;
import io.chronik.log.producer.CoordinatorAppend;
import io.chronik.log.producer.LastStableOffset;
import io.chronik.log.producer.ProducerSnapshot;
import io.chronik.log.producer.ProducerStates;
import io.chronik.log.read.LogState;
import io.chronik.log.read.TimeOrder;
import io.chronik.log.recovery.LogRecovery.Recovered;
import io.chronik.log.repair.KeptRecords;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.HeaderReplay;
import io.chronik.log.segment.IndexMemory;
import io.chronik.log.segment.LogDamaged;
import io.chronik.log.segment.Segment;
import io.chronik.log.space.Writer;
import io.chronik.log.sync.SyncTask;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The [PartitionLog] implementation: a sequence of segment files of which only the last grows. The partition's
/// lane owns it, and other threads see the [LogState] that it publishes after each change. An idle log has no open
/// files.
///
/// It appends, makes durable, truncates and publishes. [LogExtent] holds the offsets and epochs, [LogSegments] the
/// files, [ProducerStates] the producers, [SyncProgress] the durable end, and [CheckpointSchedule] the recovery point.
/// The parts, such as [LogRetention], are given those that they use.
///
/// This class orders its steps so that a crash at any point is safe:
///
/// - An append is validated before anything changes, and is published only after its write has succeeded.
/// - A checkpoint is written only after all data in it is durable.
/// - A truncation invalidates the commit journal's records and the checkpoints before it changes a segment.
///
/// A failed append can be retried, and a failed swap is resumed ([SegmentSwaps]). A failed truncation leaves the files
/// in an unknown state, so the log rejects appends until it is opened again.
final class SegmentedLog implements PartitionLog {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentedLog.class);

    private final LogContext context;
    private final LogSegments segments;
    private final LogExtent extent;
    private final ProducerStates producers;
    private final SyncProgress synced;
    private final CheckpointSchedule checkpoints;
    private final SegmentSwaps swaps;

    private final LogRetention retention;
    private final LogCompaction compaction;
    private final DamageRepair repair;
    private final LogMirror mirror;
    private final LogTiering tiering;
    private final Consumer<PartitionLog> onClosed;
    private final long openedMs;
    private final Supplier<LogState> latest;
    private volatile LogSettings settings;
    /// Whether the last batch may follow a gap, and whether [#confirmEnd] has succeeded since.
    private boolean endsAfterGap;

    private boolean isEndConfirmed;
    private long writtenBytes;
    private long lastAppendMs;
    private TimeOrder timeOrder = TimeOrder.UNKNOWN;
    private volatile @Nullable Throwable failed;
    private Runnable conditionListener = () -> {};
    /// Null unless [#countIndexesIn] was called.
    private @Nullable IndexMemory indexMemory;
    private volatile LogState view;

    SegmentedLog(
            LogContext context,
            LogSettings settings,
            Recovered recovered,
            Consumer<PartitionLog> onClosed,
            long nowMs) {
        this.openedMs = nowMs;
        this.context = context;
        this.settings = settings;
        this.onClosed = onClosed;
        this.segments = new LogSegments(
                context, recovered.segments(), recovered.rolled(), this::requestCheckpoint, this::onConditionChanged);
        if (settings.compaction().enabled()) segments.reserveForCompaction();
        this.extent = new LogExtent(
                OffsetCheckpoints.of(context.files()), recovered.start(), recovered.endOffset(), recovered.epochs());
        this.producers = recovered.producers();
        this.synced = new SyncProgress(context, segments.last(), extent.end());
        this.checkpoints = new CheckpointSchedule(
                new CheckpointWriter(
                        context.files(),
                        context.services().closedLogs(),
                        context.services().background()),
                context.services().options().checkpointBytes(),
                recovered.recoveryPoint());
        this.swaps = new SegmentSwaps(this, context, segments, extent, synced, checkpoints);
        this.retention = new LogRetention(this, context, segments, extent, producers, checkpoints, swaps);
        this.compaction =
                new LogCompaction(this, context, segments, extent, producers, synced, swaps, recovered.cleaner());
        this.repair = new DamageRepair(
                this, context, segments, extent, producers, synced, checkpoints, swaps, recovered.unconfirmed());
        this.mirror = new LogMirror(this, extent, producers);
        this.tiering = new LogTiering(this, context, segments, extent, producers, swaps, recovered.missedEndOffset());
        repair.forgetMissedProducers();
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

    @Override
    public LogRetention retention() {
        return retention;
    }

    @Override
    public LogCompaction compaction() {
        return compaction;
    }

    @Override
    public DamageRepair repair() {
        return repair;
    }

    @Override
    public LogMirror mirror() {
        return mirror;
    }

    @Override
    public LogTiering tiering() {
        return tiering;
    }

    LogSettings settings() {
        return settings;
    }

    void publish() {
        view = state();
        countIndex();
    }

    void countIndex() {
        if (indexMemory != null) indexMemory.onChanged(segments.last());
    }

    private void stopCounting() {
        producers.eviction().stopCounting();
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
                compaction.state().level(),
                compaction.stepCount(),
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

    AppendResult append(AppendDecision decision, int leaderEpoch, long nowMs) {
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
        return hasAll && producers.eviction().hasForgottenNone() && segments.areYoungerThan(expirationMs, nowMs);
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

    /// Until their repair, neither the age nor the producers of unseen batches are known.
    long belowUnseen(long offset) {
        Optional<DamagedRange> unseen = view.awaitedUnseen();
        return unseen.isEmpty() ? offset : Math.min(offset, unseen.get().fromOffset());
    }

    @Override
    public FollowerAppend appendAsFollower(MemoryRecords records, LogHistory source, Writer writer, long nowMs) {
        checkWritable();
        extent.forgetEmptyEpoch();
        ByteBuffer fetched = records.buffer();
        // The start offset of an empty log can be inside a batch, and batches are stored whole.
        boolean inside = extent.start() == extent.end() && FetchedBatches.beginBelow(fetched, extent.end());
        ByteBuffer batches = inside ? fetched : FetchedBatches.continuing(fetched, extent.end());
        long expected = inside ? BatchHeader.baseOffset(batches, batches.position()) : extent.end();
        Optional<String> wrong =
                FetchedBatches.findProblem(batches, expected, extent.epochs().lastEpoch());
        if (wrong.isPresent()) return new FollowerAppend.Rejected(wrong.get());
        long firstToRead = extent.start();
        if (inside) {
            ProducerSnapshot adopted = producers.before(expected);
            restartAt(expected);
            if (!adopted.isEmpty()) tiering.adoptProducers(adopted);
        }
        if (batches.hasRemaining()) {
            Invariant.check(compaction.canContinueFrom(source.level()), "a follower would miss tombstones or markers");
            compaction.beforeCopying(source.level());
            write(batches, null, source.epochs(), writer, nowMs);
        }
        if (inside) advanceStartOffset(firstToRead);
        return new FollowerAppend.Appended(extent.end());
    }

    /// Without the unseen batches, a retry could be written twice, or a marker could miss its transaction.
    void checkWritableAsLeader() {
        checkWritable();
        Optional<DamagedRange> unseen = view.awaitedUnseen();
        if (unseen.isPresent())
            throw LogFailure.of("appends wait for a repair", context.damage().failure(unseen.get()));
    }

    void checkWritable() {
        swaps.resume();
        Throwable cause = failed == null ? context.services().failure().get() : failed;
        if (cause != null) throw new LogFailure(id() + " accepts no more appends after a failure", cause, false);
    }

    /// Writes complete batches with assigned offsets. Either all of them become visible or none.
    void write(ByteBuffer batches, @Nullable TimeSpan times, long nowMs) {
        write(batches, times, LeaderEpochHistory.EMPTY, Writer.RECORDS, nowMs);
    }

    private void write(
            ByteBuffer batches, @Nullable TimeSpan times, LeaderEpochHistory gapEpochs, Writer writer, long nowMs) {
        long baseOffset = extent.end();
        long firstOffset = batches.hasRemaining() ? BatchHeader.baseOffset(batches, batches.position()) : baseOffset;
        Invariant.check(
                firstOffset >= baseOffset, "offset %d would be written after the log end %d", firstOffset, baseOffset);
        compaction.beforeWriting(batches);
        Segment segment = segments.write(batches, extent.end(), settings, writer, nowMs);
        int indexIntervalBytes = settings.segment().indexIntervalBytes();
        if (indexMemory != null && indexMemory.isShort()) {
            indexIntervalBytes = IndexMemory.sparse(indexIntervalBytes);
            RecentBatches.shorten(segment.file().recent());
        }
        boolean hasEpochInGap = false;
        for (int at = batches.position(); at < batches.limit(); at += (int) BatchHeader.sizeBytes(batches, at)) {
            endsAfterGap = BatchHeader.baseOffset(batches, at) != extent.end();
            hasEpochInGap |= extent.onAppended(batches, at, gapEpochs);
            producers.onAppended(batches, at, nowMs);
            segment.onWritten(batches, at, indexIntervalBytes, nowMs);
        }
        if (times != null)
            timeOrder = timeOrder.with(
                    new TimeOrder.Zone(baseOffset, extent.end(), batches.remaining(), times), extent.start());
        isEndConfirmed = false;
        writtenBytes += batches.remaining();
        lastAppendMs = nowMs;
        publish();
        if (hasEpochInGap) takeCheckpoint();
    }

    @Override
    public void roll() {
        Segment last = segments.last();
        if (isBroken()
                || last == null
                || last.isEmpty()
                || segments.complete().size() == segments.all().size()) return;
        segments.roll();
        publish();
    }

    @Override
    public void beginEpoch(int leaderEpoch) {
        compaction.forgetFrom(extent.end());
        producers.forgetAdmitted();
        extent.beginEpoch(leaderEpoch);
        publish();
    }

    @Override
    public void admitFormerProducers() {
        producers.eviction().admitFormer();
    }

    @Override
    public void countProducersIn(MemoryPool pool) {
        producers.eviction().countIn(pool);
    }

    @Override
    public void countIndexesIn(MemoryPool pool) {
        indexMemory = new IndexMemory(pool);
        countIndex();
    }

    @Override
    public void forgetIdleProducers(long olderThanMs) {
        producers.eviction().forgetIdle(olderThanMs);
    }

    // ---- Durability ----

    @Override
    public SyncTask syncTask() {
        return synced.task(view);
    }

    @Override
    public void onSynced(SyncTask task) {
        LogSyncTask done = (LogSyncTask) task;
        if (!synced.onSynced(done, extent.end())) return;
        segments.onSynced(done);
        view = state();
        checkpoints.onDurable(done.endOffset());
        if (checkpoints.isDue(writtenBytes, lastAppendMs)) requestCheckpoint();
    }

    /// Blocks, unless the log is durable already.
    void makeDurable() {
        if (synced.endOffset() < extent.end()) onSynced(synced.syncNow(view));
    }

    void requestCheckpoint() {
        if (checkpoints.canTake(extent.end())) takeCheckpoint();
    }

    /// Replaces a checkpoint that is still waiting for its data to become durable.
    void takeCheckpoint() {
        if (swaps.isUnderWay()) return;
        checkpoints.take(image(), writtenBytes, lastAppendMs);
        checkpoints.onDurable(synced.endOffset());
    }

    LogHistory history() {
        return new LogHistory(extent.epochs(), compaction.state().level(), Optional.of(producers.before(extent.end())));
    }

    CheckpointWriter.Image image() {
        ProducerSnapshot known = producers.snapshot(extent.end());
        return CheckpointWriter.Image.of(extent.start(), known, segments.all(), view.damage(), extent.epochs());
    }

    @Override
    public void configure(LogSettings changed) {
        boolean stricter = settings.durability() == Durability.PAGE_CACHE && changed.durability() == Durability.FSYNC;
        if (stricter) onSynced(synced.syncNow(view));
        if (changed.durability() != settings.durability()) segments.endTail();
        if (changed.compaction().enabled()) segments.reserveForCompaction();
        settings = changed;
        context.indexes().configure(changed);
        publish();
    }

    @Override
    public void confirmEnd() {
        if (!endsAfterGap || isEndConfirmed || isBroken()) return;
        try {
            makeDurable();
            if (!checkpoints.writeNow(image())) return;
            context.directory().sync();
            isEndConfirmed = true;
        } catch (IOException | LogFailure e) {
            context.services().reportFsyncFailure(e);
        }
    }

    // ---- Truncation ----

    @Override
    public LogStart start() {
        return extent.logStart();
    }

    @Override
    public void advanceStartOffset(long newStartOffset) {
        advanceStart(LogStart.confirmed(newStartOffset));
        extent.confirm(newStartOffset);
    }

    void advanceStart(LogStart next) {
        long newStartOffset = next.offset();
        if (newStartOffset <= extent.start()) return;
        swaps.resume();
        Invariant.check(newStartOffset <= extent.end(), "start %d above the end %d", newStartOffset, extent.end());
        tiering.keepProducersBelow(newStartOffset);
        try {
            extent.startAt(next);
        } catch (IOException e) {
            context.services().reportFsyncFailure(e);
            throw LogFailure.of("start offset of " + id() + " not written", e);
        }
        context.damage().forgetBelow(newStartOffset);
        repair.forgetMissedProducers();
        checkpoints.onStale();
        mirror.closeDeletedTransactions();
        publish();
    }

    void storeConfirmation() {
        context.attempt("could not store that a deletion is confirmed", extent::storeConfirmation);
    }

    @Override
    public void keepAside(long fromOffset, long truncationOffset, long nowMs) {
        if (Math.max(fromOffset, extent.start()) >= extent.end()) return;
        swaps.resume();
        segments.endTail();
        try {
            new KeptRecords(view).save(fromOffset, truncationOffset, nowMs);
        } catch (IOException | LogDamaged e) {
            throw LogFailure.of("copy of the records that " + id() + " must give up", e);
        }
    }

    @Override
    public long keepEndAside(long offset, long nowMs) {
        long fromOffset = offset;
        if (offset >= extent.start() && offset < extent.end()) {
            swaps.resume();
            segments.endTail();
            try {
                fromOffset = new KeptRecords(view).fittingOffset(offset);
            } catch (IOException | LogDamaged e) {
                throw LogFailure.of("measuring the records that " + id() + " must give up", e);
            }
        }
        keepAside(fromOffset, fromOffset, nowMs);
        return fromOffset;
    }

    @Override
    public void truncateTo(long newEndOffset) {
        swaps.resume();
        if (newEndOffset >= extent.end()) return;
        LOG.atInfo()
                .addKeyValue("partition", id())
                .addKeyValue("fromOffset", newEndOffset)
                .addKeyValue("endOffset", extent.end())
                .log("log truncated");
        compaction.forgetFrom(newEndOffset);
        try {
            if (newEndOffset < extent.start()) tiering.startSnapshot().delete();
            producers.rebuild().beforeTruncation(newEndOffset, headers());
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
        endsAfterGap = settings.compaction().enabled();
        isEndConfirmed = false;
        context.damage().forgetFrom(extent.end());
        synced.onTruncated(extent.end());
        compaction.forgetFrom(extent.end());
        // Producers expire from this time on, so it must not be before any of their appends.
        producers
                .rebuild()
                .onTruncated(extent.end(), compaction.cleanEndOffset(), headers(), Math.max(openedMs, lastAppendMs));
        compaction.onProducersRebuilt();
        mirror.closeDeletedTransactions();
        repair.forgetMissedProducers();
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
            tiering.startSnapshot().delete();
            beforeTruncation();
            // Written before the files are deleted, so that recovery treats everything below it as deleted.
            OffsetCheckpoints.of(context.files()).writeStart(start);
            segments.clear();
        } catch (IOException e) {
            if (!(e instanceof FsyncFailure) && SystemError.isDiskFull(e)) throw notEmptied(e);
            throw broken("emptying " + id() + " failed", e);
        }
        extent.restartAt(start);
        endsAfterGap = false;
        isEndConfirmed = false;
        synced.restartAt(offset);
        producers.clear();
        compaction.onProducersRebuilt();
        publish();
        context.damage().forgetFrom(0);
        context.damage().forgetBelow(offset);
    }

    /// Only the start offset needs space, so the segments are as they were.
    private LogFailure notEmptied(IOException cause) {
        synced.onTruncated(extent.end());
        publish();
        return LogFailure.of("start offset of " + id() + " not written", cause);
    }

    HeaderReplay headers() {
        return new HeaderReplay(segments.all(), context.files());
    }

    /// Whether a compaction or a repair has output files. They use the same names, as does a restored prefix.
    boolean isRewriting() {
        return compaction.isBusy() || repair.isRunning();
    }

    /// Marks the log as failed, because the state of its files is unknown.
    LogFailure broken(String what, Exception cause) {
        failed = cause;
        onConditionChanged();
        context.services().reportFsyncFailure(cause);
        return LogFailure.of(what, cause);
    }

    @Override
    public void onConditionChanged(Runnable listener) {
        conditionListener = listener;
    }

    void onConditionChanged() {
        conditionListener.run();
    }

    @Override
    public boolean isBroken() {
        return failed != null || swaps.unfinished().isPresent();
    }

    @Override
    public Optional<String> appendFailure() {
        Throwable cause = failed;
        if (cause != null) return Optional.of(cause.getMessage() + "; restart the node if this lasts");
        return swaps.unfinished().map(LogFailure::getMessage).or(segments.failedAppends()::cause);
    }

    @Override
    public void resume() {
        segments.failedAppends().recheck();
        swaps.resume();
    }

    @Override
    public void requireRoomToCatchUp(int sizeBytes) {
        if (context.isInternal()) return;
        try {
            context.services().space().take(Writer.BACKGROUND, "the copy of " + id().topicPartition(), sizeBytes);
        } catch (DiskFull e) {
            throw LogFailure.of("append to " + id(), e);
        }
    }

    // ---- Closing ----

    @Override
    public void close() {
        stopCounting();
        boolean intact = context.services().failure().get() == null;
        if (intact) makeDurable();
        if (intact && !isBroken()) storeConfirmation();
        swaps.stop();
        synced.release();
        context.directory().release();
        boolean isKnown = !isBroken() && synced.endOffset() == extent.end();
        if (isKnown && (view.damaged() || !checkpoints.isCurrent(extent.end()))) checkpoints.onClosed(image());
        checkpoints.stop();
        segments.retire();
        onClosed.accept(this);
    }

    @Override
    public void delete() {
        stopCounting();
        swaps.stop();
        synced.release();
        checkpoints.stop();
        segments.onAllDeleted();
        segments.retire();
        failed = new IllegalStateException("deleted");
        onClosed.accept(this);
        try {
            // The partition may be created again, and must then be empty.
            context.services().closedLogs().forget();
            context.directory().deleteLater(this::deleteInBackground);
        } catch (IOException e) {
            throw LogFailure.of("deletion of " + id(), e);
        }
    }

    private void deleteInBackground(Runnable deletion) {
        long sizeBytes = view.sizeBytes();
        context.services().space().onDeleting(sizeBytes);
        context.services().background().execute(() -> {
            try {
                deletion.run();
            } finally {
                context.services().space().onDeleting(-sizeBytes);
            }
        });
    }
}
