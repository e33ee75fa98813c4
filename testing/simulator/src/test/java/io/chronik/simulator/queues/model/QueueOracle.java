package io.chronik.simulator.queues.model;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.queues.partition.stored.StateWrite;
import io.chronik.queues.partition.stored.StoredState;
import io.chronik.queues.state.StateStore;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.Milestone;
import io.chronik.simulator.Replica;
import io.chronik.simulator.oracle.SimulationFailure;
import io.chronik.simulator.queues.model.Exchange.Ack;
import io.chronik.simulator.queues.model.ModelRecord.Promise;
import io.chronik.simulator.queues.model.ModelRecord.Release;
import io.chronik.simulator.queues.model.ModelRecord.Transaction;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Checks the queue of one share group, which consumes all data partitions.
///
/// - Q1: no record is lost. A leader stores a record as finished only if a consumer that held it has accepted it, its
///   dead letter is committed, it has failed in a group without a dead-letter topic, or it is aborted or deleted.
/// - Q2: after an accept is confirmed, neither that leader nor a later one delivers the record.
/// - Q3: a dead letter is a true copy of a record that has failed.
/// - Q4: with order per key, a record is delivered only when all earlier ones of its key are finished for good.
/// - Q5: no record is delivered before its due time or within its back-off.
/// - Q6: only committed records are delivered, as they were written, and with `read_committed` no aborted ones.
/// - Q7: every delivery counts, a confirmed release durably, and the count stays within the limit.
/// - Q8: only a delivery uses an attempt, and none does whose connection the node has closed.
/// - Q9: a leader gives a record to one consumer at a time, and a node that knows it is not the leader to none.
/// - Q10: the stored state is proportional to the window, and the state topic is pruned.
/// - Q11: after recovery, every record is finished.
/// - Q12: retention deletes no job that is not due, and a leader stores that a job waits behind its key, or
///   retention and compaction would not spare it.
///
/// They apply to each of a partition's [Generations] by itself. That class, [RedriveOracle], `SharedQuota`,
/// `ShareMembers` and `GroupReset` have the rest.
///
/// A promise binds the leader that has made it and all later ones. A replaced leader that has not heard of its
/// successor yet may still deliver what it has in memory.
public final class QueueOracle {
    /// Longer than a running process takes to act on an event.
    private static final int REACTION_MS = 30;

    private final Cluster cluster;
    private final RuleHistory rules;
    private final List<Generations> partitions = new ArrayList<>();
    private final Set<Situation> seen = EnumSet.noneOf(Situation.class);
    private final Verdicts verdicts;
    private final DeliveryChecks deliveries;
    private final WrittenTopics written;
    private final RedriveOracle redrives;
    private final long clockSkewMs;
    /// By tiered partition, the highest log start offset that a leader has had.
    private final long[] startOffsets;
    private long createdMs = Long.MAX_VALUE;
    private long observedCount;
    private int finishedCount;

    /// `clockSkewMs` is how far the wall clock of a node can be ahead of the simulation's.
    public QueueOracle(Cluster cluster, RuleHistory rules, long clockSkewMs) {
        this.startOffsets = new long[cluster.topics().dataCount()];
        this.clockSkewMs = clockSkewMs;
        this.cluster = cluster;
        this.rules = rules;
        for (int i = 0; i < cluster.topics().dataCount(); i++) {
            boolean startsAtLatest = rules.startsAtLatest() && !cluster.topics().isAdded(i);
            partitions.add(new Generations(new ModelPartition(i, rules, startsAtLatest)));
        }
        this.verdicts = new Verdicts(this::mayBeGone, seen);
        this.deliveries = new DeliveryChecks(seen, clockSkewMs);
        this.redrives = new RedriveOracle(cluster, partitions, rules.fromStart(), this::now, seen, clockSkewMs);
        this.written = new WrittenTopics(cluster, partitions, rules.fromStart(), verdicts, redrives, seen);
    }

    public RedriveOracle redrives() {
        return redrives;
    }

    /// A leader has declared `batch` committed, in any partition of the cluster.
    public void onCommitted(int partition, RecordBatch batch) {
        if (!cluster.topics().isData(partition)) written.onCommitted(partition, batch);
        else partitions.get(partition).all().forEach(each -> each.onCommitted(batch, verdicts.deadFetchCount()));
    }

