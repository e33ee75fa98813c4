package io.chronik.search.index;

import io.chronik.search.embedding.EmbeddingClient;
import io.chronik.search.index.TopicIndexer.Progress;
import io.chronik.search.mapping.IndexView;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.message.IndexStatus;
import io.chronik.search.protocol.IndexSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.store.AlreadyClosedException;
import org.jspecify.annotations.Nullable;

/// Where the searches of one topic meet its [IndexWorker]. Thread-safe.
final class TopicIndex {
    private static final long OPEN_WAIT_MS = 2_000;
    private static final long BEHIND_REFRESH_MS = 500;

    private record Open(IndexStore store, DocumentWriter documents) {}

    private final IndexSpec spec;
    private final Path path;
    private final LongSupplier clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition forSearches = lock.newCondition();
    private final Condition forWorker = lock.newCondition();
    private final SearchWaits waits = new SearchWaits();
    private volatile @Nullable Open open;
    private volatile Progress progress = Progress.NONE;
    private volatile boolean isReady;
    private volatile boolean isStopped;
    private volatile long refreshedMs;

    TopicIndex(IndexSpec spec, Path path, LongSupplier clock) {
        this.spec = spec;
        this.path = path;
        this.clock = clock;
    }

    IndexSpec spec() {
        return spec;
    }

    Path path() {
        return path;
    }

    /// @throws SearchRefused if the index is not open
    IndexView view(Optional<EmbeddingClient> embeddings) {
        try {
            boolean isFresh = awaitIndexer();
            Open current = open;
            if (current == null) throw unavailable(progress.problem().orElse("It is being opened."));
            if (!isFresh && clock.getAsLong() - refreshedMs >= BEHIND_REFRESH_MS) refresh(current.store());
            boolean wasReady = isReady;
            // The reader comes first, so that the mapping has all of its fields.
            DirectoryReader reader = current.store().acquire();
            DocumentWriter documents = current.documents();
            return new LuceneView(
                    spec,
                    reader,
                    current.store().directory(),
                    documents.mapping(),
                    current.store().analyzer(),
                    documents.vectors(),
                    embeddings,
                    wasReady);
        } catch (IOException | AlreadyClosedException e) {
            throw unavailable("It has been closed: " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw unavailable("The search was cancelled.");
        }
    }

    IndexStatus status(int node) {
        IndexStatus.State state = isReady ? IndexStatus.State.READY : IndexStatus.State.BUILDING;
        Progress known = progress;
        return new IndexStatus(
                spec.topic(),
                node,
                state,
                documents(),
                IndexFiles.sizeBytes(path),
                known.lagOffsets(),
                known.defects().undecodableRecords(),
                known.defects().skippedFields(),
                known.defects().rejectedVectors(),
                known.problem());
    }

    void stop() {
        isStopped = true;
        locked(this::signalAll);
    }

    boolean isStopped() {
        return isStopped;
    }

    void onOpened(IndexStore store, DocumentWriter documents) {
        refreshedMs = clock.getAsLong();
        open = new Open(store, documents);
        locked(this::signalAll);
    }

    void onClosed() {
        open = null;
        isReady = false;
        locked(this::signalAll);
    }

    void report(Progress latest) {
        progress = latest;
    }

    boolean isReady() {
        return isReady;
    }

    void onReady() {
        isReady = true;
    }

    void refresh(IndexStore store) throws IOException {
        refreshedMs = clock.getAsLong();
        store.refresh();
        refreshedMs = clock.getAsLong();
    }

    long refreshedMs() {
        return refreshedMs;
    }

    /// Returns whether the round must end with a refresh.
    boolean startRound() {
        lock.lock();
        try {
            return waits.startRound(clock.getAsLong());
        } finally {
            lock.unlock();
        }
    }

    void endRound(boolean hasRead) {
        locked(() -> {
            waits.endRound(hasRead, clock.getAsLong());
            forSearches.signalAll();
        });
    }

    /// The worker's sleep, which ends early when the index is stopped.
    void pause(long ms, boolean endsForSearch) throws InterruptedException {
        lock.lock();
        try {
            long leftNs = TimeUnit.MILLISECONDS.toNanos(ms);
            while (leftNs > 0 && !isStopped && !(endsForSearch && waits.isAwaited()))
                leftNs = forWorker.awaitNanos(leftNs);
        } finally {
            lock.unlock();
        }
    }

    /// Returns false if the indexer is behind.
    private boolean awaitIndexer() throws InterruptedException {
        lock.lock();
        try {
            long leftNs = TimeUnit.MILLISECONDS.toNanos(OPEN_WAIT_MS);
            while (leftNs > 0
                    && open == null
                    && !isStopped
                    && progress.problem().isEmpty()) leftNs = forSearches.awaitNanos(leftNs);
            long sinceMs = clock.getAsLong();
            long ticket = waits.request(sinceMs);
            forWorker.signal();
            while (open != null && !waits.isServed(ticket)) {
                long leftMs = waits.deadlineMs(sinceMs) - clock.getAsLong();
                if (leftMs <= 0) break;
                var _ = forSearches.await(leftMs, TimeUnit.MILLISECONDS);
            }
            waits.onWaited(sinceMs, clock.getAsLong());
            return waits.isServed(ticket);
        } finally {
            lock.unlock();
        }
    }

    private long documents() {
        Open current = open;
        try {
            return current == null ? 0 : current.store().documents();
        } catch (AlreadyClosedException _) {
            return 0;
        }
    }

    private SearchRefused unavailable(String why) {
        return SearchRefused.unavailable(spec.topic(), why);
    }

    private void signalAll() {
        forSearches.signalAll();
        forWorker.signalAll();
    }

    private void locked(Runnable action) {
        lock.lock();
        try {
            action.run();
        } finally {
            lock.unlock();
        }
    }
}
