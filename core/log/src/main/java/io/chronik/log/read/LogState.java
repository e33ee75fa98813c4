package io.chronik.log.read;

import io.chronik.log.checkpoint.CompactionLevel;
import io.chronik.log.config.StateFormat;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.epoch.EpochEnd;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.producer.ActiveProducer;
import io.chronik.log.producer.ProducerStates;
import io.chronik.log.segment.AbortedTransaction;
import io.chronik.log.segment.BatchCursor;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.HeaderReplay;
import io.chronik.log.segment.LogDamaged;
import io.chronik.log.segment.LogFiles;
import io.chronik.log.segment.Segment;
import io.chronik.log.segment.SegmentIndex;
import io.chronik.log.segment.SegmentInfo;
import io.chronik.log.sync.DurableMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The immutable [LogView] that a log publishes after each change.
///
/// The last segment keeps growing after publication, so readers take its size and maximum timestamp from [Tail] and
/// never from the segment. If a file is gone because of retention or compaction, the read is retried on the
/// `latest` state, for which it waits during a swap. If the log was truncated meanwhile, a corrupt-looking read is
/// not reported as damage.
public record LogState(
        Supplier<LogState> latest,
        LogFiles files,
        ProducerStates producerStates,
        List<Segment> segments,
        Tail tail,
        long startOffset,
        long endOffset,
        long durableEndOffset,
        LeaderEpochHistory epochs,
        long generation,
        long layout,
        int rewriteCount,
        long sealedEndOffset,
        long cleanEndOffset,
        CompactionLevel compactionLevel,
        long compactionCount,
        long writtenBytes,
        TimeOrder timeOrder)
        implements LogView {
    /// `endPosition` is the size of the last segment at publication. `sealedBytes` is the total size of the others.
    public record Tail(int endPosition, long maxTimestamp, long maxTimestampOffset, long sealedBytes) {}

    @Override
    public LogView current() {
        return latest.get();
    }

    @Override
    public LogState from(long offset) {
        long start = Math.min(offset, endOffset);
        if (start <= startOffset) return this;
        return new LogState(
                () -> latest.get().from(offset),
                files,
                producerStates,
                segments,
                tail,
                start,
                endOffset,
                durableEndOffset,
                epochs.from(start),
                generation,
                layout,
                rewriteCount,
                sealedEndOffset,
                cleanEndOffset,
                compactionLevel,
                compactionCount,
                writtenBytes,
                timeOrder);
    }

    @Override
    public long sizeBytes() {
        return tail.sealedBytes + tail.endPosition;
    }

    @Override
    public long retainedBytes() {
        long bytes = sizeBytes();
        for (int i = 0; i < segments.size() && segments.get(i).baseOffset() < startOffset; i++) bytes -= endPosition(i);
        return bytes;
    }

    @Override
    public int lastEpoch() {
        return epochs.lastEpoch();
    }

    @Override
    public boolean damaged() {
        return !files.damage().ranges().isEmpty();
    }

    @Override
    public boolean hasCurrentFiles() {
        return latest.get().layout == layout && !isTruncated();
    }

    @Override
    public boolean isOfSameLog(LogView other) {
        return other instanceof LogState state && state.producerStates.equals(producerStates);
    }

    @Override
    public long damagedFromOffset() {
        return damaged() ? files.damage().ranges().getFirst().fromOffset() : Long.MAX_VALUE;
    }

    @Override
    public List<DamagedRange> damage() {
        return files.damage().ranges();
    }

    @Override
    public boolean awaitsRepair(DamagedRange range) {
        return files.damage().awaitsRepair(range);
    }

    @Override
    public Verified verify(long fromOffset, long limitOffset, int maxBytes, HeaderReplay.Sink headers) {
        try {
            return new DiskCheck(this).verify(fromOffset, limitOffset, maxBytes, headers);
        } catch (NoSuchFileException replacedMeanwhile) {
            return newer(replacedMeanwhile).verify(fromOffset, limitOffset, maxBytes, headers);
        } catch (IOException e) {
            throw LogFailure.of("verification at offset " + fromOffset, e);
        }
    }

    @Override
    public void declareDamaged(long fromOffset, long toOffset) {
        try {
            new DiskCheck(this).declareDamaged(fromOffset, toOffset);
        } catch (NoSuchFileException replacedMeanwhile) {
            newer(replacedMeanwhile).declareDamaged(fromOffset, toOffset);
        } catch (IOException e) {
            throw LogFailure.of("position of offset " + fromOffset, e);
        }
    }

    @Override
    public boolean hasUnconfirmedEpochs() {
        return files.unconfirmedEpochs().isPending();
    }

    @Override
    public List<Long> unconfirmedEpochStarts() {
        return files.unconfirmedEpochs().starts(epochs);
    }

    @Override
    public void confirmEpochs() {
        try {
            files.unconfirmedEpochs().confirm();
        } catch (IOException e) {
            throw LogFailure.of("confirmation of the leader epochs", e);
        }
    }

    /// Walks through the segment at `index`, as far as this state has it.
    public BatchCursor cursor(int index) throws IOException {
        return BatchCursor.open(expected(index), files.damage());
    }

    /// A cursor that reads only `bytes` from the batch with `offset`.
    BatchCursor cursorNear(int index, long offset, int bytes) throws IOException {
        return BatchCursor.open(
                expected(index, files.indexes().near(segments.get(index), offset, bytes)), files.damage());
    }

    BatchCursor.Expected expected(int index) throws IOException {
        return expected(index, files.indexes().of(segments.get(index)));
    }

    private BatchCursor.Expected expected(int index, SegmentIndex entries) {
        return new BatchCursor.Expected(segments.get(index), endPosition(index), nextOffset(index), entries, epochs);
    }

    @Override
    public LogSlice locate(long fromOffset, long limitOffset, int maxBytes, boolean atLeastOne) {
        long limit = Math.min(limitOffset, endOffset);
        if (fromOffset < startOffset || fromOffset >= limit) return new FileSlice.Empty(fromOffset);
        try {
            return new SliceFinder(this, indexOf(fromOffset))
                    .locate(fromOffset, limit, maxBytes, atLeastOne)
                    .orElseGet(() -> new FileSlice.Empty(fromOffset));
        } catch (IOException e) {
            throw LogFailure.of("position of offset " + fromOffset, e);
        }
    }

    @Override
    public int readInto(long fromOffset, long limitOffset, ByteBuffer target) {
        int roomBytes = target.remaining();
        ReadResult result = tryRead(fromOffset, limitOffset, roomBytes, true, target);
        if (result instanceof ReadResult.OutOfRange(long start, long end))
            throw new OffsetOutOfRange(fromOffset, start, end);
        try (LogSlice slice = (LogSlice) result) {
            boolean isCopied = target.remaining() < roomBytes;
            if (!isCopied && slice.sizeBytes() <= roomBytes) slice.copyTo(target);
            return slice.sizeBytes();
        } catch (IOException e) {
            throw LogFailure.of("read at offset " + fromOffset, e);
        }
    }

    @Override
    public ReadResult tryRead(long fromOffset, long limitOffset, int maxBytes, boolean atLeastOne) {
        return tryRead(fromOffset, limitOffset, maxBytes, atLeastOne, null);
    }

    private ReadResult tryRead(
            long fromOffset, long limitOffset, int maxBytes, boolean atLeastOne, @Nullable ByteBuffer copy) {
        if (fromOffset < startOffset || fromOffset > endOffset) {
            return new ReadResult.OutOfRange(startOffset, endOffset);
        }
        files.damage().check(fromOffset);
        long limit = Math.min(limitOffset, endOffset);
        try {
            for (int i = indexOf(fromOffset); i < segments.size() && fromOffset < limit; i++) {
                if (segments.get(i).baseOffset() >= limit) break;
                SliceFinder finder = new SliceFinder(this, i);
                Optional<LogSlice> slice = finder.find(fromOffset, limit, maxBytes, atLeastOne, copy);
                if (slice.isPresent()) return slice.get();
            }
            return new FileSlice.Empty(fromOffset);
        } catch (NoSuchFileException replacedMeanwhile) {
            if (isTruncated()) throw LogFailure.of("the log was truncated during a read", replacedMeanwhile);
            LogState newer = newer(replacedMeanwhile);
            if (copy != null) copy.position(copy.limit() - maxBytes);
            return newer.tryRead(fromOffset, limitOffset, maxBytes, atLeastOne, copy);
        } catch (LogDamaged e) {
            if (!isTruncated()) throw e;
            throw new LogFailure("the log was truncated during a read at offset " + fromOffset, e, false);
        } catch (IOException e) {
            throw LogFailure.of("read at offset " + fromOffset, e);
        }
    }

    @Override
    public boolean isInMemory(long offset) {
        if (offset < startOffset || offset >= endOffset || segments.isEmpty()) return true;
        return new SliceFinder(this, segments.size() - 1).isInMemory(offset);
    }

    @Override
    public boolean isCached(long offset, long bytes) {
        return !segments.isEmpty() && new SliceFinder(this, indexOf(offset)).isCached(offset, bytes);
    }

    @Override
    public Runnable cacheRestorer(long fromOffset, long limitOffset, int maxBytes) {
        return isInMemory(fromOffset) ? () -> {} : UncachedPieces.of(this, fromOffset, limitOffset, maxBytes)::drop;
    }

    @Override
    public void awaitReadTurn(long offset, long bytes) {
        if (!files.pacer().isPacing() || isInMemory(offset)) return;
        int index = indexOf(offset);
        Segment segment = segments.get(index);
        try {
            // Finding the exact position would read the file out of turn.
            long from = files.indexes().floorPosition(segment, offset);
            files.pacer().load(files.disk(), segment.file().path(), from, from + bytes, endPosition(index));
        } catch (IOException | LogDamaged | LogFailure _) {
            // The read reports it.
        }
    }

    /// Whether the log has been truncated since this state was published, so that the files may hold other records.
    boolean isTruncated() {
        return latest.get().generation != generation;
    }

    private LogState newer(IOException missing) {
        LogState newer = latest.get();
        if (newer.layout == layout) {
            synchronized (files.swapLock()) {
                newer = latest.get();
            }
        }
        if (newer.layout == layout) throw LogFailure.of("a segment is missing", missing);
        return newer;
    }

    /// The end of the log as a byte position, for the syncer.
    public DurableMark.Position reached() {
        long base = segments.isEmpty() ? -1 : segments.getLast().baseOffset();
        return new DurableMark.Position(generation, base, tail.endPosition, writtenBytes);
    }

    /// The index of the last segment that starts at or below `offset`, or 0 if all start above it.
    public int indexOf(long offset) {
        int low = 0;
        int high = segments.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (segments.get(middle).baseOffset() <= offset) low = middle + 1;
            else high = middle;
        }
        return Math.max(0, low - 1);
    }

    boolean isLast(int index) {
        return index == segments.size() - 1;
    }

    public int endPosition(int index) {
        return isLast(index) ? tail.endPosition : segments.get(index).sizeBytes();
    }

    /// The end offset (exclusive) of a segment.
    long nextOffset(int index) {
        return isLast(index) ? endOffset : segments.get(index).nextOffset();
    }

    long maxTimestamp(int index) {
        return isLast(index) ? tail.maxTimestamp : segments.get(index).maxTimestamp();
    }

    @Override
    public Optional<TimestampAndOffset> firstAtOrAfter(long timestampMs, long limitOffset) {
        return lookUp(limitOffset, lookup -> lookup.firstAtOrAfter(timestampMs));
    }

    @Override
    public Optional<TimestampAndOffset> maxTimestamp(long limitOffset) {
        return lookUp(limitOffset, TimeLookup::maxTimestamp);
    }

    private interface Query {
        Optional<TimestampAndOffset> run(TimeLookup lookup) throws IOException;
    }

    private Optional<TimestampAndOffset> lookUp(long limitOffset, Query query) {
        try {
            return query.run(new TimeLookup(this, Math.min(limitOffset, endOffset)));
        } catch (NoSuchFileException replacedMeanwhile) {
            return newer(replacedMeanwhile).lookUp(limitOffset, query);
        } catch (IOException e) {
            throw LogFailure.of("lookup by timestamp", e);
        }
    }

    @Override
    public EpochEnd endOf(int epoch) {
        return epochs.endOf(epoch, endOffset);
    }

    @Override
    public OptionalInt epochAt(long offset) {
        return offset < endOffset ? epochs.epochAt(offset) : OptionalInt.empty();
    }

    private record SegmentPart(long nextOffset, int sizeBytes, long newestMs) implements SegmentInfo {}

    @Override
    public List<SegmentInfo> segmentsFrom(long offset) {
        List<SegmentInfo> found = new ArrayList<>();
        try {
            for (int i = indexOf(offset); i < segments.size(); i++) {
                if (nextOffset(i) <= offset) continue;
                Segment segment = segments.get(i);
                int skippedBytes = offset > segment.baseOffset() ? new SliceFinder(this, i).position(offset) : 0;
                found.add(new SegmentPart(
                        nextOffset(i), endPosition(i) - skippedBytes, Math.max(maxTimestamp(i), segment.untimedMs())));
            }
            return found;
        } catch (NoSuchFileException replacedMeanwhile) {
            return newer(replacedMeanwhile).segmentsFrom(offset);
        } catch (IOException e) {
            throw LogFailure.of("position of offset " + offset, e);
        }
    }

    @Override
    public List<ActiveProducer> producers() {
        return producerStates.active();
    }

    @Override
    public boolean isInTransaction(long producerId, short producerEpoch) {
        return producerStates.isInTransaction(producerId, producerEpoch);
    }

    @Override
    public List<AbortedTransaction> aborted(long fromOffset, long toOffset) {
        List<AbortedTransaction> found = new ArrayList<>(0);
        try {
            for (Segment segment : segments.subList(Math.min(indexOf(fromOffset), segments.size()), segments.size())) {
                if (!segment.hasAborted()) continue;
                if (!files.indexes()
                        .near(segment, segment.baseOffset(), 0)
                        .aborted()
                        .collect(fromOffset, toOffset, found)) break;
            }
            if (damaged()) requireMarkersFrom(fromOffset);
            if (files.damage().rewriteCount() != rewriteCount) throw new IOException("the log was repaired meanwhile");
            return found;
        } catch (NoSuchFileException replacedMeanwhile) {
            return newer(replacedMeanwhile).aborted(fromOffset, toOffset);
        } catch (IOException e) {
            throw LogFailure.of("aborted transactions at offset " + fromOffset, e);
        }
    }

    /// Unseen batches may begin a transaction or abort one. Without an intact copy, only the second matters.
    private void requireMarkersFrom(long offset) {
        for (DamagedRange range : damage()) {
            if (!range.unseen()) continue;
            if (awaitsRepair(range) || (offset < range.toOffset() && producerStates.hasTransactional())) {
                throw files.damage().failure(range);
            }
        }
    }

    @Override
    public StateFormat stateFormat() {
        return files.format().get();
    }
}
