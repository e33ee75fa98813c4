package io.chronik.search.index;

import io.chronik.api.history.LogPosition;
import io.chronik.search.index.TopicIndexer.Progress;
import io.chronik.search.mapping.IndexView;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.message.IndexStatus;
import io.chronik.search.protocol.IndexSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

    private enum Freshness {
        CURRENT,
        /// The results are at most [SearchWaits#MAX_AGE_MS] old.
        RECENT,
        BEHIND
    }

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

    /// Every reader that is acquired later has at least these records.
    private volatile List<LogPosition> visibleEnds = List.of();

    /// The omissions at the end of the last round that a search waited for. A later round can end them before it
    /// refreshes.
    private volatile List<String> servedOmissions = List.of();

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
    IndexView view(IndexAssignment assignment) {
        try {
            Freshness freshness = awaitIndexer();
            Open current = open;
            if (current == null) throw unavailable(progress.problem().orElse("It is being opened."));
            if (freshness == Freshness.BEHIND && clock.getAsLong() - refreshedMs >= BEHIND_REFRESH_MS)
                refresh(current.store());
            boolean wasReady = isReady;
            current.store().directory().verifyAnew();
            List<LogPosition> ends = visibleEnds;
            Optional<IndexView> previous =
                    wasReady ? Optional.empty() : current.store().previous().view(assignment, ends);
            if (previous.isPresent()) return previous.get();
            List<String> served = servedOmissions;
            // The reader comes first, so that the mapping has all of its fields.
            DirectoryReader reader = current.store().acquire();
            DocumentWriter documents = current.documents();
            return new LuceneView(
                    documents.schemas().namedFields(),
                    reader,
                    current.store().directory(),
                    documents.mapping(),
                    current.store().analyzer(),
                    documents.vectors(),
                    assignment.embeddings(),
                    wasReady,
                    omissions(freshness, wasReady, served),
                    ends,
                    documents.schemas()::readings,
                    unmatched(),
                    () -> clock.getAsLong() - documents.transactionMs());
        } catch (IOException | AlreadyClosedException e) {
            throw unavailable("It has been closed: " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw unavailable("The search was cancelled.");
        }
    }

    private List<String> omissions(Freshness freshness, boolean wasReady, List<String> served) {
        Progress known = progress;
        List<String> omissions = new ArrayList<>(freshness == Freshness.BEHIND ? known.omissions() : served);
        if (freshness == Freshness.RECENT)
            omissions.add("Records of the last " + SearchWaits.MAX_AGE_MS
                    + " ms may be missing, because records and searches arrive all the time.");
        // That an index is being built is reported by itself.
        if (freshness == Freshness.BEHIND && wasReady)
            omissions.add(
                    "The index is behind the log" + (known.lagOffsets() > 0 ? " (lag: " + known.lagOffsets() + ")" : "")
                            + ", so it may lack new records and have deleted ones.");
        known.problem().ifPresent(problem -> omissions.add("The index is not advancing. " + problem));
        if (omissions.isEmpty()) omissions.addAll(known.omissions());
        return omissions;
    }

    IndexStatus status(int node) {
        IndexStatus.State state = isReady ? IndexStatus.State.READY : IndexStatus.State.BUILDING;
        Progress known = progress;
        return new IndexStatus(
                spec.topic(),
                node,
                state,
                documents(),
                ClosedIndexFiles.sizeBytes(path),
                known.lagOffsets(),
                known.defects().undecodableRecords(),
                known.defects().skippedFields(),
                known.defects().rejectedVectors(),
                known.problem(),
                unmatched());
    }

    /// A setting cannot match before there are records, nor be known not to before all are indexed.
    private List<String> unmatched() {
        Open current = open;
        if (current == null || !isReady || current.documents().unmatched().isEmpty()) return List.of();
        return documents() > 0 ? current.documents().unmatched() : List.of();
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
        visibleEnds = List.of();
        locked(this::signalAll);
    }

    /// Call it after a refresh.
    void onVisible(List<LogPosition> ends) {
        visibleEnds = ends;
    }

    /// Call it after the refresh for which searches wait.
    void onVisible(List<LogPosition> ends, List<String> omissions) {
        visibleEnds = ends;
        servedOmissions = omissions;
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

    private Freshness awaitIndexer() throws InterruptedException {
        lock.lock();
        try {
            awaitOpen();
            boolean wasOpen = open != null;
            long sinceMs = clock.getAsLong();
            long ticket = waits.request(sinceMs);
            boolean isPostponed = waits.isPostponed(ticket);
            forWorker.signal();
            while (open != null && !waits.isServed(ticket)) {
                long leftMs = waits.deadlineMs(sinceMs) - clock.getAsLong();
                if (leftMs <= 0) break;
                var _ = forSearches.await(leftMs, TimeUnit.MILLISECONDS);
            }
            waits.onWaited(sinceMs, clock.getAsLong());
            // The index may have been closed meanwhile, to be rebuilt.
            if (wasOpen) awaitOpen();
            if (!waits.isServed(ticket)) return Freshness.BEHIND;
            return isPostponed ? Freshness.RECENT : Freshness.CURRENT;
        } finally {
            lock.unlock();
        }
    }

    private void awaitOpen() throws InterruptedException {
        long leftNs = TimeUnit.MILLISECONDS.toNanos(OPEN_WAIT_MS);
        while (leftNs > 0 && open == null && !isStopped && progress.problem().isEmpty())
            leftNs = forSearches.awaitNanos(leftNs);
    }

    private long documents() {
        Open current = open;
        try {
            return current == null ? 0 : current.store().documents();
        } catch (IOException | AlreadyClosedException _) {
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
