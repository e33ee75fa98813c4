package io.chronik.partitions;

import io.chronik.base.Lane;
import io.chronik.log.LogStore;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.disk.SystemError;
import io.chronik.log.file.StoredPartition;
import io.chronik.metadata.PartitionImage;
import io.chronik.replication.Partition;
import io.chronik.replication.WallClock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// The replicas of this node that are offline because their data is lost or their log cannot be opened.
///
/// A *lost* replica must not restart empty while the metadata lists it as leader or ISR member, or it could be
/// elected and lose committed records (`docs/design/replication.md`). It is reported to the controller, and
/// stays closed until the metadata no longer relies on it. Its remaining files stay in place until then, so
/// that a restart detects the loss again. Then it opens with what it has, and catches up. Damage inside a log
/// is repaired in place, and takes no replica offline.
///
/// An *unreadable* replica may be intact, and its disk may recover. It leaves the ISR unless it is the last member,
/// and opening it is retried (`docs/design/replication.md`). Only lasting I/O errors get it quarantined and
/// copied again, and only while all other replicas are in sync.
///
/// Thread-safe. Slow work runs as a step of the [ReplicaLifecycle].
final class OfflineReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(OfflineReplicas.class);
    private static final long RECHECK_MS = 50;
    private static final long REPORT_AGAIN_MS = 1_000;
    private static final int MAX_IO_ERRORS = 8;

    /// What this class needs from the [ReplicaLifecycle].
    interface Registry {
        /// The partition's state in the latest metadata image. Empty if it has no replica on this node.
        Optional<PartitionImage> assigned(TopicIdPartition id);

        /// Empty if the latest metadata image has no such topic.
        Optional<TopicIdPartition> idOf(StoredPartition stored);

        /// Whether every controller begins a new leader epoch when a follower is lost.
        boolean fencesLostFollowers();

        /// Runs `step` on the workers, after all earlier steps and metadata images.
        void enqueue(Supplier<CompletableFuture<Void>> step);

        /// Opens those of `ids` that are not open, unless [#staysClosed] forbids it.
        CompletableFuture<Void> open(Collection<TopicIdPartition> ids);

        /// Removes the replica from the registry, and tells leadership listeners that it no longer leads.
        /// Returns false if it was already removed.
        boolean forget(Partition partition);

        CompletableFuture<Void> close(Partition partition);

        /// Enqueues a step that quarantines the directories which the metadata no longer needs.
        void removeStrays();
    }

    private final int nodeId;
    private final LogStore store;
    private final WallClock wallClock;
    private final Registry registry;
    private final Lane lane;
    private final Map<TopicIdPartition, ReplicaLoss> lost = new ConcurrentHashMap<>();

    /// The leader epoch in which a replica was closed. Its last fetch can still bring it into that epoch's ISR.
    private final Map<TopicIdPartition, Integer> closedEpochs = new ConcurrentHashMap<>();

    /// How often an I/O error has kept an unreadable replica closed.
    private final Map<TopicIdPartition, Integer> ioErrors = new ConcurrentHashMap<>();

    /// The lost replicas whose logs are not closed yet.
    private final Set<TopicIdPartition> closing = ConcurrentHashMap.newKeySet();

    private final CompletableFuture<Void> noneNeeded = new CompletableFuture<>();
    private final AtomicBoolean recheckScheduled = new AtomicBoolean();

    /// Null until this node's registration appears in its metadata image.
    private volatile @Nullable LossReport report;

    OfflineReplicas(int nodeId, LogStore store, WallClock wallClock, Registry registry, Lane lane) {
        this.nodeId = nodeId;
        this.store = store;
        this.wallClock = wallClock;
        this.registry = registry;
        this.lane = lane;
    }

    /// Whether a replica with this `loss` must go offline.
    boolean isLost(TopicIdPartition id, ReplicaLoss loss) {
        return registry.assigned(id)
                .filter(state -> loss.goesOffline(nodeId, state))
                .isPresent();
    }

    /// The replica's log has been opened, so it is online again.
    void remove(TopicIdPartition id) {
        closedEpochs.remove(id);
        ioErrors.remove(id);
        lost.remove(id);
    }

    /// Adds a lost replica. Its log must be closed.
    void add(TopicIdPartition id, ReplicaLoss loss) {
        lost.put(id, loss);
        String cause = switch (loss) {
            case OUTDATED ->
                "this replica has missed tombstones or transaction markers that compaction has removed since, or was compacted with records that an unclean election has lost";
            case OVERSIZED ->
                "this replica has no disk space to catch up, and compaction has made its leader's log smaller";
            case DIVERGED -> "this replica may differ from its leader in records that no truncation can correct";
            case NONE, UNREADABLE, PARTS, UNFIT, COMMITTED -> "this replica's records are missing or damaged";
        };
        LOG.atLevel(loss == ReplicaLoss.OUTDATED || loss == ReplicaLoss.OVERSIZED ? Level.WARN : Level.ERROR)
                .addKeyValue("partition", id)
                .log(cause + "; it goes offline and is then copied again from the leader");
        if (report != null) registry.enqueue(this::replace);
    }

    /// Adds a replica whose log could not be opened.
    void addUnreadable(TopicIdPartition id, LogFailure failure) {
        if (SystemError.IO_ERROR.isCauseOf(failure)
                && ioErrors.merge(id, 1, Integer::sum) >= MAX_IO_ERRORS
                && areOthersInSync(id)) {
            ioErrors.remove(id);
            add(id, ReplicaLoss.PARTS);
            return;
        }
        boolean again = lost.put(id, ReplicaLoss.UNREADABLE) == ReplicaLoss.UNREADABLE;
        LOG.atLevel(again ? Level.DEBUG : Level.ERROR)
                .setCause(failure)
                .addKeyValue("partition", id)
                .log("cannot open the partition's log; the replica stays offline and opening it is retried");
        if (report != null && !again) registry.enqueue(this::replace);
    }

    private boolean areOthersInSync(TopicIdPartition id) {
        return registry.assigned(id)
                .filter(state -> state.hasLeader()
                        && !state.isr().contains(nodeId)
                        && state.isr().size() == state.replicas().size() - 1)
                .isPresent();
    }

    boolean contains(TopicIdPartition id) {
        return closing.contains(id) || lost.containsKey(id);
    }

    List<TopicIdPartition> unreadable() {
        return lost.entrySet().stream()
                .filter(entry -> entry.getValue() == ReplicaLoss.UNREADABLE)
                .map(Map.Entry::getKey)
                .toList();
    }

    int count() {
        return lost.size() + closing.size();
    }

    /// Starts reporting offline replicas through `newReport`. Completes when the metadata relies on none of them.
    CompletableFuture<Void> report(LossReport newReport) {
        report = newReport;
        registry.enqueue(this::replace);
        return noneNeeded;
    }

    /// Retries opening the unreadable logs, except those that must leave the ISR first.
    void tryUnreadable() {
        if (lost.containsValue(ReplicaLoss.UNREADABLE)) {
            forgetMoved();
            registry.enqueue(() -> registry.open(unreadable()));
        }
    }

    /// Does nothing if the partition has no better replica.
    void takeOffline(Partition partition, ReplicaLoss loss) {
        if (!isLost(partition.id(), loss) || !closing.add(partition.id())) return;
        if (!registry.forget(partition)) {
            closing.remove(partition.id());
            return;
        }
        registry.enqueue(() -> registry.close(partition).thenRun(() -> {
            if (registry.fencesLostFollowers())
                closedEpochs.put(partition.id(), partition.view().leaderEpoch());
            closing.remove(partition.id());
            add(partition.id(), loss);
        }));
    }

    /// Recreates the lost replicas that the metadata no longer relies on, and reports the others to the controller.
    private CompletableFuture<Void> replace() {
        LossReport to = report;
        if (to == null) return CompletableFuture.completedFuture(null);
        forgetMoved();
        Map<TopicIdPartition, Integer> reliedOn = new LinkedHashMap<>();
        List<TopicIdPartition> opened = new ArrayList<>();
        lost.forEach((id, loss) -> {
            int partitionEpoch =
                    registry.assigned(id).map(PartitionImage::partitionEpoch).orElse(-1);
            if (isReliedOn(id, loss)) reliedOn.put(id, partitionEpoch);
            else if (loss != ReplicaLoss.UNREADABLE) opened.add(id);
        });
        if (reliedOn.isEmpty()) noneNeeded.complete(null);
        else reportLost(reliedOn, to);
        return registry.open(opened).thenRun(this::forgetMoved);
    }

    private void forgetMoved() {
        if (lost.keySet().removeIf(id -> registry.assigned(id).isEmpty())) registry.removeStrays();
        ioErrors.keySet().retainAll(lost.keySet());
        closedEpochs.keySet().removeIf(id -> registry.assigned(id).isEmpty());
    }

    private void reportLost(Map<TopicIdPartition, Integer> reliedOn, LossReport to) {
        var _ = to.lost(reliedOn).whenComplete((_, failure) -> {
            if (failure != null)
                LOG.atWarn().setCause(failure).log("could not report lost replicas to the controller; retrying");
            if (!recheckScheduled.compareAndSet(false, true)) return;
            lane.after(failure == null ? RECHECK_MS : REPORT_AGAIN_MS, () -> {
                recheckScheduled.set(false);
                registry.enqueue(this::replace);
            });
        });
    }

    Optional<PartitionImage> assigned(TopicIdPartition id) {
        return registry.assigned(id);
    }

    Optional<TopicIdPartition> idOf(StoredPartition stored) {
        return registry.idOf(stored);
    }

    /// No batch can have a later leader epoch than this.
    int leaderEpoch(TopicIdPartition id) {
        return registry.assigned(id).map(PartitionImage::leaderEpoch).orElse(Integer.MAX_VALUE);
    }

    boolean isReliedOn(TopicIdPartition id, ReplicaLoss loss) {
        return registry.assigned(id)
                .filter(state -> state.isCandidate(nodeId)
                        || state.leader() == nodeId
                        || state.leaderEpoch() <= closedEpochs.getOrDefault(id, -1))
                .filter(state -> loss.goesOffline(nodeId, state))
                .isPresent();
    }

    /// Whether a replica must stay closed. If it need not and is to be copied as a whole, its files are
    /// quarantined so that it starts empty, unless the metadata has no better replica.
    boolean staysClosed(TopicIdPartition id) {
        if (closing.contains(id)) return true;
        ReplicaLoss loss = lost.get(id);
        if (loss == null) return false;
        if (report == null || isReliedOn(id, loss)) return true;
        if (loss == ReplicaLoss.UNREADABLE) return false;
        boolean isCopiedWhole = switch (loss) {
            case OUTDATED, OVERSIZED, PARTS, DIVERGED -> true;
            case NONE, UNREADABLE, UNFIT, COMMITTED -> false;
        };
        if ((isCopiedWhole || !store.exists(id)) && isLost(id, loss))
            store.quarantine().add(id.topicId(), id.partition(), loss != ReplicaLoss.DIVERGED, wallClock.nowMs());
        if (loss == ReplicaLoss.COMMITTED) store.forgetHighWatermark(id);
        lost.remove(id);
        return false;
    }
}