    public boolean hasState(int partition) {
        return partitions.get(partition).hasState();
    }

    /// Before the request is sent, with the new start offset of each partition. Returns what to call when it is
    /// acknowledged.
    public Runnable onResetRequested(Map<Integer, Long> offsets) {
        List<Runnable> checks = new ArrayList<>();
        offsets.forEach((partition, offset) -> {
            checks.add(partitions.get(partition).onResetRequested(offset));
            checks.add(redrives.onResetRequested(partition));
            if (partitions.get(partition).latest().unfinished().stream().anyMatch(record -> record.offset < offset))
                checks.add(() -> seen.add(Situation.SKIPPED_BY_RESET));
        });
        return () -> checks.forEach(Runnable::run);
    }

    // ---- Requests and responses ----

    /// Before the node acts on the request.
    public Exchange onArrived(ObservedProcess node, long connectionId, Exchange.Request request) {
        List<Exchange.Arrival> states = new ArrayList<>();
        for (int i = 0; i < partitions.size(); i++) states.add(node.stateOf(i));
        Exchange exchange = new Exchange(node, request, now(), states);
        boolean mayHoldAnything = overtakeFetches(node, request.member());
        redrives.onArrived(exchange);
        for (Ack ack : request.acks()) {
            for (ModelRecord record : partitions.get(ack.partition()).at(ack.offset()))
                onArrived(ack, record, exchange, mayHoldAnything);
        }
        if (request.endsSession()) {
            node.endHolds(request.member(), exchange.arrived.timeMs());
            node.sessions.put(request.member(), connectionId);
        }
        if (exchange.fetches()) {
            node.waitingFetches.add(exchange);
            node.process.afterMs(rules.fromStart().least(GroupRules::lockMs) - 1, () -> {
                if (node.waitingFetches.contains(exchange)) verdicts.onOverdue(exchange);
            });
        }
        return exchange;
    }

    /// True if the member has a fetch without a response.
    private boolean overtakeFetches(ObservedProcess node, String member) {
        boolean any = false;
        for (Exchange fetch : node.waitingFetches) {
            if (!fetch.member().equals(member)) continue;
            fetch.overtaken = true;
            verdicts.onOverdue(fetch);
            any = true;
        }
        return any;
    }

    private void onArrived(Ack ack, ModelRecord record, Exchange exchange, boolean mayHoldAnything) {
        if (record.heldBySenderOf(exchange) == null && !mayHoldAnything) return;
        record.accepted |= ack.type() == Ack.ACCEPT;
        record.rejected |= ack.type() == Ack.REJECT;
        for (Delivery delivery : record.deliveries) {
            if (!delivery.exchange.node.equals(exchange.node)
                    || !delivery.exchange.member().equals(exchange.member())) continue;
            if (ack.type() == Ack.RENEW) delivery.onRenewalArrived(exchange.arrived.timeMs());
            else delivery.end(exchange.arrived.timeMs());
        }
    }

    /// The node has responded. What the response says follows.
    ///
    /// @param losesRecords whether it acquires records, and its connection is closed
    public void onResponse(Exchange exchange, boolean losesRecords) {
        if (losesRecords) exchange.node.excused.put(exchange.member(), now());
        exchange.node.waitingFetches.remove(exchange);
        verdicts.onResponse(exchange);
    }

    /// The response has the outcome of the request's acknowledgements for `partition`.
    public void onAcknowledged(Exchange exchange, int partition, boolean confirmed) {
        ModelPartition generation = partitions.get(partition).loadedBy(exchange.node);
        Tenure atArrival = exchange.partitions.get(partition).tenure();
        // Across a reset, either generation can have taken them.
        if (atArrival != null && !atArrival.generation.equals(generation)) return;
        for (Ack ack : exchange.request.acks()) {
            ModelRecord record = ack.partition() == partition ? generation.at(ack.offset()) : null;
            if (record != null && confirmed) onConfirmed(ack.type(), record, exchange);
            else if (record != null) seen.add(Situation.ACKNOWLEDGEMENT_REJECTED);
        }
    }

