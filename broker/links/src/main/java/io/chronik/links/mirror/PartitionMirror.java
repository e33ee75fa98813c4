package io.chronik.links.mirror;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.GapBatch;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogDamaged;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// Copies one partition from a link's source, for one leader epoch of the mirror. The caller performs each
/// [MirrorStep] and reports the outcome, with one request outstanding at a time. All methods but [#progress()] and
/// [#problem()] run on the partition's lane.
///
/// ```
///   CHECKING ──same last batch──▶ COPYING ──a gap in an open transaction──▶ SEARCHING ──▶ COPYING
///      │   ◀──an interruption,─────┤
///      │      or a new epoch       └──out of range──▶ LISTING ──truncated or expired──▶ STOPPED
///      └──another last batch──▶ STOPPED
/// ```
///
/// ## Invariants
///
/// - The mirror's log is the only position. Nothing is stored elsewhere, so a failover cannot skip or repeat a
///   batch.
/// - A source can replace records only in a new leader epoch. A response that starts in an epoch that has not been
///   seen is appended only after an [EndCheck], and so is the first one after any interruption.
/// - An offset is skipped only if the source returns a later batch for it, or its log starts above it. An empty
///   response shows nothing: the source may be throttling, or waiting for its disk or its object store.
public final class PartitionMirror {
    /// A deposed leader of the source can report an old end offset for a moment.
    private static final long TRUNCATION_CONFIRMED_MS = 3_000;

    /// A response can be corrupt once, if the source's replica truncates its log while it sends.
    private static final int CORRUPT_RESPONSES = 3;

    private static final long WITHHELD_REPORT_MS = 10_000;
    private static final long RETRY_MS = 100;
    private static final long STORAGE_RETRY_MS = 1_000;
    private static final long COMMIT_WAIT_MS = 5;
    private static final String REPARTITION_SUFFIX = "-repartition";
    private static final long NEVER = Long.MIN_VALUE;

    private final Partition partition;
    private final int leaderEpoch;
    private final Uuid sourceTopicId;
    private final MirrorWriter writer;
    private final MissingMarkers markers = new MissingMarkers();
    private @Nullable SourceScan scan;
    private @Nullable MirrorFailure failure;
    private boolean needsOffsets;
    private long fetchOffset = -1;

    /// The highest leader epoch in a batch of the source so far.
    private int sourceEpoch = -1;

    /// Whether the source has served a fetch at the mirror's end.
    private boolean attached;

    private long shortSinceMs = NEVER;
    private int corruptResponses;
    private long withheldSinceMs = NEVER;
    private volatile Source source = new Source(-1, -1);
    private volatile long lastTimestampMs = -1;
    private volatile boolean verified;
    private volatile @Nullable String readProblem;

    private record Source(long startOffset, long highWatermark) {}

    /// `sourceTopicId` is the id that the topic had at the source when the mirror was created, or zero if it had
    /// none.
    public PartitionMirror(Partition partition, int leaderEpoch, Uuid sourceTopicId) {
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.sourceTopicId = sourceTopicId;
        this.writer = new MirrorWriter(partition, leaderEpoch);
    }

    /// The first step, and the one after a [MirrorStep.Wait].
    public MirrorStep next() {
        if (!partition.mirrorsIn(leaderEpoch)) return new MirrorStep.Ended();
        if (failure != null) return new MirrorStep.Stopped(failure);
        if (needsOffsets) return new MirrorStep.ListOffsets();
        if (!verified && scan == null) scan = new EndCheck(log());
        if (scan != null) {
            Optional<Long> offset = scan.nextOffset(source.startOffset);
            if (offset.isPresent()) return fetch(offset.get());
            scan = null;
            verified = true;
        }
        if (!writer.hasRoom()) return new MirrorStep.Wait(COMMIT_WAIT_MS);
        long endOffset = log().endOffset();
        return fetch(mayStartAnywhere() ? Math.max(endOffset, source.startOffset) : endOffset);
    }

    private MirrorStep fetch(long offset) {

        fetchOffset = offset;
        return new MirrorStep.Fetch(offset);
    }

    /// Whether the mirror may skip to the source's log start offset. Kafka Streams deletes the records of a
    /// repartition topic as soon as it has processed them, so nobody misses those.
    private boolean mayStartAnywhere() {
        return hasCopiedNothing() || partition.id().topic().endsWith(REPARTITION_SUFFIX);
    }

    /// The log may already hold the first part of a very large gap.
    private boolean hasCopiedNothing() {
        LogView log = log();
        return !attached
                && log.startOffset() == 0
                && log.endOffset() % GapBatch.MAX_OFFSETS == 0
                && log.sizeBytes() == log.endOffset() / GapBatch.MAX_OFFSETS * BatchHeader.SIZE;
    }

