package io.chronik.queues.redrive;

import static io.chronik.net.response.ErrorResponses.causeOf;

import io.chronik.api.request.ErrorMapping;
import io.chronik.base.Cap;
import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.TopicImage;
import io.chronik.queues.deadletter.DeadLetters;
import io.chronik.queues.deadletter.NotDownloaded;
import io.chronik.queues.partition.AcquiredRange;
import io.chronik.queues.partition.Acquisition;
import io.chronik.queues.partition.DeadLetterRange;
import io.chronik.queues.partition.RedrivenJobs;
import io.chronik.queues.partition.SharePartition;
import io.chronik.queues.partition.scan.LogRead;
import io.chronik.queues.partition.stored.LetterId;
import io.chronik.queues.partition.stored.StoredLetter;
import io.chronik.queues.redrive.ContentReader.Content;
import io.chronik.queues.redrive.LetterSearch.Unreadable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/// Does for the redriven jobs of one share partition what the log and the share coordinator do for its others: it
/// finds and reads them, and stores their progress. It runs on the share partition's lane, for one leader epoch, and
/// never calls back from within a call.
public final class RedriveQueue {
    /// Finds letters whose [wake-up][#wake] was lost.
    static final long POLL_MS = 15_000;

    private static final Cap PAGE = Cap.of("queues.letters-per-page", 1_000, 2);

    /// Before the upgrade is finalized, the ledger may give only its first letters. With more, order per key
    /// delivers nothing until then.
    private static final int MAX_UNPAGED = 10_000;

    /// How long a write waits for a ledger that fails.
    private static final long PATIENCE_MS = 8_000;

    /// After so long, other records are delivered instead.
    private static final long STALL_MS = 1_000;

    private static final long RETRY_MS = 100;
    private static final long DOWNLOAD_PATIENCE_MS = 3_000;
    private static final long PROBE_MS = 2_000;
    private static final long DAMAGE_PROBE_MS = 60_000;
    private static final long FRESH_MS = 2_000;

    /// A share partition in one leader epoch.
    ///
    /// @param onChange the share partition has changed, or may have jobs to deliver
    /// @param onFenced a later leader has taken letters
    public record Target(
            String groupId,
            TopicIdPartition source,
            int leaderEpoch,
            SharePartition partition,
            Lane lane,
            Runnable onChange,
            BooleanSupplier hasWaitingFetch,
            Runnable onFenced) {
        QueueId id() {
            return new QueueId(groupId, source.topicId(), source.partition());
        }
    }

    /// Thread-safe.
    public interface Factory {
        /// Call it on the target's lane.
        RedriveQueue open(Target target);
    }

    /// Whether a fetch would get redriven jobs.
    public enum Readiness {
        NONE,
        /// The letters are being looked for or read.
        SOON,
        NOW
    }

    /// @param records on the heap
    public record Delivery(MemoryRecords records, List<AcquiredRange> acquired) {}

    private final RedriveContext node;
    private final Target target;
    private final Lane lane;
    private final SharePartition partition;
    private final RedrivenJobs jobs;
    private final Consumer<RedriveQueue> onClosed;
    private final LetterSearch search = new LetterSearch();

    private final RepeatedLetters repeated;

    /// The result of the last read.
    private Map<LetterId, Content> contents = new HashMap<>();

    private long readMs;
    private long countedBytes;

    /// Rises when letters are forgotten, so that responses from before are dropped.
    private int generation;

    private ClusterImage image;
    private long unfinishedCount;
    /// Whether the ledger must be asked for its count, and whether it is being asked.
    private boolean needsCount;

    private boolean awaitsCount;
    private long downloadingSinceMs = Long.MAX_VALUE;
    /// When the ledger last changed a job of this share partition, if it knows.
    private long changedMs = Long.MAX_VALUE;

    private boolean isLedgerFailing;
    private boolean isTaking;
    private boolean isReading;
    private boolean isClosed;
    private @Nullable String failure;
    private Lane.Timer poll = () -> {};

    RedriveQueue(RedriveContext node, Target target, Consumer<RedriveQueue> onClosed) {
        this.node = node;
        this.target = target;
        this.lane = target.lane;
        this.partition = target.partition;
        this.jobs = partition.redriven();
        this.onClosed = onClosed;
        this.repeated = new RepeatedLetters(node, target, this::onChange);
        this.image = node.images().get();
    }

