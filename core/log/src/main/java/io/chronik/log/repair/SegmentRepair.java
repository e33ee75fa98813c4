package io.chronik.log.repair;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.GapBatch;
import io.chronik.log.checkpoint.CleanerState;
import io.chronik.log.checkpoint.CompactionLevel;
import io.chronik.log.cleaner.CompactionSwap;
import io.chronik.log.cleaner.SegmentOutput;
import io.chronik.log.config.LogSettings;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.read.LogState;
import io.chronik.log.segment.BatchCursor;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.Segment;
import io.chronik.log.space.Writer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.jspecify.annotations.Nullable;

/// Writes a copy of a sealed segment in which [Patch]es take the place of damaged bytes. Damage that gets no patch
/// stays invalid in the copy, so that it cannot be taken for compaction. Nothing is written before the first patch,
/// and neither a failure nor a crash affects the log. Used by one thread at a time; its methods block.
public final class SegmentRepair implements AutoCloseable {
    private static final int COPY_BYTES = 256 << 10;

    private record Epochs(LeaderEpochHistory found, long fromOffset, long toOffset) {}

    private final LogState log;
    private final int index;
    private final Segment source;
    private final LogSettings settings;
    private final List<DamagedRange> ranges;
    private final List<DamagedRange> left = new ArrayList<>();
    private final List<Epochs> epochs = new ArrayList<>();
    private @Nullable SegmentOutput output;
    private @Nullable BatchCursor cursor;
    private Segment.@Nullable Metadata result;

    /// The offsets below this one have been copied, patched or left damaged.
    private long doneOffset;

    /// Keyed by first offset: the ends of the ranges that are given up.
    private final Map<Long, Long> skipped = new HashMap<>();
    private final NavigableMap<Long, Long> gaps = new TreeMap<>();

    private final Set<PatchSource> sources = new LinkedHashSet<>();
    private CompactionLevel patchLevel = CompactionLevel.NEUTRAL;
    private final OptionalInt preferredSource;

    public SegmentRepair(LogState log, int index, LogSettings settings, OptionalInt preferredSource) {
        this.preferredSource = preferredSource;
        this.log = log;
        this.index = index;
        this.source = log.segments().get(index);
        this.settings = settings;
        this.ranges = log.files().damage().of(source);
        this.doneOffset = source.baseOffset();
    }

    public Segment source() {
        return source;
    }

    /// The segment's damage when the repair was prepared.
    public List<DamagedRange> ranges() {
        return ranges;
    }

    /// Reads damaged offsets again, because a disk can fail for a while. Returns the first intact part, which is
    /// empty and at `toOffset` if there is none.
    public Patch readAgain(long fromOffset, long toOffset) throws IOException {
        ByteBufferOutputStream found = new ByteBufferOutputStream(BatchHeader.SIZE);
        long from = fromOffset;
        // The leader epoch of unseen batches at the log's start is known only from those after them.
        int lastEpoch = log.epochAt(log.seenFrom(toOffset)).orElse(Integer.MAX_VALUE);
        try (BatchCursor again = log.cursor(index)) {
            again.retryDamaged();
            again.seek(from);
            while (again.nextOffset() < toOffset && found.position() < COPY_BYTES && again.nextFrom(from)) {
                if (again.hole() == null && BatchHeader.leaderEpoch(again.header(), 0) <= lastEpoch)
                    found.write(again.batch());
                else if (found.position() > 0) break;
                else from = Math.min(toOffset, again.nextOffset());
            }
        }
        return Patch.of(from, toOffset, found.buffer().flip());
    }

    /// Gives up the records of damaged offsets; see [SkippedRange].
    public void skip(long fromOffset, long toOffset) throws IOException {
        skipped.put(fromOffset, toOffset);
        add(new SkippedRange(log, fromOffset, toOffset).patch());
        // The markers among those batches replace records too.
        gaps.subMap(fromOffset, toOffset).clear();
        gaps.put(fromOffset, toOffset);
    }

    /// Whether a record in [fromOffset, toOffset) is given up.
    public boolean skips(long fromOffset, long toOffset) {
        return skipped.entrySet().stream()
                .anyMatch(range -> range.getKey() < toOffset && range.getValue() > fromOffset);
    }

    /// The end offsets of the gaps among the new batches, by their base offsets. A source may have skipped them.
    public NavigableMap<Long, Long> gaps() {
        return Collections.unmodifiableNavigableMap(gaps);
    }

    /// Patches must ascend, and lie within [#ranges()].
    public void add(Patch patch, PatchSource from) throws IOException {
        sources.add(from);
        patchLevel = patchLevel.mixedWith(from.levelOf(patch));
        add(patch);
    }

