package io.chronik.sql.copies.bucket;

import static java.util.Objects.requireNonNull;

import io.chronik.base.Cap;
import io.chronik.objectstore.ClaimedStore;
import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.protocol.Failure;
import io.chronik.sql.copies.plan.CopyFile;
import io.chronik.sql.copies.plan.LeaderLog;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/// One topic's copies in the object store. One thread changes them; [#known] is thread-safe. Methods block, and throw a
/// `Failure` if the store fails.
public final class TopicObjects {
    /// A listing is repeated after these times, which double. An earlier leader's last request can arrive late.
    private static final long FIRST_LISTING_AGE_MS = 1_000;

    private static final long MAX_LISTING_AGE_MS = 1_800_000;
    private static final Cap CONCURRENT_DELETIONS = Cap.of("sql.parquet.deletions", 16, 1);

    private final ClaimedStore claimed;
    private final BucketLayout layout;
    private final Map<Integer, Listed> listings = new ConcurrentHashMap<>();
    private List<String> strays = List.of();
    private int sweptEpoch = -1;

    private record Listed(List<CopyFile> objects, int leaderEpoch, long atMs, long maxAgeMs) {}

    private record FileContent(Path path, long sizeBytes, int crc32c) implements Content {
        @Override
        public InputStream open() throws IOException {
            return Files.newInputStream(path);
        }
    }

    public TopicObjects(ClaimedStore claimed, BucketLayout layout) {
        this.claimed = claimed;
        this.layout = layout;
    }

    /// The objects of a partition that this node leads, as far as it knows them without a request.
    public List<CopyFile> known(LeaderLog log) {
        Listed listed = listings.get(log.partition());
        return listed != null && listed.leaderEpoch() == log.leaderEpoch() ? listed.objects() : List.of();
    }

    /// The objects of a partition that this node leads, by start offset. Deletes those of an earlier topic or format.
    public List<CopyFile> list(LeaderLog log, long nowMs) {
        int partition = log.partition();
        Listed last = listings.get(partition);
        long maxAgeMs = FIRST_LISTING_AGE_MS;
        if (last != null && last.leaderEpoch() == log.leaderEpoch()) {
            if (nowMs - last.atMs() < last.maxAgeMs()) return last.objects();
            maxAgeMs = Math.min(2 * last.maxAgeMs(), MAX_LISTING_AGE_MS);
        }
        List<CopyFile> objects = new ArrayList<>();
        List<String> foreign = new ArrayList<>();
        for (String key : keys(layout.prefix(partition))) {
            Optional<CopyFile> object = layout.parse(partition, key);
            if (object.isPresent()) objects.add(object.get());
            else if (BucketLayout.isCopy(key)) foreign.add(key);
        }
        // This node has been replaced without knowing, and would take the new leader's objects for truncated ones.
        if (objects.stream().anyMatch(object -> object.origin().leaderEpoch() > log.leaderEpoch()))
            throw new Failure(layout.prefix(partition) + " has an object of a later leader epoch than "
                    + log.leaderEpoch() + "; if this node is the partition's leader, delete the objects there");
        deleteKeys(foreign);
        listings.put(partition, new Listed(List.copyOf(objects), log.leaderEpoch(), nowMs, maxAgeMs));
        return objects;
    }

    public void delete(int partition, List<CopyFile> objects) {
        change(partition, known -> {
            deleteKeys(objects.stream().map(each -> layout.key(partition, each)).toList());
            known.removeAll(objects);
        });
    }

    public void put(int partition, CopyFile file, Path path) {
        change(partition, known -> {
            await(store().put(layout.key(partition, file), new FileContent(path, file.sizeBytes(), file.crc32c())));
            known.add(file);
            known.sort(Comparator.comparingLong(CopyFile::start));
        });
    }

    /// Deletes the copies of partitions that a restore has lost. The leader of partition 0 lists them once, and
    /// deletes them in its next call, whose count is then newer than the listing.
    public void deleteBeyond(int partitionCount, int leaderEpoch) {
        boolean isListed = sweptEpoch == leaderEpoch;
        List<String> beyond = (isListed ? strays : keys(layout.prefix()))
                .stream().filter(key -> layout.isBeyond(key, partitionCount)).toList();
        if (isListed) deleteKeys(beyond);
        strays = isListed ? List.of() : beyond;
        sweptEpoch = leaderEpoch;
    }

    /// Deletes the objects of all partitions.
    public void deleteAll() {
        listings.clear();
        deleteKeys(keys(layout.prefix()).stream().filter(layout::isOfTopic).toList());
    }

    private void change(int partition, Consumer<List<CopyFile>> request) {
        Listed listed = requireNonNull(listings.get(partition));
        List<CopyFile> objects = new ArrayList<>(listed.objects());
        try {
            request.accept(objects);
        } catch (Failure e) {
            // The request may have taken effect, or still do so.
            listings.remove(partition);
            throw e;
        }
        listings.put(
                partition, new Listed(List.copyOf(objects), listed.leaderEpoch(), listed.atMs(), listed.maxAgeMs()));
    }

    private List<String> keys(String prefix) {
        return await(store().listAll(prefix)).stream()
                .map(ObjectStore.Entry::key)
                .toList();
    }

    private void deleteKeys(List<String> keys) {
        for (List<String> some : CONCURRENT_DELETIONS.split(keys))
            await(CompletableFuture.allOf(some.stream().map(store()::delete).toArray(CompletableFuture<?>[]::new)));
    }

    private ObjectStore store() {
        return claimed.writable()
                .orElseThrow(
                        () -> new Failure("the object store does not respond, or does not belong to this cluster"));
    }

    private static <T> T await(CompletableFuture<T> request) {
        try {
            return request.get();
        } catch (ExecutionException e) {
            throw new Failure(StoreFailure.in(e).map(StoreFailure::getMessage).orElse(e.toString()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Failure("the node is shutting down", e);
        }
    }
}
