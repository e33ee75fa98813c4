package io.chronik.tiers.recovery;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageSnapshot;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.TieringConfig;
import io.chronik.metadata.controller.recovery.RecoveryPlanner;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.backup.point.PartitionKey;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.owner.OwnerMarker;
import io.chronik.tiers.owner.Takeover;
import io.chronik.tiers.restore.load.CopyReader;
import io.chronik.tiers.store.NewestManifest;
import io.chronik.tiers.store.Stores;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Finds the copies that the lost nodes have made after the survivors' metadata was written. The store may no longer
/// have those that this metadata names. It only reads, blocks, and throws [StoreFailure] or [BackupFailure].
///
/// A backup point comes first, because it is a consistent cut. A tiered partition then goes on to its last upload,
/// unless that could split a transaction which the point has whole.
public final class NewerCopies {
    private static final int PARALLEL_READS = 8;

    /// The retention settings of a topic, and with the prefix `log.` of the cluster.
    private static final Pattern RETENTION = Pattern.compile("(log\\.)?retention\\.[a-z]+");

    /// @param image the survivors' metadata with the newer copies, and the partitions that were added since
    /// @param laterTopics those that only the backup knows
    /// @param trimmedTopics those whose first tiered records the store no longer has
    public record Found(ClusterImage image, List<String> laterTopics, List<String> trimmedTopics) {}

    private final Stores stores;
    private final ClusterImage known;
    private final Optional<BackupPoint> point;

    /// The oldest that an upload can have which the survivors do not know.
    private final long firstGeneration;

    private NewerCopies(Stores stores, ClusterImage known, Optional<BackupPoint> point) {
        this.stores = stores;
        this.point = point;
        // The controller commits uploads of the generation before its own, unless that was a former owner's.
        long generation = known.tiers().generation();
        boolean isTakeover = BackupPoints.await(Takeover.list(stores.of(""))).stream()
                .anyMatch(takeover -> takeover.generation() == generation);
        firstGeneration = isTakeover ? generation : generation - 1;
        this.known = withAddedPartitions(known);
    }

    /// `stores` has the cluster's store as its own.
    public static Found find(Stores stores, String clusterId, ClusterImage known, boolean usesBackup) {
        Optional<BackupPoint> point =
                usesBackup ? laterPoint(new BackupPoints(stores.of("")), clusterId, known) : Optional.empty();
        return new NewerCopies(stores, known, point).find();
    }

    /// Without a backup, those of a tiered topic show by their objects, and get the state of its first partition.
    private ClusterImage withAddedPartitions(ClusterImage known) {
        List<Command> commands = new ArrayList<>();
        for (TopicImage topic : known.topicsById().values()) {
            List<PartitionImage> all = new ArrayList<>(topic.partitions());
            point.flatMap(later -> later.image().topic(topic.id()))
                    .ifPresent(later -> later.partitions().stream()
                            .skip(all.size())
                            .toList()
                            .forEach(all::add));
            while (isTiered(known, topic)
                    && objectsIn(ObjectKey.directory(topic.id(), all.size()))
                            .anyMatch(object -> object.generation() >= firstGeneration)) all.add(all.getFirst());
            int first = topic.partitions().size();
            ImageSnapshot.add(topic.id(), first, all.subList(first, all.size()), commands::add);
        }
        ClusterImage image = known;
        for (Command command : commands) image = image.apply(command);
        return image;
    }

    private Stream<ObjectKey> objectsIn(String directory) {
        return BackupPoints.await(stores.of("").listAll(directory + "/")).stream()
                .flatMap(entry -> ObjectKey.parse(entry.key()).stream());
    }