    private void add(Patch wanted) throws IOException {
        Patch patch = wanted.widenedWithin(rangeAt(wanted.fromOffset()));
        List<ByteBuffer> batches = patch.split();
        // A lost first segment may have begun below the log start offset.
        boolean isFirst = index == 0 && !batches.isEmpty() && BatchHeader.recordCount(batches.getFirst(), 0) > 0;
        SegmentOutput out = output(isFirst ? BatchHeader.baseOffset(batches.getFirst(), 0) : Long.MAX_VALUE);
        copyBelow(patch.fromOffset(), out);
        LeaderEpochHistory found = LeaderEpochHistory.EMPTY;
        // The source may have compacted the first batch of an epoch away.
        LeaderEpochHistory seen = rangeAt(wanted.fromOffset()).unseen() ? LeaderEpochHistory.EMPTY : log.epochs();
        long gapOffset = patch.fromOffset();
        for (ByteBuffer batch : batches) {
            long from = Math.max(BatchHeader.baseOffset(batch, 0), out.segment().nextOffset());
            long to = Math.min(BatchHeader.lastOffset(batch, 0) + 1, patch.toOffset());
            if (from >= to) continue;
            int epoch = BatchHeader.leaderEpoch(batch, 0);
            if (GapBatch.isAt(batch, 0) && !BatchHeader.hasProducerId(batch, 0)) gaps.put(from, to);
            found = found.withGap(seen, gapOffset, from, epoch).begin(epoch, from);
            gapOffset = to;
            if (from == BatchHeader.baseOffset(batch, 0) && to > BatchHeader.lastOffset(batch, 0)) out.add(batch);
            else if (BatchHeader.recordCount(batch, 0) == 0 || (!widensDamage(batch) && mayBeCompacted()))
                out.add(GapBatch.of(from, to, epoch));
            else throw new IOException("the copy has other batch boundaries at offset " + from);
        }
        found = found.withGap(seen, gapOffset, patch.toOffset(), Integer.MAX_VALUE);
        if (!found.starts().isEmpty())
            epochs.add(new Epochs(found, found.starts().getFirst().startOffset(), patch.toOffset()));
        doneOffset = Math.max(doneOffset, patch.toOffset());
    }

    /// Whether `batch` reaches beyond the damage, so that a neighbour has a wrong base offset. That neighbour then
    /// counts as damaged too, and the next repair takes the whole batch.
    private boolean widensDamage(ByteBuffer batch) {
        long from = Math.max(BatchHeader.baseOffset(batch, 0), Math.max(log.startOffset(), source.baseOffset()));
        long to = Math.min(BatchHeader.lastOffset(batch, 0) + 1, source.nextOffset());
        long covered = from;
        for (DamagedRange range : ranges) if (range.contains(covered)) covered = range.toOffset();
        if (covered < to) log.declareDamaged(from, to);
        return covered < to;
    }

    /// The source to ask first.
    public OptionalInt preferredSource() {
        return preferredSource;
    }

    List<PatchSource> sources() {
        return List.copyOf(sources);
    }

    CompactionLevel patchLevel() {
        return patchLevel;
    }

    public DamagedRange rangeAt(long offset) {
        return ranges.stream()
                .filter(range -> range.contains(offset))
                .findFirst()
                .orElseThrow();
    }

    private SegmentOutput output(long firstOffset) throws IOException {
        if (source.isOutdated())
            throw new NoSuchFileException(source.file().path().toString());
        if (output != null) return output;
        String work = "the repair of " + log.files().directory().id().topicPartition();
        // A damaged log is not compacted, so its repair must not wait for the room that a compaction would free.
        Writer writer = settings.compaction().enabled() ? Writer.COMPACTION : Writer.BACKGROUND;
        log.files().space().require(writer, work, source.sizeBytes());
        output = new SegmentOutput(
                log.files(),
                Math.min(firstOffset, source.baseOffset()),
                List.of(source),
                settings,
                bytes -> log.files().space().take(writer, work, bytes));
        return output;
    }

    private void copyBelow(long endOffset, SegmentOutput out) throws IOException {
        if (cursor == null) cursor = log.cursor(index);
        while (doneOffset < endOffset && !source.isOutdated()) {
            if (cursor.nextOffset() <= doneOffset && !cursor.nextFrom(doneOffset))
                throw new IOException("the segment ends early");
            DamagedRange hole = cursor.hole();
            long to = Math.min(cursor.nextOffset(), endOffset);
            if (hole == null) out.add(cursor.batch());
            else if (to > log.startOffset()) leave(hole, to, out);
            else if (!mayBeCompacted()) markDamaged(to, out); // The start offset can get lost.
            doneOffset = to;
        }
    }

