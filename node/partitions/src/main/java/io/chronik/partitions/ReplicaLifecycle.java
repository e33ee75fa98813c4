package io.chronik.partitions;

import static io.chronik.partitions.OpenReplicas.stored;

import io.chronik.base.Cap;
import io.chronik.base.Lane;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.base.Wakeups;
import io.chronik.log.LogStore;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.file.StoredPartition;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.partitions.ElrPolicy;
import io.chronik.metadata.source.ImageListener;
import io.chronik.quorum.AppliedImage;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionPeers;
import io.chronik.replication.ReplicaRepair;
import io.chronik.replication.WallClock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes this node's replicas follow the metadata image: it opens those that are assigned here, passes them their
/// assignments and configs, and closes and deletes those that are no longer assigned.
///
/// Open replicas get their new assignments immediately. Work that touches the disk runs on the workers, as a chain
/// of steps in image order, so a directory is always deleted before it is opened again.
public final class ReplicaLifecycle implements ImageListener {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaLifecycle.class);
    private static final Cap PARTITIONS_PER_STEP = Cap.of("partitions.opened-per-step", 100, 1);

    /// Beyond this many changes, followers fetch only after the last. Their new leaders would reject them until then.
    private static final Cap PROMPT_ROLES = Cap.of("partitions.prompt-roles", 256, 1);

    private final int nodeId;
    private final LogStore store;
    private final Executor workers;
    private final WallClock wallClock;
    private final TopicSettingsSource settings;
    private final OpenReplicas replicas;
    private final RoleAssigner roles;
    private final PartitionMaintenance maintenance;
    private final ReplicaOpener opener;
    /// Completes when every image received so far has been applied.
    private volatile CompletableFuture<Void> settled = CompletableFuture.completedFuture(null);

    private final OfflineReplicas offline;
    private final DeletedTopicNames formerTopics = new DeletedTopicNames();
    private final TrashedReplicas trashed;
    private volatile Consumer<ReplicaRepair> repairer = _ -> {};

    /// The most recent image, which the workers bring the replicas in line with.
    private volatile ClusterImage latest = ClusterImage.EMPTY;

    /// What the replicas need from their node; see the constructor of [PartitionRegistry].
    record Host(
            int nodeId,
            LogStore store,
            Function<String, Lane> lanes,
            Executor workers,
            WallClock wallClock,
            TopicSettingsSource settings,
            PartitionPeers peers,
            long maxLagMs,
            Function<MemoryKind, MemoryPool> memory) {}

    ReplicaLifecycle(Host host, OpenReplicas replicas, RoleAssigner roles, PartitionMaintenance maintenance) {
        this.nodeId = host.nodeId;
        this.store = host.store;
        this.workers = host.workers;
        this.wallClock = host.wallClock;
        this.settings = host.settings;
        this.replicas = replicas;
        this.roles = roles;
        this.maintenance = maintenance;
        this.offline = new OfflineReplicas(
                nodeId, store, wallClock, new RegistryAccess(), host.lanes.apply("offline replicas"));
        this.opener = new ReplicaOpener(
                nodeId, store, host.lanes, wallClock, host.peers, host.maxLagMs, offline, host.memory);
        this.trashed = new TrashedReplicas(nodeId, store);
    }

    OfflineReplicas offline() {
        return offline;
    }

    /// Deletes the local segments of a trashed topic that are in the object store. It is a step like the opening of
    /// a replica, so a restore waits for it. Completes with false if the replicas have not followed the deletion
    /// yet, which the caller can see earlier.
    public CompletableFuture<Boolean> dropUploadedOfTrashed(Uuid topicId) {
        CompletableFuture<Boolean> isDone = new CompletableFuture<>();
        enqueue(() -> onWorker(() -> isDone.complete(trashed.dropUploaded(
                        topicId, latest, replicas::isClosed, settings, wallClock.retentionNowMs())))
                .thenRun(() -> isDone.complete(true)));
        return isDone;
    }

    /// Completes when this node's replicas reflect every image published so far.
    CompletableFuture<Void> settled() {
        return settled;
    }

    /// Starts following `metadata` once it shows this process's registration, `nodeEpoch`. Completes when the
    /// replicas assigned at that point are open.
    ///
    /// Starting earlier is unsafe. The stored metadata may still list this node as a leader, although it may have
    /// lost the end of its log. It would then assign the same offsets twice in one leader epoch, and the replicas
    /// would diverge undetectably. A registration ends every epoch in which the node was the leader.
    public CompletableFuture<Void> enter(AppliedImage metadata, long nodeEpoch) {
        return metadata.published(image -> isRegistered(image, nodeEpoch))
                .thenComposeAsync(_ -> follow(metadata), workers);
    }

    private CompletableFuture<Void> follow(AppliedImage metadata) {
        ClusterImage first = metadata.current();
        store.closed().retainHighWatermarks(stored -> trashed.isNeeded(stored, first));
        quarantineStrays(first);
        List<StoredPartition> kept = store.stored();
        metadata.addListener(this);
        return metadata.published().thenCompose(_ -> settled()).thenRun(() -> {
            // A replica that has moved away meanwhile was never opened, so no other step removes its files.
            boolean hasMoved = latest.appliedIndex() > first.appliedIndex()
                    && kept.stream().anyMatch(stored -> !trashed.isNeeded(stored, latest));
            if (hasMoved) removeStrays();
        });
    }

    private boolean isRegistered(ClusterImage image, long nodeEpoch) {
        return image.node(nodeId).filter(node -> node.epoch() >= nodeEpoch).isPresent();
    }

    /// Open replicas get their new roles immediately, so that a failover does not wait for a topic to be created.
    @Override
    public void onImage(ImageDelta delta) {
        long changed = delta.partitions().values().stream().mapToLong(Set::size).sum();
        if (PROMPT_ROLES.isReachedBy(changed)) Wakeups.batch(() -> applyRoles(delta));
        else applyRoles(delta);
    }

    private void applyRoles(ImageDelta delta) {
        latest = delta.after();
        Steps steps = new Steps();
        for (Uuid topic : delta.topics()) {
            delta.after()
                    .topic(topic)
                    .ifPresentOrElse(
                            image -> assign(image, delta, steps),
                            () -> delta.before().topic(topic).ifPresent(gone -> delete(gone, steps)));
            steps.purged.addAll(trashed.released(topic, delta));
        }
        for (Uuid topic : delta.topics()) {
            // The default of min.insync.replicas depends on the replication factor.
            if (isResized(topic, delta)) steps.configured.add(topic);
        }
        for (ConfigResource resource : delta.configs()) {
            if (resource.type() == ConfigResource.Type.TOPIC) {
                delta.after().topic(resource.name()).ifPresent(topic -> steps.configured.add(topic.id()));
            } else if (resource.type() == ConfigResource.Type.BROKER) {
                steps.configured.addAll(delta.after().topicsById().keySet());
            }
        }
        for (Partition partition : steps.closed) trashed.checkMayDelete(stored(partition), delta.after());
        if (!steps.isEmpty()) enqueue(() -> apply(steps));
        if (steps.hasStrays) removeStrays();
    }

    /// Runs `step` on the workers after all earlier steps.
    private synchronized void enqueue(Supplier<CompletableFuture<Void>> step) {
        settled = settled.thenComposeAsync(_ -> step.get(), workers);
    }

    private static boolean isResized(Uuid topic, ImageDelta delta) {
        Optional<Integer> before = delta.before().topic(topic).map(TopicImage::replicationFactor);
        return before.isPresent() && !before.equals(delta.after().topic(topic).map(TopicImage::replicationFactor));
    }

    /// The disk work that one image requires.
    private static final class Steps {
        final List<Partition> closed = new ArrayList<>();
        final List<Partition> trashed = new ArrayList<>();
        final List<StoredPartition> purged = new ArrayList<>();
        final SortedMap<Uuid, List<Integer>> opened = new TreeMap<>();
        final SortedSet<Uuid> configured = new TreeSet<>();
        boolean hasStrays;

        boolean isEmpty() {
            return closed.isEmpty()
                    && trashed.isEmpty()
                    && purged.isEmpty()
                    && opened.isEmpty()
                    && configured.isEmpty();
        }
    }

    private void assign(TopicImage topic, ImageDelta delta, Steps steps) {
        List<Integer> absent = new ArrayList<>();
        for (int index : delta.partitionsOf(topic.id())) {
            PartitionImage state = topic.partitions().get(index);
            TopicIdPartition id = new TopicIdPartition(topic.id(), index, topic.name());
            boolean here = state.replicas().contains(nodeId);
            Partition partition = here ? replicas.get(id) : replicas.beginClosing(id);
            if (partition != null) roles.assign(partition, state, latest);
            if (partition == null && here) absent.add(index);
            if (partition != null && !here) steps.closed.add(partition);
            // It has moved away before it was opened. An offline one may still be closing, and is removed after that.
            if (partition == null && !here && assigned(id, delta.before()).isPresent() && !offline.contains(id))
                steps.hasStrays = true;
        }
        if (!absent.isEmpty()) steps.opened.put(topic.id(), absent);
    }

    private void delete(TopicImage topic, Steps steps) {
        formerTopics.add(topic.name(), topic.id());
        for (int index = 0; index < topic.partitions().size(); index++) {
            Partition partition = replicas.beginClosing(new TopicIdPartition(topic.id(), index, topic.name()));
            if (partition == null) continue;
            (trashed.isNeeded(stored(partition), latest) ? steps.trashed : steps.closed).add(partition);
            roles.end(partition);
        }
    }

    private CompletableFuture<Void> apply(Steps steps) {
        List<CompletableFuture<Void>> removals = new ArrayList<>();
        for (Partition partition : steps.closed) removals.add(delete(partition));
        for (Partition partition : steps.trashed) removals.add(closeForTrash(partition));
        // Delete first, because the same directory may be opened again.
        return allOf(removals).thenComposeAsync(_ -> openAndConfigure(steps), workers);
    }

    private CompletableFuture<Void> openAndConfigure(Steps steps) {
        steps.purged.stream()
                .filter(stored -> !trashed.isNeeded(stored, latest))
                .forEach(trashed::delete);
        List<CompletableFuture<Void>> running = new ArrayList<>();
        steps.opened.forEach((topic, indexes) -> {
            // Split a large topic, so that all workers open its logs.
            for (List<Integer> part : PARTITIONS_PER_STEP.split(indexes)) {
                running.add(onWorker(() -> open(topic, part)));
            }
        });
        for (Uuid topic : steps.configured) running.add(onWorker(() -> configure(topic)));
        return allOf(running);
    }

    private static CompletableFuture<Void> allOf(List<CompletableFuture<Void>> steps) {
        return CompletableFuture.allOf(steps.toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<Void> onWorker(Runnable step) {
        return CompletableFuture.runAsync(step, workers).exceptionally(failure -> {
            LOG.atError().setCause(failure).log("applying a metadata change to the local replicas failed");
            return null;
        });
    }

    private void open(Uuid topicId, List<Integer> indexes) {
        ClusterImage image = latest;
        TopicImage topic = image.topic(topicId).orElse(null);
        if (topic == null) return;
        ReplicaOpener.Settings topicSettings = settings(topic.name());
        for (int index : readyToOpen(topic, indexes, image)) {
            TopicIdPartition id = new TopicIdPartition(topicId, index, topic.name());
            if (replicas.get(id) != null || !isHere(id)) continue;
            try {
                if (offline.staysClosed(id)) continue;
                Optional<Partition> partition = opener.open(
                        id,
                        topicSettings,
                        formerTopics.isReplacedBy(id.topic(), topicId),
                        image.tiers().remoteLog(topicId, index));
                if (partition.isEmpty()) continue;
                partition.get().onUncommit(() -> maintenance.forgetHighWatermark(id));
                ReplicaRepair repair = partition.get().repair();
                repair.enable(() -> repairer.accept(repair));
                replicas.add(partition.get());
                offline.remove(id);
                afterOpening(partition.get());
            } catch (LogFailure failure) {
                offline.addUnreadable(id, failure);
            }
        }
    }

    /// The `indexes` that are closed, with their directories in place. A replica that is still closing is opened by the
    /// later step that restores it or assigns it again.
    private List<Integer> readyToOpen(TopicImage topic, List<Integer> indexes, ClusterImage image) {
        List<Integer> closed = indexes.stream()
                .filter(index -> replicas.isClosed(new TopicIdPartition(topic.id(), index, topic.name())))
                .toList();
        try {
            trashed.beforeOpening(topic, closed, image);
            return closed;
        } catch (LogFailure failure) {
            for (int index : closed) {
                offline.addUnreadable(new TopicIdPartition(topic.id(), index, topic.name()), failure);
            }
            return List.of();
        }
    }

    /// Applies the latest assignment, because an image that arrived while the log was opening did not find this
    /// replica.
    private void afterOpening(Partition partition) {
        ClusterImage image = latest;
        Optional<PartitionImage> state = assigned(partition.id(), image);
        if (state.isPresent()) roles.assign(partition, state.get(), image);
        else if (replicas.unlist(partition)) {
            (trashed.isNeeded(stored(partition), image) ? closeForTrash(partition) : delete(partition)).join();
        }
    }

    private Optional<PartitionImage> assigned(TopicIdPartition id) {
        return assigned(id, latest);
    }

    private Optional<PartitionImage> assigned(TopicIdPartition id, ClusterImage image) {
        return image.topic(id.topicId())
                .filter(topic -> id.partition() < topic.partitions().size())
                .map(topic -> topic.partitions().get(id.partition()))
                .filter(state -> state.replicas().contains(nodeId));
    }

    private boolean isHere(TopicIdPartition id) {
        return assigned(id).isPresent();
    }

    private ReplicaOpener.Settings settings(String topic) {
        return new ReplicaOpener.Settings(
                settings.logSettings(latest, topic), settings.minInSyncReplicas(latest, topic));
    }

    private void configure(Uuid topicId) {
        TopicImage topic = latest.topic(topicId).orElse(null);
        if (topic == null) return;
        ReplicaOpener.Settings changed = settings(topic.name());
        for (int index = 0; index < topic.partitions().size(); index++) {
            Partition partition = replicas.get(new TopicIdPartition(topicId, index, topic.name()));
            if (partition == null) continue;
            partition.lane().execute(() -> partition.configure(changed.log(), changed.minInSync()));
        }
    }

    /// Completes when the replica's files are deleted, or deleting them has failed.
    private CompletableFuture<Void> delete(Partition partition) {
        replicas.checkUnlisted(partition);
        PartitionMaintenance.onLane(
                partition, "could not delete the files of a removed replica; the next start quarantines them", () -> {
                    partition.delete();
                    maintenance.dropHighWatermark(partition.id());
                });
        return endClosing(partition);
    }

    /// Completes when the replica's log is closed. Its high watermark stays, so that a restore notices lost files.
    private CompletableFuture<Void> closeForTrash(Partition partition) {
        replicas.checkUnlisted(partition);
        PartitionMaintenance.onLane(partition, "the log of a deleted topic did not close cleanly", () -> {
            store.noteHighWatermark(partition.id(), partition.view().highWatermark());
            partition.close();
        });
        return endClosing(partition);
    }

    private CompletableFuture<Void> endClosing(Partition partition) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        partition.lane().execute(() -> {
            replicas.onClosed(partition);
            done.complete(null);
        });
        return done;
    }

    /// `listener` gets a replica, on any thread, when there is something to repair in it. It must not block.
    public void repairWith(Consumer<ReplicaRepair> listener) {
        repairer = listener;
    }

    /// This class as [OfflineReplicas] uses it.
    private final class RegistryAccess implements OfflineReplicas.Registry {
        @Override
        public Optional<PartitionImage> assigned(TopicIdPartition id) {
            return ReplicaLifecycle.this.assigned(id);
        }

        @Override
        public Optional<TopicIdPartition> idOf(StoredPartition stored) {
            return latest.topic(stored.topicId())
                    .map(topic -> new TopicIdPartition(topic.id(), stored.partition(), topic.name()));
        }

        @Override
        public boolean fencesLostFollowers() {
            return ElrPolicy.isEnabled(latest);
        }

        @Override
        public void enqueue(Supplier<CompletableFuture<Void>> step) {
            ReplicaLifecycle.this.enqueue(step);
        }

        @Override
        public CompletableFuture<Void> open(Collection<TopicIdPartition> ids) {
            Steps steps = new Steps();
            for (TopicIdPartition id : ids) {
                steps.opened
                        .computeIfAbsent(id.topicId(), _ -> new ArrayList<>())
                        .add(id.partition());
            }
            return openAndConfigure(steps);
        }

        @Override
        public boolean forget(Partition partition) {
            if (!replicas.unlist(partition)) return false;
            roles.end(partition);
            return true;
        }

        @Override
        public CompletableFuture<Void> close(Partition partition) {
            replicas.checkUnlisted(partition);
            CompletableFuture<Void> done = new CompletableFuture<>();
            PartitionMaintenance.onLane(partition, "a lost replica's log did not close cleanly", partition::close);
            partition.lane().execute(() -> done.complete(null));
            return done;
        }

        @Override
        public void removeStrays() {
            ReplicaLifecycle.this.removeStrays();
        }
    }

    private void removeStrays() {
        enqueue(() -> onWorker(() -> quarantineStrays(latest)));
    }

    /// Quarantines the partitions on this disk that the metadata neither assigns to this node nor has in the trash.
    private void quarantineStrays(ClusterImage image) {
        for (StoredPartition stored : store.stored()) {
            if (trashed.isNeeded(stored, image)) continue;
            if (replicas.uses(stored)) continue;
            LOG.atWarn()
                    .addKeyValue("partition", stored)
                    .log("the metadata assigns no replica of this partition to this node; quarantining its directory");
            store.quarantine().add(stored.topicId(), stored.partition(), false, wallClock.nowMs());
        }
    }

    /// Ends all roles and closes all logs.
    CompletableFuture<Void> closeAll() {
        List<CompletableFuture<Void>> closes = new ArrayList<>();
        for (Partition partition : replicas.all()) {
            CompletableFuture<Void> closed = new CompletableFuture<>();
            closes.add(closed);
            workers.execute(() -> partition.lane().execute(() -> {
                try {
                    partition.close();
                    closed.complete(null);
                } catch (RuntimeException failure) {
                    closed.completeExceptionally(failure);
                }
            }));
        }
        maintenance.writeHighWatermarks();
        return allOf(closes).thenRun(replicas::clear);
    }
}
