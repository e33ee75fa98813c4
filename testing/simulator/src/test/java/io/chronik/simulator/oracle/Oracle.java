package io.chronik.simulator.oracle;

import io.chronik.log.disk.Disk;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.LogDamaged;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageSnapshot;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.codec.CommandCodec;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.replication.fetch.Dispute;
import io.chronik.replication.fetch.FetchPoint;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.Preset;
import io.chronik.simulator.Replica;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.client.SimulatedClient;
import io.chronik.simulator.environment.SeededRandom;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// Checks the replication and metadata invariants after every event. It reads what is durable from the bytes on the
/// disks, and does not trust the nodes.
///
/// - O1: at most one process leads a partition in a leader epoch.
/// - O2: what a leader declares committed is, and stays, durable on every member of the committed ISR.
/// - O3: committed data is the same on all replicas.
/// - O4: acknowledged data is durable on as many replicas as guaranteed.
/// - O5: the ISR is a subset of the replicas, and epochs only increase.
/// - O6: a follower durably holds everything below its fetch offset.
/// - O7: an acknowledged record is in the log once, in its producer's order, at the acknowledged offset.
/// - O8: a leader never reports an end offset below what an earlier leader committed.
/// - O9: a replica serves every offset or reports it as damaged, except what compaction may remove.
/// - O10: without a bad disk, no follower finds that its leader lacks committed records.
/// - U1: a restored partition has a new leader epoch, and an ISR from the old one that has all committed data.
/// - M1: nodes that have applied the same amount of metadata have the same image.
/// - M2: no request from a node makes the controller fail.
/// - M3, M4: at the end every node has all metadata, and a snapshot of it loads to an equal image.
/// - P1: once the faults end, every producer's partition takes writes, and transactions commit.
/// - P2: then every partition gets a leader and a full ISR of undamaged replicas that have all records.
/// - P3: then compaction and retention catch up.
public final class Oracle {
    private final Cluster cluster;
    private final TransactionOracle transactions;
    private boolean hasLosses;
    private boolean allowsUnclean;
    private final Map<Integer, OfPartition> partitions = new TreeMap<>();

    private final List<BatchListener> batchListeners = new ArrayList<>();

    /// Gets each batch once, when a leader declares it committed.
    public interface BatchListener {
        void onCommitted(int partition, RecordBatch batch);
    }

    private final class OfPartition {
        final int index;
        final CommittedLog committed = new CommittedLog();
        final AppendedBatches onBadMachine = new AppendedBatches();

        @Nullable
        CompactedRecords compacted;
        /// Below it, some replica may have rewritten or removed batches.
        long compactedOffset;

        final TreeMap<Integer, String> leaders = new TreeMap<>();
        final Map<Integer, DurableLog> disks = new TreeMap<>();

        /// By node and process: the high watermark that was checked.
        final Map<String, Long> checked = new TreeMap<>();

        /// Consumed by somebody: may have been deleted.
        long startOffset;
        long formerStartOffset;

        long givenUpOffset;
        /// An unclean election has lost committed data, so only `unclean` judges the partition.
        boolean isUnclean;

        final UncleanHistory unclean = new UncleanHistory();

        OfPartition(int index) {
            this.index = index;
            boolean hasKeys = index
                    < cluster.topics().dataCount()
                            + cluster.topics().offsetsCount()
                            + cluster.topics().stateCount();
            if (hasKeys && cluster.scenario().hasAny(Feature.COMPACTION, Feature.CALENDAR))
                compacted = new CompactedRecords(cluster);
        }

        boolean mayBeGone(Batch batch) {
            return batch.endOffset() <= Math.max(startOffset, compactedOffset);
        }

        DurableLog on(int node) {
            DurableLog known = disks.get(node);
            if (known != null
                    && known.isAt(cluster.node(node).disk(), cluster.node(node).directory(index))) return known;
            DurableLog log = new DurableLog(
                    cluster.node(node).disk(),
                    cluster.node(node).directory(index),
                    cluster.badMachine().mayLoseData(node));
            disks.put(node, log);
            return log;
        }
    }

