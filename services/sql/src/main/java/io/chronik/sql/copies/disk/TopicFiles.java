package io.chronik.sql.copies.disk;

import io.chronik.sql.copies.plan.CopyFile;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The directory with one topic's copies, `sql/copies/TOPIC_ID/PARTITION/NAME`. Thread-safe; one thread writes.
///
/// A file is read only after its checksum has been verified in this process, and while its size and modification time
/// stay as they were then. So nothing needs an fsync: what a crash has damaged is deleted and written again.
public final class TopicFiles {
    private static final Logger LOG = LoggerFactory.getLogger(TopicFiles.class);
    /// Has the topic's name, which is needed to delete its objects after the topic itself is gone.
    private static final String NAME_FILE = "topic";

    private static final String UNFINISHED = "unfinished";

    private final Path directory;
    private final String topic;
    private final Map<Integer, List<CopyFile>> files = new ConcurrentHashMap<>();
    private final Map<Path, Verified> verified = new ConcurrentHashMap<>();
    private final Runnable onDamage;

    private record Verified(long modifiedNs, long atMs) {}

    private TopicFiles(Path directory, String topic, Runnable onDamage) {
        this.directory = directory;
        this.topic = topic;
        this.onDamage = onDamage;
    }

    public static Path root(Path sqlDirectory) {
        return sqlDirectory.resolve("copies");
    }

    public static Path directory(Path sqlDirectory, Uuid topicId) {
        return root(sqlDirectory).resolve(topicId.toString());
    }

    /// Creates the directory, or takes over its files and deletes what is unfinished or of another version.
    public static TopicFiles open(Path directory, String topic, Runnable onDamage) throws IOException {
        TopicFiles opened = new TopicFiles(directory, topic, onDamage);
        opened.create();
        for (Path entry : list(directory)) {
            String name = entry.getFileName().toString();
            if (name.matches("0|[1-9]\\d{0,8}") && Files.isDirectory(entry)) opened.load(Integer.parseInt(name));
            else if (!name.equals(NAME_FILE) && !name.equals(CacheStarts.FILE)) Utils.delete(entry.toFile());
        }
        return opened;
    }

