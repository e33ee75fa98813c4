package io.chronik.tiers.upkeep;

import io.chronik.base.Cap;
import io.chronik.log.read.LogView;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.Content;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.store.Manifests;
import io.chronik.tiers.store.Stores;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;

/// One committed copy, and the means to work on it.
///
/// @param local the leader's log, of which `log` is a copy
/// @param disk runs work that reads `local`
/// @param keys makes the key of a new object, from its offset and kind
/// @param writer writes to the cluster's own store, within the node's limits
public record UpkeepContext(
        TopicIdPartition id,
        RemoteLog log,
        LogView local,
        Stores stores,
        Manifests manifests,
        Executor disk,
        int blockBytes,
        BiFunction<Long, ObjectKey.Kind, ObjectKey> keys,
        BiFunction<String, Content, CompletableFuture<Void>> writer) {
    private static final Cap MAX_WRITES = Cap.of("tiers.upkeep-writes", 64, 1);

    String ownUrl() {
        return stores.of("").url();
    }

    boolean isOwn(String url) {
        return url.isEmpty() || url.equals(ownUrl());
    }

    StoredSegment stored(RemoteSegment segment) {
        return new StoredSegment(stores.of(segment.location().url()), segment);
    }

    /// Bounds the memory of a download.
    int windowBytes() {
        return 4 * blockBytes;
    }

    /// As many of `segments` as may be written before the partition's uploads get their turn.
    static List<RemoteSegment> oneTurn(List<RemoteSegment> segments) {
        int count = 0;
        for (long bytes = 0; count < MAX_WRITES.limit(segments.size()) && bytes < RemoteSegment.MAX_BYTES; count++)
            bytes += segments.get(count).dataBytes();
        return segments.subList(0, count);
    }

    /// One after the other, and none after a failure.
    <T> CompletableFuture<Void> forEach(List<T> items, Function<T, CompletableFuture<Void>> work) {
        CompletableFuture<Void> done = CompletableFuture.allOf();
        for (T item : items) done = done.thenComposeAsync(_ -> work.apply(item), disk);
        return done;
    }

    /// Whether the failure says that an object is missing or damaged.
    public static boolean isDamage(Throwable failure) {
        return StoreFailure.is(failure, StoreFailure.Kind.NO_SUCH_OBJECT, StoreFailure.Kind.DAMAGED_OBJECT);
    }
}
