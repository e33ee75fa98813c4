package io.chronik.log.file;

import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.DirectorySync;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.FsyncFailure;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The directory of one partition, `<topic uuid>-<partition>`: no user text becomes a path. It is created with the
/// first write, not before, and made durable with the first sync, not before: nothing is acknowledged until then.
public final class PartitionDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionDirectory.class);

    public static final String DELETED_SUFFIX = ".deleted";
    static final String METADATA = "partition.metadata";
    public static final String LOG_SUFFIX = ".log";
    public static final String INDEX_SUFFIX = ".index";
    public static final String TIME_INDEX_SUFFIX = ".timeindex";
    public static final String ABORTED_INDEX_SUFFIX = ".txnindex";

    private static final int OFFSET_DIGITS = 20;

    private final Disk disk;
    private final DirectorySync parent;
    private final Path path;
    private final TopicIdPartition id;
    private volatile boolean created;
    private volatile boolean durable;
    private volatile boolean left;

    public PartitionDirectory(Disk disk, DirectorySync parent, TopicIdPartition id) throws IOException {
        this(disk, parent, parent.directory().resolve(name(id.topicId(), id.partition())), id);
    }

    /// With a name of its own, in `parent`.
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

    public Path file(String name) {
        return path.resolve(name);
    }

    /// `00000000000000000042.log` and the like.
    public Path file(long baseOffset, String suffix) {
        return segment(path, baseOffset, suffix);
    }

    /// The same in any partition's directory.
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

    /// Creates it unless it exists. On the owner's lane.
    public void create() throws IOException {
        if (created) return;
        disk.createDirectories(path);
        if (!disk.exists(file(METADATA))) writeMetadata();
        created = true;
    }

    private void writeMetadata() throws IOException {
        checkpoint()
                .write(
                        List.of(
                                "topic_id " + id.topicId(),
                                "partition " + id.partition(),
                                "topic " + id.topicPartition().topic()),
                        CheckpointFile.Sync.LATER);
    }

    /// Makes every name in it durable, and its own. On a syncer thread.
    public void sync() throws IOException {
        try {
            complete();
            if (!durable) checkpoint().sync();
            FsyncFailure.check(() -> disk.syncDirectory(path));
            if (!durable) parent.sync();
            durable = true;
        } catch (IOException e) {
            throwUnlessLeft(e);
        }
    }

    /// Writes what a crash may have left out. On a syncer thread.
    public void complete() throws IOException {
        try {
            if (!durable && !disk.exists(file(METADATA))) writeMetadata();
        } catch (IOException e) {
            throwUnlessLeft(e);
        }
    }

    /// The log is closed, with all of it durable: the directory may be set aside from now on.
    public void leave() {
        left = true;
    }

    /// Nobody waits for what a round of the syncer that has begun before still wants to do here.
    public boolean isLeft() {
        return left || !created;
    }

    private void throwUnlessLeft(IOException failure) throws IOException {
        boolean missing = failure instanceof NoSuchFileException || failure.getCause() instanceof NoSuchFileException;
        if (!isLeft() || !missing) throw failure;
    }

    /// A sync of the whole file system covered it and every name in it. On a syncer thread.
    public void onDurable() {
        durable = true;
    }

    /// Whose directory has this name, when it is one.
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

    /// Gets out of the way at once; the files are unlinked by `background`.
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
                LOG.atWarn().addKeyValue("directory", doomed).setCause(e).log("partition not deleted");
            }
        });
    }

    public static void deleteTree(Disk disk, Path path) throws IOException {
        for (String name : disk.list(path)) disk.delete(path.resolve(name));
        disk.delete(path);
    }
}
