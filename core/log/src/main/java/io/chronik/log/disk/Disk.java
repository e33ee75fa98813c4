package io.chronik.log.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The log's only access to files, so that tests can replace it with a simulated disk. Calls block. Never call it
/// on a thread that may be interrupted: an interrupt closes a `FileChannel` for all its users.
public interface Disk {
    /// An alignment of buffers, positions and lengths that direct I/O always accepts.
    int PAGE_BYTES = 4096;

    /// The smallest unit that a device writes.
    int SECTOR_BYTES = 512;

    /// Opens for reading and writing; creates the file when it is missing and `create` is set.
    DiskFile open(Path path, boolean create) throws IOException;

    /// Opens an existing file for direct I/O where that is available. The position and length of each write
    /// must be multiples of [DiskFile#alignmentBytes], and it must come from a page-aligned direct buffer.
    default DiskFile openUncached(Path path) throws IOException {
        return open(path, false);
    }

    /// Opens an existing file read-only. The process need not have write permission.
    default DiskFile openToRead(Path path) throws IOException {
        return open(path, false);
    }

    /// A buffer of at least `bytes` for direct writes to `path`. Its content is undefined.
    default ByteBuffer uncachedBuffer(Path path, int bytes) throws IOException {
        return ByteBuffer.allocateDirect(bytes + 2 * PAGE_BYTES).alignedSlice(PAGE_BYTES);
    }

    /// Page-aligned native memory for the files below `directory`. Throws with the reason where it is unavailable.
    default Memory memory(Path directory, int bytes) throws IOException {
        throw new IOException("native memory is unavailable");
    }

    void createDirectories(Path path) throws IOException;

    /// Names in `directory`, sorted; empty when it does not exist.
    List<String> list(Path directory) throws IOException;

    /// Throws if it cannot tell, since callers take an absent file for a deleted one.
    boolean exists(Path path) throws IOException;

    /// Like [#exists], but a symbolic link counts even without a target. That is enough to rename it.
    default boolean hasEntry(Path path) throws IOException {
        return exists(path);
    }

    /// Both paths must exist. Follows symbolic links.
    default boolean areOnOneFileSystem(Path first, Path second) throws IOException {
        return true;
    }

    /// The size of an existing file.
    long size(Path path) throws IOException;

    /// The modification time of an existing file, by the file system's clock. Copied and restored files can have
    /// any time.
    long modifiedMs(Path path) throws IOException;

    /// Atomic within one directory; durable only after [#syncDirectory].
    void rename(Path from, Path to) throws IOException;

    /// Gives an existing file a second name. Returns false if the file system cannot.
    default boolean link(Path existing, Path name) {
        return false;
    }

    /// Deletes a file or an empty directory; does nothing when it is missing.
    void delete(Path path) throws IOException;

    /// Makes creations, renames and deletions in `directory` durable.
    void syncDirectory(Path directory) throws IOException;

    /// Locks `path` until the result is closed or the process ends. Throws if any process, including this one,
    /// holds the lock.
    AutoCloseable lock(Path path) throws IOException;

    /// Free bytes of the file system that holds `path`.
    long usableBytes(Path path) throws IOException;

    /// Size in bytes of the file system that holds `path`.
    long totalBytes(Path path) throws IOException;

    /// `syncfs` for the file system that holds `directory`. Empty where it is unavailable, or if an entry of
    /// `directory` is on another file system. A disk may examine the entries only once.
    default Optional<FileSystemSync> fileSystemSync(Path directory) throws IOException {
        return Optional.empty();
    }

    /// Direct I/O for the files below `directory`. Throws with the reason where it is unavailable.
    default DirectWrites directWrites(Path directory) throws IOException {
        throw new IOException("this disk does not support direct I/O");
    }

    /// Advises the operating system to drop [from, to) of a file from the page cache. The file's content does not
    /// change, and where the call is unavailable nothing happens.
    default void dropCached(Path path, long from, long to) throws IOException {}

    /// Advises it to read [from, to) of a file into the page cache, without waiting for that.
    default void prefetch(Path path, long from, long to) throws IOException {}

    /// Whether the page cache has all of [from, to) of a file. False if that cannot be determined.
    default boolean isCached(Path path, long from, long to) {
        return false;
    }

    /// Whether the page cache has nothing of [from, to) of a file. False if that cannot be determined.
    default boolean isUncached(Path path, long from, long to) {
        return false;
    }

    /// How many bytes the calling thread has read from storage, not counting the page cache. 0 where that is unknown.
    default long readBytes() {
        return 0;
    }

    /// Memory that is not resident until it is used. It is freed when it becomes unreachable.
    interface Memory {
        /// The content is undefined at first.
        ByteBuffer bytes();

        /// Advises that [from, to) is about to be used. The content does not change.
        void makeResident(int from, int to);

        /// Returns the pages to the operating system. The memory stays usable, and its content is undefined.
        void release();
    }

    /// See [#fileSystemSync].
    interface FileSystemSync extends AutoCloseable {
        /// Makes all earlier writes to the file system durable: contents, sizes and directory entries. After a
        /// failure, nothing may be assumed about earlier writes.
        void sync() throws IOException;

        @Override
        void close() throws IOException;
    }

    /// An open file with positional reads and writes. Reads and fsyncs may come from any thread.
    interface DiskFile extends AutoCloseable {
        Path path();

        long size() throws IOException;

        /// Writes all of `source` at `position`, looping over short writes. On an exception the bytes from
        /// `position` on are undefined; the caller truncates or fails the log.
        void write(ByteBuffer source, long position) throws IOException;

        /// Reads up to `target.remaining()` bytes at `position`, looping over short reads; fewer only at end of
        /// file. Returns the number of bytes read.
        int read(ByteBuffer target, long position) throws IOException;

        /// Appends exactly `count` bytes from `position` to `target`. Throws if the file is shorter.
        default void readFully(ByteBuffer target, long position, int count) throws IOException {
            int limit = target.limit();
            int found = read(target.limit(target.position() + count), position);
            target.limit(limit);
            if (found < count) throw new IOException("unexpected end of " + path());
        }

        /// The unit of writes to a file from [Disk#openUncached].
        default int alignmentBytes() {
            return PAGE_BYTES;
        }

        /// Whether writes bypass the page cache.
        default boolean isDirect() {
            return false;
        }

        void truncate(long sizeBytes) throws IOException;

        /// Makes the content and size durable (fdatasync). After one failure nothing may be assumed about
        /// earlier writes.
        void sync() throws IOException;

        /// A cheaper [#sync], for when the writes since the last one have only replaced durable bytes.
        default void syncOverwrites() throws IOException {
            sync();
        }

        /// The channel behind this file, when there is one, for sendfile.
        default Optional<FileChannel> channel() {
            return Optional.empty();
        }

        @Override
        void close() throws IOException;
    }
}
