package io.chronik.queues.runtime;

import io.chronik.api.request.ErrorMapping;
import io.chronik.base.Cap;
import io.chronik.base.MemoryPool;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.NotLoaded;
import io.chronik.log.read.OffsetOutOfRange;
import io.chronik.log.segment.LogDamaged;
import io.chronik.net.response.ErrorResponses;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;

/// The parts of the log that a share partition has read last. It reads on the lane if the bytes are in memory or in
/// the page cache, and otherwise on a disk reader. It runs on the share partition's lane.
final class Excerpts {
    /// The newest records, and a few places at which records are delivered again.
    private static final Cap KEPT = Cap.of("queues.excerpts", 4, 1);

    /// An older slice may have left the page cache, and may keep a deleted file open.
    private static final long FRESH_MS = 1_000;

    private static final long RETRY_MS = 1_000;

    /// A fetch ends at the first record that needs the disk. With small reads, records that are due or released here
    /// and there would be delivered one per request.
    private static final int MIN_DISK_READ_BYTES = 256 * 1024;

    private record Kept(LogExcerpt excerpt, long readMs, boolean fromDisk) {}

    private record Failure(long offset, ApiError error, long failedMs) {}

    private final Leadership leadership;
    private final Runnable onRead;
    /// The one that was used last comes last.
    private final List<Kept> kept = new ArrayList<>();

    private boolean readsFromDisk;
    private long countedBytes;
    /// Rises with [#clear], so that a read from before it is dropped.
    private int generation;
    private @Nullable Failure failure;

    private final Downloads downloads = new Downloads();

    /// `onRead` runs in an event of its own when a read from the disk or a download has ended.
    Excerpts(Leadership leadership, Runnable onRead) {
        this.leadership = leadership;
        this.onRead = onRead;
    }

    /// An excerpt that covers the request's offset, or null if it is being read or [cannot be][#errorAt]. It stays open
    /// until the next [#trim].
    ///
    /// @param wantedOffsets a kept excerpt with fewer offsets is replaced, if the log has more and that is cheap
    @Nullable
    LogExcerpt at(LogExcerpt.Request request, long wantedOffsets) {
        LogExcerpt known = find(request);
        if (known != null) {
            long wantedEnd = Math.min(request.endOffset(), request.offset() + wantedOffsets);
            if (known.read().endOffset() >= wantedEnd || known.read().readOffset() == request.offset()) return known;
        }
        if (errorAt(request.offset()) != null || downloads.isRunning(request.offset())) return known;
        // Asking the page cache takes system calls, which every waiting fetch would repeat during a read.
        if (readsFromDisk && !request.log().isInMemory(request.offset())) return known;
        if (request.needsDisk()) {
            if (known == null) readFromDisk(request.ofAtLeast(MIN_DISK_READ_BYTES));
            return known;
        }
        try {
            return keep(LogExcerpt.read(request), false);
        } catch (LogDamaged | LogFailure | OffsetOutOfRange | NotLoaded thrown) {
            onFailed(request, thrown);
            return known;
        }
    }

    /// Why a read at `offset` has just failed, if it has.
    @Nullable
    ApiError errorAt(long offset) {
        if (failure == null || failure.offset != offset) return null;
        return nowMs() - failure.failedMs < RETRY_MS ? failure.error : null;
    }

    /// Why a read that is still needed has failed.
    Optional<String> failure(long startOffset) {
        long overdueOffset = downloads.overdueOffset(nowMs());
        if (overdueOffset >= startOffset)
            return Optional.of("The object store does not deliver offset " + overdueOffset + "; see `chronik health`");
        if (failure == null || failure.offset < startOffset) return Optional.empty();
        return Optional.of("The log cannot be read at offset " + failure.offset + ": " + failure.error.message());
    }

    boolean failsBetween(long startOffset, long endOffset) {
        return downloads.overdueOffset(nowMs()) >= startOffset
                || (failure != null && failure.offset >= startOffset && failure.offset < endOffset);
    }