    private static boolean isTiered(ClusterImage image, TopicImage topic) {
        return TieringConfig.isEnabled(image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic.name())));
    }

    /// A later point, but not one of another history with the same id: from before the restore of a cold backup, or of
    /// a cluster that was recovered from other nodes.
    private static Optional<BackupPoint> laterPoint(BackupPoints points, String clusterId, ClusterImage known) {
        return points.list().reversed().stream()
                .filter(id -> id.isOf(clusterId) && id.index() > known.appliedIndex())
                .filter(id -> id.generation() >= known.tiers().generation())
                .flatMap(id -> points.findIntact(id).stream())
                .filter(point -> point.image().recovery().generation()
                        == known.recovery().generation())
                .findFirst();
    }

    private Found find() {
        ClusterImage image = known;
        List<TierCommand.SetRemoteLog> changes = known.topicsById().values().stream()
                .flatMap(topic -> PartitionKey.of(topic).stream())
                .gather(Gatherers.mapConcurrent(
                        PARALLEL_READS, key -> new TierCommand.SetRemoteLog(key.topicId(), key.index(), newest(key))))
                .filter(change -> !change.log().equals(known.tiers().remoteLog(change.topicId(), change.partition())))
                .toList();
        for (Command change : changes) image = image.apply(change);
        for (Command change : point.map(this::laterRetention).orElse(List.of())) image = image.apply(change);
        List<String> laterTopics = point.stream()
                .flatMap(later -> later.image().topicsById().values().stream())
                .filter(topic -> known.topic(topic.id()).isEmpty())
                .map(TopicImage::name)
                .sorted()
                .toList();
        List<String> trimmedTopics = changes.stream()
                .filter(this::trims)
                .map(change -> known.topic(change.topicId()).orElseThrow().name())
                .distinct()
                .sorted()
                .toList();
        return new Found(image, laterTopics, trimmedTopics);
    }

    private boolean trims(TierCommand.SetRemoteLog change) {
        RemoteLog before = known.tiers().remoteLog(change.topicId(), change.partition());
        return before.mode().isServed() && change.log().startOffset() > before.startOffset();
    }

    /// An outdated retention or cleanup policy would delete the adopted records at once.
    private List<Command> laterRetention(BackupPoint later) {
        List<Command> commands = new ArrayList<>();
        settingsOf(later, ClusterImage.ALL_NODES, RETENTION.asMatchPredicate()).ifPresent(commands::add);
        for (TopicImage topic : known.topicsById().values()) {
            if (later.image()
                    .topic(topic.name())
                    .filter(same -> same.id().equals(topic.id()))
                    .isEmpty()) continue;
            // A tiered topic cannot be compacted.
            Predicate<String> isPolicy =
                    name -> name.equals(TopicConfig.CLEANUP_POLICY_CONFIG) && !isTiered(known, topic);
            settingsOf(
                            later,
                            new ConfigResource(ConfigResource.Type.TOPIC, topic.name()),
                            RETENTION.asMatchPredicate().or(isPolicy))
                    .ifPresent(commands::add);
        }
        return commands;
    }

    private Optional<Command> settingsOf(BackupPoint later, ConfigResource resource, Predicate<String> isTaken) {
        SortedMap<String, String> before = new TreeMap<>(known.configOf(resource));
        SortedMap<String, String> after = new TreeMap<>(later.image().configOf(resource));
        before.keySet().removeIf(isTaken.negate());
        after.keySet().removeIf(isTaken.negate());
        if (before.equals(after)) return Optional.empty();
        before.keySet().removeAll(after.keySet());
        return Optional.of(new Command.SetConfig(resource, after, List.copyOf(before.keySet())));
    }

    private RemoteLog newest(PartitionKey key) {
        RemoteLog own = key.logIn(known);
        RemoteLog log = point.map(later -> key.logIn(later.image()))
                .filter(copy -> copy.version() > own.version() && copy.mode() != RemoteLog.Mode.LOADING)
                .map(copy -> inModeOf(own, copy))
                .orElse(own);
        boolean isCut = point.filter(later -> later.details().traitsOf(key).isTransactional())
                .isPresent();
        boolean mayBeTiered = log.mode().isServed()
                || isTiered(known, known.topic(key.topicId()).orElseThrow());
        return mayBeTiered && !isCut && !log.compacted() ? lastUpload(key, log) : log;
    }

    /// The survivors' logs and settings do not know that tiering was switched since.
    private static RemoteLog inModeOf(RemoteLog own, RemoteLog copy) {
        return copy.withMode(own.mode().isServed() && !copy.compacted() ? own.mode() : RemoteLog.Mode.BACKUP);
    }

    private RemoteLog lastUpload(PartitionKey key, RemoteLog log) {
        int endEpoch = key.in(known).orElseThrow().leaderEpoch() + RecoveryPlanner.EPOCH_SKIP;
        // Earlier owners of the store, and recovered or restored clusters, have other histories.
        Predicate<ObjectKey> isLater =
                manifest -> manifest.leaderEpoch() < endEpoch && manifest.generation() >= firstGeneration;
        // The known one is read too, because the lost nodes may have deleted its first segments.
        Predicate<ObjectKey> isOwn =
                isLater.or(manifest -> log.manifest().equals(Optional.of(new ObjectAddress("", manifest.toString()))));
        return BackupPoints.await(NewestManifest.find(stores, ObjectKey.directory(key.topicId(), key.index()), isOwn))
                .filter(last -> last.endOffset() >= log.endOffset() && last.endOffset() > log.startOffset())
                .map(last -> copyOf(last, log))
                .orElseGet(() -> isDeleted(key, log) ? log.emptyAt(log.endOffset()) : log);
    }

    /// Whether the lost nodes have deleted the whole copy. A store without a claim may be the wrong one.
    private boolean isDeleted(PartitionKey key, RemoteLog log) {
        String directory = ObjectKey.directory(key.topicId(), key.index());
        return log.mode().isServed()
                && log.manifest()
                        .filter(at -> at.url().isEmpty() && at.key().startsWith(directory + "/"))
                        .isPresent()
                && objectsIn(directory)
                        .noneMatch(object ->
                                object.kind() == ObjectKey.Kind.SEGMENT && object.baseOffset() < log.endOffset())
                && !BackupPoints.await(stores.of("").listAll(OwnerMarker.PREFIX))
                        .isEmpty();
    }

    private RemoteLog copyOf(NewestManifest last, RemoteLog log) {
        var address = Optional.of(new ObjectAddress("", last.key().toString()));
        long startOffset = Math.max(log.startOffset(), last.startOffset());
        if (address.equals(log.manifest()) && startOffset == log.startOffset()) return log;
        List<RemoteSegment> segments = last.manifest().segmentsFrom(startOffset);
        return new RemoteLog(
                log.version() + 1,
                log.mode().isServed() ? log.mode() : RemoteLog.Mode.TIERED,
                startOffset,
                last.endOffset(),
                last.manifest().epochs().epochAt(last.endOffset() - 1).orElse(-1),
                segments.stream().mapToLong(RemoteSegment::dataBytes).sum(),
                segments.stream().mapToLong(RemoteSegment::newestMs).max().orElseThrow(),
                address,
                last.endOffset() == log.endOffset() ? log.open() : openAtEnd(last.manifest(), startOffset),
                log.cut(),
                false,
                log.copiedMs());
    }

    /// Reads the batches from the start of the oldest.
    private List<RemoteLog.OpenTransaction> openAtEnd(Manifest manifest, long startOffset) {
        long fromOffset = Math.max(startOffset, manifest.segments().getLast().openFrom());
        Map<Long, RemoteLog.OpenTransaction> open = new LinkedHashMap<>();
        new CopyReader(stores).read(manifest.segmentsFrom(fromOffset), fromOffset, (batches, _) -> {
            for (RecordBatch batch : MemoryRecords.readableRecords(batches).batches()) {
                if (batch.isControlBatch()) open.remove(batch.producerId());
                else if (batch.isTransactional())
                    open.putIfAbsent(
                            batch.producerId(),
                            new RemoteLog.OpenTransaction(
                                    batch.producerId(), batch.producerEpoch(), batch.baseOffset()));
            }
            return true;
        });
        return List.copyOf(open.values());
    }
}