    /// A range without any patch keeps its bytes, in case they can still be read or examined.
    private void leave(DamagedRange hole, long toOffset, SegmentOutput out) throws IOException {
        int position = out.segment().sizeBytes();
        if (doneOffset <= hole.fromOffset()
                && toOffset == hole.toOffset()
                && log.files().disk().exists(source.file().path())) {
            int end = (int) Math.min(
                    hole.toPosition(), log.files().disk().size(source.file().path()));
            for (int at = hole.fromPosition(), count; at < end; at += count) {
                count = Math.min(COPY_BYTES, end - at);
                ByteBuffer bytes = ByteBuffer.allocate(count);
                source.file().read(at, at + count, bytes);
                out.addDamaged(bytes.flip(), toOffset);
            }
        }
        if (out.segment().sizeBytes() == position) markDamaged(toOffset, out);
        left.add(new DamagedRange(
                out.segment().baseOffset(),
                position,
                out.segment().sizeBytes(),
                doneOffset,
                toOffset,
                true,
                hole.cause()));
    }

    private static void markDamaged(long toOffset, SegmentOutput out) throws IOException {
        out.addDamaged(StandardCharsets.US_ASCII.encode("damaged ".repeat(8)), toOffset);
    }

    /// Copies the rest, if there is anything to gain.
    public void finish() throws IOException {
        if (output == null && ranges.stream().allMatch(range -> range.fromOffset() < range.toOffset())) return;
        SegmentOutput out = output(Long.MAX_VALUE);
        long endOffset = source.nextOffset();
        copyBelow(endOffset, out);
        if (source.isOutdated()) return;
        // The other replica's segments end elsewhere, so its compaction need not have kept this one's last batch.
        if (out.segment().nextOffset() < endOffset) {
            out.add(GapBatch.of(
                    endOffset - 1,
                    endOffset,
                    corrected(log.epochs()).epochAt(endOffset - 1).orElse(-1)));
        }
        result = out.finish();
    }

    public boolean isFinished() {
        return result != null;
    }

    /// Whether the segment or its patches may have gaps. Those stay when compaction is switched off.
    private boolean mayBeCompacted() {
        return settings.compaction().enabled()
                || log.compactionLevel().reachesBeyond(source.baseOffset())
                || sources.stream()
                        .flatMap(from -> from.level().stream())
                        .anyMatch(level -> level.reachesBeyond(source.baseOffset()));
    }

    /// Whether the patches were compacted otherwise than the records that they replace.
    private boolean differsInCompaction() {
        return mayBeCompacted()
                && !sources.isEmpty()
                && (Objects.requireNonNull(result).sizeBytes() != source.sizeBytes() || isPartOfWholeCopy());
    }

    public boolean isPartOfWholeCopy() {
        return ranges.stream().anyMatch(range -> range.cause() == DamagedRange.Cause.MISMATCHED);
    }

    /// Whether a record in the patches or in a log at `level` may have lost its tombstone or marker to the other.
    public boolean mayMixCompactions(CompactionLevel level) {
        return differsInCompaction()
                && skipped.isEmpty()
                && !level.mixesWith(patchLevel)
                && ranges.stream().allMatch(range -> range.cause() == DamagedRange.Cause.CORRUPT);
    }

    /// The swap for a log with the state `cleaner`.
    public CompactionSwap swap(CleanerState cleaner) {
        CleanerState next =
                differsInCompaction() ? cleaner.withCopied(cleaner.level().mixedWith(patchLevel)) : cleaner;
        Segment.Metadata copy = Objects.requireNonNull(result);
        List<Long> bases =
                Stream.of(copy.baseOffset(), source.baseOffset()).distinct().toList();
        return new CompactionSwap(
                bases, List.of(copy), source.nextOffset(), gaps.isEmpty() ? next : next.withEmptyBatches());
    }

    /// The damage in the copy.
    public List<DamagedRange> left() {
        return List.copyOf(left);
    }

    /// `known` with the leader epochs of the patches.
    public LeaderEpochHistory corrected(LeaderEpochHistory known) {
        LeaderEpochHistory all = known;
        for (Epochs patch : epochs) all = all.with(patch.found, patch.fromOffset, patch.toOffset);
        return all;
    }

    /// Deletes the copy unless `completeRepair` has begun to swap it in.
    @Override
    public void close() throws IOException {
        if (cursor != null) cursor.close();
        if (output == null) return;
        output.close();
        PartitionDirectory directory = log.files().directory();
        if (log.files().disk().exists(directory.file(CompactionSwap.FILE))) return;
        log.files()
                .disk()
                .delete(CompactionSwap.cleaned(directory, output.segment().baseOffset()));
    }
}