    private void onConfirmed(byte type, ModelRecord record, Exchange exchange) {
        Delivery held = record.heldBySenderOf(exchange);
        if (type == Ack.ACCEPT) redrives.onAcceptConfirmed(record, exchange);
        if (redrives.mayBeMeant(record, exchange)) return;
        if (type == Ack.ACCEPT) {
            finish(record, promise(exchange.node, record.partition, "the confirmed accept"));
        } else if (type == Ack.REJECT) {
            record.rejections.add(promise(exchange.node, record.partition, "the confirmed reject"));
        } else if (held != null && held.tenure != null && held.tenure.equals(exchange.tenure(record.partition))) {
            if (type == Ack.RELEASE) {
                Promise promise = promise(exchange.node, record.partition, "the confirmed release");
                record.release = new Release(promise, held.count, exchange.arrived.timeMs());
            } else if (type == Ack.RENEW) {
                held.renew(exchange.arrived.timeMs());
                seen.add(Situation.RENEWED);
            }
        }
    }

    /// The response acquires the offsets in `counts`, with these delivery counts, and has the records in `contents`.
    public void onAcquired(Exchange exchange, int partition, Map<Long, Integer> counts, Map<Long, Content> contents) {
        Exchange.Arrival then = exchange.partitions.get(partition);
        Exchange.Arrival now = exchange.node.stateOf(partition);
        check(
                then.leading() || now.leading() || then.leaderEpoch() != now.leaderEpoch() || now.leaderEpoch() < 0,
                "Q9: %s acquires records although the node is not the leader",
                exchange);
        ModelPartition generation = partitions.get(partition).loadedBy(exchange.node);
        counts.forEach((offset, count) -> {
            ModelRecord record = generation.at(offset);
            if (record == null)
                throw new SimulationFailure(
                        "Q6: " + exchange + " acquires " + offset + ", which is no committed record");
            // As in Kafka, an acquired range can have gaps, which the consumer reports.
            boolean isGap = !contents.containsKey(offset) && cluster.oracle().mayBeCompacted(partition, offset);
            check(
                    isGap || record.content.equals(contents.get(offset)),
                    "Q6: %s is sent as %s",
                    record,
                    contents.get(offset));
            onDelivered(new Delivery(record, exchange, count, now()));
        });
    }

    private void onDelivered(Delivery delivery) {
        ModelRecord record = delivery.record;
        cluster.digest().add("delivery", delivery.sent.timeMs(), record.offset, delivery.count);
        if (!verdicts.isDeleted(record)) deliveries.onDelivered(delivery);
        checkGeneration(record);
        int currentEpoch = cluster.state(record.partition).leaderEpoch();
        if (delivery.tenure != null && delivery.tenure.leaderEpoch < currentEpoch)
            seen.add(Situation.REPLACED_LEADER_DELIVERED);
        record.deliveries.add(delivery);
        delivery.exchange.node.holds.add(delivery);
        if (record.content.key() != null) checkKeyOrder(delivery);
        checkBacklogsAreStored(delivery);
        redrives.checkOrder(record, Long.MAX_VALUE, delivery.exchange);
    }

    private void checkGeneration(ModelRecord record) {
        ModelPartition generation = record.generation;
        check(
                record.offset >= generation.resetOffset,
                "Q17: a reset to %d delivers %s",
                generation.resetOffset,
                record);
        generation.onStartedBy(record.offset);
        if (partitions.get(record.partition).at(record.offset).stream()
                .limit(generation.number)
                .anyMatch(earlier -> earlier.storedAsFinished)) seen.add(Situation.REPEATED_AFTER_RESET);
        if (cluster.topics().isAdded(record.partition) && record.offset == 0)
            seen.add(
                    generation.number == 0
                            ? Situation.ADDED_PARTITION_DELIVERED
                            : Situation.ADDED_PARTITION_DELIVERED_AFTER_RESET);
    }

    /// The leader has read all records before the delivered one, and has had nothing to write.
    private void checkBacklogsAreStored(Delivery delivery) {
        Tenure tenure = delivery.tenure;
        if (tenure == null || tenure.atRestSince == null || !delivery.exchange.arrived.isAfter(tenure.atRestSince))
            return;
        if (!rules.fromStart().always(GroupRules::keyOrder)) return;
        Set<String> heldKeys = new HashSet<>();
        for (ModelRecord earlier : delivery.record.generation.unfinished()) {
            String key = earlier.content.key();
            if (earlier.offset >= delivery.record.offset) return;
            if (key == null || earlier.transaction != Transaction.COMMITTED || verdicts.isDeleted(earlier)) continue;
            check(!heldKeys.contains(key) || tenure.knows(earlier), "Q12: %s waits, and is not stored", earlier);
            if (!tenure.hasLeftWindow(earlier) && earlier.deliveries.stream().anyMatch(delivery::sharesTenureWith))
                heldKeys.add(key);
        }
    }

