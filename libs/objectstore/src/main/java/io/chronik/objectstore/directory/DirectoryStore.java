package io.chronik.objectstore.directory;

import static java.util.Objects.requireNonNull;

import io.chronik.base.Cap;
import io.chronik.log.disk.Ext4Abort;
import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure.Kind;
import io.chronik.objectstore.StoreOptions;
import io.chronik.objectstore.StoreUrl;
import io.chronik.objectstore.request.ContentStream;
import io.chronik.objectstore.request.Requests;
import io.chronik.objectstore.request.StoreRequest;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/// Keeps each object in the file that its key names. The directory is created by the first write.
///
/// An object is written in `.incomplete/`, synced and renamed. Several processes may use one directory.
///
/// `.incomplete/` is never removed, so its disappearance means that the file system was unmounted or the directory
/// moved.
/// Every request then fails. Otherwise objects would be written below the mount point, and be hidden by the next mount.
public final class DirectoryStore implements ObjectStore {
    private static final long SYNC_BYTES = 2 << 20;
    private static final String INCOMPLETE = ".incomplete";
    private static final Duration ABANDONED_AFTER = Duration.ofDays(1);
    private static final Cap PAGE = Cap.of("store.directory.page", 1000, 2);
    private static final int MAX_THREADS = 32;

    private final Path root;
    private final StoreModes modes;
    private final Requests requests;
    private final AtomicBoolean swept = new AtomicBoolean();
    private volatile boolean wasPresent;

    private interface FileWork<T> {
        T run(StoreRequest request) throws IOException;
    }

    public DirectoryStore(Path root) {
        this(root, StoreOptions.DEFAULTS.timeout());
    }

    public DirectoryStore(Path root, Duration timeout) {
        this.root = root.toAbsolutePath().normalize();
        this.modes = new StoreModes(this.root);
        this.requests = new Requests(MAX_THREADS, timeout, "Check the file system that the directory is on.");
    }

    @Override
    public String url() {
        return new StoreUrl.Directory(root).toString();
    }

    @Override
    public CompletableFuture<Void> put(String key, Content content) {
        return submit("write", key, request -> write(fileOf(key, request), content, request))
                .thenAccept(_ -> {});
    }

    @Override
    public CompletableFuture<byte[]> get(String key) {
        return submit("read", key, request -> {
            try (FileChannel file = open(key, request)) {
                return request.read(Channels.newInputStream(file), file.size());
            }
        });
    }

    @Override
    public CompletableFuture<Void> read(String key, long position, int[] partSizes, PartSink sink) {
        return submit("read", key, request -> {
                    try (FileChannel file = open(key, request)) {
                        request.readParts(Channels.newInputStream(file.position(position)), partSizes, sink);
                        return true;
                    }
                })
                .thenAccept(_ -> {});
    }

    @Override
    public CompletableFuture<Listing> list(String prefix, String afterKey) {
        return submit("list", prefix, _ -> {
            List<Entry> found = new ArrayList<>();
            collect("", prefix, afterKey, found);
            return new Listing(
                    List.copyOf(found.subList(0, PAGE.limit(found.size()))),
                    found.size() > PAGE.value() ? found.get(PAGE.value() - 1).key() : "");
        });
    }

    @Override
    public CompletableFuture<Void> delete(String key) {
        return submit("delete", key, request -> {
                    Path file = fileOf(key, request);
                    boolean deleted = !Files.isDirectory(file) && Files.deleteIfExists(file);
                    if (deleted) removeEmptyParents(file);
                    else requireNoBrokenLink(file);
                    return deleted;
                })
                .thenAccept(_ -> {});
    }

    @Override
    public void close() {
        requests.close();
    }

    private <T> CompletableFuture<T> submit(String verb, String key, FileWork<T> work) {
        return requests.submit(verb + " " + url() + "/" + key, request -> {
            try {
                requireSameDirectory(request);
                return work.run(request);
            } catch (AccessDeniedException e) {
                throw request.failure(
                        Kind.ACCESS_DENIED,
                        "permission to " + e.getFile()
                                + " is denied. Let the node's user read and write the directory.",
                        e);
            } catch (EOFException e) {
                throw request.failure(Kind.DAMAGED_OBJECT, "the object is shorter than expected.", e);
            } catch (IOException e) {
                throw request.failure(
                        Kind.SERVER_ERROR,
                        e + ". Check that the path is a directory on a writable file system with free space.",
                        e);
            }
        });
    }

    private void requireSameDirectory(StoreRequest request) throws IOException {
        boolean mustExist = wasPresent;
        try {
            var _ = Files.readAttributes(root.resolve(INCOMPLETE), BasicFileAttributes.class);
            wasPresent = true;
        } catch (NoSuchFileException e) {
            if (!mustExist) return;
            throw request.failure(
                    Kind.NO_SUCH_BUCKET,
                    "the directory has disappeared or was replaced. Mount it again or put it back. If it was emptied on"
                            + " purpose, restart the node.",
                    e);
        }
    }

    /// What is behind a link to an unmounted volume is not absent. Garbage collection relies on that for backup points
    /// and pins.
    private static void requireNoBrokenLink(Path missing) throws FileSystemException {
        for (Path path = missing; path != null && !Files.exists(path); path = path.getParent())
            if (Files.isSymbolicLink(path))
                throw new FileSystemException(path.toString(), null, "the target of this symbolic link is missing");
    }

