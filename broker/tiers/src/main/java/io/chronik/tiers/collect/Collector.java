package io.chronik.tiers.collect;

import io.chronik.base.Backoff;
import io.chronik.base.Cap;
import io.chronik.base.Lane;
import io.chronik.metadata.tier.TiersImage;
import io.chronik.objectstore.ObjectStore;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.replication.WallClock;
import io.chronik.replication.holds.Clearance;
import io.chronik.replication.holds.Deleter;
import io.chronik.replication.holds.Deletion;
import io.chronik.replication.holds.HoldKind;
import io.chronik.replication.holds.HoldPolicy;
import io.chronik.replication.holds.Pressure;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.store.Stores;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ApiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes the objects that nothing refers to, and pins those that this cluster needs in other stores. It runs on
/// every node, and works while that node is the controller.
///
/// A sweep begins generation g. From then on the controller commits no new object of generation g - 2 or lower, so
/// such an object is garbage unless the image, a backup point or a pin refers to it. It is deleted if the previous
/// sweep found the same, which gives readers of a replaced manifest, and new points and pins, one interval of time.
///
/// The state belongs to the lane. The public methods are thread-safe and never block.
public final class Collector implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Collector.class);

    /// Not every store lists in order, so garbage is sorted across pages. This many keys take about 20 MB.
    private static final Cap SORTED_KEYS = Cap.of("tiers.sorted-garbage", 100_000, 8);

    private static final int DELETES_PER_CONFIRMATION = 1_000;

    private final Lane lane;
    private final Steps steps;
    private final Context context;
    private final CollectSettings settings;
    private final ForeignPins pins;

    private IdSet condemned = new IdSet();
    private boolean busy;
    private boolean sweepDue;
    private boolean pinsDue;
    private boolean pinsScheduled;
    private long pinRetryMs;
    private long deletedObjects;
    private long deletedBytes;

    private volatile boolean closed;
    private volatile String problem = "";
    private volatile String missing = "";
    private volatile CollectorStatus status = new CollectorStatus(0, -1, 0, 0, 0, 0, 0, Optional.empty());

    /// @param ownership present if the node has a store of its own
    public record Context(
            int nodeId,
            MetadataService metadata,
            Stores stores,
            Optional<StoreOwnership> ownership,
            BackupRoots backups,
            WallClock clock) {}

    /// `lane` should not be that of the [StoreOwnership], which a large sweep would delay.
    public Collector(Lane lane, Context context, CollectSettings settings) {
        this.lane = lane;
        this.steps = new Steps(lane);
        this.context = context;
        this.settings = settings;
        this.pins = new ForeignPins(steps, context.stores, context.metadata::clusterId);
        this.pinRetryMs = settings.minRetryMs();
    }

    public void start() {
        context.metadata.addListener(delta -> {
            TiersImage before = delta.before().tiers();
            TiersImage after = delta.after().tiers();
            lane.execute(() -> onImage(before, after));
        });
        scheduleSweep();
    }

    public CollectorStatus status() {
        return status;
    }

    /// One sentence for each problem, apart from those that [StoreOwnership] reports.
    public List<String> findings() {
        if (!isController()) return List.of();
        return Stream.concat(Stream.of(problem, missing).filter(text -> !text.isEmpty()), pins.findings().stream())
                .toList();
    }

    @Override
    public void close() {
        closed = true;
    }

    private void onImage(TiersImage before, TiersImage after) {
        if (pins.onChanged(before, after)) {
            pinsDue = true;
            pinRetryMs = settings.minRetryMs();
            pinsScheduled = false;
        }
        schedulePins();
    }

    private void schedulePins() {
        if (!pinsDue || pinsScheduled || !isController()) return;
        pinsScheduled = true;
        lane.after(pinRetryMs, () -> {
            pinsScheduled = false;
            next();
        });
    }

    private void scheduleSweep() {
        lane.after(settings.sweepIntervalMs(), () -> {
            sweepDue = true;
            next();
        });
    }

    private void next() {
        if (busy || closed) return;
        boolean sweeps = sweepDue;
        sweepDue = false;
        if (!isController()) {
            condemned = new IdSet();
            problem = "";
            missing = "";
            if (sweeps) scheduleSweep();
            return;
        }
        if (!sweeps && !pinsDue) return;
        boolean werePinsDue = pinsDue;
        pinsDue = false;
        busy = true;
        Marks marks = new Marks(steps, context.stores);
        steps.whenDone(steps.start(() -> sweeps ? sweep(marks) : markAndPin(marks)), failure -> {
            busy = false;
            if (closed) return;
            onFinished(sweeps, failure);
            if (sweeps) scheduleSweep();
            if (werePinsDue && (failure.isPresent() || !pins.findings().isEmpty())) {
                pinsDue = true;
                pinRetryMs = new Backoff(settings.minRetryMs(), settings.sweepIntervalMs()).after(pinRetryMs);
            }
            if (sweepDue) next();
            else schedulePins();
        });
    }

    private CompletableFuture<Void> markAndPin(Marks marks) {
        CompletableFuture<Void> marked = steps.then(
                marks.addImage(context.metadata.image()),
                _ -> context.ownership.isPresent() ? context.backups.forEachPoint(marks::addPoint) : Steps.done());
        // A copy of this cluster would replace the pin of the original, which has the same id.
        return steps.then(
                marked,
                _ -> isController()
                                && !context.ownership
                                        .map(StoreOwnership::isCopy)
                                        .orElse(false)
                        ? pins.update(marks)
                        : Steps.done());
    }

    private CompletableFuture<Void> sweep(Marks marks) {
        if (context.ownership.isEmpty()) return markAndPin(marks);
        ClaimProtocol claims = context.ownership.get().claims();
        ObjectStore store = context.stores.of("");
        // The image is read after the rotation is committed, and the points and pins after the image.
        return steps.then(claims.rotate(), generation -> {
            Sweep sweep = new Sweep(store, claims, marks, generation);
            CompletableFuture<Void> marked = steps.then(
                    markAndPin(marks), _ -> CompletableFuture.allOf(marks.addPins(store), marks.addTakeovers(store)));
            return steps.accept(steps.then(marked, _ -> sweep.deleteAfter("")), _ -> sweep.end());
        });
    }

    private void onFinished(boolean wasSweep, Optional<Throwable> failure) {
        if (failure.isEmpty()) {
            if (wasSweep || status.skipped().isEmpty()) problem = "";
            return;
        }
        String cause = Steps.describe(failure.get());
        if (wasSweep) {
            condemned = new IdSet();
            status = new CollectorStatus(
                    status.sweeps(),
                    status.lastSweepMs(),
                    status.objects(),
                    status.sizeBytes(),
                    status.objectsInDoubt(),
                    deletedObjects,
                    deletedBytes,
                    Optional.of(cause));
        }
        Throwable thrown = Objects.requireNonNullElse(failure.get().getCause(), failure.get());
        // The ownership reports the first itself, and the second is a failover.
        if (thrown instanceof ClaimProtocol.NotOwner || thrown instanceof ApiException) {
            problem = "";
            return;
        }
        String text = wasSweep
                ? "The last cleanup of the object store failed, so unused objects stay: " + cause
                : "Restored objects are not pinned, so the cluster that owns them may delete them: " + cause;
        if (!text.equals(problem)) LOG.atWarn().addKeyValue("cause", cause).log("cannot clean up or pin objects");
        problem = text;
    }

    private boolean isController() {
        return !closed && context.metadata.controllerId() == context.nodeId;
    }

    /// The listing is never in memory as a whole. With much garbage, it is read several times.
    private final class Sweep {
        private final ObjectStore store;
        private final ClaimProtocol claims;
        private final Marks marks;
        private final long generation;
        private final long deletedBefore = deletedObjects;
        private final IdSet unused = new IdSet();
        private final TreeSet<ObjectStore.Entry> garbage = new TreeSet<>(Comparator.comparing(ObjectStore.Entry::key));
        private final long nowMs = context.clock.retentionNowMs();
        private long expectedObjects;
        private long objects;
        private long sizeBytes;
        private long inDoubt;

        Sweep(ObjectStore store, ClaimProtocol claims, Marks marks, long generation) {
            this.store = store;
            this.claims = claims;
            this.marks = marks;
            this.generation = generation;
        }

        /// Deletes the garbage whose keys follow `deletedKey`, in their order.
        CompletableFuture<Void> deleteAfter(String deletedKey) {
            expectedObjects = objects = sizeBytes = inDoubt = 0;
            var listed = steps.forEachPage(store, ObjectKey.PREFIX, entries -> {
                entries.forEach(entry -> onEntry(entry, deletedKey));
                return Steps.done();
            });
            return steps.then(listed, _ -> {
                String next =
                        SORTED_KEYS.isReachedBy(garbage.size()) ? garbage.last().key() : null;
                var parts = garbage.stream()
                        .gather(Gatherers.windowFixed(DELETES_PER_CONFIRMATION))
                        .toList();
                garbage.clear();
                var deleted = steps.forEach(parts, 1, this::delete);
                return next == null ? deleted : steps.then(deleted, _ -> deleteAfter(next));
            });
        }

        private void onEntry(ObjectStore.Entry entry, String deletedKey) {
            Optional<ObjectKey> key = ObjectKey.parse(entry.key());
            if (key.isPresent() && marks.expected().contains(key.get().id())) expectedObjects++;
            if (key.filter(this::isGarbage).isEmpty()) {
                objects++;
                sizeBytes += entry.sizeBytes();
            } else if (entry.key().compareTo(deletedKey) > 0) {
                garbage.add(entry);
                if (garbage.size() > SORTED_KEYS.value()) garbage.pollLast();
            }
        }

        private CompletableFuture<Void> delete(List<ObjectStore.Entry> entries) {
            Map<String, List<ObjectStore.Entry>> byPartition = entries.stream()
                    .collect(Collectors.groupingBy(
                            entry -> ObjectKey.parse(entry.key()).orElseThrow().directory(),
                            TreeMap::new,
                            Collectors.toList()));
            return steps.then(claims.confirm(), claim -> {
                if (claim.generation() != generation || !isController())
                    throw new ClaimProtocol.NotOwner("The claim or the controller changed during the cleanup.");
                return steps.forEach(List.copyOf(byPartition.values()), this::deleteInOrder);
            });
        }

        /// An interrupted sweep leaves no gap in a partition, so a recovery can start at the first segment that it
        /// finds.
        private CompletableFuture<Void> deleteInOrder(List<ObjectStore.Entry> ofPartition) {
            return steps.forEach(
                    ofPartition,
                    1,
                    entry -> steps.accept(store.delete(entry.key()), _ -> {
                        deletedObjects++;
                        deletedBytes += entry.sizeBytes();
                    }));
        }

        private boolean isGarbage(ObjectKey key) {
            if (key.generation() > generation - 2 || marks.isUsed(key)) return false;
            Deletion wanted = Deletion.of(Deleter.COLLECTOR, key.baseOffset(), Long.MAX_VALUE);
            Clearance clearance = HoldPolicy.decide(wanted, marks.holdsOn(key), Pressure.NONE, nowMs);
            if (!clearance.isComplete()) {
                if (clearance.holding().stream().allMatch(hold -> hold.kind() == HoldKind.UNKNOWN)) inDoubt++;
                return false;
            }
            if (condemned.contains(key.id())) return true;
            unused.add(key.id());
            return false;
        }

        void end() {
            condemned = unused;
            long count = marks.expected().size() - expectedObjects;
            missing = count <= 0
                    ? ""
                    : "At its last cleanup, the object store lacked " + count
                            + " of the objects that topics, the trash or"
                            + " backup points refer to, so a restore may fail. Run `chronik backup now`, which uploads what the"
                            + " logs still have, and remove any lifecycle rule that expires objects.";
            status = new CollectorStatus(
                    status.sweeps() + 1,
                    context.clock.nowMs(),
                    objects,
                    sizeBytes,
                    inDoubt,
                    deletedObjects,
                    deletedBytes,
                    Optional.empty());
            if (deletedObjects == deletedBefore) return;
            LOG.atInfo()
                    .addKeyValue("deleted", deletedObjects - deletedBefore)
                    .addKeyValue("objects", objects)
                    .addKeyValue("sizeBytes", sizeBytes)
                    .log("deleted unused objects from the store");
        }
    }
}