    private void checkKeyOrder(Delivery delivery) {
        ModelRecord record = delivery.record;
        for (ModelRecord earlier : record.generation.unfinished()) {
            if (earlier.offset >= record.offset) return;
            if (!Objects.equals(earlier.content.key(), record.content.key())) continue;
            if (!earlier.rules.always(GroupRules::keyOrder)) continue;
            check(verdicts.mayBeFinished(earlier), "Q4: %s overtakes %s", record, earlier);
            if (earlier.transaction != Transaction.COMMITTED || verdicts.isDeleted(earlier)) continue;
            check(earlier.storedOutsideWindow, "Q4: %s is delivered before the end of %s is stored", record, earlier);
            finish(earlier, promise(delivery.exchange.node, record.partition, "Q4: the next record of its key"));
        }
    }

    /// A connection of `member` has closed. Before the node acts on that.
    public void onDisconnected(ObservedProcess node, String member, long connectionId, boolean byNode) {
        long nowMs = cluster.time().nowMs();
        if (byNode) node.excused.put(member, now());
        boolean endsSession = Objects.equals(node.sessions.get(member), connectionId);
        List<Delivery> free = node.holds.stream()
                .filter(hold -> byNode && endsSession && hold.exchange.member().equals(member))
                .filter(hold -> !hold.isEnded() && hold.heldUntilMs() > nowMs + REACTION_MS)
                .toList();
        var _ = overtakeFetches(node, member);
        node.endHolds(member, nowMs);
        int pauseCount = node.process.pauseCount();
        if (free.isEmpty()) return;
        node.process.afterMs(REACTION_MS, () -> {
            if (node.process.pauseCount() == pauseCount) free.forEach(hold -> hold.free = true);
        });
    }

    // ---- The state store ----

    public void onStateRead(ObservedProcess node, int partition, int leaderEpoch, StateStore.Read read) {
        StoredState state = read.state();
        Tenure tenure = node.onLoaded(partitions.get(partition).of(read.stateEpoch()), leaderEpoch);
        tenure.add(state.startOffset(), state.ranges(), state.extension());
        whenDurable(tenure, node, state.startOffset()).run();
        if (!state.ranges().isEmpty()) seen.add(Situation.LOADED_UNFINISHED_RECORDS);
    }

    /// Before the write is sent. Returns what to call when it is stored, with whether the leader hears of that.
    public Consumer<Boolean> onStateWrite(ObservedProcess node, int partition, StateWrite write) {
        Tenure tenure = Objects.requireNonNull(node.tenure(partition));
        tenure.add(write.startOffset(), write.ranges(), write.extension());
        tenure.atRestSince = null;
        Runnable onDurable = whenDurable(tenure, node, write.startOffset());
        return isConfirmed -> {
            onDurable.run();
            if (isConfirmed) tenure.atRestSince = now();
        };
    }

    public void onStateWriteFailed() {
        seen.add(Situation.STATE_WRITE_FAILED);
    }

    /// Checks the present state of `tenure`, and returns what follows from its being durable.
    ///
    /// A new leader finds waiting records by reading the log at the group's present isolation level. After a change
    /// to `read_uncommitted`, it also finds the aborted records between them, which were skipped before.
    private Runnable whenDurable(Tenure tenure, ObservedProcess node, long startOffset) {
        List<ModelRecord> outside = tenure.generation.unfinished().stream()
                .filter(tenure::hasLeftWindow)
                .toList();
        List<ModelRecord> finished =
                outside.stream().filter(tenure::hasFinished).toList();
        for (ModelRecord record : finished) {
            check(verdicts.mayBeFinished(record), "Q1: %s stores as finished: %s", node, record);
            if (!verdicts.isDeleted(record))
                DeliveryChecks.checkNotHeld(record, tenure, cluster.time().nowMs());
        }
        List<ModelRecord> mayReturn = finished.stream()
                .filter(record -> record.isOnlySkipped() && tenure.hasWaitingRecordBefore(record))
                .toList();
        return () -> {
            if (startOffset != StoredState.NO_START_OFFSET) tenure.generation.onStartedBy(startOffset);
            outside.forEach(record -> record.storedOutsideWindow = true);
            Promise promise = new Promise(tenure.leaderEpoch, now(), "the stored state that has it as finished");
            for (ModelRecord record : finished) {
                record.storedAsFinished = true;
                finishedCount++;
                if (!mayReturn.contains(record)) finish(record, promise);
            }
        };
    }

