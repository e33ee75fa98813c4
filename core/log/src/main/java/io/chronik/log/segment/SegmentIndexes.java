package io.chronik.log.segment;

import io.chronik.log.config.LogSettings;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.segment.SegmentIndex.Seal;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the index of any segment of one log. The active segment holds its own. The others come from the cache or
/// from their files, or are rebuilt from the segment. Thread-safe.
public final class SegmentIndexes {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentIndexes.class);

    private final IndexCache cache;
    private final IndexFiles files;
    private final DamagedRanges damage;
    private volatile int indexIntervalBytes;
    private volatile boolean isCompacted;

    public SegmentIndexes(IndexCache cache, IndexFiles files, DamagedRanges damage, LogSettings settings) {
        this.cache = cache;
        this.files = files;
        this.damage = damage;
        configure(settings);
    }

    public void configure(LogSettings settings) {
        indexIntervalBytes = settings.segment().indexIntervalBytes();
        isCompacted = settings.compaction().enabled();
    }

    public IndexFiles files() {
        return files;
    }

    /// Empty if the index would have to be read from the disk.
    public Optional<SegmentIndex> inMemory(Segment segment) {
        SegmentIndex growing = segment.index();
        return growing != null ? Optional.of(growing) : cache.index(segment);
    }

    public SegmentIndex of(Segment segment) throws IOException {
        Optional<SegmentIndex> present = inMemory(segment);
        if (present.isPresent()) return present.get();
        SegmentIndex loaded = load(segment);
        cache.put(segment, loaded);
        return loaded;
    }

    /// An index for reading `bytes` from the batch with `offset`. It has all offset entries of that range, and all
    /// aborted transactions, but may lack anything else.
    public SegmentIndex near(Segment segment, long offset, long bytes) throws IOException {
        Optional<SegmentIndex> found = inMemory(segment)
                .or(() -> cache.outline(segment)
                        .filter(outline ->
                                outline.describes(segment) && damage.of(segment).isEmpty())
                        .flatMap(outline -> outline.load(files, offset, bytes)));
        return found.isPresent() ? found.get() : of(segment);
    }

    /// See [OffsetIndex#floorPosition].
    public int floorPosition(Segment segment, long offset) throws IOException {
        return near(segment, offset, 0).offsets().floorPosition(offset);
    }

    public void onSealed(Segment segment, SegmentIndex complete) {
        cache.put(segment, complete);
    }

    public void onRemoved(Segment segment) {
        cache.remove(segment);
    }

    private SegmentIndex load(Segment segment) throws IOException {
        Seal seal = segment.indexSeal();
        if (seal != null) {
            Optional<SegmentIndex> stored = files.read(segment.baseOffset(), seal);
            if (stored.isPresent()) {
                cache.put(segment, new IndexOutline(segment.baseOffset(), stored.get(), seal));
                return stored.get();
            }
        }
        SegmentIndex rebuilt = rebuild(segment);
        if (segment.isOutdated()) return rebuilt; // Its file names may belong to its replacement.
        LOG.atInfo()
                .addKeyValue("segment", segment.file().path())
                .addKeyValue("entries", rebuilt.offsets().count())
                .log("index rebuilt");
        keep(segment, rebuilt);
        return rebuilt;
    }

    /// Writes the index files of a sealed segment again if they do not match its seal.
    public void verify(Segment segment) throws IOException {
        Seal seal = segment.indexSeal();
        if (seal == null || files.isIntact(segment.baseOffset(), seal)) return;
        SegmentIndex index = of(segment);
        if (segment.isOpen() || segment.isOutdated()) return;
        files.delete(segment.baseOffset());
        keep(segment, index);
    }

    private void keep(Segment segment, SegmentIndex rebuilt) {
        Seal seal = rebuilt.seal();
        segment.onIndexRebuilt(seal);
        try {
            files.write(segment.baseOffset(), rebuilt, seal);
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("segment", segment.file().path())
                    .setCause(e)
                    .log("could not write an index; it is rebuilt when needed");
        }
    }

    private SegmentIndex rebuild(Segment segment) throws IOException {
        Segment copy = new Segment(segment.baseOffset(), segment.file(), 0);
        copy.open(new SegmentIndex(segment.baseOffset()));
        try (BatchCursor cursor =
                BatchCursor.open(BatchCursor.Expected.of(segment, null, LeaderEpochHistory.EMPTY), damage)) {
            if (isCompacted) cursor.expectGaps();
            while (cursor.nextToReplay(0)) copy.onAppended(cursor.header(), 0, cursor.position(), indexIntervalBytes);
        }
        return copy.seal();
    }

    /// What is left of `segment` without the batches that end above `endOffset`. Damaged offsets below it stay,
    /// because they may be committed. It reads only from the last index entry on, and does not change the file.
    public Segment below(Segment segment, long endOffset) throws IOException {
        SegmentIndex index = of(segment);
        try (BatchCursor cursor =
                BatchCursor.open(BatchCursor.Expected.of(segment, index, LeaderEpochHistory.EMPTY), damage)) {
            cursor.seek(index.offsets().floorOffset(endOffset - 1));
            boolean more = cursor.next();
            Segment shorter = segment.before(cursor, index);
            for (; more; more = shorter.nextOffset() < endOffset && cursor.next()) {
                DamagedRange hole = cursor.hole();
                if (hole != null) {
                    damage.report(hole.withUnseen(true));
                    shorter.skipTo(hole.toPosition(), Math.min(endOffset, hole.toOffset()));
                } else if (cursor.nextOffset() <= endOffset)
                    shorter.onAppended(cursor.header(), 0, cursor.position(), indexIntervalBytes);
                else break;
            }
            if (!damage.of(segment).isEmpty() && shorter.nextOffset() > shorter.baseOffset())
                onSealed(shorter, shorter.seal());
            return shorter;
        }
    }
}
