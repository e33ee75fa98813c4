package io.chronik.log.file;

import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.DirectorySync;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.FsyncFailure;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.disk.SystemError;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The directory of one partition, named `<topic uuid>-<partition>` so that no user input becomes a path. The first
/// write creates it, and the first fsync makes it durable (`docs/design/log.md`). That is safe because
/// nothing is acknowledged before that fsync.
public final class PartitionDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionDirectory.class);

    /// The folder of the data directory that holds all of them.
    public static final String PARENT = "partitions";

    /// The folder beside [#PARENT] for records that no log has any more. Each name there begins with a time.
    public static final String QUARANTINE = "quarantine";

    public static final String DELETED_SUFFIX = ".deleted";
    static final String METADATA = "partition.metadata";
    public static final String LOG_SUFFIX = ".log";
    public static final String INDEX_SUFFIX = ".index";
    public static final String TIME_INDEX_SUFFIX = ".timeindex";
    public static final String ABORTED_INDEX_SUFFIX = ".txnindex";

    /// Like all names with this ending, it is deleted when the log is opened.
    public static final String KEYS_SUFFIX = ".keys.tmp";

    /// The suffixes of the lasting files of one segment.
    public static final List<String> SEGMENT_SUFFIXES =
            List.of(LOG_SUFFIX, INDEX_SUFFIX, TIME_INDEX_SUFFIX, ABORTED_INDEX_SUFFIX);

    private static final int OFFSET_DIGITS = 20;

    private final Disk disk;
    private final DirectorySync parent;
    private final Path path;
    private final TopicIdPartition id;
    private volatile boolean created;
    private volatile boolean durable;
    private volatile boolean released;
    private volatile @Nullable StoredPartition origin;

    public PartitionDirectory(Disk disk, DirectorySync parent, TopicIdPartition id) throws IOException {
        this(disk, parent, parent.directory().resolve(name(id.topicId(), id.partition())), id);
    }

    /// A directory in `parent` with a name that the caller chooses.
    public PartitionDirectory(Disk disk, DirectorySync parent, Path path, TopicIdPartition id) throws IOException {
        this.disk = disk;
        this.parent = parent;
        this.path = path;
        this.id = id;
        this.created = disk.exists(path);
    }

    public static String name(Uuid topicId, int partition) {
        return topicId + "-" + partition;
    }

    public TopicIdPartition id() {
        return id;
    }

    public Uuid topicId() {
        return id.topicId();
    }

    public int partition() {
        return id.partition();
    }

    public Path path() {
        return path;
    }

    /// The directory for the records from `fromOffset` on, which the log gives up at `nowMs`.
    public Path quarantined(long fromOffset, long nowMs) {
        return parent.directory()
                .resolveSibling(QUARANTINE)
                .resolve(nowMs + "-" + path.getFileName() + "-from-" + fromOffset);
    }

    public Path file(String name) {
        return path.resolve(name);
    }

    /// A segment's file, such as `00000000000000000042.log`.
    public Path file(long baseOffset, String suffix) {
        return segment(path, baseOffset, suffix);
    }

    /// A segment's file in the given directory.
    public static Path segment(Path directory, long baseOffset, String suffix) {
        String digits = Long.toString(baseOffset);
        return directory.resolve("0".repeat(OFFSET_DIGITS - digits.length()) + digits + suffix);
    }

    public List<String> list() throws IOException {
        return created ? disk.list(path) : List.of();
    }

    public boolean isCreated() {
        return created;
    }

    /// Creates the directory if it does not exist. Called on the log's lane.
    public void create() throws IOException {
        if (created) return;
        disk.createDirectories(path);
        origin = new StoredPartition(topicId(), partition());
        if (!disk.exists(file(METADATA))) writeMetadata();
        created = true;
    }

    /// The directory's first name, by which its checkpoints show that they belong here. It outlasts an undelete
    /// under another topic id.
    public String owner() {
        return name(origin().topicId(), origin().partition());
    }

    /// Whether a checkpoint that names `owner` belongs here. Without `partition.metadata`, it is believed.
    public boolean isOwnedBy(String owner) {
        if (owner.equals(name(topicId(), partition()))) return true;
        if (origin == null) origin = storedOrigin().or(() -> identify(owner)).orElse(null);
        return owner.equals(owner());
    }

    private StoredPartition origin() {
        StoredPartition known = origin;
        if (known == null) origin = known = storedOrigin().orElse(new StoredPartition(topicId(), partition()));
        return known;
    }

    private Optional<StoredPartition> storedOrigin() {
        try {
            return checkpoint()
                    .read()
                    .filter(lines -> lines.size() > 1)
                    .flatMap(lines -> identify(
                            lines.get(0).replace("topic_id ", "") + lines.get(1).replace("partition ", "-")));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private void writeMetadata() throws IOException {
        checkpoint()
                .write(
                        List.of(
                                "topic_id " + origin().topicId(),
                                "partition " + origin().partition(),
                                "topic " + id.topicPartition().topic()),
                        CheckpointFile.Sync.LATER);
    }

    /// Makes the directory's entries durable, and its own entry in its parent.
    public void sync() throws IOException {
        try {
            complete();
            if (!durable && disk.exists(file(METADATA))) checkpoint().sync();
            FsyncFailure.check(() -> disk.syncDirectory(path));
            if (!durable) parent.sync();
            durable = true;
        } catch (IOException e) {
            throwUnlessReleased(e);
        }
    }

    /// Rewrites `partition.metadata` if a crash has lost it. Called on a syncer thread.
    public void complete() throws IOException {
        try {
            if (!durable && !disk.exists(file(METADATA))) writeMetadata();
        } catch (IOException e) {
            // A log opens without the file, so it can wait for a scrub, and must not fail the fsync.
            if (!LogFailure.of(METADATA, e).diskFull() && !SystemError.isOutOfDescriptors(e)) throwUnlessReleased(e);
        }
    }

    /// Rewrites `partition.metadata` if it is missing or damaged.
    public void healMetadata() throws IOException {
        dropCached(file(METADATA));
        if (checkpoint().read().isEmpty()) writeMetadata();
    }

    /// Makes the next read of `file`, if it exists, go to the disk.
    public void dropCached(Path file) throws IOException {
        if (disk.exists(file)) disk.dropCached(file, 0, Long.MAX_VALUE);
    }

    /// The log is closed and fully durable, so the directory may be moved or deleted from now on.
    public void release() {
        released = true;
    }

    /// Whether the directory is closed or deleted. A group commit that is still running then ignores missing files.
    public boolean isReleased() {
        return released || !created;
    }

    private void throwUnlessReleased(IOException failure) throws IOException {
        boolean missing = failure instanceof NoSuchFileException || failure.getCause() instanceof NoSuchFileException;
        if (!isReleased() || !missing) throw failure;
    }

    /// A `syncfs` has made the directory and all its entries durable. Called on a syncer thread.
    public void onDurable() {
        durable = true;
    }

    /// Parses a directory name. Empty if it is not the name of a partition.
    public static Optional<StoredPartition> identify(String name) {
        int dash = name.lastIndexOf('-');
        if (dash < 0) return Optional.empty();
        try {
            Uuid topicId = Uuid.fromString(name.substring(0, dash));
            return Optional.of(new StoredPartition(topicId, Integer.parseInt(name.substring(dash + 1))));
        } catch (IllegalArgumentException notOurs) {
            return Optional.empty();
        }
    }

    private CheckpointFile checkpoint() {
        return new CheckpointFile(disk, file(METADATA));
    }

    /// Renames the directory immediately, and deletes its files on `background`.
    public void deleteLater(Executor background) throws IOException {
        if (!created) return;
        created = false;
        durable = false;
        Path doomed = path.resolveSibling(path.getFileName() + DELETED_SUFFIX);
        disk.rename(path, doomed);
        background.execute(() -> {
            try {
                deleteTree(disk, doomed);
            } catch (IOException e) {
                LOG.atWarn()
                        .addKeyValue("directory", doomed)
                        .setCause(e)
                        .log("could not delete a partition's directory");
            }
        });
    }

    public static void deleteTree(Disk disk, Path path) throws IOException {
        for (String name : disk.list(path)) disk.delete(path.resolve(name));
        disk.delete(path);
    }
}
