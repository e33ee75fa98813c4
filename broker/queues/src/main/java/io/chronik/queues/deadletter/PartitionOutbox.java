package io.chronik.queues.deadletter;

import io.chronik.base.Cap;
import io.chronik.base.Lane;
import io.chronik.queues.deadletter.DeadOffsets.Cause;
import io.chronik.queues.deadletter.DeadOffsets.Dead;
import io.chronik.queues.partition.DeadLetterRange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads failed records and writes their dead letters, one batch at a time. Runs on its share partition's lane, and
/// holds only offsets between attempts.
///
/// When the topic rejects a batch because of a record, the batch is halved until that record is alone. The record is
/// then set aside and tried again from time to time, so that it does not hold up the others. A batch for which
/// the disk has no room is halved too, because each dead letter that fits lets retention delete more.
final class PartitionOutbox implements Outbox {
    static final Cap MAX_BATCH_RECORDS = Cap.of("queues.dead-letter-batch", 500, 1);
    private static final int READ_BYTES = 512 << 10;
    private static final long FIRST_RETRY_MS = 50;
    private static final long RETRY_MS = 1_000;

    /// Added to the pause between two passes over the records that are set aside, for each of them.
    private static final long RETRY_PER_RECORD_MS = 10;

    /// A passing obstacle is a stall once it has lasted this long.
    private static final long PATIENCE_MS = 3_000;

    private static final long NEVER = Long.MAX_VALUE;

    /// @param selection null if it was dropped
    private record Read(@Nullable Selection selection, long sizeBytes) {}

    private final DeadLetters node;
    private final Letters letters;
    private final Lane lane;
    private final Listener listener;
    private final DeadOffsets waiting = new DeadOffsets();
    private final DeadOffsets setAside = new DeadOffsets();

    private int batchRecords = MAX_BATCH_RECORDS.value();

    /// Whether an attempt is running, or the pause after a failed one.
    private boolean isBusy;

    private Runnable endTurn = () -> {};
    private int weight;

    /// The size of the records that the last attempt has read and dropped, because its turn was too small for them.
    private long droppedBytes;

    private boolean isClosed;
    private long failingSinceMs = NEVER;
    private @Nullable String topicStall;
    private @Nullable Obstacle recordStall;

    /// The next offset to try in the current pass over [#setAside], or NEVER between passes.
    private long passOffset = NEVER;

    private boolean isPassScheduled;
    private boolean triedSetAsideLast;

    PartitionOutbox(DeadLetters node, Letters letters, Lane lane, Listener listener) {
        this.node = node;
        this.letters = letters;
        this.lane = lane;
        this.listener = listener;
    }

    @Override
    public void add(DeadLetterRange range) {
        waiting.add(range.firstOffset(), range.lastOffset(), new Cause(range.deliveryCount(), range.cause()));
        int length = (int) Math.min(range.lastOffset() - range.firstOffset() + 1, setAside.count());
        for (Dead aside : setAside.from(range.firstOffset(), length)) waiting.remove(aside.offset(), aside.offset());
        next();
    }

    @Override
    public Optional<String> stall() {
        return Optional.ofNullable(topicStall)
                .or(() -> Optional.ofNullable(recordStall).map(Obstacle::reason));
    }

    @Override
    public boolean waitsForStore() {
        return recordStall != null && recordStall.scope() == Obstacle.Scope.STORE;
    }

    @Override
    public void close() {
        isClosed = true;
        node.report().onIdle(this);
    }

    private void next() {
        if (isClosed) return;
        if (setAside.count() == 0) recordStall = null;
        publish();
        if (isBusy) return;
        if (setAside.from(passOffset, 1).isEmpty()) schedulePass();
        if (waiting.count() == 0 && passOffset == NEVER) return;
        isBusy = true;
        weight = node.weightOf(letters.storedIn().topic(), droppedBytes);
        node.whenThereIsRoom(weight, lane, this::attempt);
    }

    private void publish() {
        long count = waiting.count() + setAside.count();
        if (count == 0) node.report().onIdle(this);
        else node.report().onBacklog(this, letters, count);
    }

    private void schedulePass() {
        passOffset = NEVER;
        if (isPassScheduled || setAside.count() == 0) return;
        isPassScheduled = true;
        lane.after(RETRY_MS + RETRY_PER_RECORD_MS * setAside.count(), () -> {
            isPassScheduled = false;
            passOffset = 0;
            next();
        });
    }

    /// Holds a turn until [#finish].
    private void attempt(Runnable onEnded) {
        endTurn = onEnded;
        List<Dead> dead = pick();
        if (isClosed || dead.isEmpty()) {
            finish(0);
            return;
        }
        switch (node.destinations().of(letters.groupId(), letters.source())) {
            case Destination.Unusable(String reason) -> onFailed(dead, new Obstacle(Obstacle.Scope.TOPIC, reason));
            case Destination.ToCreate(String topic, Map<String, String> configs) ->
                await(
                        node.client().createDeadLetterTopic(topic, configs),
                        dead,
                        failure -> Obstacle.ofCreation(topic, failure),
                        _ -> finish(FIRST_RETRY_MS));
            case Destination.Ready to -> read(dead, to);
        }
    }

