package io.chronik.tiers.read;

import static java.util.Objects.requireNonNull;

import io.chronik.base.ByteRateLimiter;
import io.chronik.base.Cap;
import io.chronik.base.Lane;
import io.chronik.log.read.NotLoaded;
import io.chronik.log.segment.LogDamaged;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.format.BlockIndex;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.store.Stores;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/// Downloads the blocks and indexes of segment objects, verifies them, and keeps them in memory. Thread-safe. The store
/// is called, and readers are woken, only outside its monitor.
///
/// What readers wait for is downloaded in the order in which it was first asked for. Read-ahead is never queued: it
/// starts if nobody waits for a turn, or is left out. A download is never cancelled.
final class BlockCache {
    /// Read-ahead over small segments ends after so many.
    private static final Cap MAX_SEGMENTS_AHEAD = Cap.of("tiers.segments-ahead", 32, 1);

    /// Read-ahead divides its window into so many requests, so that some are always in flight.
    private static final int REQUESTS_AHEAD = 4;

    private final Stores stores;
    private final ReadSettings settings;
    private final Lane timers;
    private final Executor starter;
    private final ReadProblems problems;
    private final BlockMemory memory;
    private final ByteRateLimiter rate;

    /// The least recently used first.
    private final Map<RemoteSegment, CachedSegment> segments = new LinkedHashMap<>(16, 0.75f, true);

    /// Bounded by the partitions of the fetches that were made within the idle time.
    private final Queue<Part> waitingIndexes = new ArrayDeque<>();

    private final Queue<Part> waitingBlocks = new ArrayDeque<>();

    /// What must happen once the monitor is released.
    private final Queue<Runnable> deferred = new ConcurrentLinkedQueue<>();

    private long indexBytes;
    private int requests;
    private boolean polling;
    private boolean sweeping;
    private long hits;
    private long misses;
    private long downloadedBytes;

    BlockCache(Stores stores, ReadSettings settings, Lane timers, Executor starter, ReadProblems problems) {
        this.stores = stores;
        this.settings = settings;
        this.timers = timers;
        this.starter = starter;
        this.problems = problems;
        this.memory = new BlockMemory(settings);
        this.rate = new ByteRateLimiter(settings.maxBytesPerSecond().getAsLong(), timers.nowMs());
    }

    /// Throws [NotLoaded] or [LogDamaged].
    BlockIndex index(TopicIdPartition partition, RemoteSegment segment) {
        return locked(() -> indexOf(entry(partition, segment)));
    }

    /// The first block of `segment` that ends above `offset`. The caller must [#unpin] it. Throws [NotLoaded] or
    /// [LogDamaged].
    Part pin(TopicIdPartition partition, RemoteSegment segment, long offset) {
        return locked(() -> {
            CachedSegment cached = entry(partition, segment);
            return pinLoaded(cached, indexOf(cached).blockAt(offset));
        });
    }

    private Part pinLoaded(CachedSegment cached, int number) {
        Part block = cached.parts.get(number);
        if (block == null || block.bytes == null) throw unavailable(cached, number);
        hits++;
        block.pins++;
        return block;
    }

    /// Like [#pin], but starts no download.
    synchronized @Nullable Part pinIfLoaded(RemoteSegment segment, long offset) {
        CachedSegment cached = segments.get(segment);
        Part block = cached == null || cached.index == null ? null : cached.parts.get(cached.index.blockAt(offset));
        if (block == null || block.bytes == null) return null;
        block.pins++;
        return block;
    }

    synchronized void pinAgain(Part block) {
        block.pins++;
    }

    synchronized void onRead(Part pinned, boolean toItsEnd) {
        memory.onRead(pinned, toItsEnd, timers.nowMs());
    }

    void unpin(Part block) {
        change(() -> {
            block.pins--;
            startWaiting();
        });
    }

    /// Turns a pin into a hold, which the caller must [#release].
    synchronized void hold(Part pinned) {
        pinned.pins--;
        pinned.holds++;
        pinned.usedMs = timers.nowMs();
        pinned.heldUntilMs = pinned.usedMs + settings.holdMs();
    }

    /// Turns a hold into a pin. If the block was evicted, the result is a new download of it. Throws [NotLoaded] or
    /// [LogDamaged], and the hold then stays.
    Part pinHeld(Part held) {
        return locked(() -> {
            Part block = held;
            if (held.bytes != null) {
                held.pins++;
            } else {
                CachedSegment cached = entry(held.owner.partition, held.owner.segment);
                if (cached.index == null) cached.index = held.owner.index;
                block = pinLoaded(cached, held.number);
                memory.onRead(block, false, timers.nowMs());
            }
            held.holds--;
            return block;
        });
    }

    void release(Part held) {
        change(() -> {
            held.holds--;
            startWaiting();
        });
    }

