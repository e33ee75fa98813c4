package io.chronik.log.disk;

import io.chronik.log.disk.linux.LinuxCalls;
import io.chronik.log.disk.linux.MountTable;
import io.chronik.log.disk.linux.ProcessIo;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The real file system. Stateless, and safe on any thread that is never interrupted.
public final class FileDisk implements Disk {
    private static final Set<OpenOption> OPEN = Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE);
    private static final Set<OpenOption> CREATE =
            Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);

    /// Shared by a store's recovery and its syncers. Guarded by itself.
    private final Map<Path, Boolean> suitableForSyncfs = new HashMap<>();

    @Override
    public DiskFile open(Path path, boolean create) throws IOException {
        return new OpenFile(path, FileChannel.open(path, create ? CREATE : OPEN));
    }

    @Override
    public DiskFile openToRead(Path path) throws IOException {
        return new OpenFile(path, FileChannel.open(path, StandardOpenOption.READ));
    }

    @Override
    public DiskFile openUncached(Path path) throws IOException {
        Optional<DiskFile> inSectors = LinuxSectorFile.open(this, path);
        if (inSectors.isPresent()) return new DirectFile(inSectors.get(), () -> open(path, false));
        Optional<OpenOption> direct = direct();
        if (direct.isEmpty()) return open(path, false);
        try {
            DiskFile uncached = new OpenFile(path, FileChannel.open(path, StandardOpenOption.WRITE, direct.get()));
            return new DirectFile(uncached, () -> open(path, false));
        } catch (IOException | UnsupportedOperationException notOnThisFileSystem) {
            return open(path, false);
        }
    }

    @Override
    public ByteBuffer uncachedBuffer(Path path, int bytes) throws IOException {
        return LinuxCalls.here().isPresent() ? memory(path, bytes).bytes() : Disk.super.uncachedBuffer(path, bytes);
    }

    @Override
    public Memory memory(Path directory, int bytes) throws IOException {
        return new LinuxMemory(LinuxCalls.required(), bytes, directory);
    }

    /// Finds `com.sun.nio.file.ExtendedOpenOption.DIRECT` by reflection, because the compiler warns that it is
    /// internal.
    private static Optional<OpenOption> direct() {
        try {
            Object[] options =
                    Class.forName("com.sun.nio.file.ExtendedOpenOption").getEnumConstants();
            return Stream.of(options)
                    .map(OpenOption.class::cast)
                    .filter(option -> option.toString().equals("DIRECT"))
                    .findFirst();
        } catch (ClassNotFoundException notOnThisJvm) {
            return Optional.empty();
        }
    }

    @Override
    public void createDirectories(Path path) throws IOException {
        try {
            Files.createDirectories(path);
        } catch (FileAlreadyExistsException e) {
            attributes(path); // Names a symbolic link without a target.
            throw e;
        }
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        } catch (NoSuchFileException missing) {
            attributes(directory); // Throws for a symbolic link without a target.
            return List.of();
        }
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return attributes(path).isPresent();
    }

    @Override
    public boolean hasEntry(Path path) throws IOException {
        return Files.isSymbolicLink(path) || exists(path);
    }

    @Override
    public boolean areOnOneFileSystem(Path first, Path second) throws IOException {
        return !first.getFileSystem().supportedFileAttributeViews().contains("unix")
                || MountTable.deviceOf(first).equals(MountTable.deviceOf(second));
    }

    /// Empty only if `path` is known to be absent, whereas `Files.exists` and `Files.isDirectory` return false on any
    /// error. A symbolic link without a target is an error too, because its volume may not be mounted.
    public static Optional<BasicFileAttributes> attributes(Path path) throws IOException {
        var found = path.getFileSystem().provider().readAttributesIfExists(path, BasicFileAttributes.class);
        if (found != null) return Optional.of(found);
        if (Files.isSymbolicLink(path))
            throw new FileSystemException(
                    path.toString(),
                    Files.readSymbolicLink(path).toString(),
                    "the target of this symbolic link is missing");
        Path parent = path.getParent();
        if (parent != null) attributes(parent);
        return Optional.empty();
    }

    @Override
    public long size(Path path) throws IOException {
        return Files.size(path);
    }

    @Override
    public long modifiedMs(Path path) throws IOException {
        return Files.getLastModifiedTime(path).toMillis();
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public boolean link(Path existing, Path name) {
        try {
            Files.createLink(name, existing);
            return true;
        } catch (IOException | UnsupportedOperationException _) {
            return false;
        }
    }

    @Override
    public void delete(Path path) throws IOException {
        Files.deleteIfExists(path);
    }

    /// Some network and FUSE file systems cannot fsync a directory and return EINVAL. That is ignored, since they
    /// offer nothing stronger.
    @Override
    public void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = DescriptorWait.around(() -> FileChannel.open(directory, StandardOpenOption.READ))) {
            Ext4Abort.detectIn(directory, () -> channel.force(true));
        } catch (IOException e) {
            if (!SystemError.INVALID_ARGUMENT.isCauseOf(e)) throw e;
        }
    }

    @Override
    public AutoCloseable lock(Path path) throws IOException {
        FileChannel channel = FileChannel.open(path, CREATE);
        try {
            if (channel.tryLock() != null) return channel;
        } catch (OverlappingFileLockException ours) {
            // This process holds the lock. It is reported below, like a lock of another process.
        }
        channel.close();
        throw new IOException(path + " is locked: another process uses this directory");
    }

    @Override
    public long usableBytes(Path path) throws IOException {
        // File.getUsableSpace is one system call, whereas a FileStore reads the mount table. But it returns 0 on
        // any error.
        long usable = path.toFile().getUsableSpace();
        return usable > 0 ? usable : Files.getFileStore(path).getUsableSpace();
    }

    @Override
    public long totalBytes(Path path) throws IOException {
        long total = path.toFile().getTotalSpace();
        return total > 0 ? total : Files.getFileStore(path).getTotalSpace();
    }

    @Override
    public Optional<FileSystemSync> fileSystemSync(Path directory) {
        return LinuxSyncFs.of(directory, suitableForSyncfs);
    }

    @Override
    public DirectWrites directWrites(Path directory) throws IOException {
        return LinuxDirectWrites.of(directory);
    }

    @Override
    public void dropCached(Path path, long from, long to) throws IOException {
        LinuxPageCache.advise(path, from, to, LinuxCalls.POSIX_FADV_DONTNEED);
    }

    @Override
    public void prefetch(Path path, long from, long to) throws IOException {
        LinuxPageCache.advise(path, from, to, LinuxCalls.POSIX_FADV_WILLNEED);
    }

    @Override
    public boolean isCached(Path path, long from, long to) {
        return LinuxPageCache.has(path, from, to);
    }

    @Override
    public boolean isUncached(Path path, long from, long to) {
        return LinuxPageCache.lacks(path, from, to);
    }

    @Override
    public long readBytes() {
        return ProcessIo.countOfThisThread("read_bytes").orElse(0);
    }

    private record OpenFile(Path path, FileChannel file) implements DiskFile {
        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            long at = position;
            while (source.hasRemaining()) at += file.write(source, at);
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            int total = 0;
            while (target.hasRemaining()) {
                int count = file.read(target, position + total);
                if (count < 0) break;
                total += count;
            }
            return total;
        }

        @Override
        public void truncate(long sizeBytes) throws IOException {
            file.truncate(sizeBytes);
        }

        @Override
        public void sync() throws IOException {
            Ext4Abort.detectIn(path.resolveSibling(""), () -> file.force(false));
        }

        /// An overwrite does not depend on the file system's journal, so it needs no [Ext4Abort] check.
        @Override
        public void syncOverwrites() throws IOException {
            file.force(false);
        }

        @Override
        public Optional<FileChannel> channel() {
            return Optional.of(file);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