    // ---- Responses ----

    public MirrorStep onFetched(SourceFetch fetched) {
        if (!isRunning() || needsOffsets || fetched.fetchOffset() != fetchOffset) return next();
        source = new Source(Math.max(source.startOffset, fetched.logStartOffset()), fetched.highWatermark());
        if (fetched.highWatermark() < log().endOffset()) return onOutOfRange();
        Optional<MirrorFailure> problem;
        try {
            problem = read(fetched);
            readProblem = withheld(fetched);
        } catch (LogFailure | LogDamaged unreadable) {
            readProblem = String.valueOf(unreadable.getMessage());
            return new MirrorStep.Wait(STORAGE_RETRY_MS);
        }
        if (problem.isPresent()) return onProblem(problem.get());
        corruptResponses = 0;
        return writer.storageProblem().isPresent() ? new MirrorStep.Wait(STORAGE_RETRY_MS) : next();
    }

    private Optional<MirrorFailure> read(SourceFetch fetched) {
        ByteBuffer records = fetched.records().buffer();
        ByteBuffer complete = SourceBatches.complete(records);
        if (!complete.hasRemaining() && records.hasRemaining()) {
            Optional<MirrorFailure> problem = SourceBatches.findProblem(records, fetchOffset);
            // Old records may precede the first batch that was copied, and are no evidence of anything.
            boolean isOld = problem.isPresent() && problem.get().cause() == MirrorFailure.Cause.OLD_FORMAT;
            return isOld && scan != null ? scan.onRead(complete, Long.MAX_VALUE, log()) : problem;
        }
        ByteBuffer batches = SourceBatches.from(complete, fetchOffset);
        long endOffset = batches.hasRemaining()
                ? BatchHeader.lastOffset(batches, BatchHeader.lastBatch(batches)) + 1
                : fetchOffset;
        int knownEpoch = sourceEpoch;
        sourceEpoch = Math.max(sourceEpoch, SourceBatches.lastEpoch(batches));
        if (scan != null) {
            noteLastTimestamp(batches);
            return scan.onRead(batches, endOffset, log());
        }
        // The first batch may begin below the log start offset, so the gap before it is not known yet.
        if (!batches.hasRemaining() && fetchOffset > log().endOffset() && fetchOffset < fetched.highWatermark())
            return Optional.empty();
        boolean hasCopied = log().startOffset() < log().endOffset();
        if (hasCopied && batches.hasRemaining() && BatchHeader.leaderEpoch(batches, 0) > knownEpoch) {
            verified = false;
            return Optional.empty();
        }
        return copy(batches, endOffset);
    }

    /// Reports a source that keeps returning no records below its end.
    private @Nullable String withheld(SourceFetch fetched) {
        long nowMs = partition.lane().nowMs();
        if (fetched.records().sizeInBytes() > 0 || fetched.highWatermark() <= fetchOffset) withheldSinceMs = NEVER;
        else if (withheldSinceMs == NEVER && fetched.exhaustive()) withheldSinceMs = nowMs;
        if (withheldSinceMs == NEVER || nowMs - withheldSinceMs < WITHHELD_REPORT_MS) return null;
        return "the source returns no records from offset " + fetchOffset + " on, although its log goes on; check its"
                + " tiered storage, or produce a record there if compaction has removed the end of the log";
    }

    private Optional<MirrorFailure> copy(ByteBuffer batches, long endOffset) {
        attached |= fetchOffset == log().endOffset();
        if (batches.hasRemaining() && BatchHeader.baseOffset(batches, 0) < log().endOffset()) {
            return copyRest(SourceBatches.batchAt(batches, 0));
        }
        Optional<MirrorFailure> problem = Optional.empty();
        if (endOffset > log().endOffset()) {
            scan = markers.searchBefore(batches, endOffset, log()).orElse(null);
            if (scan != null) return problem;
            problem = writer.write(batches, endOffset, markers);
            noteLastTimestamp(batches);
        }
        if (source.startOffset <= log().endOffset()) partition.onSourceStart(source.startOffset, leaderEpoch);
        return problem;
    }

