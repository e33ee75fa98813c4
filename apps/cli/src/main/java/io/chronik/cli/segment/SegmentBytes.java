package io.chronik.cli.segment;

import io.chronik.log.disk.FileDisk;
import io.chronik.log.sync.CommitJournal;
import io.chronik.log.sync.JournaledBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// The content of a segment: its file and, in the data directory of a running or killed node, the newest records,
/// which only the commit journal may have.
///
/// @param growing whether a node may be writing the file, or may have been killed while it did
record SegmentBytes(FileChannel file, long sizeBytes, JournaledBytes journaled, boolean growing) {
    private static final int LARGEST_READ_BYTES = 8 << 20;

    static SegmentBytes of(FileChannel file) throws IOException {
        return new SegmentBytes(file, file.size(), JournaledBytes.NONE, false);
    }

    /// `file` is open for `path`.
    static SegmentBytes inDataDirectory(FileChannel file, Path path) throws IOException {
        Path segment = path.toRealPath();
        Path directory = segment.resolve("..").normalize();
        Path dataDir = directory.resolve("../..").normalize();
        boolean inUse = Files.exists(dataDir.resolve("lock")) && !Files.exists(dataDir.resolve("clean-shutdown"));
        if (!inUse) return of(file);
        JournaledBytes journaled = JournaledBytes.read(
                new FileDisk(), dataDir.resolve(CommitJournal.FILE), directory, SegmentName.baseOffset(segment));
        return new SegmentBytes(file, Math.max(file.size(), journaled.end()), journaled, isLast(segment, directory));
    }

    private static boolean isLast(Path segment, Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.noneMatch(other -> other.toString().endsWith(".log") && other.compareTo(segment) > 0);
        }
    }

    /// A corrupt length can claim a gigabyte, so a large range is memory-mapped instead of read into the heap. A
    /// batch of that size is never in the journal.
    ByteBuffer read(long position, int size) throws IOException {
        if (size > LARGEST_READ_BYTES && position + size <= file.size()) {
            return file.map(FileChannel.MapMode.READ_ONLY, position, size);
        }
        ByteBuffer bytes = ByteBuffer.allocate(size);
        while (bytes.hasRemaining()) {
            if (file.read(bytes, position + bytes.position()) >= 0) continue;
            // A node trims the preallocated zeros of a growing file at any time.
            if (growing || position + bytes.position() < journaled.end()) break;
            throw new IOException("the file was truncated while it was being read");
        }
        journaled.copyOver(bytes.clear(), position);
        return bytes;
    }
}
