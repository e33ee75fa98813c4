package io.chronik.sql.time;

import static java.util.Objects.requireNonNull;

import io.chronik.api.records.LocalReplicas;
import io.chronik.base.Cap;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.TimeSpan;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.TimeOrder;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The [zones][TimeOrder.Zone] of the local records that a leader has not appended itself, such as those from before a
/// restart.
/// When a query first needs them, one thread reads those records, and later queries can skip them. Thread-safe.
final class OlderZones {
    private static final Logger LOG = LoggerFactory.getLogger(OlderZones.class);
    private static final Cap READ_BYTES = Cap.of("sql.zones.read.bytes", 1 << 20, 1);

    private final LocalReplicas replicas;
    private final FeatureGuard guard;
    private final Map<TopicIdPartition, Learned> learned = new ConcurrentHashMap<>();
    private final Set<TopicIdPartition> queued = ConcurrentHashMap.newKeySet();
    private final Executor reader = new ThreadPoolExecutor(
            0,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("chronik-sql-times").factory());

    /// The order of committed records below `endOffset`, which can change only with the leader epoch.
    private record Learned(int leaderEpoch, long endOffset, TimeOrder order) {}

    OlderZones(LocalReplicas replicas, FeatureGuard guard) {
        this.replicas = replicas;
        this.guard = guard;
    }

    /// The zones that are known now, including the log's own. Starts to learn those that are missing from `offset` on.
    List<TimeOrder.Zone> all(TopicIdPartition id, PartitionView view, long offset) {
        Learned older = of(id, view);
        if (Math.max(offset, older.endOffset()) < unknownEnd(view) && queued.add(id))
            reader.execute(() -> guard.run(() -> learn(id)));
        return Stream.concat(
                        older.order().zones().stream(),
                        view.log().timeOrder().zones().stream().filter(zone -> zone.start() >= older.endOffset()))
                .toList();
    }

    private Learned of(TopicIdPartition id, PartitionView view) {
        Learned known = learned.get(id);
        boolean isValid = known != null && known.leaderEpoch() == view.leaderEpoch();
        long start = view.log().startOffset();
        return isValid && requireNonNull(known).endOffset() >= start
                ? known
                : new Learned(view.leaderEpoch(), start, TimeOrder.UNKNOWN);
    }

    /// The offset from which the log's own zones have no gap, at most the high watermark.
    private static long unknownEnd(PartitionView view) {
        long end = view.log().endOffset();
        for (TimeOrder.Zone zone : view.log().timeOrder().zones().reversed()) {
            if (zone.end() == end) end = zone.start();
        }
        return Math.min(end, view.highWatermark());
    }

    private void learn(TopicIdPartition id) {
        try {
            if (queued.size() == 1)
                learned.keySet().removeIf(other -> led(other).isEmpty());
            for (Optional<PartitionView> view; (view = led(id)).isPresent(); ) {
                long startNs = System.nanoTime();
                Learned before = of(id, view.get());
                if (before.endOffset() >= unknownEnd(view.get())) return;
                learned.put(id, readMore(before, view.get()));
                // Takes at most half of a core, and of the disk's time.
                LockSupport.parkNanos(System.nanoTime() - startNs);
            }
        } catch (IOException | RuntimeException e) {
            LOG.atWarn()
                    .addKeyValue("partition", id)
                    .addKeyValue("reason", e)
                    .log("cannot read the timestamps of older records");
        } finally {
            queued.remove(id);
        }
    }

    private Optional<PartitionView> led(TopicIdPartition id) {
        return replicas.readOnly(id).map(ReadOnlyReplica::view).filter(PartitionView::leading);
    }

    private static Learned readMore(Learned before, PartitionView view) throws IOException {
        long limit = unknownEnd(view);
        ByteBuffer batches;
        try (LogSlice slice = view.log().read(before.endOffset(), limit, READ_BYTES.value(), true)) {
            batches = slice.copy();
        }
        TimeOrder order = before.order();
        long end = batches.hasRemaining() ? before.endOffset() : limit;
        for (int at = batches.position(); at < batches.limit(); at += (int) BatchHeader.sizeBytes(batches, at)) {
            if (!BatchHeader.hasValidCrc(batches, at))
                throw new IOException("the batch at offset " + end + " is corrupt");
            var zone = new TimeOrder.Zone(
                    end,
                    BatchHeader.lastOffset(batches, at) + 1,
                    BatchHeader.sizeBytes(batches, at),
                    TimeSpan.of(batches, at));
            order = order.with(zone, view.log().startOffset());
            end = zone.end();
        }
        if (end < limit) READ_BYTES.noteReached();
        return new Learned(before.leaderEpoch(), end, order);
    }
}