    /// Asks the ledger for letters now, and from time to time.
    void poll(boolean isFirst) {
        if (isClosed) return;
        if (node.ledger().exists()) searchFrom(LetterId.FIRST, isFirst);
        take();
        if (jobs.waitsForTime()) search.partitions().forEach(this::forgetIfDeleted);
        poll = lane.after(POLL_MS, () -> poll(false));
    }

    /// Nothing reads a job that waits for its time, so it would hold back its key although its letter is gone.
    private void forgetIfDeleted(LetterId start) {
        var _ = node.partitions()
                .apply(start)
                .map(node.deadLetters().client()::logStartOffset)
                .orElseGet(() -> CompletableFuture.completedFuture(Long.MAX_VALUE))
                .thenAccept(startOffset -> lane.execute(() -> {
                    if (isClosed || jobs.enteredFrom(start).stream().allMatch(letter -> letter.offset() >= startOffset))
                        return;
                    forget(start, false);
                    onChange();
                }));
    }

    /// The ledger has new letters, none of them before `from`. Any thread.
    void wake(LetterId from) {
        lane.execute(() -> {
            searchFrom(from, true);
            take();
        });
    }

    private void searchFrom(LetterId from, boolean isExpected) {
        search.searchFrom(from, isExpected);
        needsCount = true;
    }

    /// Every event begins with this. After an unclean election, a letter's offset may have another letter. A new
    /// ledger knows nothing of the deleted one, and can name a letter again that was finished there.
    @SuppressWarnings("ReferenceEquality") // An image shares what has not changed.
    public void catchUp() {
        ClusterImage before = image;
        image = node.images().get();
        if (image.recovery().losses() != before.recovery().losses()) {
            generation++;
            for (LetterId start : search.partitions())
                if (LetterLogs.uncleanEpoch(image, start) != LetterLogs.uncleanEpoch(before, start))
                    forget(start, true);
        }
        if (image != before && !ledgerId(image).equals(ledgerId(before)))
            for (LetterId start : search.partitions()) forget(start, false);
        if (search.skipReason().isPresent())
            jobs.passOver(letter -> search.skipping(letter).isPresent())
                    .ifPresent(letter -> forget(letter.at(0), false));
        if (!partition.settings().deadLetters()) repeated.close();
        if (image != before) repeated.followTopics();
        take();
    }

    private static Optional<Uuid> ledgerId(ClusterImage image) {
        return image.topic(InternalTopics.REDRIVE).map(TopicImage::id);
    }

    private void forget(LetterId start, boolean evenIfBusy) {
        generation++;
        dropReads();
        jobs.forget(start, evenIfBusy, nowMs());
        search.restart(start, jobs.enteredFrom(start));
        if (evenIfBusy) repeated.forget(start);
    }

    // ---- The ledger ----

    private void take() {
        if (jobs.takeOmitted()) {
            generation++;
            for (LetterId start : search.partitions()) search.restart(start, jobs.enteredFrom(start));
        }
        jobs.setHasAllLetters(search.isComplete());
        if (isTaking || isClosed) return;
        LetterId from = search.takeNext(jobs.isEmpty());
        if (from == null && !needsCount) return;
        isTaking = true;
        awaitsCount = needsCount;
        needsCount = false;
        int askedIn = generation;
        boolean isPaged = node.pagesLetters();
        // Without pages, a response repeats the letters that were found, and nothing counts the omitted ones.
        long foundCount = jobs.omitsAny() ? MAX_UNPAGED : jobs.count();
        int wanted = isPaged ? PAGE.value() : Math.clamp(foundCount + PAGE.value(), 0, MAX_UNPAGED);
        var _ = exchange(
                        List.of(),
                        from == null ? 0 : wanted,
                        Optional.ofNullable(from).filter(_ -> isPaged))
                .whenComplete((response, thrown) -> lane.execute(() -> {
                    isTaking = false;
                    awaitsCount = false;
                    if (from != null && thrown == null && askedIn == generation)
                        search.onTaken(from, response, jobs.count(), isPaged);
                    else if (from != null) search.searchFrom(from, false);
                    onChange();
                }));
    }

    /// Only order per key needs to know all letters before it delivers the first.
    private boolean wantsLetters() {
        return partition.settings().keyOrder() || jobs.parkedCount() < PAGE.value();
    }

    /// Completes when the ledger has stored `changes`.
    public CompletableFuture<?> store(List<StoredLetter> changes) {
        if (search.isPartial() && jobs.count() <= MAX_UNPAGED / 2) search.searchFrom(LetterId.FIRST, false);
        return exchange(changes, 0, Optional.empty());
    }

