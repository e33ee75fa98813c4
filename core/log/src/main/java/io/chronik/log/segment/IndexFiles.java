package io.chronik.log.segment;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.file.PartitionDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Reads and writes `.index`, `.timeindex` and `.txnindex` files. They are never fsynced. Instead, the checkpoint
/// has their checksums ([SegmentIndex.Seal]), and an index that does not match is rebuilt from its segment.
public record IndexFiles(Disk disk, PartitionDirectory directory) {
    public static final String CLEANED_SUFFIX = ".cleaned";
    private static final String CLEANED_INDEX_SUFFIX = PartitionDirectory.INDEX_SUFFIX + CLEANED_SUFFIX;
    private static final String CLEANED_TIME_INDEX_SUFFIX = PartitionDirectory.TIME_INDEX_SUFFIX + CLEANED_SUFFIX;
    private static final String CLEANED_ABORTED_INDEX_SUFFIX = PartitionDirectory.ABORTED_INDEX_SUFFIX + CLEANED_SUFFIX;

    public void write(long baseOffset, SegmentIndex index, SegmentIndex.Seal seal) throws IOException {
        write(baseOffset, index, seal, "");
    }

    private void write(long baseOffset, SegmentIndex index, SegmentIndex.Seal seal, String more) throws IOException {
        SegmentIndex.Files files = index.files();
        write(path(baseOffset, PartitionDirectory.INDEX_SUFFIX + more), files.offsets(), seal.offsetEntries());
        write(path(baseOffset, PartitionDirectory.TIME_INDEX_SUFFIX + more), files.times(), seal.timeEntries());
        write(path(baseOffset, PartitionDirectory.ABORTED_INDEX_SUFFIX + more), files.aborted(), seal.abortedEntries());
    }

    public void delete(long baseOffset) throws IOException {
        disk.delete(path(baseOffset, PartitionDirectory.INDEX_SUFFIX));
        disk.delete(path(baseOffset, PartitionDirectory.TIME_INDEX_SUFFIX));
        disk.delete(path(baseOffset, PartitionDirectory.ABORTED_INDEX_SUFFIX));
    }

    /// Writes the indexes of a compacted segment next to those of the segment that it will replace.
    public void writeCleaned(long baseOffset, SegmentIndex index, SegmentIndex.Seal seal) throws IOException {
        write(baseOffset, index, seal, CLEANED_SUFFIX);
    }

    /// Renames the files of [#writeCleaned] into place, if they exist.
    public void takeCleaned(long baseOffset) throws IOException {
        take(path(baseOffset, CLEANED_INDEX_SUFFIX), path(baseOffset, PartitionDirectory.INDEX_SUFFIX));
        take(path(baseOffset, CLEANED_TIME_INDEX_SUFFIX), path(baseOffset, PartitionDirectory.TIME_INDEX_SUFFIX));
        take(path(baseOffset, CLEANED_ABORTED_INDEX_SUFFIX), path(baseOffset, PartitionDirectory.ABORTED_INDEX_SUFFIX));
    }

    private void take(Path cleaned, Path target) throws IOException {
        if (disk.exists(cleaned)) disk.rename(cleaned, target);
    }

    /// Writes those of the first `count` entries that the file lacks. An empty index is neither written nor read.
    private void write(Path path, IndexContent content, int count) throws IOException {
        if (count == 0) return;
        try (DiskFile file = disk.open(path, true)) {
            int entryBytes = content.entryBytes();
            int from = (int) Math.min(Math.min(content.written(), count), file.size() / entryBytes);
            file.write(content.bytes(from, count), (long) from * entryBytes);
            file.truncate((long) count * entryBytes);
            content.onWritten(count);
        }
    }

    /// Whether the files match `seal` on the disk itself.
    public boolean isIntact(long baseOffset, SegmentIndex.Seal seal) throws IOException {
        for (String suffix : List.of(
                PartitionDirectory.INDEX_SUFFIX,
                PartitionDirectory.TIME_INDEX_SUFFIX,
                PartitionDirectory.ABORTED_INDEX_SUFFIX)) {
            directory.dropCached(path(baseOffset, suffix));
        }
        return read(baseOffset, seal).isPresent();
    }

    /// Reads the indexes that `seal` describes. Empty if a file is missing or does not match.
    Optional<SegmentIndex> read(long baseOffset, SegmentIndex.Seal seal) throws IOException {
        Optional<ByteBuffer> offsets = read(
                path(baseOffset, PartitionDirectory.INDEX_SUFFIX),
                seal.offsetEntries() * OffsetIndex.ENTRY_BYTES,
                seal.offsetCrc());
        Optional<ByteBuffer> times = read(
                path(baseOffset, PartitionDirectory.TIME_INDEX_SUFFIX),
                seal.timeEntries() * TimeIndex.ENTRY_BYTES,
                seal.timeCrc());
        Optional<ByteBuffer> aborted = read(
                path(baseOffset, PartitionDirectory.ABORTED_INDEX_SUFFIX),
                seal.abortedEntries() * AbortedIndex.ENTRY_BYTES,
                seal.abortedCrc());
        if (offsets.isEmpty() || times.isEmpty() || aborted.isEmpty()) return Optional.empty();
        return Optional.of(new SegmentIndex(
                OffsetIndex.read(baseOffset, offsets.get(), seal.offsetEntries()),
                TimeIndex.read(baseOffset, times.get(), seal.timeEntries()),
                AbortedIndex.read(aborted.get(), seal.abortedEntries())));
    }

    /// The bytes of `count` entries of the offset index, unverified.
    Optional<ByteBuffer> readOffsets(long baseOffset, int first, int count) {
        return readPart(
                path(baseOffset, PartitionDirectory.INDEX_SUFFIX),
                first * OffsetIndex.ENTRY_BYTES,
                count * OffsetIndex.ENTRY_BYTES);
    }

    private Optional<ByteBuffer> read(Path path, int sizeBytes, int crc) {
        return readPart(path, 0, sizeBytes)
                .filter(bytes -> sizeBytes == 0 || BatchHeader.checksum(bytes, 0, sizeBytes) == crc);
    }

    private Optional<ByteBuffer> readPart(Path path, int position, int sizeBytes) {
        if (sizeBytes == 0) return Optional.of(ByteBuffer.allocate(0));
        try (DiskFile file = disk.open(path, false)) {
            ByteBuffer bytes = ByteBuffer.allocate(sizeBytes);
            if (file.size() - position < sizeBytes || file.read(bytes, position) < sizeBytes) return Optional.empty();
            return Optional.of(bytes.flip());
        } catch (IOException missingOrUnreadable) {
            return Optional.empty();
        }
    }

    private Path path(long baseOffset, String suffix) {
        return directory.file(baseOffset, suffix);
    }
}
