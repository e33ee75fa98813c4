package io.chronik.server.trash;

import io.chronik.base.Lazy;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.SpaceLimits;
import io.chronik.log.space.SpaceRelief;
import io.chronik.log.space.SpaceUse;
import io.chronik.log.space.SpaceUser;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.TrashedTopic;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.configs.TrashSettings;
import io.chronik.metadata.controller.trash.TrashPurges;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.holds.Deleter;
import io.chronik.replication.holds.Hold;
import io.chronik.replication.holds.HoldKind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What the trash gives up for a disk that runs short: first local segments that are in the object store, then topics
/// that have nothing there, and last those with a history there. Thread-safe.
final class TrashRelief {
    private static final Logger LOG = LoggerFactory.getLogger(TrashRelief.class);

    private final int nodeId;
    private final MetadataService metadata;
    private final PartitionRegistry replicas;
    private final Map<String, String> ownSettings;
    private final Lazy<TrashFiles> files;
    private final Consumer<List<TrashPurges.Purged>> onPurged;

    /// The topics whose uploaded segments are gone from this disk.
    private final Set<Uuid> dropped = ConcurrentHashMap.newKeySet();

    private final AtomicInteger running = new AtomicInteger();
    private volatile @Nullable Configured configured;

    private record Configured(Object configs, Optional<Long> minFreeBytes) {}

    TrashRelief(
            int nodeId,
            MetadataService metadata,
            PartitionRegistry replicas,
            Map<String, String> ownSettings,
            Consumer<List<TrashPurges.Purged>> onPurged) {
        this.nodeId = nodeId;
        this.metadata = metadata;
        this.replicas = replicas;
        this.ownSettings = ownSettings;
        this.files = new Lazy<>(() -> new TrashFiles(replicas.closed(), metadata));
        this.onPurged = onPurged;
    }

    /// Makes the trash a part of the disk's order of yielding.
    void start() {
        SpaceRelief relief = replicas.space().relief();
        relief.register(SpaceUse.UPLOADED, new Uploaded());
        relief.register(SpaceUse.TRASH, new Topics());
        relief.register(SpaceUse.TRASH, new TopicsWithHistory());
        metadata.addListener(this::onImage);
    }

    TrashFiles files() {
        return files.get();
    }

    /// The `topics` that this node would purge for its disk if they were deleted now. Blocks on the disk.
    List<TopicImage> wouldPurge(List<TopicImage> topics) {
        DiskSpace space = replicas.space();
        if (space.relief().wouldKeep(SpaceUse.TRASH)) return List.of();
        Map<Uuid, Long> sizes = new HashMap<>();
        for (ReadOnlyReplica replica : replicas.allReadOnly())
            sizes.merge(replica.id().topicId(), replica.view().log().sizeBytes(), Long::sum);
        ClusterImage image = image();
        Predicate<TopicImage> hasHistory = topic ->
                !historyOf(topic.id(), topic.partitions().size(), image).isEmpty();
        long historyBytes = sum(topics(true))
                + topics.stream()
                        .filter(hasHistory)
                        .mapToLong(topic -> sizes.getOrDefault(topic.id(), 0L))
                        .sum();
        long heldBytes = space.limits().heldBytes();
        boolean historyYields =
                historyBytes >= heldBytes && space.expectedUsage().usableBytes() < heldBytes;
        return topics.stream()
                .filter(topic -> sizes.getOrDefault(topic.id(), 0L) > 0)
                .filter(topic -> historyYields || !hasHistory.test(topic))
                .toList();
    }

    /// A deletion may be the remedy for a full disk, so the disk is checked at once.
    private void onImage(ImageDelta delta) {
        if (!NodeTrash.isChangedBy(delta)) return;
        files.get().forget(delta.topics());
        delta.topics().forEach(dropped::remove);
        replicas.replicaSpace().checkSoon();
    }

    private ClusterImage image() {
        return metadata.image();
    }

    private long localBytes(TrashedTopic topic) {
        return files.get().sizeBytes(topic);
    }

    private long sum(Stream<TrashedTopic> topics) {
        return topics.mapToLong(this::localBytes).sum();
    }

    private Stream<TrashedTopic> topics(boolean withHistory) {
        ClusterImage image = image();
        return image.trash().topics().values().stream().filter(topic -> hasHistory(topic, image) == withHistory);
    }

    private static boolean hasHistory(TrashedTopic topic, ClusterImage image) {
        return !historyOf(topic, image).isEmpty();
    }