    /// The name of the topic whose copies are in `directory`, if that can be told.
    public static Optional<String> topicOf(Path directory) {
        try {
            return Optional.of(Files.readString(directory.resolve(NAME_FILE))).filter(Topic::isValid);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// Deletes all records in `directory`, and leaves only the topic's name.
    public static void deleteCopies(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) return;
        for (Path entry : list(directory)) {
            if (!entry.endsWith(NAME_FILE)) Utils.delete(entry.toFile());
        }
    }

    /// Sorted, and without overlaps.
    public List<CopyFile> of(int partition) {
        return files.getOrDefault(partition, List.of());
    }

    public List<Integer> partitions() {
        return List.copyOf(files.keySet());
    }

    public List<CopyFile> all() {
        return files.values().stream().flatMap(List::stream).toList();
    }

    public Path path(int partition, CopyFile file) {
        return path(directory, partition, file);
    }

    public static Path path(Path directory, int partition, CopyFile file) {
        return directory.resolve(Integer.toString(partition)).resolve(file.name());
    }

    /// Where the next file is written.
    public Path unfinished() throws IOException {
        create();
        Path path = directory.resolve(UNFINISHED);
        Files.deleteIfExists(path);
        return path;
    }

    public void deleteUnfinished() throws IOException {
        Files.deleteIfExists(directory.resolve(UNFINISHED));
    }

    /// Makes the [#unfinished] file visible, in place of those that it overlaps.
    public synchronized void publish(int partition, CopyFile file, FileContents contents, long nowMs)
            throws IOException {
        Path path = path(partition, file);
        Files.createDirectories(path.getParent());
        List<CopyFile> kept = new ArrayList<>(List.of(file));
        for (CopyFile old : of(partition)) {
            if (old.overlaps(file.start(), file.end())) erase(partition, old);
            else kept.add(old);
        }
        kept.sort(Comparator.comparingLong(CopyFile::start));
        contents.writeBeside(path);
        Files.move(directory.resolve(UNFINISHED), path, StandardCopyOption.ATOMIC_MOVE);
        verified.put(path, new Verified(modifiedNs(path), nowMs));
        files.put(partition, List.copyOf(kept));
    }

    public synchronized void deleteIf(int partition, Predicate<CopyFile> isObsolete) throws IOException {
        List<CopyFile> obsolete = of(partition).stream().filter(isObsolete).toList();
        if (obsolete.isEmpty()) return;
        files.put(partition, of(partition).stream().filter(isObsolete.negate()).toList());
        for (CopyFile file : obsolete) erase(partition, file);
    }

    /// The modification time of a file that was verified at or after `sinceMs` and has not changed since.
    public OptionalLong trusted(int partition, CopyFile file, long sinceMs) {
        Path path = path(partition, file);
        Verified known = verified.get(path);
        return known != null && known.atMs() >= sinceMs && isUnchanged(path, file, known.modifiedNs())
                ? OptionalLong.of(known.modifiedNs())
                : OptionalLong.empty();
    }

    public static boolean isUnchanged(Path path, CopyFile file, long modifiedNs) {
        return new VerifiedFile(path, file.sizeBytes(), file.crc32c(), modifiedNs).isUnchanged();
    }

    /// Reads the whole file, and deletes it if it is damaged.
    public void verify(int partition, CopyFile file, long nowMs) throws IOException {
        Path path = path(partition, file);
        String reason = "its size or checksum is wrong";
        try {
            long modifiedNs = modifiedNs(path);
            var _ = FileContents.beside(path);
            if (Files.size(path) == file.sizeBytes() && Checksums.crc32c(path) == file.crc32c()) {
                synchronized (this) {
                    if (of(partition).contains(file)) verified.put(path, new Verified(modifiedNs, nowMs));
                }
                return;
            }
        } catch (ClosedByInterruptException stopping) {
            throw stopping;
        } catch (IOException e) {
            reason = e.toString();
        }
        // Otherwise it was replaced meanwhile.
        if (!of(partition).contains(file)) return;
        LOG.atWarn()
                .addKeyValue("file", path)
                .addKeyValue("reason", reason)
                .log("a Parquet copy is damaged or missing, and will be written again");
        onDamage.run();
        deleteIf(partition, file::equals);
    }

    /// Creates the directory and the file with the topic's name, unless they are intact.
    public void create() throws IOException {
        if (topicOf(directory).equals(Optional.of(topic))) return;
        Files.createDirectories(directory);
        Files.writeString(directory.resolve(NAME_FILE), topic);
        Utils.flushFileIfExists(directory.resolve(NAME_FILE));
    }

    private void load(int partition) throws IOException {
        List<CopyFile> kept = new ArrayList<>();
        Set<Path> unused = new LinkedHashSet<>(list(directory.resolve(Integer.toString(partition))));
        for (Path path : List.copyOf(unused)) {
            Optional<CopyFile> file = CopyFile.parse(path.getFileName().toString())
                    .filter(found -> kept.isEmpty() || kept.getLast().end() <= found.start());
            if (file.isEmpty()) continue;
            kept.add(file.get());
            unused.remove(path);
            unused.remove(FileContents.pathBeside(path));
        }
        for (Path path : unused) Utils.delete(path.toFile());
        files.put(partition, List.copyOf(kept));
    }

    private void erase(int partition, CopyFile file) throws IOException {
        verified.remove(path(partition, file));
        Utils.delete(path(partition, file).toFile());
        Files.deleteIfExists(FileContents.pathBeside(path(partition, file)));
    }

    private static long modifiedNs(Path path) throws IOException {
        return Files.getLastModifiedTime(path).to(TimeUnit.NANOSECONDS);
    }

    public static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }
}