    /// Downloads up to `windowBytes` of `following` from `fromOffset` on, but no segment from `endOffset` on.
    void readAhead(
            TopicIdPartition partition,
            List<RemoteSegment> following,
            long fromOffset,
            long endOffset,
            long windowBytes) {
        change(() -> {
            long leftBytes = windowBytes;
            for (RemoteSegment segment : following.subList(0, MAX_SEGMENTS_AHEAD.limit(following.size()))) {
                if (leftBytes <= 0 || segment.baseOffset() >= endOffset || !mayReadAhead()) return;
                CachedSegment cached = entry(partition, segment);
                if (cached.index != null) {
                    leftBytes = readAhead(cached, cached.index.blockAt(fromOffset), leftBytes, windowBytes);
                    continue;
                }
                if (cached.parts.isEmpty()) start(List.of(cached.add(Part.INDEX)));
                if (segment.dataBytes() <= leftBytes) cached.wantedBytes = leftBytes;
                leftBytes -= segment.dataBytes();
            }
        });
    }

    synchronized RemoteReads.Stats stats() {
        long capacityBytes = settings.cacheBytes() + settings.indexCacheBytes();
        return new RemoteReads.Stats(
                memory.usedBytes() + indexBytes, capacityBytes, hits, misses, downloadedBytes, problems.count());
    }

    private CachedSegment entry(TopicIdPartition partition, RemoteSegment segment) {
        CachedSegment cached = segments.get(segment);
        if (cached == null) {
            cached = new CachedSegment(partition, segment);
            long nowMs = timers.nowMs();
            indexBytes += cached.heapBytes();
            // One read can need several indexes at once, so those that are in use may exceed the limit.
            evictIndexes(nowMs - settings.protectMs(), settings.indexCacheBytes());
            segments.put(segment, cached);
            sweepLater();
        }
        cached.usedMs = timers.nowMs();
        return cached;
    }

    private void evictIndexes(long unusedSinceMs, long keptBytes) {
        for (var each = segments.values().iterator(); each.hasNext() && indexBytes > keptBytes; ) {
            CachedSegment cached = each.next();
            if (!cached.parts.isEmpty() || cached.usedMs > unusedSinceMs) continue;
            each.remove();
            indexBytes -= cached.heapBytes();
        }
    }

    /// An idle node gives its memory back, and has no timer.
    private void sweepLater() {
        if (sweeping) return;
        sweeping = true;
        after(settings.idleMs(), () -> {
            sweeping = false;
            long unusedSinceMs = timers.nowMs() - settings.idleMs();
            memory.evictUnusedSince(unusedSinceMs);
            evictIndexes(unusedSinceMs, 0);
            if (!segments.isEmpty()) sweepLater();
        });
    }

    private BlockIndex indexOf(CachedSegment cached) {
        if (cached.index == null) throw unavailable(cached, Part.INDEX);
        return cached.index;
    }

    /// Queues the download if there is none, and returns what the reader must be told.
    private RuntimeException unavailable(CachedSegment cached, int number) {
        Part part = cached.parts.get(number);
        if (part == null) {
            part = cached.add(number);
            (number == Part.INDEX ? waitingIndexes : waitingBlocks).add(part);
            if (number != Part.INDEX) misses++;
        } else if (part.ahead) {
            memory.onReached(part);
            misses++;
        }
        part.usedMs = timers.nowMs();
        startWaiting();
        return part.damage == null ? new NotLoaded(part.ready) : new LogDamaged(part.damage);
    }

    private void startWaiting() {
        startWaiting(waitingIndexes, _ -> true);
        startWaiting(waitingBlocks, block -> memory.reserve(block, timers.nowMs()));
        if (polling || nobodyWaits()) return;
        polling = true;
        after(settings.pollMs(), () -> {
            polling = false;
            startWaiting();
        });
    }

    private void startWaiting(Queue<Part> waiting, Predicate<Part> getsRoom) {
        for (Part part; (part = waiting.peek()) != null; waiting.remove()) {
            if (timers.nowMs() - part.usedMs >= settings.idleMs()) forget(part);
            else if (mayStart(settings.maxRequests()) && getsRoom.test(part)) start(List.of(part));
            else return;
        }
    }

    private boolean nobodyWaits() {
        return waitingIndexes.isEmpty() && waitingBlocks.isEmpty();
    }

    private boolean mayStart(int maxRequests) {
        rate.setRate(settings.maxBytesPerSecond().getAsLong(), timers.nowMs());
        return requests < maxRequests && !rate.isUsedUp(timers.nowMs());
    }

    private boolean mayReadAhead() {
        return nobodyWaits() && mayStart(settings.maxRequests() - settings.maxRequests() / 4);
    }

    /// Requests the missing blocks from `number` on, and returns what is left of the window after the segment. It waits
    /// until a whole request fits into the window, because requests cost money.
    private long readAhead(CachedSegment cached, int number, long leftBytes, long windowBytes) {
        List<BlockIndex.Block> blocks = requireNonNull(cached.index).blocks();
        long requestBytes = Math.min(settings.requestBytes(), windowBytes / REQUESTS_AHEAD);
        while (number < blocks.size() && leftBytes > 0) {
            if (cached.parts.containsKey(number)) {
                leftBytes -= blocks.get(number++).sizeBytes();
                continue;
            }
            List<Part> run = new ArrayList<>();
            long runBytes = 0;
            do {
                run.add(new Part(cached, number));
                runBytes += blocks.get(number++).sizeBytes();
            } while (number < blocks.size()
                    && !cached.parts.containsKey(number)
                    && runBytes + blocks.get(number).sizeBytes() <= requestBytes);
            boolean fits = runBytes <= leftBytes || leftBytes == windowBytes;
            if (!fits || !mayReadAhead() || !memory.reserveAhead(run, timers.nowMs())) return 0;
            for (Part block : run) cached.parts.put(block.number, block);
            start(run);
            leftBytes -= runBytes;
        }
        return leftBytes;
    }