    // ---- Retention ----

    public void onGroupCreated() {
        createdMs = cluster.time().nowMs();
    }

    private boolean mayBeGone(ModelRecord record) {
        long startOffset = cluster.has(Feature.TIERS)
                ? startOffsets[record.partition]
                : cluster.oracle().startOffset(record.partition);
        return record.offset < startOffset || cluster.oracle().mayBeCompacted(record.partition, record.offset);
    }

    /// Checks what retention has deleted. Only seeds with tiers have a short one.
    public void afterEvent(Replica replica) {
        int partition = replica.partitionIndex();
        PartitionView view = replica.partition().view();
        if (!cluster.has(Feature.TIERS) || !cluster.topics().isData(partition) || !view.leading()) return;
        long fromOffset = Math.max(startOffsets[partition], cluster.oracle().givenUpOffset(partition));
        long toOffset = view.startOffset();
        startOffsets[partition] = Math.max(startOffsets[partition], toOffset);
        if (fromOffset < toOffset) cluster.reached().add(Milestone.JOBS_EXPIRED);
        for (long offset = fromOffset; offset < toOffset && !rules.startsAtLatest(); offset++) {
            ModelRecord job = partitions.get(partition).all().getFirst().at(offset);
            if (job == null
                    || partitions.get(partition).hasSkipped(offset)
                    || job.transaction != Transaction.COMMITTED
                    || job.content.timestampMs() <= createdMs
                    || !job.rules.always(GroupRules::delay)) continue;
            check(job.content.dueMs() <= cluster.time().nowMs() + clockSkewMs, "Q12: retention has deleted %s", job);
        }
    }

    // ---- Progress ----

    /// The records that are committed and not stored as finished.
    public int backlog() {
        return partitions.stream()
                .mapToInt(each -> each.latest().unfinished().size())
                .sum();
    }

    /// Rises with each record that is stored as finished.
    public int finishedCount() {
        return finishedCount;
    }

    /// A record that a consumer has yet to see, or whose outcome is not stored.
    public Optional<?> anyUnfinished() {
        return partitions.stream()
                .flatMap(partition -> partition.latest().unfinished().stream())
                .filter(record -> !verdicts.isDeleted(record))
                .filter(record ->
                        record.transaction == Transaction.COMMITTED || !record.rules.ever(GroupRules::readCommitted))
                .findFirst();
    }

    /// The workers do not wait for a record that may be compacted, so one that has failed can stay in its back-off.
    public boolean hasFailedRecordFrom(long offset) {
        return partitions.stream()
                .flatMap(partition -> partition.latest().unfinished().stream())
                .anyMatch(record -> record.offset >= offset && !record.deliveries.isEmpty());
    }

    public boolean isStateTopicPruned() {
        return written.isPruned();
    }

    public Set<Situation> atEnd() {
        partitions.stream()
                .flatMap(partition -> partition.all().stream())
                .flatMap(generation -> generation.records().stream())
                .forEach(record -> DeliveryChecks.checkAttempts(record, verdicts.unseenAttempts(record)));
        return seen;
    }

    // ---- Promises ----

    private Promise promise(ObservedProcess node, int partition, String what) {
        Tenure tenure = node.tenure(partition);
        if (tenure == null) throw new SimulationFailure(node + " has not read the state before " + what);
        return new Promise(tenure.leaderEpoch, now(), what);
    }

    /// A later leader may have delivered the record already. A deleted record can come back on a replica that has not
    /// deleted it yet.
    private void finish(ModelRecord record, Promise promise) {
        if (verdicts.isDeleted(record)) return;
        for (Delivery delivery : record.deliveries) {
            check(!promise.binds(delivery), "Q2: %s comes after a later leader's %s: %s", promise, delivery, record);
        }
        record.finishes.add(promise);
    }

    private Moment now() {
        return new Moment(cluster.time().nowMs(), observedCount++);
    }
}