    private Path fileOf(String key, StoreRequest request) {
        for (String part : key.split("/", -1)) {
            if (part.isEmpty() || part.equals(".") || part.equals("..") || part.equals(INCOMPLETE)) {
                throw request.failure(Kind.ACCESS_DENIED, "the key is not a path inside the store.", null);
            }
        }
        return root.resolve(key);
    }

    private FileChannel open(String key, StoreRequest request) throws IOException {
        try {
            return FileChannel.open(fileOf(key, request));
        } catch (NoSuchFileException e) {
            requireNoBrokenLink(root.resolve(key));
            String advice = Files.isDirectory(root)
                    ? ""
                    : " Neither does the directory; check the path, and that it is mounted.";
            throw request.failure(Kind.NO_SUCH_OBJECT, "the object does not exist." + advice, e);
        }
    }

    private Path write(Path file, Content content, StoreRequest request) throws IOException {
        Path incomplete = root.resolve(INCOMPLETE);
        if (!wasPresent) create(incomplete);
        wasPresent = true;
        if (!swept.getAndSet(true)) removeAbandoned(incomplete);
        Path temporary = incomplete.resolve(UUID.randomUUID().toString());
        try {
            try (InputStream in = new ContentStream(content, request);
                    FileChannel out =
                            FileChannel.open(temporary, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                modes.onFileCreated(temporary);
                copyDurably(in, out);
            }
            request.checkWanted();
            requireSameDirectory(request);
            rename(temporary, file);
        } finally {
            Files.deleteIfExists(temporary);
        }
        // Any directory on the way may be new, and whoever created it may not have synced it yet.
        for (Path directory = file.getParent();
                directory != null && directory.startsWith(root);
                directory = directory.getParent()) {
            sync(directory);
        }
        return file;
    }

    /// Syncs in steps, because one large fsync would stall the logs if they are on the same disk.
    private static void copyDurably(InputStream in, FileChannel file) throws IOException {
        OutputStream out = Channels.newOutputStream(file);
        byte[] buffer = new byte[64 << 10];
        long unsyncedBytes = 0;
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            out.write(buffer, 0, count);
            unsyncedBytes += count;
            if (unsyncedBytes < SYNC_BYTES) continue;
            file.force(false);
            unsyncedBytes = 0;
        }
        file.force(true);
    }

    /// A concurrent delete may remove the target's directory while it is still empty.
    private void rename(Path temporary, Path file) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                modes.createDirectories(requireNonNull(file.getParent()));
                Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
                return;
            } catch (NoSuchFileException | FileAlreadyExistsException e) {
                if (attempt == 100) throw e;
            }
        }
    }

    private synchronized void create(Path incomplete) throws IOException {
        if (!Files.exists(root)) {
            createDurably(root);
            modes.onRootCreated();
        }
        modes.createDirectories(incomplete);
        sync(root);
    }

    private static void createDurably(Path directory) throws IOException {
        Path parent = requireNonNull(directory.getParent());
        if (!Files.exists(parent)) createDurably(parent);
        Files.createDirectories(directory);
        sync(parent);
    }

    private static void sync(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory)) {
            Ext4Abort.detectIn(directory, () -> channel.force(true));
        }
    }

    /// Removes what crashed processes have left.
    private static void removeAbandoned(Path incomplete) throws IOException {
        Instant limit = Instant.now().minus(ABANDONED_AFTER);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(incomplete)) {
            for (Path file : files) {
                try {
                    if (Files.getLastModifiedTime(file).toInstant().isBefore(limit)) Files.delete(file);
                } catch (NoSuchFileException _) {
                    // Its writer has finished.
                }
            }
        }
    }

    private void removeEmptyParents(Path file) {
        for (Path directory = file.getParent();
                directory != null && !directory.equals(root);
                directory = directory.getParent()) {
            // Fails unless the directory is empty.
            if (Files.isSymbolicLink(directory) || !directory.toFile().delete()) return;
        }
    }

    /// Adds the objects below `directory` (empty, or ending with `/`) in key order, until there is one more than a
    /// page.
    private void collect(String directory, String prefix, String afterKey, List<Entry> found) throws IOException {
        List<Entry> children = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(root.resolve(directory))) {
            for (Path file : files) {
                String key = directory + file.getFileName();
                boolean matches = key.startsWith(prefix) || prefix.startsWith(key + "/");
                boolean later = (key + "/").compareTo(afterKey) > 0 || afterKey.startsWith(key + "/");
                if (!matches || !later || key.equals(INCOMPLETE)) continue;
                try {
                    BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
                    children.add(new Entry(
                            attributes.isDirectory() ? key + "/" : key,
                            attributes.size(),
                            attributes.lastModifiedTime().toMillis()));
                } catch (NoSuchFileException _) {
                    requireNoBrokenLink(file); // Otherwise it was deleted meanwhile.
                }
            }
        } catch (NoSuchFileException _) {
            requireNoBrokenLink(root.resolve(directory));
            return;
        }
        children.sort(Comparator.comparing(Entry::key));
        for (Entry child : children) {
            if (found.size() > PAGE.value()) return;
            if (child.key().endsWith("/")) collect(child.key(), prefix, afterKey, found);
            else if (child.key().startsWith(prefix) && child.key().compareTo(afterKey) > 0) found.add(child);
        }
    }
}