    /// `run` are consecutive parts of one object.
    private void start(List<Part> run) {
        int[] sizes = run.stream().mapToInt(Part::sizeBytes).toArray();
        requests++;
        for (int sizeBytes : sizes) rate.take(sizeBytes, timers.nowMs());
        deferred.add(() -> starter.execute(() -> download(run, sizes)));
    }

    private void download(List<Part> run, int[] sizes) {
        RemoteSegment segment = run.getFirst().owner.segment;
        String key = segment.key();
        CompletableFuture<Void> done;
        try {
            done = stores.of(segment.location().url())
                    .read(key, run.getFirst().position(), sizes, new Arrivals(key, run));
        } catch (RuntimeException noStore) {
            done = CompletableFuture.failedFuture(noStore);
        }
        var _ = done.whenComplete((_, failure) -> change(() -> {
            requests--;
            for (Part part : run) if (failure != null) onFailed(key, part, failure);
            startWaiting();
        }));
    }

    private final class Arrivals implements ObjectStore.PartSink {
        private final String key;
        private final List<Part> run;

        Arrivals(String key, List<Part> run) {
            this.key = key;
            this.run = run;
        }

        @Override
        public byte[] bufferFor(int sizeBytes) {
            if (run.getFirst().number == Part.INDEX || !BlockMemory.isFull(sizeBytes)) return new byte[sizeBytes];
            byte[] spare;
            synchronized (BlockCache.this) {
                spare = memory.takeSpare();
            }
            return spare != null ? spare : new byte[BlockIndex.BLOCK_BYTES];
        }

        @Override
        public void accept(int index, byte[] bytes) {
            onArrived(key, run.get(index), bytes);
        }
    }

    /// Runs on a thread of the store, which also computes the checksum.
    private void onArrived(String key, Part part, byte[] bytes) {
        try {
            BlockIndex index = part.number == Part.INDEX ? BlockIndex.decode(bytes, part.owner.segment) : null;
            if (index == null && !part.block().matches(ByteBuffer.wrap(bytes, 0, part.sizeBytes()))) {
                throw new StoreFailure(
                        StoreFailure.Kind.DAMAGED_OBJECT,
                        "the object " + key + " in "
                                + part.owner.segment.location().url()
                                + " is damaged: the checksum of the offsets "
                                + part.block().baseOffset() + " to "
                                + (part.block().endOffset() - 1) + " differs");
            }
            problems.onRead(key, part.number);
            change(() -> onLoaded(part, bytes, index));
        } catch (StoreFailure damaged) {
            change(() -> onFailed(key, part, damaged));
        }
    }

    private void onLoaded(Part part, byte[] bytes, @Nullable BlockIndex index) {
        if (part.settled) return;
        part.settled = true;
        downloadedBytes += part.sizeBytes();
        if (index == null) {
            part.bytes = bytes;
            memory.onLoaded(part, timers.nowMs());
            wake(part);
            return;
        }
        CachedSegment cached = part.owner;
        cached.index = index;
        cached.usedMs = timers.nowMs();
        forget(part);
        var _ = readAhead(cached, 0, cached.wantedBytes, cached.wantedBytes);
    }

    /// The part stays until it may be requested again. Readers go on waiting unless the damage is confirmed.
    private void onFailed(String key, Part part, Throwable failure) {
        if (part.settled) return;
        part.settled = true;
        if (part.number != Part.INDEX) memory.release(part);
        long endOffset = part.number == Part.INDEX
                ? part.owner.segment.endOffset()
                : part.block().endOffset();
        boolean isDamage = problems.isConfirmedDamage(key, part.number, failure);
        deferred.add(() -> problems.onFailed(part.owner.partition, key, part.number, endOffset, failure));
        after(settings.retryMs(), () -> forget(part));
        if (!isDamage) return;
        part.damage = ReadProblems.messageOf(failure);
        wake(part);
    }

    private void forget(Part part) {
        part.detach();
        wake(part);
    }

    private void wake(Part part) {
        deferred.add(() -> part.ready.complete(null));
    }

    private void after(long delayMs, Runnable event) {
        var _ = timers.after(delayMs, () -> change(event));
    }

    private void change(Runnable event) {
        var _ = locked(() -> {
            event.run();
            return this;
        });
    }

    private <T> T locked(Supplier<T> event) {
        try {
            synchronized (this) {
                return event.get();
            }
        } finally {
            for (Runnable next; (next = deferred.poll()) != null; ) next.run();
        }
    }
}
