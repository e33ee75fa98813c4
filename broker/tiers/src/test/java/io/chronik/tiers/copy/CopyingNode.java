package io.chronik.tiers.copy;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.lane.VirtualTime;
import io.chronik.log.Batches;
import io.chronik.log.FileLogStore;
import io.chronik.log.ManualSyncer;
import io.chronik.log.OneThread;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestSettings;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogSettings.RetentionSettings;
import io.chronik.log.config.LogSettings.TieringSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.read.LogView;
import io.chronik.log.space.DiskSpace;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.config.TieringConfig;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.StoreClaim;
import io.chronik.objectstore.MemoryStore;
import io.chronik.objectstore.ObjectStore;
import io.chronik.partitions.RemoteParts;
import io.chronik.partitions.RemoteStorage;
import io.chronik.partitions.holds.Holds;
import io.chronik.replication.Assignment;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionPeers;
import io.chronik.replication.append.Acks;
import io.chronik.replication.append.AppendOutcome;
import io.chronik.replication.fetch.FetchPoint;
import io.chronik.replication.fetch.FollowerPosition;
import io.chronik.replication.isr.IsrProposal;
import io.chronik.tiers.format.BlockIndex;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.ManifestCodec;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.store.Manifests;
import io.chronik.tiers.store.Stores;
import io.chronik.tiers.store.WriteAccess;
import io.chronik.tiers.upkeep.UpkeepSettings;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// A copier with real replicas on a simulated disk, a store in memory, and the controller's decision, in virtual time.
/// A record of [#write] has its offset as its value, and [#PER_SEGMENT] of them fill a local segment.
abstract class CopyingNode implements CopyConfig, Stores, WriteAccess {
    static final int SELF = 1;
    static final String TOPIC = "orders";
    static final long TICK_MS = 1_000;
    static final long TASK_MS = 30_000;
    static final long UPLOAD_MS = 300_000;
    static final long BACKUP_MS = 60_000;
    static final int PER_SEGMENT = 4;
    static final int BATCH_BYTES = Batches.of(0, "000000").sizeInBytes();
    private static final long EPOCH_MS = 1_000_000_000;

    final VirtualTime time = new VirtualTime();
    final SimulatedDisk disk = new SimulatedDisk();
    final MemoryStore store = new MemoryStore();
    final MemoryStore source = new MemoryStore("s3://memory/source");
    final List<Partition> partitions = new ArrayList<>();
    final List<CopyCommit> requests = new ArrayList<>();
    final List<CopyCommit.Outcome> outcomes = new ArrayList<>();
    final List<Throwable> reportedFailures = new ArrayList<>();

    /// Every committed state of the first partition's copy.
    final List<RemoteLog> history = new ArrayList<>();

    // Read when the copier starts, and when a config of the image changes.
    long backupIntervalMs = -1;
    long bytesPerSecond = Long.MAX_VALUE;
    CopySettings.Sizes sizes = new CopySettings.Sizes(1 << 20, 2 * BATCH_BYTES, 3, 0);
    LogSettings log =
            TestSettings.segmentBytes(PER_SEGMENT * BATCH_BYTES).withRetention(new RetentionSettings(true, -1, -1));
    UpkeepSettings upkeep = new UpkeepSettings(Long.MAX_VALUE, 16 << 20, 1 << 20);
    boolean copyDisabled;
    boolean deleteOnDisable;
    long lagMs;
    long lagBytes = -1;