    private static List<Hold> historyOf(TrashedTopic topic, ClusterImage image) {
        return historyOf(topic.id(), topic.partitions().size(), image);
    }

    private static List<Hold> historyOf(Uuid topicId, int partitions, ClusterImage image) {
        return IntStream.range(0, partitions)
                .mapToObj(index -> image.tiers().remoteLog(topicId, index))
                .filter(remote -> remote.mode().isServed() && !remote.isEmpty())
                .map(remote -> Hold.from(HoldKind.TIERED_HISTORY, "undelete", remote.startOffset()))
                .toList();
    }

    @SuppressWarnings("ReferenceEquality") // Configs that are the same object have not changed.
    private long markBytes(SpaceLimits limits) {
        ClusterImage image = image();
        Configured known = configured;
        if (known == null || known.configs != image.configs()) {
            var config = new EffectiveConfig(new KafkaConfigCatalog(), image, nodeId, ownSettings);
            known = new Configured(
                    image.configs(),
                    config.nodeValue(TrashSettings.MIN_FREE_BYTES).map(value -> Long.parseLong(value.strip())));
            configured = known;
        }
        return known.minFreeBytes.orElse(limits.lowBytes());
    }

    private void purge(List<Uuid> ids) {
        if (ids.isEmpty()) return;
        track(TrashChange.DECISION
                .submit(metadata, new TrashChange.FreeDisk(ids))
                .thenAccept(result -> onPurged.accept(result.purged())));
    }

    private void track(CompletableFuture<?> work) {
        running.incrementAndGet();
        var _ = work.whenComplete((_, failure) -> {
            if (failure != null) LOG.atDebug().setCause(failure).log("could not free the trash's disk space; retrying");
            running.decrementAndGet();
        });
    }

    private final class Uploaded implements SpaceUser {
        /// These files count as deleted topics.
        @Override
        public long sizeBytes() {
            return 0;
        }

        @Override
        public long yieldableBytes(SpaceLimits limits) {
            return sum(topics(true).filter(topic -> !dropped.contains(topic.id())));
        }

        @Override
        public long minFreeBytes(SpaceLimits limits) {
            return markBytes(limits);
        }

        @Override
        public void free(long bytes) {
            for (TrashedTopic topic : topics(true).toList()) {
                if (!dropped.add(topic.id())) continue;
                track(replicas.lifecycle().dropUploadedOfTrashed(topic.id()).thenAccept(isDone -> {
                    if (!isDone) dropped.remove(topic.id());
                }));
            }
        }
    }

    private final class Topics implements SpaceUser {
        @Override
        public long sizeBytes() {
            return sum(image().trash().topics().values().stream());
        }

        @Override
        public long yieldableBytes(SpaceLimits limits) {
            return sum(topics(false));
        }

        @Override
        public long minFreeBytes(SpaceLimits limits) {
            return markBytes(limits);
        }

        @Override
        public void free(long bytes) {
            ClusterImage image = image();
            purge(TrashPurges.toFree(bytes, image.trash(), topic -> hasHistory(topic, image) ? 0 : localBytes(topic)));
        }

        /// The replicas delete a purged topic's files after it has left the image.
        @Override
        public boolean isFreeing() {
            return running.get() > 0
                    || !replicas.settled().isDone()
                    || replicas.closed().isDeleting();
        }
    }

    /// A purge would also delete all that they have in the object store, so they yield only as held records do.
    private final class TopicsWithHistory implements SpaceUser {
        /// These files count as deleted topics.
        @Override
        public long sizeBytes() {
            return 0;
        }

        @Override
        public long yieldableBytes(SpaceLimits limits) {
            if (dropped.isEmpty()) return 0;
            files.get().forget(dropped); // Their files are deleted in the background.
            long sizeBytes = sum(topics(true));
            return sizeBytes >= limits.heldBytes() ? sizeBytes : 0;
        }

        @Override
        public long minFreeBytes(SpaceLimits limits) {
            return Math.min(markBytes(limits), limits.heldBytes());
        }

        @Override
        public void free(long bytes) {
            topics(true)
                    .max(Comparator.comparingLong(TrashRelief.this::localBytes))
                    .ifPresent(largest -> {
                        historyOf(largest, image()).stream()
                                .findFirst()
                                .ifPresent(hold -> replicas.holds()
                                        .report()
                                        .onYielded(
                                                largest.name(),
                                                Deleter.TRASH_PURGE,
                                                hold,
                                                replicas.wallClock().nowMs()));
                        purge(List.of(largest.id()));
                    });
        }
    }
}