    public Oracle(Cluster cluster, SeededRandom chance) {
        this.cluster = cluster;
        this.transactions = new TransactionOracle(cluster, chance);
    }

    public void addListener(BatchListener listener) {
        batchListeners.add(listener);
    }

    /// From now on, an unclean election leaves its partition to [UncleanHistory], and ends the checks of transactions.
    public void allowUncleanElections() {
        allowsUnclean = true;
    }

    public boolean isUnclean(int partition) {
        return of(partition).isUnclean;
    }

    /// The operator has given up the records of a tiered partition below `offset`.
    public void onGivenUp(int partition, long offset) {
        of(partition).givenUpOffset = Math.max(givenUpOffset(partition), offset);
    }

    public long givenUpOffset(int partition) {
        return of(partition).givenUpOffset;
    }

    /// Whether some replica may have compacted the record at `offset` away.
    public boolean mayBeCompacted(int partition, long offset) {
        CompactedRecords records = of(partition).compacted;
        return records != null && offset < compactedOffset(partition) && records.isObsolete(offset);
    }

    /// K1 for a batch from the object store.
    public void checkCompacted(int partition, RecordBatch batch, Object where) {
        Objects.requireNonNull(of(partition).compacted).checkRecords(batch, where);
    }

    public void onCompacting(int partition, long endOffset) {
        of(partition).compactedOffset = Math.max(of(partition).compactedOffset, endOffset);
    }

    public long compactedOffset(int partition) {
        return of(partition).compactedOffset;
    }

    private OfPartition of(int partition) {
        return partitions.computeIfAbsent(partition, OfPartition::new);
    }

    List<Batch> committed(int partition) {
        return of(partition).committed.all();
    }

    /// The highest log start offset that any replica has had.
    public long startOffset(int partition) {
        return of(partition).startOffset;
    }

    /// The cluster of `former` was recovered with `log`, all of which counts as committed. The transaction checks end,
    /// because they need a history without losses.
    public void inherit(Oracle former, TopicIdPartition id, LogView log) {
        OfPartition partition = of(cluster.topics().index(id));
        List<Batch> kept = read(log, log.startOffset(), log.endOffset());
        // Beyond its last batch that the old cluster had committed, the log has a history of its own.
        CommittedLog history = former.of(partition.index).committed;
        long sharedOffset = kept.stream()
                .takeWhile(history::hasOriginalOf)
                .mapToLong(Batch::endOffset)
                .reduce(log.startOffset(), Math::max);
        history.all().stream()
                .filter(batch -> batch.endOffset() <= sharedOffset)
                .forEach(partition.committed::add);
        if (partition.compacted != null)
            partition.compacted.inherit(Objects.requireNonNull(former.of(partition.index).compacted), sharedOffset);
        for (Batch batch : kept) {
            if (batch.endOffset() <= sharedOffset) continue;
            partition.committed.add(batch);
            if (partition.compacted != null)
                partition.compacted.onCommitted(records(log, batch).firstBatch());
        }
        if (partition.compacted != null) partition.compacted.abortUnknownTo(log);
        partition.compactedOffset = Math.min(former.compactedOffset(partition.index), log.endOffset());
        partition.startOffset = log.startOffset();
        hasLosses = true;
        partition.formerStartOffset = former.startOffset(partition.index);
    }

    /// The same for a partition that goes on from its copy in the object store, as after an unclean election.
    public void inheritCopy(TopicIdPartition id) {
        allowsUnclean = true;
        hasLosses = true;
        of(cluster.topics().index(id)).isUnclean = true;
    }

    // ---- After events ----

    public void onOpened(TopicIdPartition id, long highWatermark) {
        OfPartition partition = of(cluster.topics().index(id));
        // A survivor whose records were all deleted can start beyond the recovered batches, or inside one.
        if (highWatermark > partition.committed.endOffset() && highWatermark <= partition.formerStartOffset)
            inheritCopy(id);
        if (partition.isUnclean) return;
        check(
                highWatermark <= partition.committed.endOffset(),
                "%s opens with high watermark %d, and nobody has committed that",
                id,
                highWatermark);
    }

