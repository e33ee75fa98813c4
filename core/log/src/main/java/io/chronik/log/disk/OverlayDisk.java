package io.chronik.log.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A view of a disk that keeps all changes in memory. It lets a tool run crash recovery on a data directory, and see
/// what a node would find there, without changing a byte. It takes no locks. Thread-safe.
public final class OverlayDisk implements Disk {
    private sealed interface Entry permits Directory, Deleted, Content {}

    /// `origin` is the directory of the underlying disk whose files it has; null for a new one.
    private record Directory(@Nullable Path origin) implements Entry {}

    private record Deleted() implements Entry {}

    /// A file: the first `originBytes` of `origin`, under the pages that were written.
    private static final class Content implements Entry {
        final Path origin;
        final TreeMap<Long, byte[]> pages = new TreeMap<>();
        long originBytes;
        long sizeBytes;

        Content(Path origin, long sizeBytes) {
            this.origin = origin;
            this.originBytes = sizeBytes;
            this.sizeBytes = sizeBytes;
        }
    }

    private final Disk base;
    /// Keyed by directory: the entries that differ from the underlying disk or have been opened.
    private final Map<Path, Map<String, Entry>> changed = new HashMap<>();

    public OverlayDisk(Disk base) {
        this.base = base;
    }

    @Override
    public synchronized DiskFile open(Path path, boolean create) throws IOException {
        if (entry(path) instanceof Content known) return new OverlayFile(path, known);
        Optional<Path> origin = origin(path);
        if (origin.isEmpty() && !create) throw new NoSuchFileException(path.toString());
        Content content = new Content(origin.orElse(path), origin.isEmpty() ? 0 : base.size(origin.get()));
        put(path, content);
        return new OverlayFile(path, content);
    }

    @Override
    public synchronized void createDirectories(Path path) throws IOException {
        if (exists(path)) return;
        createDirectories(parent(path));
        put(path, new Directory(null));
    }

    @Override
    public synchronized List<String> list(Path directory) throws IOException {
        Optional<Path> origin = origin(directory);
        Set<String> names = new TreeSet<>(origin.isEmpty() ? List.of() : base.list(origin.get()));
        changed.getOrDefault(directory.toAbsolutePath(), Map.of()).forEach((name, entry) -> {
            if (entry instanceof Deleted) names.remove(name);
            else names.add(name);
        });
        return List.copyOf(names);
    }

    @Override
    public synchronized boolean exists(Path path) throws IOException {
        Entry entry = entry(path);
        return entry == null ? origin(path).isPresent() : !(entry instanceof Deleted);
    }

    @Override
    public synchronized long size(Path path) throws IOException {
        return entry(path) instanceof Content content ? content.sizeBytes : base.size(existing(path));
    }

    @Override
    public synchronized long modifiedMs(Path path) throws IOException {
        if (!(entry(path) instanceof Content content)) return base.modifiedMs(existing(path));
        return content.originBytes > 0 ? base.modifiedMs(content.origin) : System.currentTimeMillis();
    }

    @Override
    public synchronized void rename(Path from, Path to) throws IOException {
        Entry moved = entry(from);
        if (moved == null || moved instanceof Deleted) {
            Path origin = existing(from);
            moved = Files.isDirectory(origin) ? new Directory(origin) : new Content(origin, base.size(origin));
        }
        put(from, new Deleted());
        put(to, moved);
        if (!(moved instanceof Directory)) return;
        Path source = from.toAbsolutePath();
        for (Path inside : List.copyOf(changed.keySet())) {
            if (!inside.startsWith(source)) continue;
            changed.put(to.toAbsolutePath().resolve(source.relativize(inside)), changed.remove(inside));
        }
    }

    @Override
    public synchronized void delete(Path path) throws IOException {
        if (exists(path)) put(path, new Deleted());
    }

    @Override
    public void dropCached(Path path, long from, long to) throws IOException {
        if (base.exists(path)) base.dropCached(path, from, to);
    }

    @Override
    public void prefetch(Path path, long from, long to) throws IOException {
        base.prefetch(path, from, to);
    }

    @Override
    public boolean isCached(Path path, long from, long to) {
        return base.isCached(path, from, to);
    }

