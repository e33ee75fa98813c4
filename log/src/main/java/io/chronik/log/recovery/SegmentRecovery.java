package io.chronik.log.recovery;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.checkpoint.LogCheckpoint;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.Disk;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.segment.BatchScanner;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.DamagedRanges;
import io.chronik.log.segment.LogFiles;
import io.chronik.log.segment.Segment;
import io.chronik.log.segment.Segment.Metadata;
import io.chronik.log.segment.SegmentIndex;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens the segments that a log left on disk. Below the recovery point of its checkpoint it believes them; from there
/// on it checks every batch. A torn tail is cut; damage is reported and kept. Used once, on one thread.
final class SegmentRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentRecovery.class);

    /// Larger than the pieces that the page cache holds: each is forgotten as a whole or not at all.
    private static final int CACHED_PIECE_BYTES = 4 << 20;

    private final LogFiles files;
    private final Disk disk;
    private final DamagedRanges damage;
    private final LogSettings settings;
    private final CheckpointedState known;
    private final Optional<LogCheckpoint> checkpoint;
    private final long startOffset;
    private final boolean foundDurable;
    private final long nowMs;

    /// Whether compaction may have removed offsets.
    private final boolean gapsAllowed;

    private final List<Segment> segments = new ArrayList<>();

    /// Checked, and perhaps not durable yet.
    private final List<Segment> checked = new ArrayList<>();

    /// Recovery itself has changed files or names.
    private boolean changed;

    private boolean rolled;

    /// Where the last good batch of the last segment ends; before its size when something else follows.
    private int goodEnd;

    private long expectedOffset;
    private int lastEpoch = RecordBatch.NO_PARTITION_LEADER_EPOCH;
    private long scannedBytes;

    SegmentRecovery(
            LogFiles files,
            LogSettings settings,
            CheckpointedState known,
            long startOffset,
            boolean foundDurable,
            long nowMs) {
        this.files = files;
        this.disk = files.disk();
        this.damage = files.damage();
        this.settings = settings;
        this.known = known;
        this.checkpoint = known.checkpoint();
        this.startOffset = startOffset;
        this.foundDurable = foundDurable;
        this.nowMs = nowMs;
        this.gapsAllowed = settings.compaction().enabled() || known.wasCompacted();
    }

    /// Opens those that begin at `bases`, as far as they belong to the log. All of them is durable when it returns.
    void run(List<Long> bases) throws IOException {
        checkpoint.ifPresent(before -> before.damage().forEach(damage::report));
        expectedOffset = bases.isEmpty() ? startOffset : Math.min(bases.getFirst(), firstKnown());
        openSegments(bases);
        long recoveryPoint = checkpoint.map(LogCheckpoint::recoveryPoint).orElse(0L);
        reportMissing(Math.max(recoveryPoint, startOffset));
        damage.forgetBelow(startOffset);
        makeDurable();
    }

    List<Segment> segments() {
        return segments;
    }

    /// The last one takes no more batches.
    boolean rolled() {
        return rolled;
    }

    long endOffset() {
        return expectedOffset;
    }

    private long firstKnown() {
        if (checkpoint.isEmpty()) return startOffset;
        for (Metadata facts : checkpoint.get().segments()) {
            if (facts.nextOffset() > startOffset) return facts.baseOffset();
        }
        return Math.max(startOffset, checkpoint.get().recoveryPoint());
    }

    private void openSegments(List<Long> bases) throws IOException {
        boolean neverCheckpointed = checkpoint.isEmpty() && !known.hasCheckpointFile();
        for (int i = 0; i < bases.size(); i++) {
            long base = bases.get(i);
            Optional<Metadata> facts = checkpoint.flatMap(before -> factsOf(before, base));
            boolean beyondCheckpoint =
                    checkpoint.isPresent() && base >= checkpoint.get().recoveryPoint();
            // A damaged checkpoint was there once: gaps in the older segments are damage rather than lost writes.
            boolean mayBeUnsynced =
                    beyondCheckpoint || neverCheckpointed || (checkpoint.isEmpty() && i >= bases.size() - 2);
            if (!continuesAt(base, mayBeUnsynced)) {
                dropFrom(bases.subList(i, bases.size()), base);
                return;
            }
            boolean last = i == bases.size() - 1;
            boolean believed = facts.isPresent() && believes(facts.get(), checkpoint.get());
            boolean intact =
                    believed ? open(facts.get(), checkpoint.get(), last) : scan(base, facts, mayBeUnsynced, last);
            if (!intact && !last) {
                dropFrom(bases.subList(i + 1, bases.size()), expectedOffset);
                return;
            }
        }
    }

    private static Optional<Metadata> factsOf(LogCheckpoint checkpoint, long base) {
        return checkpoint.segments().stream()
                .filter(facts -> facts.baseOffset() == base)
                .findFirst();
    }

    /// Whether the segment at `base` continues the log: offsets or bytes missing before it are reported as damage
    /// where they may not be missing. False when they are a write that a crash lost.
    private boolean continuesAt(long base, boolean mayBeUnsynced) {
        Segment last = segments.isEmpty() ? null : segments.getLast();
        boolean badTail = last != null && goodEnd < last.sizeBytes();
        if (base < expectedOffset) return false;
        if (base > expectedOffset && mayBeUnsynced && !badTail && !gapsAllowed) return false;
        if (badTail || (base > expectedOffset && !gapsAllowed)) {
            damage.report(new DamagedRange(
                    last == null ? expectedOffset : last.baseOffset(),
                    last == null ? 0 : goodEnd,
                    last == null ? 0 : last.sizeBytes(),
                    expectedOffset,
                    base));
        }
        expectedOffset = base;
        return true;
    }

    private boolean believes(Metadata facts, LogCheckpoint checkpoint) throws IOException {
        long size = disk.size(files.directory().file(facts.baseOffset(), PartitionDirectory.LOG_SUFFIX));
        boolean mayHaveGrown = facts.equals(checkpoint.segments().getLast());
        return mayHaveGrown ? size >= facts.sizeBytes() : size == facts.sizeBytes();
    }

    /// A segment that the checkpoint knows; what was appended behind the recovery point is checked.
    private boolean open(Metadata facts, LogCheckpoint checkpoint, boolean last) throws IOException {
        Segment segment = Segment.of(facts, files.segmentFile(facts.baseOffset()));
        if (!segment.isEmpty() && segment.newestMs() < 0) segment.onUntimed(modifiedMs(segment));
        segments.add(segment);
        goodEnd = facts.sizeBytes();
        expectedOffset = facts.nextOffset();
        int size = (int) disk.size(segment.file().path());
        if (size == facts.sizeBytes() || !facts.equals(checkpoint.segments().getLast())) return true;
        segment.open(files.indexes().of(segment));
        files.indexes().onRemoved(segment);
        return check(segment, facts.sizeBytes(), size, true, last);
    }

    /// A segment that the checkpoint does not know, or knows differently: all of it is checked.
    private boolean scan(long base, Optional<Metadata> facts, boolean mayBeUnsynced, boolean last) throws IOException {
        Segment segment = new Segment(base, files.segmentFile(base), nowMs);
        segment.open(new SegmentIndex(base));
        segments.add(segment);
        long size = disk.size(segment.file().path());
        if (size > Integer.MAX_VALUE)
            throw new IOException("segment too large: " + segment.file().path());
        boolean intact = check(segment, 0, (int) size, mayBeUnsynced, last && facts.isEmpty());
        if (facts.isPresent() && expectedOffset < facts.get().nextOffset()) {
            reportTail(segment, facts.get().nextOffset());
        }
        if (!last && segment.isOpen()) segment.seal();
        return intact;
    }

    /// When the last of its batches was appended, or later.
    private long modifiedMs(Segment segment) throws IOException {
        return disk.modifiedMs(segment.file().path());
    }

    /// Checks the batches in [from, size). False when the log ends here because a crash lost what followed.
    private boolean check(Segment segment, int from, int size, boolean mayBeUnsynced, boolean last) throws IOException {
        checked.add(segment);
        scannedBytes += size - from;
        long modifiedMs = modifiedMs(segment);
        Disk.DiskFile file = segment.file().acquire();
        try {
            believeTheDiskOnly(file, from);
            BatchScanner scanner = new BatchScanner(file, size);
            SegmentScan scan = new SegmentScan(
                    segment,
                    scanner,
                    new SegmentScan.Start(from, expectedOffset, lastEpoch),
                    gapsAllowed,
                    mayBeUnsynced);
            scan.run((buffer, at, position) -> {
                segment.onAppended(buffer, at, position, settings.segment().indexIntervalBytes());
                if (BatchHeader.maxTimestamp(buffer, at) < 0) segment.onUntimed(modifiedMs);
            });
            scan.damage().forEach(damage::report);
            expectedOffset = scan.expectedOffset();
            lastEpoch = scan.lastEpoch();
            return settleTail(file, scanner, scan, segment, mayBeUnsynced, last);
        } finally {
            segment.file().release();
        }
    }

    /// From here on what is read behind `from` is on the disk. After a failed sync the kernel calls the pages clean
    /// that it could not write: they can be read, and are nowhere else. So what may be dirty is written first, and
    /// then all is forgotten (ADR 0036).
    private void believeTheDiskOnly(Disk.DiskFile file, int from) throws IOException {
        if (!foundDurable) file.sync();
        disk.dropCached(file.path(), from - from % CACHED_PIECE_BYTES, Long.MAX_VALUE);
    }

    private boolean settleTail(
            Disk.DiskFile file,
            BatchScanner scanner,
            SegmentScan scan,
            Segment segment,
            boolean mayBeUnsynced,
            boolean last)
            throws IOException {
        goodEnd = scan.position();
        if (goodEnd == scanner.end()) return true;
        boolean lost = scan.lostWrites()
                || last
                || (mayBeUnsynced && (scanner.hasZeroSector(goodEnd, scanner.end()) || scanner.isCutShort(goodEnd)));
        if (!lost) {
            segment.skipTo(scanner.end(), expectedOffset);
            return true;
        }
        // Every log that had a direct tail ends with zeros.
        (last && scanner.zerosEnd(goodEnd, scanner.end()) == scanner.end() ? LOG.atInfo() : LOG.atWarn())
                .addKeyValue("segment", file.path())
                .addKeyValue("fromPosition", goodEnd)
                .addKeyValue("endPosition", scanner.end())
                .addKeyValue("endOffset", expectedOffset)
                .log("torn tail cut");
        file.truncate(goodEnd);
        changed = true;
        return false;
    }

    private void dropFrom(List<Long> bases, long fromOffset) throws IOException {
        for (long base : bases) {
            var path = files.directory().file(base, PartitionDirectory.LOG_SUFFIX);
            LOG.atWarn()
                    .addKeyValue("segment", path)
                    .addKeyValue("endOffset", fromOffset)
                    .log("segment behind a lost write dropped");
            disk.rename(path, path.resolveSibling(path.getFileName() + ".dropped"));
            changed = true;
        }
    }

    private void reportTail(Segment segment, long nextOffset) {
        int size = segment.sizeBytes();
        damage.report(new DamagedRange(segment.baseOffset(), goodEnd, size, expectedOffset, nextOffset));
        segment.skipTo(size, nextOffset);
        if (segment.isOpen()) segment.seal();
        goodEnd = size;
        rolled = true;
        expectedOffset = nextOffset;
    }

    /// What was durable up to `recoveryPoint` and is not there at all.
    private void reportMissing(long recoveryPoint) {
        if (expectedOffset >= recoveryPoint) return;
        if (segments.isEmpty()) {
            if (startOffset < recoveryPoint) {
                damage.report(new DamagedRange(expectedOffset, 0, 0, expectedOffset, recoveryPoint));
            }
            expectedOffset = recoveryPoint;
            return;
        }
        reportTail(segments.getLast(), recoveryPoint);
    }

    /// The names of what was found behind the recovery point may be in memory only, and so may be what recovery has
    /// changed. It is about to be served as durable.
    private void makeDurable() throws IOException {
        if (changed) syncChecked();
        if (changed || (!foundDurable && !checked.isEmpty())) files.directory().sync();
        for (Segment segment : checked) segment.onNameDurable();
        if (scannedBytes > 0) {
            // Every log that was written to has something to scan: thousands of lines after a kill.
            (changed || !damage.ranges().isEmpty() ? LOG.atInfo() : LOG.atDebug())
                    .addKeyValue("directory", files.directory().path())
                    .addKeyValue("scannedBytes", scannedBytes)
                    .addKeyValue("endOffset", expectedOffset)
                    .log("log recovered");
        }
    }

    private void syncChecked() throws IOException {
        for (Segment segment : checked) {
            Disk.DiskFile file = segment.file().acquire();
            try {
                file.sync();
            } finally {
                segment.file().release();
            }
        }
    }
}