    /// Closes the excerpts that are old or too many. They only save work, so they leave half of the memory to what
    /// cannot be dropped.
    void trim() {
        MemoryPool memory = leadership.context().memory();
        int maxKept = memory.fits(memory.limit().bytes() / 2) ? KEPT.limit(kept.size()) : 0;
        long nowMs = nowMs();
        for (int i = kept.size() - 1; i >= 0; i--)
            if (nowMs - kept.get(i).readMs > FRESH_MS) kept.remove(i).excerpt.close();
        while (kept.size() > maxKept) kept.remove(indexToDrop()).excerpt.close();
        count();
    }

    private void count() {
        long bytes = heapBytes();
        leadership.context().reads().add(bytes - countedBytes);
        countedBytes = bytes;
    }

    /// The least recently used excerpt, except that those from the disk cost more to read again, and so go last.
    private int indexToDrop() {
        for (int i = 0; i < kept.size() - 1; i++) if (!kept.get(i).fromDisk) return i;
        return 0;
    }

    void clear() {
        generation++;
        kept.forEach(each -> each.excerpt.close());
        kept.clear();
        count();
    }

    long heapBytes() {
        long bytes = 0;
        for (Kept each : kept) bytes += each.excerpt.heapBytes();
        return bytes;
    }

    private @Nullable LogExcerpt find(LogExcerpt.Request request) {
        for (int i = kept.size() - 1; i >= 0; i--) {
            LogExcerpt excerpt = kept.get(i).excerpt;
            if (!excerpt.read().covers(request.offset())) continue;
            if (request.withRecords() && !excerpt.hasRecords()) continue;
            if (excerpt.hasLeftMemory(request.log(), request.offset())) continue;
            kept.add(kept.remove(i));
            return excerpt;
        }
        return null;
    }

    /// One read at a time. Whoever wanted another offset asks again after it.
    private void readFromDisk(LogExcerpt.Request request) {
        readsFromDisk = true;
        int askedIn = generation;
        leadership.context().diskReaders().execute(() -> {
            Runnable result = load(request, askedIn);
            leadership.lane().execute(() -> {
                readsFromDisk = false;
                result.run();
                onRead.run();
                if (leadership.context().reads().isFull(countedBytes)) clear();
            });
        });
    }

    /// Blocks. Returns what the lane must do with the result.
    private Runnable load(LogExcerpt.Request request, int askedIn) {
        try {
            LogExcerpt excerpt = LogExcerpt.read(request);
            return () -> {
                if (askedIn == generation) keep(excerpt, true);
                else excerpt.close();
            };
        } catch (RuntimeException thrown) {
            return () -> onFailed(request, thrown);
        }
    }

    private LogExcerpt keep(LogExcerpt excerpt, boolean fromDisk) {
        if (failure != null && excerpt.read().covers(failure.offset)) failure = null;
        downloads.onRead(excerpt.read().readOffset());
        kept.add(new Kept(excerpt, nowMs(), fromDisk));
        count();
        return excerpt;
    }

    /// Retention that overtakes a read is no error: the share partition moves on when it sees the new log start.
    private void onFailed(LogExcerpt.Request request, RuntimeException thrown) {
        if (thrown instanceof OffsetOutOfRange) return;
        if (thrown instanceof NotLoaded loading) {
            await(request.offset(), loading.ready());
            return;
        }
        fail(request.offset(), thrown);
    }

    private void fail(long offset, Throwable thrown) {
        failure = new Failure(offset, new ApiError(ErrorMapping.of(thrown), thrown.getMessage()), nowMs());
    }

    private void await(long offset, CompletableFuture<?> ready) {
        downloads.onStarted(offset, nowMs());
        var _ = ready.whenComplete((_, thrown) -> leadership.lane().execute(() -> {
            downloads.onEnded(offset, nowMs());
            if (thrown != null) fail(offset, ErrorResponses.causeOf(thrown));
            onRead.run();
        }));
    }

    private long nowMs() {
        return leadership.lane().nowMs();
    }
}
