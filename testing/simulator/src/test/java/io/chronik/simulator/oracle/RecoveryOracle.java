package io.chronik.simulator.oracle;

import static io.chronik.simulator.oracle.Oracle.check;
import static java.util.Objects.requireNonNull;

import io.chronik.log.read.LogView;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.controller.recovery.RecoveredPartition;
import io.chronik.metadata.controller.recovery.RecoveredPartition.Status;
import io.chronik.metadata.controller.recovery.RecoveryPlan;
import io.chronik.server.recovery.LogRepair;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.client.SimulatedTransaction;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicIdPartition;

/// Compares a recovery from a lost majority with all that the old cluster had really done.
///
/// - R1: every committed batch that any survivor holds durably is in the recovered log, unchanged. If two survivors'
///   logs diverge and neither is in the ISR, nothing says which a lost leader has committed, and the later epoch wins.
/// - R2: if the surviving metadata has a partition's latest ISR, a partition reported as in sync loses nothing.
/// - R3: leader epochs, node epochs and producer ids are beyond any that the old cluster used.
/// - R4: no transaction stays open, none is committed that was aborted, and with nothing lost none is torn.
/// - R5: a repeated recovery has nothing left to repair.
///
/// The simulation checks the rest. R6: the survivors alone serve acks=all and transactions. R7: old nodes are rejected.
/// R8: the replicas grow back.
public final class RecoveryOracle {
    private final Cluster old;
    private final List<Integer> survivors;
    private final ClusterImage metadata;
    /// By partition, the committed batches that the survivors hold before the recovery.
    private final Map<Integer, Set<Batch>> surviving = new TreeMap<>();

    /// `metadata` is the newest that a survivor has.
    public RecoveryOracle(Cluster old, List<Integer> survivors, ClusterImage metadata) {
        this.old = old;
        this.survivors = survivors;
        this.metadata = metadata;
        for (int index = 0; index < old.topics().count(); index++) {
            Set<Batch> held = new HashSet<>();
            for (int id : survivors) {
                DurableLog log =
                        new DurableLog(old.node(id).disk(), old.node(id).directory(index), false);
                old.oracle().committed(index).stream().filter(log::holds).forEach(held::add);
            }
            surviving.put(index, held);
        }
    }

    public void onPlanned(RecoveryPlan plan) {
        ClusterImage last = old.image();
        for (RecoveredPartition partition : plan.partitions()) {
            PartitionImage latest = last.partition(partition.id()).orElseThrow();
            check(partition.after().leaderEpoch() > latest.leaderEpoch(), "R3: %s after %s", partition.after(), latest);
        }
        check(
                plan.image().nextProducerId() >= last.nextProducerId(),
                "R3: producer ids from %d on again",
                plan.image().nextProducerId());
        check(
                plan.image().appliedIndex() > last.appliedIndex(),
                "R3: node epochs from %d on again",
                plan.image().appliedIndex());
    }

    public void onRepeated(LogRepair.Result first, LogRepair.Result second) {
        boolean isDone =
                second.transactions().isEmpty() && second.offsets().isEmpty() && second.transactionalIdCount() == 0;
        check(isDone, "R5: %s after %s", second, first);
    }

    /// The copy replaces the survivors' logs. R9 checks its records.
    public void onTakenFromStore(RecoveredPartition partition) {
        for (Batch batch : requireNonNull(surviving.get(old.topics().index(partition.id()))))
            check(
                    batch.endOffset() <= partition.log().endOffset(),
                    "R1: %s lacks %s, which a survivor has",
                    partition,
                    batch);
    }

    /// `log` is the partition's after the recovery by `plan`.
    public void onRecovered(RecoveryPlan plan, TopicIdPartition id, LogView log, LogRepair.Result repairs) {
        int index = old.topics().index(id);
        List<Batch> batches = Oracle.read(log, log.startOffset(), log.endOffset());
        Set<Batch> kept = new HashSet<>(batches);
        List<Long> keptEnds = batches.stream().map(Batch::endOffset).toList();
        boolean isWhole = plan.partitions().stream().anyMatch(one -> one.id().equals(id) && isWhole(one));
        long deletedBelow = Math.max(log.startOffset(), old.oracle().startOffset(index));
        for (Batch batch : old.oracle().committed(index)) {
            if (batch.endOffset() <= deletedBelow || kept.contains(batch)) continue;
            if (batch.endOffset() <= Math.min(log.endOffset(), old.oracle().compactedOffset(index))
                    && (keptEnds.contains(batch.endOffset())
                            || LongStream.range(batch.baseOffset(), batch.endOffset())
                                    .allMatch(offset -> old.oracle().mayBeCompacted(index, offset)))) continue;
            boolean isReplaced = log.epochAt(batch.baseOffset()).orElse(-1) > batch.epoch();
            if (isReplaced && Collections.disjoint(survivors, old.state(index).isr())) break;
            check(
                    !requireNonNull(surviving.get(index)).contains(batch),
                    "R1: %s lacks %s, which a survivor has",
                    id,
                    batch);
            check(!isWhole, "R2: %s is reported as in sync, and lacks %s", id, batch);
        }
        check(
                log.producers().stream().allMatch(producer -> producer.transactionStart() < 0),
                "R4: %s has an open transaction",
                id);
        if (!old.topics().isData(index)) return;
        for (LogRepair.EndedTransaction ended : repairs.transactions()) {
            if (!ended.topic().equals(id.topic())) continue;
            batches.stream()
                    .filter(batch -> batch.baseOffset() == ended.firstOffset())
                    .forEach(first -> checkOutcome(
                            plan, old.transactions().sentAs(index, first).transaction(), ended.committed()));
        }
    }

    /// With stale metadata, a log that seems to be in sync may not be.
    private void checkOutcome(RecoveryPlan plan, SimulatedTransaction transaction, boolean commits) {
        boolean isCurrent = plan.partitions().stream().allMatch(this::hasLatestIsr);
        if (commits ? isCurrent : plan.partitions().stream().allMatch(this::isWhole)) transaction.onRecovered(commits);
    }

    private boolean isWhole(RecoveredPartition partition) {
        return partition.status() == Status.IN_SYNC && hasLatestIsr(partition);
    }

    private boolean hasLatestIsr(RecoveredPartition partition) {
        return metadata.partition(partition.id()).equals(old.image().partition(partition.id()));
    }
}
