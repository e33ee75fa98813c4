package io.chronik.links.mirror;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.GapBatch;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogDamaged;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReplicaMirror;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// Copies one partition from a link's source, for one leader epoch of the mirror. The caller performs each
/// [MirrorStep] and reports the outcome, with one request outstanding at a time. All methods but those for the
/// status run on the partition's lane.
///
/// ```
///   Unchecked ──▶ Checking ──same last batch──▶ Copying ──a gap in an open transaction──▶ Searching ──▶ Copying
///     ▲    ▲         └──another last batch──▶ Stopped
///     │    └──an interruption, or a new epoch── Checking, Copying, Searching
///     └──in range── Listing ◀──out of range──── Checking, Copying, Searching
///                      ├──expired──▶ Stopped
///                      └──the source ends below the mirror──▶ SourceShort ──for 3 s──▶ Stopped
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

    private final ReplicaMirror partition;
    private final int leaderEpoch;
    private final Uuid sourceTopicId;
    private final LongConsumer retention;
    private final MirrorWriter writer;
    private final MissingMarkers markers = new MissingMarkers();
    private volatile State state = new State.Unchecked();
    private long fetchOffset = -1;

    /// The highest leader epoch in a batch of the source so far.
    private int sourceEpoch = -1;

    /// Whether the source has served a fetch at the mirror's end.
    private boolean attached;

    private int corruptResponses;
    private @Nullable Long withheldSinceMs;
    private volatile Source source = new Source(-1, -1);
    private volatile long doubtedEndOffset = -1;
    private volatile long lastTimestampMs = -1;
    private volatile @Nullable String readProblem;

    private record Source(long startOffset, long highWatermark) {}

    private sealed interface State {
        record Unchecked() implements State {}

        /// Checking with an [EndCheck], or Searching with a [MissingMarkers.Search].
        record Scanning(SourceScan scan) implements State {}

        record Copying() implements State {}

        record Listing() implements State {}

        /// Like `Listing`, to which an interruption returns it.
        record SourceShort(long sinceMs) implements State {}

        record Stopped(MirrorFailure failure) implements State {}
    }

    /// `sourceTopicId` is the id that the topic had at the source when the mirror was created, or zero if it had
    /// none. `retention` gets the source's log start offset after each fetch.
    public PartitionMirror(ReplicaMirror partition, int leaderEpoch, Uuid sourceTopicId, LongConsumer retention) {
        this.retention = retention;
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.sourceTopicId = sourceTopicId;
        this.writer = new MirrorWriter(partition, leaderEpoch);
    }

    /// The source has served this partition before, when it was empty. Call it before the first step.
    public void onBegunEmpty() {
        attached = true;
    }

    /// The first step, and the one after a [MirrorStep.Wait].
    public MirrorStep next() {
        if (!partition.mirrorsIn(leaderEpoch)) return new MirrorStep.Ended();
        return switch (state) {
            case State.Unchecked() -> enter(new State.Scanning(new EndCheck(log())));
            case State.Scanning(SourceScan scan) ->
                scan.nextOffset(source.startOffset).map(this::fetch).orElseGet(() -> onScanned(scan));
            case State.Copying() -> fetchAtEnd();
            case State.Listing _, State.SourceShort _ -> new MirrorStep.ListOffsets();
            case State.Stopped(MirrorFailure failure) -> new MirrorStep.Stopped(failure);
        };
    }

    private MirrorStep onScanned(SourceScan scan) {
        if (scan instanceof EndCheck check && check.isInDoubt()) doubtedEndOffset = log().endOffset();
        return enter(new State.Copying());
    }

    private MirrorStep enter(State changed) {
        state = changed;
        return next();
    }

    private MirrorStep fetchAtEnd() {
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
        return hasCopiedNothing() || isRepartition();
    }

    private boolean isRepartition() {
        return isRepartition(partition.id().topic());
    }

    public static boolean isRepartition(String topic) {
        return topic.endsWith(REPARTITION_SUFFIX);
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
        boolean fetches = state instanceof State.Scanning || state instanceof State.Copying;
        if (!isRunning() || !fetches || fetched.fetchOffset() != fetchOffset) return next();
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
            return isOld && state instanceof State.Scanning(SourceScan scan)
                    ? scan.onRead(complete, Long.MAX_VALUE, log())
                    : problem;
        }
        ByteBuffer batches = SourceBatches.from(complete, fetchOffset);
        long endOffset = batches.hasRemaining()
                ? BatchHeader.lastOffset(batches, BatchHeader.lastBatch(batches)) + 1
                : fetchOffset;
        int knownEpoch = sourceEpoch;
        sourceEpoch = Math.max(sourceEpoch, SourceBatches.lastEpoch(batches));
        if (state instanceof State.Scanning(SourceScan scan)) {
            noteLastTimestamp(batches);
            return scan.onRead(batches, endOffset, log());
        }
        // The first batch may begin below the log start offset, so the gap before it is not known yet.
        if (!batches.hasRemaining() && fetchOffset > log().endOffset() && fetchOffset < fetched.highWatermark())
            return Optional.empty();
        boolean hasCopied = log().startOffset() < log().endOffset();
        if (hasCopied && batches.hasRemaining() && BatchHeader.leaderEpoch(batches, 0) > knownEpoch) {
            state = new State.Unchecked();
            return Optional.empty();
        }
        return copy(batches, endOffset);
    }

    /// Reports a source that keeps returning no records below its end.
    private @Nullable String withheld(SourceFetch fetched) {
        long nowMs = partition.lane().nowMs();
        if (fetched.records().sizeInBytes() > 0 || fetched.highWatermark() <= fetchOffset) withheldSinceMs = null;
        else if (withheldSinceMs == null && fetched.exhaustive()) withheldSinceMs = nowMs;
        if (withheldSinceMs == null || nowMs - withheldSinceMs < WITHHELD_REPORT_MS) return null;
        return "the source returns no records from offset " + fetchOffset + " on, although its log goes on; check its"
                + " tiered storage, or produce a record there if compaction has removed the end of the log";
    }

    private Optional<MirrorFailure> copy(ByteBuffer batches, long endOffset) {
        attached |= fetchOffset == log().endOffset();
        boolean skips = fetchOffset > log().endOffset();
        MirrorInvariants.checkCopy(log().endOffset(), fetchOffset, source.startOffset, !attached || isRepartition());
        if (batches.hasRemaining() && BatchHeader.baseOffset(batches, 0) < log().endOffset()) {
            return copyRest(SourceBatches.batchAt(batches, 0));
        }
        Optional<MirrorFailure> problem = Optional.empty();
        if (endOffset > log().endOffset()) {
            Optional<MissingMarkers.Search> search = markers.searchBefore(batches, endOffset, log());
            if (search.isPresent()) {
                state = new State.Scanning(search.get());
                return problem;
            }
            problem = writer.write(batches, endOffset, markers);
            noteLastTimestamp(batches);
        }
        // No hold applies to a skip, or the holder would not see that it lacks records.
        if (skips && fetchOffset <= log().endOffset()) partition.onSourceStart(fetchOffset, leaderEpoch);
        if (source.startOffset <= log().endOffset()) retention.accept(source.startOffset);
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
        if (state instanceof State.Copying || lastTimestampMs < 0) lastTimestampMs = timestampMs;
    }

    private MirrorStep onProblem(MirrorFailure problem) {
        if (problem.cause() == MirrorFailure.Cause.CORRUPT && ++corruptResponses < CORRUPT_RESPONSES) {
            return new MirrorStep.Wait(RETRY_MS);
        }
        return stop(problem);
    }

    /// The source has responded with OFFSET_OUT_OF_RANGE, which does not say on which side.
    public MirrorStep onOutOfRange() {
        return state instanceof State.Stopped ? next() : enter(new State.Listing());
    }

    /// The response to a [MirrorStep.ListOffsets].
    public MirrorStep onOffsets(long logStartOffset, long highWatermark) {
        if (!isRunning()) return next();
        boolean startHasMoved = logStartOffset > source.startOffset;
        source = new Source(logStartOffset, highWatermark);
        long endOffset = log().endOffset();
        if (highWatermark < endOffset) {
            long nowMs = partition.lane().nowMs();
            long sinceMs = state instanceof State.SourceShort shorter ? shorter.sinceMs() : nowMs;
            state = new State.SourceShort(sinceMs);
            return nowMs - sinceMs < TRUNCATION_CONFIRMED_MS
                    ? new MirrorStep.Wait(RETRY_MS)
                    : stop(MirrorFailure.truncated(highWatermark, endOffset));
        }
        state = new State.Unchecked();
        if (logStartOffset > endOffset && !mayStartAnywhere()) {
            return stop(MirrorFailure.expired(endOffset, logStartOffset));
        }
        return startHasMoved ? next() : new MirrorStep.Wait(RETRY_MS);
    }

    /// A request has failed, or the source's leader has changed. The caller backs off before the next step.
    public MirrorStep onInterrupted() {
        return switch (state) {
            case State.Unchecked _, State.Scanning _, State.Copying _ -> enter(new State.Unchecked());
            case State.Listing _, State.SourceShort _ -> enter(new State.Listing());
            case State.Stopped _ -> next();
        };
    }

    /// The source's metadata has `current` as the id of the topic's name.
    public MirrorStep onTopicId(Uuid current) {
        boolean known = !current.equals(Uuid.ZERO_UUID) && !sourceTopicId.equals(Uuid.ZERO_UUID);
        if (!isRunning() || !known || current.equals(sourceTopicId)) return next();
        return stop(MirrorFailure.recreated(sourceTopicId, current, log().endOffset()));
    }

    private MirrorStep stop(MirrorFailure cause) {
        return enter(new State.Stopped(cause));
    }

    private boolean isRunning() {
        return !(state instanceof State.Stopped) && partition.mirrorsIn(leaderEpoch);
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
                isVerified(state),
                MirrorProgress.openIn(view.log()));
    }

    /// Whether only a comparison of all records can tell that the source's log continues the mirror's. Any thread.
    public boolean isEndInDoubt() {
        return doubtedEndOffset == log().endOffset();
    }

    private static boolean isVerified(State state) {
        return state instanceof State.Copying || state instanceof State.Scanning(MissingMarkers.Search _);
    }

    /// A fault, such as a full disk, after which the mirror keeps retrying. Any thread.
    public Optional<String> problem() {
        return writer.storageProblem().or(() -> Optional.ofNullable(readProblem));
    }
}