    private CompletableFuture<LedgerResponse.Exchanged> exchange(
            List<StoredLetter> changes, int wanted, Optional<LetterId> from) {
        CompletableFuture<LedgerResponse.Exchanged> result = new CompletableFuture<>();
        send(new LedgerRequest.Exchange(target.id(), target.leaderEpoch, changes, wanted, from), lane.nowMs(), result);
        return result;
    }

    /// If the ledger has been deleted, the jobs in the window must still be able to end.
    private void send(LedgerRequest request, long sinceMs, CompletableFuture<LedgerResponse.Exchanged> result) {
        CompletionStage<LedgerResponse> sent = node.ledger().exists()
                ? node.ledger().send(request)
                : CompletableFuture.completedFuture(new LedgerResponse.Exchanged(List.of(), 0));
        var _ = sent.whenComplete((response, thrown) -> lane.execute(() -> {
            long failingMs = lane.nowMs() - sinceMs;
            isLedgerFailing = thrown != null && (isLedgerFailing || failingMs >= STALL_MS);
            if (response instanceof LedgerResponse.Exchanged exchanged) {
                changedMs = exchanged.changedMs().orElse(Long.MAX_VALUE);
                unfinishedCount = exchanged.unfinishedCount();
                failure = null;
                result.complete(exchanged);
            } else if (thrown == null || isClosed) {
                if (!isClosed) target.onFenced.run();
                result.completeExceptionally(Errors.FENCED_LEADER_EPOCH.exception());
            } else if (failingMs < PATIENCE_MS) {
                lane.after(Math.max(RETRY_MS, failingMs / 4), () -> send(request, sinceMs, result));
            } else {
                onFailed("cannot reach the redrive topic", thrown);
                result.completeExceptionally(Errors.COORDINATOR_NOT_AVAILABLE.exception(failure));
            }
        }));
    }

    // ---- Delivery ----

    /// It starts to read the next jobs, so ask only for a fetch.
    public Readiness readiness() {
        // A job's acknowledgement would keep its worker waiting for the ledger.
        if (isClosed || isLedgerFailing || node.memory().hasTooMuchUnsent()) return Readiness.NONE;
        if (!jobs.isEmpty() || !search.unread.isEmpty()) {
            if (readAt(partition.nextReadOffset(Acquisition.ofRedriven("", 1), nowMs())) != null) return Readiness.NOW;
            List<LetterId> wanted = isReading ? List.of() : wanted();
            if (!wanted.isEmpty()) {
                isReading = true;
                whenThereIsRoom(wanted.getFirst(), this::read);
            }
        }
        return failure == null && (isReading || (isTaking && !search.isComplete())) ? Readiness.SOON : Readiness.NONE;
    }

    public boolean isReady() {
        return readiness() == Readiness.NOW;
    }

    /// Whether it has letters, or expects some.
    public boolean isActive() {
        return !jobs.isEmpty() || !search.isComplete();
    }

    private void whenThereIsRoom(LetterId letter, Consumer<Runnable> attempt) {
        String topic = node.partitions().apply(letter).orElse(target.source).topic();
        DeadLetters reads = node.deadLetters();
        int weight = Math.max(reads.weightOf(topic, 0), reads.weightOf(target.source.topic(), 0));
        reads.whenThereIsRoom(weight, lane, attempt);
    }

    /// The jobs must be the partition's only records in the response.
    ///
    /// @param atLeastOne whether the first may exceed `maxBytes`
    public @Nullable Delivery acquire(String memberId, int maxRecords, int maxBytes, boolean atLeastOne) {
        if (!isReady()) return null;
        Acquisition acquisition = Acquisition.ofRedriven(memberId, maxRecords);
        List<ByteBuffer> batches = new ArrayList<>();
        int sizeBytes = 0;
        int keptCount = contents.size();
        for (LogRead read; (read = readAt(partition.nextReadOffset(acquisition, nowMs()))) != null; ) {
            int nextBytes =
                    read.batches().isEmpty() ? 0 : read.batches().getFirst().sizeBytes();
            if (nextBytes > maxBytes - sizeBytes && !(atLeastOne && sizeBytes == 0)) break;
            if (read.batches().isEmpty()) node.report().onRedrivenLost(target.groupId, target.source);
            for (LogRead.Batch batch : partition.acquire(acquisition, read, nowMs())) {
                batches.add(batch.bytes().duplicate());
                sizeBytes += batch.sizeBytes();
            }
            jobs.letterAt(read.readOffset()).ifPresent(contents::remove);
        }
        keep(contents);
        if (contents.size() < keptCount) lane.execute(this::onChange); // Other fetches may be waiting.
        if (batches.isEmpty()) return null;
        ByteBuffer all = ByteBuffer.allocate(sizeBytes);
        batches.forEach(all::put);
        return new Delivery(MemoryRecords.readableRecords(all.flip()), acquisition.ranges());
    }