    private PartitionImage state(OfPartition partition) {
        return cluster.state(partition.index);
    }

    /// A power loss can take the last bytes of an uncommitted batch. Fewer than 8 zeros do not show that.
    private static boolean mayBeTornEnd(DamagedRange range, OfPartition partition) {
        int lastBytes = range.toPosition() % Disk.SECTOR_BYTES;
        return lastBytes > 0 && lastBytes < 8 && range.fromOffset() >= partition.committed.endOffset();
    }

    public void afterEvent(Replica replica) {
        PartitionView view = replica.partition().view();
        OfPartition partition = of(replica.partitionIndex());
        check(
                view.log().damage().stream().allMatch(range -> mayBeTornEnd(range, partition))
                        || cluster.badMachine().mayLoseData(replica.node().id()),
                "O9: %s reports %s on a sound disk",
                replica,
                view.log().damage());
        if (cluster.badMachine().mayLoseData(replica.node().id())) partition.onBadMachine.onLog(view.log());
        if (leadsLastHistory(partition, view)) partition.unclean.onLeading(view);
        if (partition.isUnclean) return;
        check(
                !(view.dispute().orElse(null) instanceof Dispute.End)
                        || cluster.badMachine().exists()
                        || hasLosses,
                "O10: %s stays out of the ISR: %s",
                replica,
                view.dispute());
        if (view.leading()) {
            String self = replica.node().id() + "/" + replica.incarnation();
            String other = partition.leaders.putIfAbsent(view.leaderEpoch(), self);
            check(
                    other == null || other.equals(self),
                    "O1: %s leads in epoch %d as %s did",
                    replica,
                    view.leaderEpoch(),
                    other);
        }

        checkLatest(replica, partition, view);
        partition.startOffset = Math.max(partition.startOffset, view.log().startOffset());
        String process = replica.node().id() + "/" + replica.incarnation();
        long before = partition.checked.getOrDefault(process, 0L);
        if (view.highWatermark() > before) {
            partition.checked.put(process, view.highWatermark());
            onHighWatermark(replica, partition, view, before);
        }
        if (hasTransactions()) transactions.afterEvent(replica, view);
        if (partition.compacted != null)
            partition.compacted.afterEvent(
                    replica,
                    partition.compactedOffset,
                    cluster.badMachine().mayLoseData(replica.node().id()));
    }

    private boolean leadsLastHistory(OfPartition partition, PartitionView view) {
        return partition.isUnclean
                && view.leading()
                && view.leaderEpoch() >= state(partition).uncleanEpoch();
    }

    private boolean hasTransactions() {
        return cluster.topics().stateCount() > 0 && !hasLosses;
    }

    /// Who says where the log ends says no less than any leader before has.
    private void checkLatest(Replica replica, OfPartition partition, PartitionView view) {
        if (!view.servesLatest() || view.leaderEpoch() < partition.leaders.lastKey()) return;
        check(
                view.highWatermark() >= partition.committed.endOffset(),
                "O8: %s serves high watermark %d as the latest, and %d is committed",
                replica,
                view.highWatermark(),
                partition.committed.endOffset());
    }

