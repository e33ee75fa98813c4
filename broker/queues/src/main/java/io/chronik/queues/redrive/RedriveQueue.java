package io.chronik.queues.redrive;

import io.chronik.api.request.ErrorMapping;
import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.queues.deadletter.Outbox;
import io.chronik.queues.partition.Acknowledgement;
import io.chronik.queues.partition.QueueSettings;
import io.chronik.queues.redrive.LedgerRequest.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// Drives the [RedriveWindow] of one share partition for one leader epoch. It has one exchange with the ledger in
/// flight, and merges what happens meanwhile into the next. Runs on the share partition's lane.
final class RedriveQueue implements Redriven {
    /// Finds letters whose [wake-up][#wake] was lost.
    static final long POLL_MS = 15_000;

    /// How long an acknowledgement waits for a ledger that fails.
    private static final long PATIENCE_MS = 8_000;

    private static final long FIRST_RETRY_MS = 50;
    private static final long MAX_RETRY_MS = 1_000;
    private static final long NEVER = Long.MAX_VALUE;

    /// @param onAvailable tells the share partition's waiting fetches
    /// @param onClosed is called once
    record Owner(
            String groupId,
            TopicIdPartition source,
            int leaderEpoch,
            LongPredicate isKeyInFlight,
            Runnable onAvailable,
            Consumer<RedriveQueue> onClosed) {}

    private final RedriveContext node;
    private final Owner owner;
    private final Lane lane;
    private final RedriveWindow window;
    private final ContentReader reader;

    /// By the start of a dead-letter partition.
    private final Map<LetterId, Outbox> outboxes = new TreeMap<>();

    /// The acknowledgements that wait for the next exchange, and for the one in flight.
    private final List<Consumer<Errors>> unsent = new ArrayList<>();

    private final List<Consumer<Errors>> sent = new ArrayList<>();

    /// False until the ledger has responded, if there is one.
    private boolean isKnown;

    /// The metadata from before the window's letters were taken.
    private ClusterImage takenIn;

    private long unfinishedCount;

    /// How often new letters were announced, and how many of those announcements the last response covers.
    private long wakeCount;

    private long coveredWakeCount;
    private boolean mayHaveNew;
    private boolean isExchanging;
    private boolean isClosed;
    private long failingSinceMs = NEVER;
    private Lane.@Nullable Timer poll;
    private Lane.@Nullable Timer timer;
    private long timerAtMs = NEVER;

    RedriveQueue(RedriveContext node, Owner owner, QueueSettings settings, Lane lane) {
        this.node = node;
        this.owner = owner;
        this.lane = lane;
        this.takenIn = node.images().get();
        this.isKnown = !node.ledger().exists();
        this.window = new RedriveWindow(settings, owner.isKeyInFlight());
        this.reader = new ContentReader(node, owner.groupId(), owner.source(), lane, window, this::onChange);
    }

    /// Asks the ledger for letters now, and from time to time.
    void start() {
        if (isClosed) return;
        if (node.ledger().exists()) lane.execute(this::takeNew);
        poll = lane.after(POLL_MS, this::start);
    }

    /// The ledger has new letters. Any thread.
    void wake() {
        lane.execute(() -> {
            wakeCount++;
            takeNew();
        });
    }

    private void takeNew() {
        mayHaveNew = true;
        proceed();
    }

    @Override
    public void configure(QueueSettings settings) {
        window.configure(settings);
        if (!settings.deadLetters()) closeOutboxes();
        if (window.size() > 0) lane.execute(this::onChange);
    }

    @Override
    public boolean isReady() {
        if (isClosed || window.size() == 0) return false;
        if (forgetReplaced()) lane.execute(this::proceed);
        if (window.deliverable(lane.nowMs()).stream().anyMatch(record -> record.content != null)) return true;
        reader.readNext();
        return false;
    }