    /// The job at `position` as if it were read from the log, or null if it has not been read.
    private @Nullable LogRead readAt(long position) {
        Content content = jobs.letterAt(position).map(contents::get).orElse(null);
        if (content == null) return null;
        if (content.isLost() || content.offset() != position - RedrivenJobs.BASE)
            return new LogRead(position, position + 1, List.of());
        ByteBuffer bytes = content.batch();
        if (bytes == null) return null;
        return new LogRead(
                position,
                position + 1,
                List.of(new LogRead.Batch(position, position, 0, bytes.remaining(), true, bytes, 0)));
    }

    private List<LetterId> wanted() {
        List<LetterId> entered = jobs.wanted(PAGE.value()).stream()
                .flatMap(position -> jobs.letterAt(position).stream())
                .filter(letter -> search.skipping(letter).isEmpty())
                .toList();
        return entered.isEmpty() && wantsLetters() ? List.copyOf(search.unread.keySet()) : entered;
    }

    private void read(Runnable endTurn) {
        List<LetterId> wanted = isClosed ? List.of() : wanted();
        if (wanted.isEmpty()
                || (!target.hasWaitingFetch.getAsBoolean() && node.memory().isFull(countedBytes))) {
            isReading = false;
            endTurn.run();
            return;
        }
        int askedIn = generation;
        var _ = reader().read(wanted, !search.unread.containsKey(wanted.getFirst()))
                .whenComplete((read, thrown) -> lane.execute(() -> {
                    isReading = false;
                    if (!isClosed && askedIn == generation) {
                        if (thrown == null) onRead(read);
                        else onReadFailed(wanted.getFirst(), thrown);
                    }
                    onChange();
                    if (node.memory().isFull(countedBytes)) dropReads();
                    endTurn.run();
                }));
    }

    private void onRead(Map<LetterId, Content> read) {
        failure = null;
        downloadingSinceMs = Long.MAX_VALUE;
        readMs = lane.nowMs();
        keep(read);
        read.forEach((letter, content) -> {
            StoredLetter stored = search.unread.remove(letter);
            // A job that is lost ends like a record that compaction has removed. Any offset will do for that.
            if (stored != null)
                jobs.add(stored, content.isLost() ? letter.offset() : content.offset(), Math.min(changedMs, nowMs()));
        });
        boolean isFull = PAGE.isReachedBy(jobs.parkedCount()) && !partition.mayPark(jobs.parkedCount());
        if (isFull && partition.settings().keyOrder()) jobs.omitLaterHalf();
        take();
        for (LogRead next; (next = readAt(partition.nextRedrivenToInspect(nowMs()))) != null; ) {
            if (next.batches().isEmpty()) node.report().onRedrivenLost(target.groupId, target.source);
            partition.inspect(next, nowMs());
        }
    }

    /// A letter that cannot be read for long must not hold up other jobs.
    private void onReadFailed(LetterId letter, Throwable thrown) {
        onFailed("cannot read redriven records", thrown);
        if (causeOf(thrown) instanceof NotDownloaded) downloadingSinceMs = Math.min(downloadingSinceMs, lane.nowMs());
        Unreadable range = unreadable(letter, thrown);
        if (range == null) {
            isReading = true;
            later(RETRY_MS, () -> isReading = false);
            return;
        }
        search.skip(range);
        forget(letter.at(0), false);
        probe(letter, ErrorMapping.of(thrown), range);
    }

