package io.chronik.tiers.copy;

import io.chronik.admin.backup.ObjectIssue;
import io.chronik.api.records.HoldSource;
import io.chronik.base.ByteRateLimiter;
import io.chronik.base.Cap;
import io.chronik.base.Lane;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.SpaceUse;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.partitions.RemoteParts;
import io.chronik.partitions.holds.Holds;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.ReplicaTiering;
import io.chronik.replication.WallClock;
import io.chronik.tiers.store.Manifests;
import io.chronik.tiers.store.Stores;
import io.chronik.tiers.store.WriteAccess;
import io.chronik.tiers.upkeep.CheckSchedule;
import io.chronik.tiers.upkeep.CopyUpkeep;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Copies the partitions that a node leads to the object store, and maintains their remote logs
/// (`docs/design/tiered-storage.md`).
///
/// All state is owned by one lane. The public methods may be called on any thread, and none blocks. The queues hold at
/// most one entry for each partition.
public final class Copier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Copier.class);
    private static final Cap PLANS_PER_TASK = Cap.of("tiers.plans-per-task", 256, 1);
    private static final long WARNING_PAUSE_MS = 30_000;

    private final int nodeId;
    private final Iterable<ReplicaTiering> partitions;
    private final Supplier<ClusterImage> image;
    private final CopyConfig config;
    private final Ports ports;
    private final Lane lane;
    private final CommitQueue commits;
    private final UploadedSegments uploaded;
    private final CheckSchedule checks;
    private final AtomicInteger checkRequests = new AtomicInteger();
    private final LongAdder repairedObjects = new LongAdder();
    private final ByteRateLimiter uploads = new ByteRateLimiter(Long.MAX_VALUE, 1, 0);
    private final Map<ReadOnlyReplica, LedPartition> led = new LinkedHashMap<>();
    private final SequencedSet<LedPartition> awaitingTurn = new LinkedHashSet<>();
    private final List<Planning> toPlan = new ArrayList<>();
    private final Map<String, TopicCopySettings> topics = new HashMap<>();
    private volatile List<LedPartition> published = List.of();
    private volatile boolean isClosed;

    private ClusterImage configured;
    private volatile CopySettings settings;
    private int transferCount;
    private boolean lacksAccess;
    private boolean isCheckingDisk;
    private boolean isDiskFilling;
    private Set<Integer> fillingFollowers = Set.of();
    private long hurriedToMs = -1;
    private long warnAtMs = Long.MIN_VALUE;

    /// @param disk runs work that reads the local logs, and is never interrupted
    /// @param ids random numbers for the keys of new objects. It is called on `disk`.
    /// @param controller submits [CopyCommit#DECISION]
    /// @param space of the data directory. It is measured on `disk`.
    public record Ports(
            Lane lane,
            Executor disk,
            WallClock clock,
            LongSupplier ids,
            Stores stores,
            WriteAccess access,
            Manifests manifests,
            Function<CopyCommit, CompletableFuture<CopyCommit.Results>> controller,
            DiskSpace space,
            Holds holds) {}

    private record Planning(LedPartition partition, Situation situation) {}

    /// `partitions` is a live view of the node's replicas.
    public Copier(
            int nodeId,
            Iterable<ReplicaTiering> partitions,
            Supplier<ClusterImage> image,
            CopyConfig config,
            Ports ports) {
        this.nodeId = nodeId;
        this.partitions = partitions;
        this.image = image;
        this.config = config;
        this.ports = ports;
        this.lane = ports.lane();
        this.commits = new CommitQueue(lane, ports.controller());
        this.configured = image.get();
        this.settings = config.node(configured);
        this.uploaded = new UploadedSegments(partitions, ports.holds(), () -> settings.diskPercent());
        this.checks = new CheckSchedule(lane.nowMs(), configured.tiers().generation());
    }

    public void start() {
        ports.space().relief().register(SpaceUse.UPLOADED, uploaded);
        lane.execute(this::tick);
    }

    /// See `RemoteStorage#deleteRecords`. It waits neither for the store nor for an upload.
    public CompletableFuture<Long> deleteRecords(ReplicaTiering partition, long offset) {
        CompletableFuture<Long> done = new CompletableFuture<>();
        lane.execute(() -> {
            PartitionView view = partition.view();
            if (isClosed || !view.leading()) done.completeExceptionally(Errors.NOT_LEADER_OR_FOLLOWER.exception());
            else follow(partition, view).deleteRecords(offset, done);
        });
        return done;
    }

    /// Uploads without waiting for any interval, until each partition's `completeMs` has reached `sinceMs`.
    public void hurry(long sinceMs) {
        lane.execute(() -> {
            if (isClosed || sinceMs <= hurriedToMs) return;
            hurriedToMs = sinceMs;
            led.values().forEach(LedPartition::invalidatePlan);
            advanceAll();
        });
    }

    /// Uploads one partition's records below `endOffset` without waiting for any interval.
    void hurry(ReadOnlyReplica partition, long endOffset) {
        lane.execute(() -> {
            LedPartition known = led.get(partition);
            if (known != null) known.hurry(endOffset);
        });
    }

    /// Holds what the backup still lacks. Register it with the node's [Holds].
    public HoldSource pendingUploads() {
        return new PendingUploads(
                this, () -> settings.backsUp() && MetadataVersions.finalized(image.get()) >= MetadataVersions.TIERS);
    }

    /// Marks the high watermarks of the `wanted` partitions that this node leads. Each copy will end there once.
    public CompletableFuture<List<CutMark>> mark(long cutId, Predicate<TopicIdPartition> wanted) {
        return CompletableFuture.supplyAsync(
                () -> {
                    List<CutMark> marks = new ArrayList<>();
                    if (isClosed || !settings.backsUp()) return marks;
                    for (ReplicaTiering partition : partitions) {
                        PartitionView view = partition.view();
                        if (view.leading() && wanted.test(partition.id()))
                            follow(partition, view).mark(cutId).ifPresent(marks::add);
                    }
                    return marks;
                },
                lane::execute);
    }

    /// The records from this offset on may be in no cut yet.
    public CompletableFuture<Long> cutEndOffset(ReadOnlyReplica partition) {
        return CompletableFuture.supplyAsync(
                () -> Optional.ofNullable(led.get(partition))
                        .map(LedPartition::cutEndOffset)
                        .orElse(0L),
                lane::execute);
    }

    /// The marks of these cuts that needed an upload, which starts now at the latest. Other cuts are forgotten.
    public CompletableFuture<List<CutMark>> marks(Collection<Long> cutIds) {
        CompletableFuture<List<CutMark>> marks = new CompletableFuture<>();
        lane.execute(() -> marks.complete(led.values().stream()
                .flatMap(partition -> partition.marks(cutIds))
                .toList()));
        return marks;
    }

    /// The partitions that this node leads, and that are backed up or have a copy. A new one appears within a tick.
    public List<UploadStatus> status() {
        return published.stream()
                .flatMap(partition -> partition.health().status().stream())
                .toList();
    }

    /// Checks the objects of all partitions that this node leads. [#objectIssues()] shows it until that has ended.
    public void checkObjects() {
        checkRequests.incrementAndGet();
        lane.execute(() -> {
            if (isClosed) return;
            advanceAll();
            CheckSchedule.checkAll(upkeeps().toList(), settings.upkeep());
            checkRequests.decrementAndGet();
            advanceAll();
        });
    }

    /// The issues of the partitions that this node leads.
    public List<ObjectIssue> objectIssues() {
        Stream<ObjectIssue> requested = checkRequests.get() == 0
                ? Stream.empty()
                : Stream.of(new ObjectIssue(ObjectIssue.Kind.UNCHECKED, 0, ""));
        return ObjectIssue.merged(
                Stream.concat(requested, published.stream().flatMap(partition -> partition.upkeep().issue().stream())));
    }

    public long repairedObjects() {
        return repairedObjects.sum();
    }

    private Stream<CopyUpkeep> upkeeps() {
        return led.values().stream().map(LedPartition::upkeep);
    }

    /// Does not wait for the store. Uploads in flight are never committed.
    @Override
    public void close() {
        isClosed = true;
        lane.execute(() -> {
            led.values().forEach(LedPartition::end);
            led.clear();
            published = List.of();
        });
    }

    private void tick() {
        if (isClosed) return;
        if (lacksAccess && ports.access().generation().isPresent()) {
            lacksAccess = false;
            led.values().forEach(LedPartition::invalidatePlan);
        }
        checks.onTick(
                this::upkeeps,
                settings.upkeep(),
                settings.backsUp(),
                image.get().tiers().generation(),
                lane.nowMs());
        advanceAll();
        checkDisk();
        checkFollowerDisks();
        lane.after(settings.tickMs(), this::tick);
    }

    private void advanceAll() {
        refreshSettings();
        if (MetadataVersions.finalized(image.get()) < MetadataVersions.TIERS) return;
        boolean hasChanged = led.entrySet()
                .removeIf(entry -> endIfOver(entry.getValue(), entry.getKey().view()));
        for (ReplicaTiering partition : partitions) {
            PartitionView view = partition.view();
            if (view.leading() && isCopied(view)) follow(partition, view).advance();
        }
        if (hasChanged || published.size() != led.size()) published = List.copyOf(led.values());
    }

    private boolean endIfOver(LedPartition partition, PartitionView view) {
        if (partition.leads(view) && isCopied(view)) return false;
        if (partition.leads(view) && partition.isBusy()) {
            partition.advance();
            return false;
        }
        partition.end();
        return true;
    }

    private boolean isCopied(PartitionView view) {
        return settings.backsUp() || view.tiered() || !RemoteParts.logOf(view).isEmpty();
    }

    private LedPartition follow(ReplicaTiering partition, PartitionView view) {
        LedPartition known = led.get(partition.readOnly());
        if (known != null && known.leads(view)) return known;
        if (known != null) {
            known.end();
            published = List.of();
        }
        LedPartition added = new LedPartition(this, ports, partition, view.leaderEpoch());
        led.put(partition.readOnly(), added);
        return added;
    }

    @SuppressWarnings("ReferenceEquality") // An image shares the configs of its predecessor unless they have changed.
    private void refreshSettings() {
        ClusterImage current = image.get();
        if (current.configs() == configured.configs()) return;
        configured = current;
        settings = config.node(current);
        topics.clear();
        led.values().forEach(LedPartition::invalidatePlan);
    }

    private void checkDisk() {
        if (isCheckingDisk) return;
        isCheckingDisk = true;
        var _ = CompletableFuture.supplyAsync(() -> uploaded.check(ports.space().usage()), ports.disk())
                .whenComplete((isFilling, failure) -> lane.execute(() -> {
                    isCheckingDisk = false;
                    if (failure != null) LOG.atDebug().setCause(failure).log("could not measure the disk; will retry");
                    else if (isFilling != isDiskFilling) {
                        isDiskFilling = isFilling;
                        led.values().forEach(LedPartition::invalidatePlan);
                    }
                }));
    }

    /// A follower can drop only what its leader has uploaded, so its disk too ends a topic's delay of uploads.
    private void checkFollowerDisks() {
        Set<Integer> followers = new HashSet<>();
        for (ReadOnlyReplica partition : led.keySet()) {
            if (settingsOf(partition.id().topic()).delaysUploads())
                followers.addAll(partition.view().assignment().replicas());
        }
        followers.removeIf(node -> node == nodeId
                || ports.holds()
                        .disks()
                        .usageOf(node)
                        .filter(uploaded::isFilling)
                        .isEmpty());
        if (followers.equals(fillingFollowers)) return;
        fillingFollowers = followers;
        led.values().forEach(LedPartition::invalidatePlan);
    }

    // ---- For LedPartition, on the lane ----

    int nodeId() {
        return nodeId;
    }

    CopyUpkeep newUpkeep(ReadOnlyReplica partition) {
        boolean imports = ports.stores().own().isPresent()
                && image.get()
                        .tiers()
                        .restores()
                        .topics()
                        .containsKey(partition.id().topicId());
        return new CopyUpkeep(lane, RemoteParts.logOf(partition.view()), imports, repairedObjects::add);
    }

    /// The readers of earlier releases expect that a manifest keeps the segments of its predecessor.
    boolean mayMerge() {
        return MetadataVersions.finalized(image.get()) >= MetadataVersions.MERGED_OBJECTS;
    }

    CommitQueue commits() {
        return commits;
    }

    CopySettings settings() {
        return settings;
    }

    /// The settings are no older than any view that has been read.
    TopicCopySettings settingsOf(String topic) {
        refreshSettings();
        return topics.computeIfAbsent(topic, name -> config.topic(configured, name));
    }

    boolean isAnyDiskFilling(List<Integer> replicas) {
        return isDiskFilling || !Collections.disjoint(fillingFollowers, replicas);
    }

    long hurriedToMs() {
        return hurriedToMs;
    }

    /// An object is sent at full speed, and the next waits until it is paid for. Returns 0 if this one may be sent
    /// now, and otherwise how long to wait before asking again.
    long throttle(long sizeBytes) {
        long nowMs = lane.nowMs();
        uploads.setRate(settings.bytesPerSecond(), nowMs);
        long waitMs = uploads.usedUpForMs(nowMs);
        if (waitMs == 0) uploads.take(sizeBytes, nowMs);
        return waitMs;
    }

    void plan(LedPartition partition, Situation situation) {
        if (toPlan.isEmpty()) lane.execute(this::startPlanning);
        toPlan.add(new Planning(partition, situation));
    }

    private void startPlanning() {
        for (List<Planning> some : PLANS_PER_TASK.split(List.copyOf(toPlan))) {
            ports.disk().execute(() -> {
                List<Runnable> results = some.stream().map(Copier::planned).toList();
                lane.execute(() -> results.forEach(Runnable::run));
            });
        }
        toPlan.clear();
    }

    private static Runnable planned(Planning planning) {
        try {
            Planner.Plan plan = Planner.plan(planning.situation);
            return () -> planning.partition.onPlanned(planning.situation, plan);
        } catch (RuntimeException unreadable) {
            return () -> planning.partition.onPlanningFailed(unreadable);
        }
    }

    void awaitTurn(LedPartition partition) {
        awaitingTurn.add(partition);
        startTransfers();
    }

    void onTransferEnded() {
        transferCount--;
        startTransfers();
    }

    private void startTransfers() {
        while (transferCount < settings.concurrency() && !awaitingTurn.isEmpty()) {
            if (awaitingTurn.removeFirst().onTurn()) transferCount++;
        }
    }

    /// All partitions are planned again when the node may write.
    void onNoAccess() {
        lacksAccess = true;
    }

    /// One cause usually fails many partitions, so most failures are only in their status.
    void onFailure(TopicIdPartition partition, String why) {
        boolean warns = lane.nowMs() >= warnAtMs;
        if (warns) warnAtMs = lane.nowMs() + WARNING_PAUSE_MS;
        LOG.atLevel(warns ? Level.WARN : Level.DEBUG)
                .addKeyValue("partition", partition)
                .addKeyValue("cause", why)
                .log("could not update the copy in the object store; will retry");
    }
}
