package io.chronik.tiers.backup.verify;

import static java.util.Objects.requireNonNullElse;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.backup.BackupViews;
import io.chronik.tiers.backup.point.BackupKey;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.backup.point.PartitionKey;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.store.Manifests;
import io.chronik.tiers.store.Stores;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// Reads the newest backup point and everything that a restore from it would read. It only reads, and goes on after a
/// damaged object. An instance is used once.
public final class BackupVerifier {
    private static final int PARALLEL_READS = 8;
    /// A store that is down would otherwise cost a timeout for every object.
    private static final int MAX_UNREADABLE = 2 * PARALLEL_READS;

    private final Stores stores;
    private final Semaphore slots = new Semaphore(PARALLEL_READS);
    private final Queue<BackupVerification.Problem> problems = new ConcurrentLinkedQueue<>();
    private final Queue<String> notes = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unreadable = new AtomicInteger();
    private final LongAdder segments = new LongAdder();
    private final LongAdder records = new LongAdder();
    private final LongAdder sizeBytes = new LongAdder();

    /// The backup is in the own store of `stores`.
    public BackupVerifier(Stores stores) {
        this.stores = stores;
    }

    /// Blocks. Throws [StoreFailure] or [BackupFailure] if the point itself cannot be read.
    public BackupVerification verify(@Nullable BackupKey key) {
        ObjectStore store = stores.of("");
        BackupPoints points = new BackupPoints(store);
        BackupPoint point = points.newest(key);
        long recoveryPointMs = points.recoveryPointMs(point);
        if (recoveryPointMs == BackupPoint.NEVER) notes.add(BackupViews.incomplete(point));
        if (point.secrets() == BackupPoint.Secrets.OMITTED) notes.add(BackupViews.withoutSecrets());
        if (point.secrets() == BackupPoint.Secrets.LOCKED) {
            notes.add("the secrets were not checked, and a restore needs their key: pass --key-file");
        }
        for (TopicImage topic : point.image().topicsById().values()) {
            for (PartitionKey partition : PartitionKey.of(topic)) {
                if (point.mayLackCompactedKeys(partition))
                    notes.add(
                            topic.name() + "-" + partition.index() + " may lack keys: it was compacted with a"
                                    + " transaction that is open in this point. Run `chronik backup now`, or restore an earlier point");
            }
        }
        int partitions = readPartitions(point.image());
        if (unreadable.get() >= MAX_UNREADABLE) notes.add("stopped early, because the store keeps failing");
        else if (!problems.isEmpty() && !points.list().contains(point.id())) {
            notes.add(
                    "the cluster deleted this backup point meanwhile, so missing objects may have expired: verify again");
        }
        List<BackupVerification.Problem> sorted = problems.stream()
                .sorted(Comparator.comparing(BackupVerification.Problem::topic)
                        .thenComparingInt(BackupVerification.Problem::partition)
                        .thenComparing(BackupVerification.Problem::object))
                .toList();
        return new BackupVerification(
                sorted.isEmpty(),
                store.url(),
                point.id().key(),
                point.clusterId(),
                recoveryPointMs,
                partitions,
                segments.sum(),
                records.sum(),
                sizeBytes.sum(),
                sorted,
                notes.stream().sorted().toList());
    }

    private int readPartitions(ClusterImage image) {
        int count = 0;
        Semaphore open = new Semaphore(PARALLEL_READS);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (TopicImage topic : new TreeMap<>(image.topicsByName()).values()) {
                for (int partition = 0; partition < topic.partitions().size(); partition++, count++) {
                    TopicPartition id = new TopicPartition(topic.name(), partition);
                    RemoteLog log = image.tiers().remoteLog(topic.id(), partition);
                    if (log.isEmpty()) continue;
                    ObjectAddress manifest = log.manifest().orElseThrow();
                    start(threads, open, id, manifest, () -> readPartition(id, log, manifest));
                }
            }
        }
        return count;
    }

    private void readPartition(TopicPartition id, RemoteLog log, ObjectAddress address) {
        Manifest manifest = BackupPoints.await(new Manifests(stores).read(address));
        long offset = log.startOffset();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (RemoteSegment segment : manifest.segmentsFrom(log.startOffset())) {
                if (segment.baseOffset() > offset) {
                    notes.add(id + " lacks the offsets " + offset + " to " + (segment.baseOffset() - 1)
                            + ", which were deleted before they could be copied");
                }
                offset = segment.endOffset();
                start(threads, slots, id, segment.address(), () -> readSegment(segment));
            }
        }
        if (offset != log.endOffset()) {
            throw new StoreFailure(
                    StoreFailure.Kind.DAMAGED_OBJECT,
                    "the manifest ends at offset " + offset + ", and the partition's copy at " + log.endOffset());
        }
    }

    private void readSegment(RemoteSegment segment) {
        records.add(SegmentCheck.read(stores.of(segment.location().url()), segment));
        segments.increment();
        sizeBytes.add(segment.objectBytes());
    }

    /// Waits until `limit` allows another read.
    private void start(
            ExecutorService threads, Semaphore limit, TopicPartition id, ObjectAddress object, Runnable read) {
        if (unreadable.get() >= MAX_UNREADABLE) return;
        limit.acquireUninterruptibly();
        threads.execute(() -> {
            try {
                read.run();
            } catch (RuntimeException failure) {
                report(id, object, failure);
            } finally {
                limit.release();
            }
        });
    }

    private void report(TopicPartition id, ObjectAddress object, RuntimeException failure) {
        BackupVerification.Kind kind = BackupVerification.Kind.UNREADABLE;
        if (failure instanceof StoreFailure known) {
            if (known.kind() == StoreFailure.Kind.NO_SUCH_OBJECT) kind = BackupVerification.Kind.MISSING;
            if (known.kind() == StoreFailure.Kind.DAMAGED_OBJECT) kind = BackupVerification.Kind.DAMAGED;
        }
        if (kind == BackupVerification.Kind.UNREADABLE) unreadable.incrementAndGet();
        String url = object.url().isEmpty() ? stores.of("").url() : object.url();
        String reason = requireNonNullElse(failure.getMessage(), failure.toString());
        problems.add(
                new BackupVerification.Problem(kind, id.topic(), id.partition(), url + "/" + object.key(), reason));
    }
}