    /// New records and those that are set aside take turns.
    private List<Dead> pick() {
        List<Dead> again = setAside.from(passOffset, 1);
        triedSetAsideLast = !again.isEmpty() && (waiting.count() == 0 || !triedSetAsideLast);
        return triedSetAsideLast ? again : waiting.from(0, batchRecords);
    }

    private void read(List<Dead> dead, Destination.Ready to) {
        if (!letters.needsRead(to)) {
            write(dead, Selection.deletedBefore(Long.MAX_VALUE), to);
            return;
        }
        List<Long> offsets = dead.stream().map(Dead::offset).toList();
        int heldWeight = weight;
        await(
                node.client().read(letters.storedIn(), offsets, READ_BYTES).thenApply(read -> within(heldWeight, read)),
                dead.subList(0, 1),
                failure -> Obstacle.ofRead(letters.storedIn(), offsets.getFirst(), failure),
                read -> {
                    droppedBytes = read.selection == null ? read.sizeBytes : 0;
                    if (read.selection == null) finish(0);
                    else write(dead, read.selection, to);
                });
    }

    /// Runs on the thread that has decompressed `read`, so that records beyond the turn never wait for the lane.
    private Read within(int heldWeight, Selection read) {
        boolean fits = node.weightOf(letters.storedIn().topic(), read.sizeBytes()) <= heldWeight;
        return new Read(fits ? read : null, read.sizeBytes());
    }

    private void write(List<Dead> dead, Selection read, Destination.Ready to) {
        Letters.Batch batch = letters.batch(dead, read, to, node.clock().nowMs());
        List<Dead> covered = batch.covered();
        long firstOffset = covered.getFirst().offset();
        int sizeBytes = batch.records().sizeInBytes();
        if (sizeBytes > to.maxBatchBytes()) onFailed(covered, Obstacle.tooLarge(to, firstOffset, sizeBytes));
        else if (to.isCompacted() && batch.lacksKey()) onFailed(covered, Obstacle.lacksKey(to, firstOffset));
        else if (batch.letterCount() == 0) onWritten(batch);
        else {
            node.report().onDestination(letters, to);
            await(
                    node.client().produce(to.partition(), batch.records()),
                    covered,
                    failure -> Obstacle.ofWrite(to.partition(), firstOffset, failure),
                    _ -> onWritten(batch));
        }
    }

    private <T> void await(
            CompletionStage<T> step, List<Dead> dead, Function<Throwable, Obstacle> obstacle, Consumer<T> then) {
        var _ = step.whenComplete((result, failure) -> lane.execute(() -> {
            if (isClosed) finish(0);
            else if (failure != null) onFailed(dead, obstacle.apply(failure));
            else then.accept(result);
        }));
    }

    private void onWritten(Letters.Batch batch) {
        node.report().onWritten(letters, batch.letterCount(), batch.withoutOriginal());
        if (!MAX_BATCH_RECORDS.isReachedBy(batch.letterCount()))
            batchRecords = Math.min(MAX_BATCH_RECORDS.value(), 2 * batchRecords);
        onTopicUsable();
        List<Dead> done = batch.covered();
        int from = 0;
        for (int i = 0; i < done.size(); i++) {
            long lastOffset = done.get(i).offset();
            if (i + 1 < done.size() && done.get(i + 1).offset() == lastOffset + 1) continue;
            long firstOffset = done.get(from).offset();
            waiting.remove(firstOffset, lastOffset);
            setAside.remove(firstOffset, lastOffset);
            if (!isClosed) listener.onCopied(firstOffset, lastOffset);
            from = i + 1;
        }
        finish(0);
    }

    private void onFailed(List<Dead> dead, Obstacle obstacle) {
        boolean hasLasted = failingSinceMs <= lane.nowMs() - PATIENCE_MS;
        boolean isStore = obstacle.scope() == Obstacle.Scope.STORE;
        if (obstacle.scope() == Obstacle.Scope.RECORD || (isStore && (hasLasted || setAside.count() > 0))) {
            onTopicUsable();
            batchRecords = Math.max(1, dead.size() / 2);
            if (dead.size() == 1) putAside(dead.getFirst(), obstacle);
            finish(0);
            return;
        }
        if (obstacle.scope() == Obstacle.Scope.DISK) batchRecords = Math.max(1, dead.size() / 2);
        failingSinceMs = Math.min(failingSinceMs, lane.nowMs());
        long failingMs = lane.nowMs() - failingSinceMs;
        if (hasLasted || !(isStore || obstacle.scope() == Obstacle.Scope.PASSING)) topicStall = obstacle.reason();
        finish(Math.clamp(failingMs / 4, FIRST_RETRY_MS, RETRY_MS));
    }

    private void putAside(Dead dead, Obstacle obstacle) {
        waiting.remove(dead.offset(), dead.offset());
        setAside.add(dead.offset(), dead.offset(), dead.cause());
        if (triedSetAsideLast) passOffset = dead.offset() + 1;
        if (dead.offset() == setAside.firstOffset()) recordStall = obstacle;
    }

    private void onTopicUsable() {
        failingSinceMs = NEVER;
        topicStall = null;
    }

    /// Ends an attempt, and starts the next after `pauseMs`.
    private void finish(long pauseMs) {
        endTurn.run();
        Runnable resume = () -> {
            isBusy = false;
            next();
        };
        if (pauseMs == 0) resume.run();
        else if (!isClosed) {
            publish();
            lane.after(pauseMs, resume);
        }
    }
}
