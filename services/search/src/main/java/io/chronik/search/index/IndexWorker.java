package io.chronik.search.index;

import io.chronik.host.isolation.Causes;
import io.chronik.search.embedding.BatchEmbedder;
import io.chronik.search.embedding.EmbeddingClient;
import io.chronik.search.index.TopicIndexer.Progress;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.lucene.index.CorruptIndexException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The thread of one index: it decides when the [TopicIndexer] polls, reads, commits and refreshes. After a failure of
/// the disk or of Lucene, it opens the index again at its last commit.
final class IndexWorker implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(IndexWorker.class);

    private static final long BUSY_POLL_MS = 200;
    private static final long IDLE_POLL_MS = 1_000;
    private static final long BEHIND_POLL_MS = 500;
    private static final long BLOCKED_PAUSE_MS = 50;
    private static final long COMMIT_MS = 5_000;
    private static final long COUNT_REFRESH_MS = 1_000;

    /// Each search has the schemas checked, unless that would take more than about a fifth of the time.
    private static final long SCHEMA_CHECK_SHARE = 5;

    private static final long BUSY_SCHEMA_CHECK_MS = 1_000;
    private static final long IDLE_SCHEMA_CHECK_MS = 5_000;

    private final TopicIndex index;
    private final String model;
    private final Supplier<IndexAssignment> assignment;
    private final Throttle throttle;
    private final IndexRoom room;
    private final LongSupplier clock;
    private final Retry opening = new Retry(30_000, 0);
    private Optional<BatchEmbedder> embedder = Optional.empty();
    private Optional<String> problem = Optional.empty();
    private IndexSchemas.Stored inherited = IndexSchemas.Stored.NONE;
    private long unpaidBytes;
    private long resumeAtMs = Long.MIN_VALUE;
    private long resumeRate;
    private long committedMs;
    private long schemasCheckedMs;
    private long schemaPauseMs;

    IndexWorker(
            TopicIndex index,
            String model,
            Supplier<IndexAssignment> assignment,
            Throttle throttle,
            IndexRoom room,
            LongSupplier clock) {
        this.index = index;
        this.model = model;
        this.assignment = assignment;
        this.throttle = throttle;
        this.room = room;
        this.clock = clock;
    }

    @Override
    public void run() {
        try {
            while (!index.isStopped()) {
                try (IndexStore store = IndexStore.open(index.path(), index.spec(), model, room);
                        var scrub = new IndexScrub(store.directory(), clock.getAsLong())) {
                    follow(store, scrub);
                } catch (IOException | RuntimeException | Error e) {
                    if (Causes.isLinkage(e)) throw new IllegalStateException("indexing cannot run", e);
                    String what = e instanceof CorruptIndexException ? "is damaged" : "cannot be written";
                    opening.fail("The index " + what + ": " + e, clock.getAsLong());
                    report(new Progress(0, Defects.NONE, opening.problem(clock.getAsLong()), List.of()));
                    index.onClosed();
                    index.pause(opening.delayMs(), false);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            index.onClosed();
        }
    }

    /// Returns when the index is stopped, or must be rebuilt.
    private void follow(IndexStore store, IndexScrub scrub) throws IOException, InterruptedException {
        var documents = new DocumentWriter(store, inherited);
        var indexer = new TopicIndexer(store, documents);
        index.onOpened(store, documents);
        committedMs = clock.getAsLong();
        schemasCheckedMs = Long.MIN_VALUE / 2;
        store.eraseDeleted(committedMs);
        long pollMs = BUSY_POLL_MS;
        while (!index.isStopped()) {
            long startMs = clock.getAsLong();
            scrub.advance(startMs);
            boolean isSearched = index.startRound();
            checkSchemas(documents.schemas(), isSearched ? schemaPauseMs : IDLE_SCHEMA_CHECK_MS);
            if (isSearched) indexer.describeAnew();
            boolean hasRead = runRound(store, documents, indexer);
            if (index.isStopped()) break;
            if (documents.schemas().isOutdated()) {
                inherited = documents.schemas().forRebuild();
                index.onClosed();
                break;
            }
            boolean becomesReady = !index.isReady() && indexer.isHealthy();
            if (becomesReady) commit(store, indexer);
            if (isSearched || (store.hasHiddenDeletes() && clock.getAsLong() - index.refreshedMs() >= COUNT_REFRESH_MS))
                index.refresh(store);
            if (isSearched)
                index.onVisible(
                        indexer.ends(), indexer.progress(clock.getAsLong()).omissions());
            if (becomesReady) {
                index.onReady();
                store.previous().close();
            }
            index.endRound(hasRead);
            // What does not hold up a round: sweeps, and partitions that have failed.
            boolean hasMore = step(store, indexer);
            pollMs = hasRead || isSearched ? BUSY_POLL_MS : Math.min(IDLE_POLL_MS, pollMs * 2);
            if (!hasMore) index.pause(startMs + pollMs - clock.getAsLong(), true);
        }
        indexer.commit();
    }

    private void checkSchemas(IndexSchemas schemas, long intervalMs) {
        if (clock.getAsLong() - schemasCheckedMs < intervalMs && !schemas.needsCheck()) return;
        long startMs = clock.getAsLong();
        schemas.check(assignment.get().source().decoder());
        schemasCheckedMs = clock.getAsLong();
        schemaPauseMs = Math.min(BUSY_SCHEMA_CHECK_MS, (schemasCheckedMs - startMs) * SCHEMA_CHECK_SHARE);
    }

    /// Returns whether anything was read.
    private boolean runRound(IndexStore store, DocumentWriter documents, TopicIndexer indexer)
            throws IOException, InterruptedException {
        long polledMs = poll(store, documents, indexer);
        indexer.startRound();
        boolean hasRead = false;
        while (!indexer.hasFinishedRound()
                && !index.isStopped()
                && !documents.schemas().isOutdated()) {
            if (step(store, indexer)) hasRead = true;
            else index.pause(BLOCKED_PAUSE_MS, false);
            checkSchemas(documents.schemas(), IDLE_SCHEMA_CHECK_MS);
            if (clock.getAsLong() - polledMs >= BEHIND_POLL_MS) polledMs = poll(store, documents, indexer);
        }
        return hasRead;
    }

    private long poll(IndexStore store, DocumentWriter documents, TopicIndexer indexer) throws IOException {
        IndexAssignment current = assignment.get();
        store.limitMemory(current.bufferBytes(), current.mergeBytes(), documents.dimensions());
        indexer.poll(context(current));
        store.previous().review(current, room.mayGrow());
        report(indexer.progress(clock.getAsLong()));
        return clock.getAsLong();
    }

    /// Reads once, unless there is nothing to read or the throttle forbids it.
    private boolean step(IndexStore store, TopicIndexer indexer) throws IOException {
        IndexAssignment current = assignment.get();
        long rate = current.settings().maxBytesPerSecond();
        boolean isThrottled = rate == resumeRate && clock.getAsLong() < resumeAtMs;
        OptionalInt bytes = isThrottled ? OptionalInt.empty() : indexer.advance(context(current));
        if (bytes.isPresent()) report(indexer.progress(clock.getAsLong()));
        unpaidBytes += bytes.orElse(0);
        // A quiet topic seldom pays, so it seldom queues behind one that is being built.
        if (unpaidBytes >= Throttle.readBytes(rate) / 2) {
            resumeAtMs = throttle.pay(unpaidBytes, rate, clock.getAsLong());
            resumeRate = rate;
            unpaidBytes = 0;
        }
        if (clock.getAsLong() - committedMs >= COMMIT_MS) commit(store, indexer);
        return bytes.isPresent();
    }

    private void commit(IndexStore store, TopicIndexer indexer) throws IOException {
        // The refresh also releases the files of segments that have been merged.
        if (indexer.commit()) index.refresh(store);
        index.onVisible(indexer.ends());
        committedMs = clock.getAsLong();
        store.eraseDeleted(committedMs);
        opening.succeed();
    }

    private IndexingContext context(IndexAssignment current) {
        // The node may have changed its model, and be about to stop this worker.
        Optional<EmbeddingClient> client =
                current.embeddings().filter(found -> found.endpoint().model().equals(model));
        if (!embedder.map(BatchEmbedder::client).equals(client)) embedder = client.map(BatchEmbedder::new);
        int readBytes = Throttle.readBytes(current.settings().maxBytesPerSecond());
        // Embeddings are so slow that most of a large read would be read again.
        if (embedder.isPresent()) readBytes = Math.min(readBytes, 128 << 10);
        return new IndexingContext(
                current.source(),
                current.logs(),
                embedder,
                (int) Math.min(readBytes, current.bufferBytes() / 4),
                current.readMemory(),
                clock);
    }

    private void report(Progress progress) {
        index.report(progress);
        if (index.isStopped() || progress.problem().isPresent() == problem.isPresent()) return;
        problem = progress.problem();
        String topic = index.spec().topic();
        if (problem.isPresent()) LOG.warn("The search index of {} is not advancing. {}", topic, problem.get());
        else LOG.info("The search index of {} is advancing again", topic);
    }
}