    @Override
    public void syncDirectory(Path directory) {}

    @Override
    public AutoCloseable lock(Path path) {
        return () -> {};
    }

    @Override
    public long usableBytes(Path path) {
        return totalBytes(path);
    }

    @Override
    public long totalBytes(Path path) {
        return 1L << 50;
    }

    private @Nullable Entry entry(Path path) {
        return changed.getOrDefault(parent(path), Map.of()).get(String.valueOf(path.getFileName()));
    }

    private void put(Path path, Entry entry) {
        changed.computeIfAbsent(parent(path), _ -> new HashMap<>()).put(String.valueOf(path.getFileName()), entry);
    }

    private static Path parent(Path path) {
        return Objects.requireNonNullElse(path.toAbsolutePath().getParent(), Path.of(""));
    }

    private Path existing(Path path) throws IOException {
        return origin(path).orElseThrow(() -> new NoSuchFileException(path.toString()));
    }

    /// Where the underlying disk has the directory or the unopened file `path`, if it does.
    private Optional<Path> origin(Path path) throws IOException {
        Path absolute = path.toAbsolutePath();
        Path origin = absolute;
        for (Path above = absolute; above != null; above = above.getParent()) {
            Entry entry = entry(above);
            if (entry == null) continue;
            if (!(entry instanceof Directory(Path moved)) || moved == null) return Optional.empty();
            origin = moved.resolve(above.relativize(absolute));
            break;
        }
        return base.exists(origin) ? Optional.of(origin) : Optional.empty();
    }

    private final class OverlayFile implements DiskFile {
        private final Path path;
        private final Content content;
        private @Nullable DiskFile origin;

        OverlayFile(Path path, Content content) {
            this.path = path;
            this.content = content;
        }

        @Override
        public Path path() {
            return path;
        }

        @Override
        public long size() {
            synchronized (OverlayDisk.this) {
                return content.sizeBytes;
            }
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            synchronized (OverlayDisk.this) {
                for (long at = position; source.hasRemaining(); ) {
                    int inPage = (int) (at % PAGE_BYTES);
                    int count = Math.min(source.remaining(), PAGE_BYTES - inPage);
                    long start = at - inPage;
                    // A page is only as long as the file, because most files that a log writes are tiny.
                    byte[] page = new byte[Math.clamp(content.sizeBytes - start, inPage + count, PAGE_BYTES)];
                    var _ = read(ByteBuffer.wrap(page), start);
                    source.get(page, inPage, count);
                    content.pages.put(start, page);
                    at += count;
                    content.sizeBytes = Math.max(content.sizeBytes, at);
                }
            }
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            synchronized (OverlayDisk.this) {
                int count = Math.clamp(content.sizeBytes - position, 0, target.remaining());
                ByteBuffer window = target.slice(target.position(), count);
                int stored = Math.clamp(content.originBytes - position, 0, count);
                if (stored > 0) stored = origin().read(window.slice(0, stored), position);
                window.put(stored, new byte[count - stored]);
                long end = position + count;
                content.pages.subMap(position - position % PAGE_BYTES, end).forEach((start, page) -> {
                    long from = Math.max(start, position);
                    int length = (int) (Math.min(start + page.length, end) - from);
                    if (length > 0) window.put((int) (from - position), page, (int) (from - start), length);
                });
                target.position(target.position() + count);
                return count;
            }
        }

        private DiskFile origin() throws IOException {
            if (origin == null) origin = base.openToRead(content.origin);
            return origin;
        }

        @Override
        public void truncate(long sizeBytes) {
            synchronized (OverlayDisk.this) {
                if (sizeBytes >= content.sizeBytes) return;
                content.sizeBytes = sizeBytes;
                content.originBytes = Math.min(content.originBytes, sizeBytes);
                content.pages.tailMap(sizeBytes).clear();
                int inPage = (int) (sizeBytes % PAGE_BYTES);
                content.pages.computeIfPresent(sizeBytes - inPage, (_, page) -> Arrays.copyOf(page, inPage));
            }
        }

        @Override
        public void sync() {}

        @Override
        public void close() throws IOException {
            synchronized (OverlayDisk.this) {
                if (origin != null) origin.close();
                origin = null;
            }
        }
    }
}