    @Override
    public @Nullable Delivery acquire(String memberId, int maxRecords, int maxBytes, boolean atLeastOne) {
        if (!isReady()) return null;
        var acquired = window.acquire(memberId, maxRecords, maxBytes, atLeastOne, lane.nowMs());
        if (acquired.isEmpty()) return null;
        lane.execute(this::onChange); // Other fetches may be waiting.
        return DeliveryBatches.take(acquired.values());
    }

    @Override
    public Set<Long> keyHashes() {
        return window.keyHashes();
    }

    @Override
    public boolean hasUnknownKeys() {
        if (!window.ordersKeys() || isClosed) return false;
        boolean lacksLetters = !isKnown || coveredWakeCount < wakeCount || unfinishedCount > window.size();
        return (lacksLetters && node.ledger().exists()) || window.hasUnreadKeys();
    }

    @Override
    public boolean isStalled() {
        return hasUnknownKeys() && window.isPostponed(lane.nowMs());
    }

    @Override
    public boolean isActive() {
        return window.size() > 0 || !isKnown;
    }

    @Override
    public boolean isAtRest() {
        return isClosed || window.isAtRest();
    }

    @Override
    public List<Acknowledgement> acknowledge(String memberId, List<Acknowledgement> batches, Consumer<Errors> done) {
        Optional<List<Acknowledgement>> others = window.acknowledge(memberId, batches, lane.nowMs());
        if (others.isEmpty()) lane.execute(() -> done.accept(Errors.INVALID_RECORD_STATE));
        else if (others.get().equals(batches)) lane.execute(() -> done.accept(Errors.NONE));
        else if (isClosed) lane.execute(() -> done.accept(Errors.NOT_LEADER_OR_FOLLOWER));
        else unsent.add(done);
        lane.execute(this::onChange);
        return others.orElse(List.of());
    }

    @Override
    public void release(String memberId, boolean usesAttempt) {
        if (window.size() == 0) return;
        window.release(memberId, usesAttempt, lane.nowMs());
        lane.execute(this::onChange);
    }

    @Override
    public long waiting() {
        return unfinishedCount;
    }

    @Override
    public void close() {
        if (isClosed) return;
        isClosed = true;
        if (poll != null) poll.cancel();
        if (timer != null) timer.cancel();
        closeOutboxes();
        respond(sent, Errors.NOT_LEADER_OR_FOLLOWER);
        respond(unsent, Errors.NOT_LEADER_OR_FOLLOWER);
        owner.onClosed().accept(this);
    }

    private void closeOutboxes() {
        outboxes.values().forEach(Outbox::close);
        outboxes.clear();
    }

    private void onChange() {
        proceed();
        if (isClosed) return;
        // A key that has become free lets the share partition's own records go on.
        if (window.ordersKeys() || !window.deliverable(lane.nowMs()).isEmpty())
            owner.onAvailable().run();
    }

    private void proceed() {
        if (isClosed) return;
        forgetReplaced();
        window.advance(lane.nowMs());
        window.startCopying().forEach(this::copy);
        if (!isExchanging) exchange();
        long deadlineMs = window.nextDeadlineMs(lane.nowMs());
        if (deadlineMs >= timerAtMs) return;
        if (timer != null) timer.cancel();
        timerAtMs = deadlineMs;
        timer = lane.after(Math.max(0, deadlineMs - lane.nowMs()), () -> {
            timerAtMs = NEVER;
            onChange();
        });
    }

    /// After an unclean election, a letter's offset may have another letter. The ledger knows which are left.
    @SuppressWarnings("ReferenceEquality") // An image shares what has not changed.
    private boolean forgetReplaced() {
        ClusterImage before = takenIn;
        ClusterImage now = node.images().get();
        if (!isExchanging) takenIn = now;
        Predicate<LetterId> isReplaced =
                letter -> LetterLogs.uncleanEpoch(now, letter) != LetterLogs.uncleanEpoch(before, letter);
        if (now.recovery().losses() == before.recovery().losses() || !window.forget(isReplaced)) return false;
        for (LetterId start : outboxes.keySet().stream().filter(isReplaced).toList())
            Objects.requireNonNull(outboxes.remove(start)).close();
        mayHaveNew = true;
        return true;
    }