    /// Copies a batch that begins below the mirror's end, if its first records are the ones that the mirror has,
    /// or have been deleted at the source.
    private Optional<MirrorFailure> copyRest(ByteBuffer batch) {
        long offset = BatchHeader.baseOffset(batch, 0);
        long endOffset = BatchHeader.lastOffset(batch, 0) + 1;
        MirrorFailure corrupt = MirrorFailure.corrupt("a corrupt batch at offset " + offset, offset);
        BatchComparison.Verdict verdict = BatchComparison.compare(batch, log());
        if (verdict == BatchComparison.Verdict.CORRUPT) return Optional.of(corrupt);
        if (GapBatch.isAt(batch, 0)) return copy(batch.slice(0, 0), endOffset);
        boolean isDeleted = verdict == BatchComparison.Verdict.UNKNOWN && source.startOffset >= log().endOffset();
        if (verdict != BatchComparison.Verdict.SAME && !isDeleted) {
            return Optional.of(MirrorFailure.diverged(offset, log().endOffset()));
        }
        ByteBuffer rest;
        try {
            rest = SourceBatches.rest(batch, log().endOffset());
        } catch (RuntimeException malformed) {
            return Optional.of(corrupt);
        }
        return copy(rest, endOffset);
    }

    /// Takes the timestamp of the last of `batches` that the mirror has.
    private void noteLastTimestamp(ByteBuffer batches) {
        long endOffset = log().endOffset();
        long timestampMs = lastTimestampMs;
        for (int at = 0; at < batches.limit(); at = SourceBatches.after(batches, at)) {
            boolean isCopied = BatchHeader.lastOffset(batches, at) < endOffset;
            if (isCopied && BatchHeader.maxTimestamp(batches, at) >= 0)
                timestampMs = BatchHeader.maxTimestamp(batches, at);
        }
        if (scan == null || lastTimestampMs < 0) lastTimestampMs = timestampMs;
    }

    private MirrorStep onProblem(MirrorFailure problem) {
        if (problem.cause() == MirrorFailure.Cause.CORRUPT && ++corruptResponses < CORRUPT_RESPONSES) {
            return new MirrorStep.Wait(RETRY_MS);
        }
        return stop(problem);
    }

    /// The source has responded with OFFSET_OUT_OF_RANGE, which does not say on which side.
    public MirrorStep onOutOfRange() {
        needsOffsets = true;
        return onInterrupted();
    }

    /// The response to a [MirrorStep.ListOffsets].
    public MirrorStep onOffsets(long logStartOffset, long highWatermark) {
        if (!isRunning()) return next();
        boolean startHasMoved = logStartOffset > source.startOffset;
        source = new Source(logStartOffset, highWatermark);
        long endOffset = log().endOffset();
        if (highWatermark < endOffset) {
            long nowMs = partition.lane().nowMs();
            if (shortSinceMs == NEVER) shortSinceMs = nowMs;
            return nowMs - shortSinceMs < TRUNCATION_CONFIRMED_MS
                    ? new MirrorStep.Wait(RETRY_MS)
                    : stop(MirrorFailure.truncated(highWatermark, endOffset));
        }
        shortSinceMs = NEVER;
        needsOffsets = false;
        if (logStartOffset > endOffset && !mayStartAnywhere()) {
            return stop(MirrorFailure.expired(endOffset, logStartOffset));
        }
        return startHasMoved ? next() : new MirrorStep.Wait(RETRY_MS);
    }

    /// A request has failed, or the source's leader has changed. The caller backs off before the next step.
    public MirrorStep onInterrupted() {
        verified = false;
        scan = null;
        shortSinceMs = NEVER;
        return next();
    }

    /// The source's metadata has `current` as the id of the topic's name.
    public MirrorStep onTopicId(Uuid current) {
        boolean known = !current.equals(Uuid.ZERO_UUID) && !sourceTopicId.equals(Uuid.ZERO_UUID);
        if (!isRunning() || !known || current.equals(sourceTopicId)) return next();
        return stop(MirrorFailure.recreated(sourceTopicId, current, log().endOffset()));
    }

    private MirrorStep stop(MirrorFailure cause) {
        failure = cause;
        verified = false;
        return next();
    }

    private boolean isRunning() {
        return failure == null && partition.mirrorsIn(leaderEpoch);
    }

    private LogView log() {
        return partition.view().log();
    }

    // ---- Status ----

    /// Any thread.
    public MirrorProgress progress() {
        Source seen = source;
        PartitionView view = partition.view();
        return new MirrorProgress(
                view.log().startOffset(),
                view.log().endOffset(),
                view.highWatermark(),
                seen.startOffset,
                seen.highWatermark,
                lastTimestampMs,
                writer.copiedBytes(),
                verified,
                MirrorProgress.openIn(view.log()));
    }

    /// A fault, such as a full disk, after which the mirror keeps retrying. Any thread.
    public Optional<String> problem() {
        return writer.storageProblem().or(() -> Optional.ofNullable(readProblem));
    }
}
