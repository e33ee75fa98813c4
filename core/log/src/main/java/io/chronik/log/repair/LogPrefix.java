package io.chronik.log.repair;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.GapBatch;
import io.chronik.log.checkpoint.CleanerState;
import io.chronik.log.cleaner.CompactionSwap;
import io.chronik.log.cleaner.SegmentOutput;
import io.chronik.log.config.LogSettings;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.read.LogState;
import io.chronik.log.segment.LogFiles;
import io.chronik.log.segment.Segment;
import io.chronik.log.space.Writer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A segment of records that directly precede a log's start offset, written beside the log. Until the log takes it,
/// neither a failure nor a crash affects the log. Used by one thread at a time; its methods block.
public final class LogPrefix implements AutoCloseable {
    private final LogFiles files;
    private final LogSettings settings;
    private final long endOffset;

    /// Where the log's files begin. It is below `endOffset` if the log starts within a segment.
    private final long storedOffset;

    private @Nullable SegmentOutput output;
    private Segment.@Nullable Metadata written;
    private LeaderEpochHistory epochs = LeaderEpochHistory.EMPTY;
    private long baseOffset = -1;
    private long nextOffset = -1;
    private boolean hasEmptyBatch;
    private boolean isCompacted;
    private boolean isFinished;

    public LogPrefix(LogState log, LogSettings settings) {
        this.files = log.files();
        this.settings = settings;
        this.endOffset = log.startOffset();
        this.storedOffset = storedOffset(log);
    }

    private static long storedOffset(LogState log) {
        return log.segments().isEmpty()
                ? log.startOffset()
                : log.segments().getFirst().baseOffset();
    }

    /// The start offset that the log had.
    public long endOffset() {
        return endOffset;
    }

    public LogSettings settings() {
        return settings;
    }

    /// Adds the whole, verified batches of [fromOffset, toOffset), and ignores those that the log has. Where
    /// compaction has removed some, an empty batch takes their place. The ranges must leave no gap, in which the
    /// marker of a transaction could be lost.
    ///
    /// @param known the leader epochs of the source
    /// @param appendedMs the time of batches without a timestamp
    public void add(ByteBuffer batches, long fromOffset, long toOffset, LeaderEpochHistory known, long appendedMs)
            throws IOException {
        if (baseOffset < 0) {
            baseOffset = fromOffset;
            nextOffset = fromOffset;
        } else if (fromOffset != nextOffset) throw gap();
        for (ByteBuffer batch : Patch.of(0, endOffset, batches).split()) {
            long offset = BatchHeader.baseOffset(batch, 0);
            if (nextOffset == baseOffset && offset < baseOffset) baseOffset = offset; // The range begins inside it.
            fill(offset, known, appendedMs);
            if (offset >= endOffset) return;
            add(batch, appendedMs);
        }
        fill(toOffset, known, appendedMs);
    }

    private void fill(long toOffset, LeaderEpochHistory known, long appendedMs) throws IOException {
        while (nextOffset < Math.min(toOffset, endOffset)) {
            isCompacted = true;
            long limitOffset =
                    Math.min(known.nextStartAbove(nextOffset), nextOffset < storedOffset ? storedOffset : endOffset);
            add(
                    GapBatch.of(
                            nextOffset,
                            Math.min(toOffset, limitOffset),
                            known.epochAt(nextOffset).orElse(0)),
                    appendedMs);
        }
    }

    private void add(ByteBuffer batch, long appendedMs) throws IOException {
        long offset = BatchHeader.baseOffset(batch, 0);
        nextOffset = BatchHeader.lastOffset(batch, 0) + 1;
        epochs = epochs.begin(BatchHeader.leaderEpoch(batch, 0), offset);
        hasEmptyBatch |= BatchHeader.recordCount(batch, 0) == 0;
        if (offset < storedOffset) write(batch, appendedMs);
    }

    private void write(ByteBuffer batch, long appendedMs) throws IOException {
        if (nextOffset > storedOffset)
            throw new IOException("the local log begins within a batch, at offset " + storedOffset);
        if (output == null)
            output = new SegmentOutput(
                    files,
                    baseOffset,
                    List.of(new Segment(baseOffset, files.segmentFile(baseOffset), appendedMs)),
                    settings,
                    bytes -> files.space()
                            .take(
                                    Writer.BACKGROUND,
                                    "the restore of " + files.directory().id().topicPartition(),
                                    bytes));
        if (BatchHeader.maxTimestamp(batch, 0) < 0) output.segment().onUntimed(appendedMs);
        output.add(batch);
    }

    private IOException gap() {
        return new IOException("the records have a gap below offset " + endOffset);
    }

    /// Makes the segment durable.
    public void finish() throws IOException {
        if (nextOffset < endOffset) throw gap();
        if (output != null) written = output.finish();
        isFinished = true;
    }

    /// Whether it is finished and `log` still begins where it ends. Files that retention has yet to delete are in the
    /// way.
    public boolean fits(LogState log) throws IOException {
        if (!isFinished || log.startOffset() != endOffset || storedOffset(log) != storedOffset) return false;
        Path first = files.directory().file(storedOffset, PartitionDirectory.LOG_SUFFIX);
        return files.directory().list().stream()
                .noneMatch(name -> name.endsWith(PartitionDirectory.LOG_SUFFIX)
                        && files.directory().file(name).compareTo(first) < 0);
    }

    /// `state` with what these batches show of their source's compaction.
    public CleanerState noteIn(CleanerState state) {
        if (isCompacted) return state.usingBelow(endOffset);
        return hasEmptyBatch ? state.withEmptyBatches() : state;
    }

    public long baseOffset() {
        return baseOffset;
    }

    /// `later` with the leader epochs of these batches before it.
    public LeaderEpochHistory before(LeaderEpochHistory later) {
        return later.with(epochs, baseOffset, endOffset);
    }

    /// Durably gives the segment its name. To a recovery it is then one that retention has not deleted yet. Empty if
    /// the log's files have all the batches.
    public Optional<Segment> install() throws IOException {
        if (written == null) return Optional.empty();
        new CompactionSwap(List.of(baseOffset), List.of(written), storedOffset, CleanerState.NONE)
                .apply(files.disk(), files.directory());
        return Optional.of(Segment.of(written, files.segmentFile(baseOffset)));
    }

    /// Deletes the segment unless it is installed.
    @Override
    public void close() throws IOException {
        if (output == null) return;
        output.close();
        files.disk().delete(CompactionSwap.cleaned(files.directory(), baseOffset));
    }
}
