package io.chronik.log.recovery;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.checkpoint.LogCheckpoint;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.Disk;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.file.SegmentFile;
import io.chronik.log.segment.BatchScanner;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.DamagedRanges;
import io.chronik.log.segment.LogFiles;
import io.chronik.log.segment.Segment;
import io.chronik.log.segment.Segment.Metadata;
import io.chronik.log.segment.SegmentIndex;
import io.chronik.log.sync.JournalGap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens and validates the segments of one log (`docs/design/log.md`). An instance is used once, on one
/// thread.
///
/// Data below the checkpoint's recovery point was durable, so it is accepted unread if the file sizes match, and is
/// verified by every read. Every batch above the recovery point is checked now. Invalid bytes fall into two
/// cases:
///
/// - A *torn tail* or *lost write* is data that was never durable, and so never acknowledged. It is recognized by
///   being at the end of the last segment, or by a zeroed sector or an incomplete batch in data that may not have
///   been fsynced. The log is truncated there, and later segments are renamed to `.dropped`.
/// - Anything else is *damage* to data that may have been acknowledged. The range is reported and kept, and the
///   valid batches after it are still served. Offsets below the recovery point are never assigned again, even if
///   their data is missing.
///
/// Each segment begins where the one before it ends, because compaction keeps the last batch of a segment. A gap
/// between two files is therefore never the work of compaction. A missing file stays in the log as a damaged segment.
///
/// Files are fsynced and dropped from the page cache before they are checked, so that recovery sees what is really
/// on the disk (`docs/design/log.md`).
final class SegmentRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentRecovery.class);

    /// Larger than any page cache folio. A folio is dropped only if the range covers all of it.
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

    /// The segments that were scanned and may not be durable yet.
    private final List<Segment> checked = new ArrayList<>();

    /// Whether recovery has truncated or renamed a file.
    private boolean changed;

    private boolean rolled;

    /// The end of the last valid batch in the last segment. It is below the segment's size if invalid bytes follow.
    private int goodEnd;

    private long expectedOffset;
    private int lastEpoch = RecordBatch.NO_PARTITION_LEADER_EPOCH;
    private long scannedBytes;
    private Optional<DamagedRange> lastAfterGap = Optional.empty();

    /// A hole below this offset is damage, and not a lost write.
    private long durableOffset;

    /// The base offset of the file after the current one.
    private long limitOffset;

    SegmentRecovery(
            LogFiles files,
            LogSettings settings,
            CheckpointedState known,
            long startOffset,
            boolean foundDurable,
            long nowMs)
            throws IOException {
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

    /// Opens the segments with the base offsets `bases`, as far as they continue the log. All are durable when it
    /// returns.
    void run(List<Long> bases, long knownDurableOffset) throws IOException {
        JournalGap gap = known.journalGap();
        long recoveryPoint =
                checkpoint.map(LogCheckpoint::recoveryPoint).orElse(bases.isEmpty() ? known.lastSeenEndOffset() : 0);
        durableOffset = Math.max(Math.max(knownDurableOffset, recoveryPoint), gap.durableEndOffset(0));
        damage.forgetBelow(startOffset);
        expectedOffset = bases.isEmpty() ? firstKnown() : Math.min(bases.getFirst(), firstKnown());
        openSegments(bases);
        reportMissing(Math.max(Math.max(recoveryPoint, startOffset), gap.durableEndOffset(expectedOffset)));
        if (!segments.isEmpty() && !damage.of(segments.getLast()).isEmpty()) rolled = true;
        if (rolled && segments.getLast().isOpen()) seal(segments.getLast());
        makeDurable();
    }

    private void seal(Segment segment) {
        files.indexes().onSealed(segment, segment.seal());
    }

    List<Segment> segments() {
        return segments;
    }

    /// Whether the last segment is sealed.
    boolean rolled() {
        return rolled;
    }

    long endOffset() {
        return expectedOffset;
    }

    /// A gap before the log's last batch is real if the batch was copied from a compacted log. Otherwise its base
    /// offset is damaged, and nothing here tells which, unless the log is known to have reached that far.
    Optional<DamagedRange> unconfirmed() {
        return lastAfterGap.filter(last -> last.toOffset() == expectedOffset
                && last.segmentBaseOffset() == segments.getLast().baseOffset()
                && (expectedOffset > durableOffset || (expectedOffset < durableOffset && followsDamage(last))));
    }

    private boolean followsDamage(DamagedRange batch) {
        return damage.ranges().stream().anyMatch(range -> range.toOffset() == batch.fromOffset());
    }

    private long firstKnown() {
        if (checkpoint.isEmpty()) return startOffset;
        for (Metadata metadata : checkpoint.get().segments()) {
            if (metadata.nextOffset() > startOffset) return Math.min(startOffset, metadata.baseOffset());
        }
        return startOffset;
    }

    private void openSegments(List<Long> bases) throws IOException {
        boolean neverCheckpointed = checkpoint.isEmpty() && !known.hasCheckpointFile();
        for (int i = 0; i < bases.size(); i++) {
            long base = bases.get(i);
            Optional<Metadata> metadata = checkpoint.flatMap(before -> metadataOf(before, base));
            boolean beyondCheckpoint =
                    checkpoint.isPresent() && base >= checkpoint.get().recoveryPoint();
            // If the checkpoint is corrupt, one did exist, so gaps in older segments are damage and not lost
            // writes.
            boolean mayBeUnsynced =
                    beyondCheckpoint || neverCheckpointed || (checkpoint.isEmpty() && i >= bases.size() - 2);
            if (!continuesAt(base, mayBeUnsynced)) {
                dropFrom(bases.subList(i, bases.size()), base);
                return;
            }
            boolean last = i == bases.size() - 1;
            limitOffset = last ? Long.MAX_VALUE : bases.get(i + 1);
            rolled = false;
            boolean trusted = metadata.isPresent() && matchesCheckpoint(metadata.get(), checkpoint.get());
            boolean intact =
                    trusted ? open(metadata.get(), checkpoint.get(), last) : scan(base, metadata, mayBeUnsynced, last);
            if (!intact && !last) {
                dropFrom(bases.subList(i + 1, bases.size()), expectedOffset);
                return;
            }
        }
    }

    private static Optional<Metadata> metadataOf(LogCheckpoint checkpoint, long base) {
        return checkpoint.segments().stream()
                .filter(metadata -> metadata.baseOffset() == base)
                .findFirst();
    }

    /// Whether the segment at `base` continues the log. Returns false if it overlaps the previous one or follows a
    /// lost write. Any other unexpected gap before it is reported as damage.
    private boolean continuesAt(long base, boolean mayBeUnsynced) {
        if (base < expectedOffset) return false;
        Segment last = segments.isEmpty() ? null : segments.getLast();
        if (last != null && goodEnd < last.sizeBytes()) reportTail(last, base);
        boolean isLostWrite = last != null && mayBeUnsynced && expectedOffset >= durableOffset && base > startOffset;
        if (base > expectedOffset && isLostWrite) return false;
        reportMissing(base);
        return true;
    }

    private boolean matchesCheckpoint(Metadata metadata, LogCheckpoint checkpoint) throws IOException {
        long size = disk.size(files.directory().file(metadata.baseOffset(), PartitionDirectory.LOG_SUFFIX));
        boolean mayHaveGrown = metadata.equals(checkpoint.segments().getLast());
        if (metadata.nextOffset() > limitOffset) return false;
        return mayHaveGrown ? size >= metadata.sizeBytes() : size == metadata.sizeBytes();
    }

    /// Opens a segment that matches the checkpoint, and checks only what was appended after the recovery point.
    private boolean open(Metadata metadata, LogCheckpoint checkpoint, boolean last) throws IOException {
        Segment segment = Segment.of(metadata, files.segmentFile(metadata.baseOffset()));
        if (!segment.isEmpty() && segment.newestMs() < 0) segment.onUntimed(modifiedMs(segment));
        segments.add(segment);
        reportRemembered(metadata);
        goodEnd = metadata.sizeBytes();
        if (metadata.nextOffset() == checkpoint.recoveryPoint()) lastEpoch = checkpoint.lastEpoch();
        expectedOffset = metadata.nextOffset();
        int size = (int) disk.size(segment.file().path());
        if (size == metadata.sizeBytes()
                || !metadata.equals(checkpoint.segments().getLast())) return true;
        segment.open(files.indexes().of(segment));
        files.indexes().onRemoved(segment);
        return check(segment, metadata.sizeBytes(), size, true, last);
    }

    /// Checks all of a segment that is not in the checkpoint or does not match it.
    private boolean scan(long base, Optional<Metadata> metadata, boolean mayBeUnsynced, boolean last)
            throws IOException {
        Segment segment = new Segment(base, files.segmentFile(base), nowMs);
        segment.open(new SegmentIndex(base));
        segments.add(segment);
        long size = disk.size(segment.file().path());
        if (size > Integer.MAX_VALUE)
            throw new IOException("segment too large: " + segment.file().path());
        boolean intact = check(segment, 0, (int) size, mayBeUnsynced, last && metadata.isEmpty());
        if (metadata.isPresent() && expectedOffset < metadata.get().nextOffset()) {
            if (size < metadata.get().sizeBytes() && metadata.get().nextOffset() <= limitOffset)
                addCut(metadata.get(), segments.removeLast().file(), goodEnd);
            else if (expectedOffset < limitOffset)
                reportTail(segment, Math.min(limitOffset, metadata.get().nextOffset()));
        }
        if (!last && segment.isOpen()) seal(segment);
        return intact;
    }

    private void reportRemembered(Metadata metadata) {
        for (DamagedRange range : checkpoint.orElseThrow().damage()) {
            if (range.segmentBaseOffset() == metadata.baseOffset() && range.toOffset() <= metadata.nextOffset())
                damage.report(range);
        }
    }

    /// Adds a segment of the checkpoint whose file has nothing from `position` on. Its indexes still apply.
    private void addCut(Metadata metadata, SegmentFile file, int position) {
        segments.add(Segment.of(metadata, file));
        reportRemembered(metadata);
        damage.report(new DamagedRange(
                        metadata.baseOffset(), position, metadata.sizeBytes(), expectedOffset, metadata.nextOffset())
                .withUnseen(false));
        goodEnd = metadata.sizeBytes();
        expectedOffset = metadata.nextOffset();
        rolled = true;
    }

    /// An upper bound on when the segment's last batch was appended.
    private long modifiedMs(Segment segment) throws IOException {
        return disk.modifiedMs(segment.file().path());
    }

    /// Checks the batches in [from, size). Returns false if the log ends here because a crash lost what followed.
    private boolean check(Segment segment, int from, int size, boolean mayBeUnsynced, boolean last) throws IOException {
        checked.add(segment);
        scannedBytes += size - from;
        // The file's time comes from this machine's clock, which may have been behind the cluster's.
        long modifiedMs = Math.max(modifiedMs(segment), nowMs);
        Disk.DiskFile file = segment.file().acquire();
        try (BatchScanner scanner = new BatchScanner(file::read, size)) {
            dropCachedPages(file, from);
            SegmentScan scan = new SegmentScan(
                    segment,
                    scanner,
                    new SegmentScan.Start(from, expectedOffset, lastEpoch),
                    new SegmentScan.Rules(
                            gapsAllowed && !isCut(segment, size),
                            mayBeUnsynced ? durableOffset : Long.MAX_VALUE,
                            limitOffset,
                            limitEpoch()));
            scan.run((buffer, at, position) -> {
                segment.onAppended(buffer, at, position, settings.segment().indexIntervalBytes());
                if (BatchHeader.maxTimestamp(buffer, at) < 0) segment.onUntimed(modifiedMs);
            });
            scan.damage().forEach(damage::report);
            expectedOffset = scan.expectedOffset();
            if (segment.sizeBytes() < scan.position()) segment.skipTo(scan.position(), expectedOffset);
            lastEpoch = scan.lastEpoch();
            lastAfterGap = scan.lastAfterGap();
            return settleTail(file, scanner, scan, segment, mayBeUnsynced && expectedOffset >= durableOffset, last);
        } finally {
            segment.file().release();
        }
    }

    /// In a file that has lost its end, nothing confirms the base offset of the last batch.
    private boolean isCut(Segment segment, int size) {
        return checkpoint
                .flatMap(before -> metadataOf(before, segment.baseOffset()))
                .filter(metadata -> size < metadata.sizeBytes())
                .isPresent();
    }

    private int limitEpoch() throws IOException {
        if (limitOffset == Long.MAX_VALUE) return Integer.MAX_VALUE;
        try (Disk.DiskFile next = disk.openToRead(files.directory().file(limitOffset, PartitionDirectory.LOG_SUFFIX));
                BatchScanner scanner = new BatchScanner(next::read, (int) next.size())) {
            return scanner.batchAt(0) ? scanner.leaderEpoch() : Integer.MAX_VALUE;
        }
    }

    /// Ensures that reads from `from` on return what is on the disk. After a failed fsync, the kernel marks the
    /// unwritten pages clean: they are readable but exist only in memory. So dirty pages are written first, and
    /// then all pages are dropped (`docs/design/log.md`).
    private void dropCachedPages(Disk.DiskFile file, int from) throws IOException {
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
        if (scanner.isUnreadableFrom(goodEnd))
            throw new IOException("cannot read the end of " + file.path() + ": Input/output error");
        // Trailing zeros are normal for a busy log, whose blocks are preallocated.
        (last && scanner.zerosEnd(goodEnd, scanner.end()) == scanner.end() ? LOG.atInfo() : LOG.atWarn())
                .addKeyValue("segment", file.path())
                .addKeyValue("fromPosition", goodEnd)
                .addKeyValue("endPosition", scanner.end())
                .addKeyValue("endOffset", expectedOffset)
                .log("truncated a torn tail");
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
                    .log("dropped a segment that follows a lost write");
            disk.rename(path, path.resolveSibling(path.getFileName() + ".dropped"));
            changed = true;
        }
    }

    private void reportTail(Segment segment, long nextOffset) {
        int size = segment.sizeBytes();
        damage.report(new DamagedRange(segment.baseOffset(), goodEnd, size, expectedOffset, nextOffset));
        segment.skipTo(size, nextOffset);
        if (segment.isOpen()) seal(segment);
        goodEnd = size;
        rolled = true;
        expectedOffset = nextOffset;
    }

    /// Adds damaged segments for the offsets up to `endOffset`, which were durable and have no file.
    private void reportMissing(long endOffset) {
        if (segments.isEmpty() && endOffset <= startOffset) expectedOffset = Math.max(expectedOffset, endOffset);
        if (expectedOffset >= endOffset) return;
        for (Metadata metadata : checkpoint.map(LogCheckpoint::segments).orElse(List.of())) {
            if (metadata.baseOffset() < expectedOffset || metadata.nextOffset() > endOffset) continue;
            addUnknown(metadata.baseOffset());
            if (metadata.nextOffset() > expectedOffset) addCut(metadata, files.segmentFile(expectedOffset), 0);
        }
        addUnknown(endOffset);
    }

    private void addUnknown(long endOffset) {
        if (expectedOffset >= endOffset) return;
        if (segments.isEmpty() || segments.getLast().baseOffset() < expectedOffset) {
            Segment missing = new Segment(expectedOffset, files.segmentFile(expectedOffset), nowMs);
            missing.open(new SegmentIndex(expectedOffset));
            missing.onUntimed(nowMs);
            segments.add(missing);
            goodEnd = 0;
        }
        reportTail(segments.getLast(), endOffset);
    }

    /// Fsyncs recovery's own changes and the directory entries of the scanned segments, which may exist only in
    /// memory. The log is about to report them as durable.
    private void makeDurable() throws IOException {
        if (changed) syncChecked();
        if (changed || (!foundDurable && !checked.isEmpty())) files.directory().sync();
        // A failed append of this process may have left an empty segment, which no sync has covered.
        for (Segment segment : checked) if (!segment.isEmpty()) segment.onNameDurable();
        if (scannedBytes > 0) {
            // After a crash every active log has something to scan, so the normal case is not logged at INFO.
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