    private void onHighWatermark(Replica replica, OfPartition partition, PartitionView view, long before) {
        if (view.highWatermark() > partition.committed.endOffset()) {
            check(view.leading(), "O2: %s knows high watermark %d, and no leader does", replica, view.highWatermark());
            List<Batch> added = new ArrayList<>();
            while (partition.committed.endOffset() < view.highWatermark()) {
                MemoryRecords records = partition.onBadMachine.at(view.log(), partition.committed.endOffset());
                check(
                        Batch.parse(records.buffer().array(), 0, 0, added) > 0,
                        "O2: %s serves no valid batch at %d",
                        replica,
                        partition.committed.endOffset());
                partition.committed.add(added.getLast());
                if (hasTransactions()) transactions.onCommitted(partition.index, added.getLast(), records);
                if (partition.compacted != null) partition.compacted.onCommitted(records.firstBatch());
                for (BatchListener listener : batchListeners)
                    listener.onCommitted(partition.index, records.firstBatch());
            }
            check(
                    partition.committed.endOffset() == view.highWatermark(),
                    "O2: high watermark %d of %s is inside a batch or the log has a gap",
                    view.highWatermark(),
                    replica);
            PartitionImage state = state(partition);
            checkInSync(partition, state, added, "high watermark " + view.highWatermark() + " of " + replica);
            for (Batch batch : added) checkCopies(partition, state, batch, "committed by " + replica);
        }
        long from = Math.max(before, view.log().startOffset());
        checkServed(replica, partition, view.log(), from, view.highWatermark());
    }

    private void checkServed(Replica replica, OfPartition partition, LogView log, long from, long to) {
        for (Batch batch : read(log, from, Math.min(to, partition.compactedOffset)))
            check(partition.committed.hasOriginalOf(batch), "O3: %s has %s, which was never committed", replica, batch);
        long next = Math.max(from, partition.compactedOffset);
        // A bad machine that has lost its log start offset need not have the deleted records below it.
        long deletedOffset = cluster.badMachine().mayLoseData(replica.node().id()) ? partition.startOffset : 0;
        for (Batch batch : read(log, next, to)) {
            int at = partition.committed.indexFrom(batch.baseOffset());
            Batch committed = partition
                    .committed
                    .all()
                    .get(Math.min(at, partition.committed.all().size() - 1));
            // The operator may skip damaged records that an unconfirmed deletion has removed from the other replicas.
            boolean isSkip = cluster.badMachine().hasSkipped() && partition.mayBeGone(batch) && batch.producerId() < 0;
            check(isSkip || batch.equals(committed), "O3: %s has %s where %s is committed", replica, batch, committed);
            check(
                    partition.committed.indexFrom(afterDamage(log, Math.max(next, deletedOffset))) >= at,
                    "O9: %s goes on from %d with %s",
                    replica,
                    next,
                    batch);
            next = batch.endOffset();
        }
    }

    private static long afterDamage(LogView log, long offset) {
        long next = offset;
        for (DamagedRange range : log.damage()) if (range.contains(next)) next = range.toOffset();
        return next;
    }

    /// Every member of the in-sync set holds `batches`, as far as they were not deleted.
    private void checkInSync(OfPartition partition, PartitionImage state, List<Batch> batches, String why) {
        for (int member : state.isr()) {
            if (cluster.badMachine().mayLoseData(member)) continue;
            for (Batch batch : batches) {
                if (partition.mayBeGone(batch)) continue;
                Batch held = partition.on(member).at(batch.baseOffset());
                check(
                        batch.equals(held) || cluster.faults().journal(),
                        "O2: %s: node %d of in-sync set %s holds %s durably where %s is committed; %s",
                        why,
                        member,
                        state.isr(),
                        held,
                        batch,
                        partition.on(member));
            }
        }
    }

    public void onCommitted(ClusterImage before, ClusterImage after) {
        for (int index = 0; index < cluster.topics().count(); index++) {
            if (!cluster.topics().exists(after, index) || cluster.topics().isAwaited(before, index)) continue;
            PartitionImage old = cluster.topics().partition(before, index);
            PartitionImage state = cluster.topics().partition(after, index);
            if (!cluster.topics().exists(before, index)) onRestored(index, old, state);
            onCommitted(index, old, state);
        }
    }

    private void onRestored(int index, PartitionImage trashed, PartitionImage state) {
        check(
                state.leaderEpoch() > trashed.leaderEpoch() && trashed.isr().containsAll(state.isr()),
                "U1: %s is restored as %s",
                trashed,
                state);
        // Without a leader, the ISR may still name a node that has not yet reported its empty disk.
        if (state.hasLeader() && !isUnclean(index))
            checkInSync(of(index), state, of(index).committed.all(), "U1: the restore");
    }

