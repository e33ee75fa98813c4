package io.chronik.log.segment;

import io.chronik.log.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.Optional;

/// What a read needs of a sealed segment's index to load only a few pages of its `.index` file: the first entry and
/// the checksum of each page, and the transaction index. It takes about 6 kB for a segment of 1 GiB. Immutable.
final class IndexOutline {
    private static final int PAGE_ENTRIES = 512;
    private static final int PAGE_BYTES = PAGE_ENTRIES * OffsetIndex.ENTRY_BYTES;

    private final long baseOffset;
    private final SegmentIndex.Seal seal;
    private final OffsetIndex firstEntries;
    private final int[] checksums;
    private final AbortedIndex aborted;

    /// `whole` must have at least the entries of `seal`.
    IndexOutline(long baseOffset, SegmentIndex whole, SegmentIndex.Seal seal) {
        this.baseOffset = baseOffset;
        this.seal = seal;
        this.aborted = whole.aborted();
        this.firstEntries = new OffsetIndex(baseOffset);
        this.checksums = new int[Math.ceilDiv(seal.offsetEntries(), PAGE_ENTRIES)];
        for (int page = 0; page < checksums.length; page++) {
            int first = page * PAGE_ENTRIES;
            firstEntries.append(
                    whole.offsets().lastOffsetOf(first), whole.offsets().positionOf(first));
            ByteBuffer bytes = whole.files().offsets().bytes(first, entriesBefore(page + 1));
            checksums[page] = BatchHeader.checksum(bytes, 0, bytes.limit());
        }
    }

    private int entriesBefore(int page) {
        return Math.min(page * PAGE_ENTRIES, seal.offsetEntries());
    }

    boolean describes(Segment segment) {
        return seal.equals(segment.indexSeal());
    }

    long sizeBytes() {
        return 2L * firstEntries.sizeBytes() + (long) checksums.length * Integer.BYTES + aborted.sizeBytes();
    }

    /// See [SegmentIndexes#near]. Empty if the file is missing or has changed.
    Optional<SegmentIndex> load(IndexFiles files, long offset, long bytes) {
        int firstPage = firstEntries.entryFrom(firstEntries.floorPosition(offset));
        int endPage = endPage(firstPage + 1, bytes);
        int count = entriesBefore(endPage) - entriesBefore(firstPage);
        return files.readOffsets(baseOffset, entriesBefore(firstPage), count)
                .filter(pages -> matches(pages, firstPage))
                .map(pages -> new SegmentIndex(
                        OffsetIndex.read(baseOffset, pages, count), new TimeIndex(baseOffset), aborted));
    }

    /// The read begins with the first batch of `page` at the latest.
    private int endPage(int page, long bytes) {
        if (page >= checksums.length) return checksums.length;
        long end =
                firstEntries.positionOf(page) + Math.clamp(bytes, 0, Integer.MAX_VALUE - 1L) + BatchVerifier.RUN_BYTES;
        return firstEntries.entryFrom((int) Math.min(end, Integer.MAX_VALUE));
    }

    private boolean matches(ByteBuffer pages, int firstPage) {
        for (int at = 0; at < pages.limit(); at += PAGE_BYTES) {
            int checksum = BatchHeader.checksum(pages, at, Math.min(at + PAGE_BYTES, pages.limit()));
            if (checksum != checksums[firstPage + at / PAGE_BYTES]) return false;
        }
        return true;
    }
}