    /// Null if the letter is worth waiting for. With order per key, one in the object store always is.
    private @Nullable Unreadable unreadable(LetterId letter, Throwable thrown) {
        if (causeOf(thrown) instanceof NotDownloaded missing) {
            boolean hasLasted = lane.nowMs() - downloadingSinceMs >= DOWNLOAD_PATIENCE_MS
                    || search.skipReason().isPresent();
            if (partition.settings().keyOrder() || !hasLasted) return null;
            boolean isOriginal = missing.topic.equals(target.source.topic());
            return new Unreadable(
                    letter,
                    isOriginal ? jobs.endOfLettersBelow(letter, missing.localStartOffset) : missing.localStartOffset,
                    "redriven records cannot be read from the object store; check the store");
        }
        return switch (ErrorMapping.of(thrown)) {
            case UNKNOWN_TOPIC_ID ->
                new Unreadable(
                        letter.at(0),
                        Long.MAX_VALUE,
                        "the dead-letter topic of redriven records is in the trash; restore it, or purge it and lose them");
            case CORRUPT_MESSAGE, MESSAGE_TOO_LARGE ->
                new Unreadable(
                        letter,
                        letter.offset() + 1,
                        "redriven records are damaged or too large; delete their dead letters");
            default -> null;
        };
    }

    /// Reads `letter` from time to time, and skips `range` for as long as that fails with `error`.
    private void probe(LetterId letter, Errors error, Unreadable range) {
        Consumer<Runnable> attempt = endTurn -> {
            var _ = reader().read(List.of(letter), true)
                    .whenComplete((_, thrown) -> lane.execute(() -> {
                        endTurn.run();
                        if (thrown != null && ErrorMapping.of(thrown) == error) probe(letter, error, range);
                        else search.stopSkipping(range);
                        onChange();
                    }));
        };
        boolean isDamaged = error == Errors.CORRUPT_MESSAGE || error == Errors.MESSAGE_TOO_LARGE;
        if (!isClosed) lane.after(isDamaged ? DAMAGE_PROBE_MS : PROBE_MS, () -> whenThereIsRoom(letter, attempt));
    }

    private ContentReader reader() {
        return new ContentReader(node, target.groupId, target.source);
    }

    private void onFailed(String what, Throwable thrown) {
        Errors error = ErrorMapping.of(thrown);
        failure = "the leader " + what + ": "
                + (causeOf(thrown) instanceof ApiException known ? known.getMessage() : error.message());
        node.report().onRedriveFailed(target.groupId, target.source, what + "; retrying", error);
    }

    private void later(long delayMs, Runnable event) {
        lane.after(delayMs, () -> {
            event.run();
            onChange();
        });
    }

    private void keep(Map<LetterId, Content> kept) {
        contents = kept;
        long bytes = 0;
        for (Content content : kept.values()) bytes += content.sizeBytes();
        node.memory().add(bytes - countedBytes);
        countedBytes = bytes;
    }

    public void dropOldReads() {
        if (!contents.isEmpty() && lane.nowMs() - readMs > FRESH_MS) dropReads();
    }

    private void dropReads() {
        keep(new HashMap<>());
    }

    /// Writes new dead letters for jobs that have failed again.
    public void copy(DeadLetterRange failed) {
        repeated.copy(failed);
    }

    /// The letters that are not finished, apart from those that the share partition's status counts.
    public long waiting() {
        return Math.max(0, unfinishedCount - jobs.busyCount());
    }

    /// Whether [#waiting] may be about to change.
    public boolean isCounting() {
        return needsCount || awaitsCount;
    }

    /// Why new dead letters cannot be written.
    public Optional<String> stall() {
        return repeated.stall();
    }

    /// What redriven jobs wait for, other than consumers.
    public Optional<String> obstacle() {
        if (search.skipReason().isPresent()) return search.skipReason();
        if (isActive() && node.memory().hasTooMuchUnsent())
            return Optional.of("redriven records wait for memory, because consumers do not read their responses");
        if (jobs.isPostponed())
            return Optional.of(
                    "too many redriven records are not due yet, and those behind them wait; delete their dead letters, or switch delays off");
        if (search.isPartial() && (partition.settings().keyOrder() || jobs.parkedCount() == 0))
            return Optional.of("over 10,000 records are redriven, and wait until you finalize the upgrade");
        if (failure == null && jobs.omitsAny() && !search.isComplete())
            return Optional.of("too many records are redriven to sort them at once; wait, or raise the heap");
        return Optional.ofNullable(failure);
    }

    public void close() {
        if (isClosed) return;
        isClosed = true;
        poll.cancel();
        dropReads();
        repeated.close();
        onClosed.accept(this);
    }

    private void onChange() {
        if (!isClosed) target.onChange.run();
    }

    private long nowMs() {
        return node.deadLetters().clock().nowMs();
    }
}