    private void onCommitted(int index, PartitionImage old, PartitionImage state) {
        if (state.equals(old)) return;
        check(
                state.replicas().containsAll(state.isr()),
                "O5: in-sync set %s outside %s",
                state.isr(),
                state.replicas());
        check(
                state.partitionEpoch() > old.partitionEpoch() && state.leaderEpoch() >= old.leaderEpoch(),
                "O5: epochs of %s after %s",
                state,
                old);
        OfPartition partition = of(index);
        partition.isUnclean = allowsUnclean && state.uncleanEpoch() != PartitionImage.NEVER;
        if (state.uncleanEpoch() != old.uncleanEpoch()) partition.unclean.onElection();
        hasLosses |= partition.isUnclean;
        if (partition.isUnclean) return;
        List<Integer> joined = state.isr().stream()
                .filter(member -> !old.isr().contains(member))
                .toList();
        if (joined.isEmpty()) return;
        checkInSync(partition, state, partition.committed.all(), "in-sync set " + state.isr());
    }

    /// `position` was sent by `node`, which may have restarted since.
    public void onPosition(Partition leader, int node, FetchPoint position) {
        if (!leader.view().leading() || leader.view().leaderEpoch() != position.leaderEpoch()) return;
        OfPartition partition = of(cluster.topics().index(leader.id()));
        if (partition.isUnclean) return;
        List<Batch> committed = partition.committed.all();
        int end = partition.committed.indexFrom(position.fetchOffset());
        int begin = Math.max(0, end - 3);
        for (Batch batch : committed.subList(begin, end)) {
            if (partition.mayBeGone(batch) || batch.endOffset() <= position.logStartOffset()) continue;
            PartitionImage state = state(partition);
            if (!state.isr().contains(node) || cluster.badMachine().mayLoseData(node)) return;
            check(
                    partition.on(node).holds(batch) || cluster.faults().journal(),
                    "O6: node %d fetches from %d and does not hold %s durably",
                    node,
                    position.fetchOffset(),
                    batch);
        }
    }

    // ---- Acknowledgements ----

    public void onAck(Replica leader, SimulatedClient.Sent sent, long baseOffset) {
        OfPartition partition = of(leader.partitionIndex());
        PartitionView view = leader.partition().view();
        if (leadsLastHistory(partition, view)) partition.unclean.onAck(view, baseOffset);
        if (partition.isUnclean) return;
        PartitionImage state = state(partition);
        // The view may not have been looked at since the event that led here.
        onHighWatermark(leader, partition, view, view.highWatermark());
        int at = partition.committed.indexFrom(baseOffset);
        check(
                at < partition.committed.all().size(),
                "O4: acknowledged at %d by %s, high watermark %d",
                baseOffset,
                leader,
                view.highWatermark());
        Batch batch = partition.committed.all().get(at);
        check(
                batch.baseOffset() == baseOffset && batch.crc() == sent.crc() && batch.sequence() == sent.sequence(),
                "O7: %s acknowledged at %d by %s, where %s is",
                sent,
                baseOffset,
                leader,
                batch);
        if (partition.mayBeGone(batch)) return;
        checkCopies(partition, state, batch, "acknowledged by " + leader);
        checkInSync(partition, state, List.of(batch), "acknowledgement by " + leader);
    }

    private void checkCopies(OfPartition partition, PartitionImage state, Batch batch, String why) {
        if (partition.mayBeGone(batch) || cluster.faults().journal()) return;
        int copies = 0;
        for (SimulatedNode node : cluster.nodes()) {
            // A disk that is gone has perhaps held it.
            if (node.hasLostDisk()
                    || cluster.badMachine().mayLoseData(node.id())
                    || partition.on(node.id()).holds(batch)) copies++;
        }
        int promised = Math.min(
                cluster.topics().minInSync(cluster.image(), partition.index),
                state.replicas().size() - state.adding().size());
        check(copies >= promised, "O4: %s %s with %d copies instead of %d", batch, why, copies, promised);
    }