    private void copy(RedrivenRecord failed) {
        LetterId letter = failed.letter;
        Outbox.Listener listener = (first, last) -> {
            window.onCopied(letter.at(first), letter.at(last));
            lane.execute(this::onChange);
        };
        Optional<TopicIdPartition> storedIn = node.partitionOf(letter);
        if (storedIn.isEmpty()) {
            node.report().onLost(owner.groupId(), owner.source(), 1);
            window.onLost(failed);
            return;
        }
        outboxes.computeIfAbsent(
                        letter.at(0),
                        _ -> node.deadLetters()
                                .openForRedriven(owner.groupId(), owner.source(), storedIn.get(), lane, listener))
                .add(failed.failure());
    }

    private void exchange() {
        List<Entry> changes = window.changes();
        // Refills ride on writes, so that a ledger that has nothing more to give is not asked in a loop.
        boolean refills =
                unfinishedCount > window.size() && (window.size() == 0 || (!changes.isEmpty() && isWorthRefilling()));
        boolean takes = mayHaveNew || refills;
        sent.addAll(unsent);
        unsent.clear();
        if (changes.isEmpty() && !takes) {
            respond(sent, Errors.NONE);
            return;
        }
        isExchanging = true;
        long covered = takes ? wakeCount : coveredWakeCount;
        mayHaveNew = false;
        TopicIdPartition source = owner.source();
        QueueId id = new QueueId(owner.groupId(), source.topicId(), source.partition());
        var _ = node.ledger()
                .send(new LedgerRequest.Exchange(id, owner.leaderEpoch(), changes, takes ? window.capacity() : 0))
                .whenComplete((response, failure) -> lane.execute(() -> {
                    if (isClosed) return;
                    if (failure == null) coveredWakeCount = covered;
                    // If the ledger has been deleted, the records in the window must still be able to end.
                    if (window.size() > 0 && !node.ledger().exists())
                        onExchanged(changes, new LedgerResponse.Exchanged(List.of(), 0));
                    else if (failure != null) onFailed(ErrorMapping.of(failure));
                    else if (response instanceof LedgerResponse.Exchanged exchanged) onExchanged(changes, exchanged);
                    else close();
                }));
    }

    /// Half of the window is free, or all the rest fits.
    private boolean isWorthRefilling() {
        long openCount = window.openCount();
        return openCount <= window.capacity() / 2 || unfinishedCount - window.size() <= window.capacity() - openCount;
    }

    private void onExchanged(List<Entry> changes, LedgerResponse.Exchanged response) {
        isKnown = true;
        isExchanging = false;
        failingSinceMs = NEVER;
        unfinishedCount = response.unfinishedCount();
        window.onExchanged(changes, response.taken());
        respond(sent, Errors.NONE);
        onChange();
    }

    /// The changes stay in the window, and go with the next exchange.
    private void onFailed(Errors error) {
        failingSinceMs = Math.min(failingSinceMs, lane.nowMs());
        long failingMs = lane.nowMs() - failingSinceMs;
        if (failingMs >= PATIENCE_MS) {
            node.report().onFailure(owner.groupId(), owner.source(), "cannot reach the redrive topic; retrying", error);
            respond(sent, Errors.COORDINATOR_NOT_AVAILABLE);
        }
        lane.after(Math.clamp(failingMs / 4, FIRST_RETRY_MS, MAX_RETRY_MS), () -> {
            isExchanging = false;
            mayHaveNew = node.ledger().exists() || failingMs < PATIENCE_MS;
            proceed();
        });
    }

    private void respond(List<Consumer<Errors>> waiting, Errors error) {
        for (Consumer<Errors> done : waiting) lane.execute(() -> done.accept(error));
        waiting.clear();
    }
}