    boolean mayWrite = true;
    long diskUsedBytes;
    BooleanSupplier losesRequest = () -> false;
    BooleanSupplier losesResponse = () -> false;
    /// Runs between a look at the replica and the work that relies on it.
    Runnable meanwhile = () -> {};
    ClusterImage image = ClusterImage.EMPTY
            .apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.TIERS))
            .apply(claim(5));
    Manifests manifests = new Manifests(this);
    private final DiskSpace space = new DiskSpace(() -> new DiskSpace.Usage(10_000 - diskUsedBytes, 10_000));
    final Holds holds = new Holds(this::nowMs, space, Runnable::run);

    private final Uuid topicId = new Uuid(3, 4);
    private final Random random = new Random(1);
    private final ManualSyncer syncer = new ManualSyncer();
    private final FileLogStore logs = FileLogStore.open(
            disk,
            Path.of("/data"),
            LogStoreOptions.defaults(),
            cause -> {
                throw new AssertionError(cause);
            },
            new OneThread(),
            () -> 1);
    private @Nullable Copier copier;
    private int leaderEpoch;
    private int changeCount;

    static TierCommand claim(long generation) {
        return new TierCommand.SetStoreClaim(
                new StoreClaim("s3://memory/test", generation, new Uuid(1, 1), new Uuid(1, 2)));
    }

    final long nowMs() {
        return EPOCH_MS + time.nowMs();
    }

    final Partition partition() {
        return partitions.getFirst();
    }

    final Copier copier() {
        return requireNonNull(copier);
    }

    final RemoteLog remote() {
        return image.tiers().remoteLog(topicId, 0);
    }

    final LogView local() {
        return partition().view().log();
    }

    final UploadStatus status() {
        return copier().status().getFirst();
    }

    /// Local retention keeps only what it must.
    final void startTiered() {
        log = log.withTiering(new TieringSettings(true, -1, 0));
        start(1);
    }

    final void startWithBackup() {
        backupIntervalMs = BACKUP_MS;
        start(1);
    }

    final void start(int partitionCount) {
        var states = Collections.nCopies(partitionCount, PartitionImage.fresh(List.of(SELF), List.of(SELF)));
        image = image.apply(new Command.CreateTopic(TOPIC, topicId, states, new TreeMap<>()));
        for (int index = 0; index < partitionCount; index++) {
            var id = new TopicIdPartition(topicId, index, TOPIC);
            partitions.add(new Partition(
                    id,
                    SELF,
                    time.pausableLane(),
                    this::nowMs,
                    logs.openOrCreate(id, log, nowMs()),
                    syncer,
                    new NoPeers(),
                    1,
                    10_000,
                    0));
        }
        configure(log);
        elect(SELF);
        restartCopier();
    }

    /// As after a restart of the node, with nothing cached.
    final void restartCopier() {
        if (copier != null) copier.close();
        else checkSpace();
        manifests = new Manifests(this);
        var ports = new Copier.Ports(
                time.lane(),
                work -> time.lane().execute(() -> {
                    meanwhile.run();
                    work.run();
                }),
                this::nowMs,
                random::nextLong,
                this,
                this,
                manifests,
                this::submit,
                space,
                holds);
        copier = new Copier(
                SELF, () -> partitions.stream().map(Partition::tiering).iterator(), () -> image, this, ports);
        copier.start();
        time.settle();
    }

    private void checkSpace() {
        time.lane().after(space.relief().check(nowMs()), this::checkSpace);
    }

    final void configure(LogSettings changed) {
        log = changed;
        var configs = new TreeMap<>(Map.of(
                TieringConfig.ENABLE,
                String.valueOf(log.tiering().enabled()),
                "segment.jitter.ms",
                String.valueOf(++changeCount)));
        image = image.apply(
                new Command.SetConfig(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC), configs, List.of()));
        partitions.forEach(partition -> partition.configure(log, 1));
    }

    /// Only the controller knows of the new leader.
    final void electInImage(int leader) {
        leaderEpoch++;
        var state = new PartitionImage(List.of(SELF, 2), List.of(leader), leader, leaderEpoch, leaderEpoch);
        for (Partition partition : partitions) {
            image = image.apply(
                    new Command.AssignPartition(topicId, partition.id().partition(), state));
        }
    }

    final void elect(int leader) {
        electInImage(leader);
        var assignment = new Assignment(List.of(SELF, 2), List.of(leader), leader, leaderEpoch, leaderEpoch, -1);
        partitions.forEach(partition -> partition.assign(assignment));
        syncer.runRound();
    }

    /// Node 2 is in sync, and reports this log start offset.
    final void followFrom(long startOffset) {
        Assignment before = partition().view().assignment();
        partition()
                .assign(new Assignment(
                        List.of(SELF, 2),
                        List.of(SELF, 2),
                        SELF,
                        before.leaderEpoch(),
                        before.partitionEpoch() + 1,
                        -1));
        var _ = partition()
                .onFollowerFetch(
                        new FollowerPosition(2, 1, before.leaderEpoch(), local().endOffset(), -1, startOffset));
        time.advance(TASK_MS);
    }

    final void setRemote(RemoteLog next) {
        apply(new TierCommand.SetRemoteLog(topicId, 0, RemoteLogs.succeeding(remote(), next)));
    }

    final void write(int count) {
        for (int i = 0; i < count; i++) write(partition(), Batches.of(nowMs(), "%06d".formatted(local().endOffset())));
    }

    final void write(Partition partition, MemoryRecords records) {
        List<AppendOutcome> outcome = new ArrayList<>();
        partition.append(records, Acks.ALL, 30_000, outcome::add);
        syncer.runRound();
        assertThat(outcome).singleElement().isInstanceOf(AppendOutcome.Committed.class);
    }

    final void writeInTransaction(long producerId, int sequence) {
        partition().admitTransaction(producerId, (short) 0, false, partition().view());
        write(partition(), Batches.transactional(producerId, 0, sequence, Batches.record(nowMs(), "k", "v")));
    }

    final void endTransaction(long producerId, boolean aborts) {
        partition().writer().appendMarker(new EndMarker(producerId, (short) 0, 1, aborts), 1, 30_000, _ -> {});
        syncer.runRound();
    }

    final void tick() {
        time.advance(TICK_MS);
    }

    final void applyLocalRetention() {
        partition().retention().deleteOldSegments();
        syncer.runRound();
    }

    final List<RemoteSegment> segments(RemoteLog copy) {
        if (copy.isEmpty()) return List.of();
        // Not through the store, which may hold or fail requests.
        var address =
                new ObjectAddress(store.url(), copy.manifest().orElseThrow().key());
        ManifestCodec.Root root = ManifestCodec.decodeRoot(object(address.key()), address);
        List<Manifest.Page> pages = root.pages().stream()
                .map(page -> ManifestCodec.decodePage(object(page.key()), page))
                .toList();
        return root.with(pages).segmentsFrom(copy.startOffset());
    }

    private byte[] object(String key) {
        return requireNonNull(store.objects().get(key), key);
    }

    final BlockIndex index(RemoteSegment segment) {
        byte[] object = object(segment.key());
        return BlockIndex.decode(Arrays.copyOfRange(object, segment.dataBytes(), object.length), segment);
    }

    /// `offset=value` of the records that a restore would find.
    final List<String> copied(RemoteLog copy) {
        List<String> values = new ArrayList<>();
        for (RemoteSegment segment : segments(copy)) {
            byte[] object = object(segment.key());
            for (BlockIndex.Block block : index(segment).blocks()) {
                ByteBuffer batches = ByteBuffer.wrap(object).slice(block.position(), block.sizeBytes());
                assertThat(block.matches(batches)).isTrue();
                for (Record record : MemoryRecords.readableRecords(batches).records()) {
                    values.add(record.offset() + "=" + (record.hasValue() ? Utils.utf8(record.value()) : null));
                }
            }
        }
        values.removeIf(value -> Long.parseLong(value.substring(0, value.indexOf('='))) < copy.startOffset());
        return values;
    }

    /// What [#write] has put at these offsets.
    static List<String> written(long fromOffset, long endOffset) {
        return LongStream.range(fromOffset, endOffset)
                .mapToObj(offset -> offset + "=" + "%06d".formatted(offset))
                .toList();
    }

    private CompletableFuture<CopyCommit.Results> submit(CopyCommit commit) {
        requests.add(commit);
        if (losesRequest.getAsBoolean()) return CompletableFuture.failedFuture(Errors.REQUEST_TIMED_OUT.exception());
        var extension = CopyCommit.DECISION.extension();
        var decision = extension.requestIn(extension.request(commit)).decide(image);
        for (Command command : decision.commands()) {
            if (command instanceof TierCommand.SetRemoteLog set) apply(set);
            else elect(SELF); // The end of tiering begins a leader epoch.
        }
        decision.reply().results().forEach(result -> outcomes.add(result.outcome()));
        return losesResponse.getAsBoolean()
                ? CompletableFuture.failedFuture(Errors.REQUEST_TIMED_OUT.exception())
                : CompletableFuture.completedFuture(extension
                        .responseIn(extension.response(decision.reply()))
                        .orElseThrow());
    }

    private void apply(TierCommand.SetRemoteLog command) {
        image = image.apply(command);
        if (command.partition() == 0) history.add(command.log());
        Partition partition = partitions.get(command.partition());
        partition.tiering().assign(RemoteParts.of(partition.id(), command.log(), RemoteStorage.NONE));
    }

    @Override
    public final CopySettings node(ClusterImage current) {
        return new CopySettings(
                TICK_MS, TASK_MS, UPLOAD_MS, backupIntervalMs, 10, bytesPerSecond, 75, 500, 8_000, sizes, upkeep);
    }

    @Override
    public final TopicCopySettings topic(ClusterImage current, String topic) {
        return new TopicCopySettings(
                log, false, log.tiering().enabled(), copyDisabled, deleteOnDisable, lagMs, lagBytes);
    }

    @Override
    public final Optional<ObjectStore> own() {
        return Optional.of(store);
    }

    @Override
    public final ObjectStore of(String url) {
        return url.equals(source.url()) ? source : store;
    }

    @Override
    public final OptionalLong generation() {
        return mayWrite ? OptionalLong.of(image.tiers().claim().orElseThrow().generation()) : OptionalLong.empty();
    }

    @Override
    public final void onFailure(Throwable failure) {
        reportedFailures.add(failure);
    }

    private static final class NoPeers implements PartitionPeers {
        @Override
        public void fetchNext(Partition partition, FetchPoint point) {}

        @Override
        public void stopFetching(TopicIdPartition id) {}

        @Override
        public void proposeIsr(Partition partition, IsrProposal proposal) {}
    }
}