    /// The batch that `log` has at `offset`, or had before it was damaged.
    public RecordBatch batchAt(int partition, LogView log, long offset) {
        return of(partition).onBadMachine.at(log, offset).firstBatch();
    }

    /// The end of what any leader has declared committed.
    public long committedEndOffset(int partition) {
        return of(partition).committed.endOffset();
    }

    /// The offset from which on the operator deletes nothing: that of open transactions, and in a preset that of the
    /// batches which producers may send again.
    public long neededByProducers(int partition) {
        if (cluster.scenario().preset() == Preset.FREE) return transactions.neededFrom(partition);
        return cluster.clients().stream()
                .mapToLong(client -> client.needsFrom(partition))
                .reduce(transactions.neededFrom(partition), Math::min);
    }

    // ---- After quiet ----

    /// Runs the cluster, whose clients have stopped, until it is at rest, and then compares all replicas with the
    /// model.
    public void checkAtRest() {
        cluster.await(
                "P2: the cluster does not come to rest",
                () -> existing()
                        .flatMap(partition -> anyLag(partition).stream())
                        .findFirst()
                        .or(() -> hasTransactions() ? transactions.anyOpen() : Optional.empty())
                        .or(() -> Optional.of("M3: a node lacks metadata")
                                .filter(_ -> !cluster.quorum().isSettled())));
        existing().filter(partition -> !partition.isUnclean).forEach(partition -> {
            checkReplicas(partition, state(partition));
            if (cluster.topics().isData(partition.index)) checkProducers(partition);
        });
        if (!cluster.has(Feature.TIERS))
            existing().filter(partition -> partition.isUnclean).forEach(this::checkUnclean);
        if (hasTransactions()) transactions.atEnd();
        checkMetadata();
    }

    private void checkUnclean(OfPartition partition) {
        List<Replica> replicas = cluster.replicas(partition.index).stream()
                .filter(replica ->
                        state(partition).isr().contains(replica.node().id()))
                .toList();
        for (Replica leader : replicas) {
            PartitionView view = leader.partition().view();
            if (view.leading()) partition.unclean.check(view, replicas, partition.compactedOffset);
        }
    }

    private Stream<OfPartition> existing() {
        return IntStream.range(0, cluster.topics().count())
                .filter(index -> cluster.topics().exists(cluster.image(), index))
                .mapToObj(this::of);
    }

    private Optional<String> anyLag(OfPartition partition) {
        PartitionImage state = state(partition);
        List<Replica> replicas = cluster.replicas(partition.index);
        if (!state.hasLeader()
                || state.moving()
                || state.isr().size() < state.replicas().size()
                || !replicas.stream()
                        .map(replica -> replica.node().id())
                        .toList()
                        .containsAll(state.replicas()))
            return Optional.of("partition " + partition.index + " lacks a leader or a full ISR: " + state);
        for (Replica replica : replicas) {
            PartitionView view = replica.partition().view();
            long endOffset = partition.isUnclean
                    ? replicas.getFirst().partition().view().log().endOffset()
                    : Math.max(partition.committed.endOffset(), view.log().startOffset());
            if (view.log().damaged()
                    || view.highWatermark() != endOffset
                    || view.log().endOffset() != endOffset)
                return Optional.of("%s has committed %d of %d, instead of %d; damage: %s"
                        .formatted(
                                replica,
                                view.highWatermark(),
                                view.log().endOffset(),
                                endOffset,
                                view.log().damage()));
        }
        return Optional.empty();
    }

    /// Every node has all of the metadata, and the same; and so has who loads a snapshot.
    private void checkMetadata() {
        for (SimulatedNode node : cluster.nodes()) {
            node.running().orElseThrow().metadata().checkDigest();
        }
        ClusterImage loaded = ClusterImage.EMPTY;
        List<Command> snapshot = new ArrayList<>();
        ImageSnapshot.write(cluster.image(), snapshot::add);
        for (Command command : snapshot) loaded = loaded.apply(CommandCodec.decode(CommandCodec.encode(command)));
        check(
                loaded.at(cluster.image().appliedIndex()).equals(cluster.image()),
                "M4: a snapshot of %s loads as %s",
                cluster.image(),
                loaded);
    }

    private void checkReplicas(OfPartition partition, PartitionImage state) {
        for (int member : state.replicas()) {
            Replica replica = cluster.node(member)
                    .running()
                    .flatMap(running -> running.replica(partition.index))
                    .orElseThrow(() -> new SimulationFailure("no replica on node " + member + " of " + state));
            LogView log = replica.partition().view().log();
            List<Batch> all = read(log, log.startOffset(), log.endOffset());
            if (hasTransactions())
                transactions.atEnd(replica, replica.partition().view());

            checkServed(replica, partition, log, log.startOffset(), log.endOffset());
            if (partition.compacted != null) partition.compacted.check(replica);
            new WholeReplica(cluster, replica, partition.committed).check(all);
            for (Batch batch : all) {
                check(
                        partition.on(member).holds(batch) || cluster.faults().journal(),
                        "%s does not hold %s durably",
                        replica,
                        batch);
            }
        }
    }

    /// No running replica has a tombstone whose delete horizon is at or before `horizonMs`.
    public void checkErased(long horizonMs) {
        cluster.replicas().forEach(replica -> CompactedRecords.checkErased(replica, horizonMs));
    }

    /// Of each producer without transactions, all that was acknowledged is there once and in order.
    private void checkProducers(OfPartition partition) {
        Map<Long, Integer> next = new TreeMap<>();
        for (Batch batch : partition.committed.all()) {
            if (batch.kind() != Batch.Kind.PLAIN || cluster.topics().isMirror(partition.index)) continue;
            // S7 allows for producers that retention has removed.
            if (cluster.has(Feature.TIERS) || batch.producerId() < 0) continue;
            int expected = next.getOrDefault(batch.producerId(), 0);
            check(
                    batch.sequence() == expected,
                    "O7: producer %d: %s, expected sequence %d",
                    batch.producerId(),
                    batch,
                    expected);
            next.put(batch.producerId(), expected + (int) (batch.endOffset() - batch.baseOffset()));
        }
        for (SimulatedClient client : cluster.clients()) client.checkAcked(partition.index, partition.committed);
    }

    // ---- Helpers ----

    /// The records of `batch`, as they are in `log`.
    static MemoryRecords records(LogView log, Batch batch) {
        return records(log, Math.max(log.startOffset(), batch.baseOffset()));
    }

    static MemoryRecords records(LogView log, long offset) {
        try (LogSlice slice = log.read(offset, Long.MAX_VALUE, 1, true)) {
            return MemoryRecords.readableRecords(slice.copy());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Steps over what the log reports as damaged.
    static List<Batch> read(LogView log, long from, long to) {
        List<Batch> batches = new ArrayList<>();
        long next = from;
        while (next < to) {
            try (LogSlice slice = log.read(next, to, 1 << 20, true)) {
                if (slice.sizeBytes() == 0) break;
                byte[] bytes = slice.copy().array();
                int end = Batch.parse(bytes, 0, 0, batches);
                check(end == bytes.length, "bytes between batches at %d", next);
                next = batches.getLast().endOffset();
            } catch (LogDamaged reported) {
                if (afterDamage(log, next) == next) throw reported;
                next = afterDamage(log, next);
            } catch (IOException | LogFailure e) {
                throw new UncheckedIOException(new IOException("reading at " + next, e));
            }
        }
        return batches;
    }

    @SuppressWarnings("AnnotateFormatMethod")
    public static void check(boolean holds, String what, @Nullable Object... values) {
        if (!holds) throw new SimulationFailure(what.formatted(values));
    }
}
