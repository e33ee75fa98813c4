package io.chronik.simulator.tiers;

import static java.util.Objects.requireNonNull;

import io.chronik.api.request.ApiHandler;
import io.chronik.log.config.LogSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.ObjectStore;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.Activity;
import io.chronik.simulator.ClientApis;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.Replica;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.features.UncleanElections;
import io.chronik.simulator.queues.SimulatedQueue;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.ApiKeys;

/// The object store of a cluster, the production code that uses it in each process, and those who check it.
public final class SimulatedTiers implements Activity {
    public static final String URL = SimulatedBucket.URL;

    private static final int MAX_STALL_MS = 8_000;
    private static final int UNCLEAN_PERCENT = 25;

    private final Cluster cluster;

    private final SeededRandom chance;
    private final SeededRandom ofMove;
    private final Set<Situation> situations = EnumSet.noneOf(Situation.class);
    private final SimulatedBucket bucket;
    private final TierOracle oracle;
    private final TierOperator operator;
    private final TierSizes sizes;
    private final List<PartitionModel> models = new ArrayList<>();
    private final List<TwinConsumer> consumers = new ArrayList<>();
    private final List<RetryingProducer> producers = new ArrayList<>();
    /// By node.
    private final Map<Integer, TierProcess> processes = new TreeMap<>();
    /// By replica: how far the last read has come.
    private final Map<String, Long> positions = new TreeMap<>();

    public SimulatedTiers(Cluster cluster) {
        this.cluster = cluster;
        this.chance = cluster.chance("tiers");
        this.ofMove = cluster.chance("move");
        TierSizes drawn = TierSizes.of(chance);
        this.sizes = cluster.has(Feature.BACKUPS) ? drawn.withBackup(cluster.chance("backup sizes")) : drawn;
        this.bucket = new SimulatedBucket(cluster, cluster.chance("bucket"), situations);
        for (int index = 0; index < cluster.topics().dataCount(); index++) {
            PartitionModel model = new PartitionModel(
                    cluster.oracle(),
                    index,
                    cluster.has(Feature.QUEUE) ? TopicRules.tight(chance) : TopicRules.of(chance));
            SeededRandom ofClients = cluster.chance("tier clients " + index);
            models.add(model);
            consumers.add(new TwinConsumer(cluster, ofClients, index, model, situations, false));
            consumers.add(new TwinConsumer(cluster, ofClients, index, model, situations, true));
            producers.add(new RetryingProducer(cluster, ofClients, index, model, situations));
        }
        this.oracle = new TierOracle(cluster, bucket, models, situations);
        this.operator = new TierOperator(cluster, cluster.chance("tier operator"), this);
        cluster.use(new TierWorkload(cluster, cluster.chance("timestamps")), this::install);
        cluster.topics().adjustSettings(this::logSettings);
        cluster.addCommitListener(image -> cluster.time().failOn(() -> oracle.onCommitted(image)));
        cluster.deleteRecordsWith(operator::deleteRecords);
        cluster.addReplicaListener(this::afterEvent);
        cluster.oracle().addListener((index, batch) -> {
            if (cluster.topics().isData(index)) oracle.onCommitted(index, batch);
        });
    }

    private Map<ApiKeys, ApiHandler> install(ClientApis.Context node) {
        SeededRandom ofProcess = new SeededRandom(chance.random().nextLong(), "tier process");
        ObjectStore store = bucket.clientOf(node.nodeId(), node.process(), oracle);
        TierProcess process = new TierProcess(cluster, node, store, sizes, ofProcess);
        oracle.backup().ifPresent(process::add);
        processes.put(node.nodeId(), process);
        return Map.of(ApiKeys.DESCRIBE_CLUSTER, process::onForwarded);
    }

    LogSettings logSettings(ClusterImage image, int index, LogSettings plain) {
        TopicRules rules = models.get(index).rules();
        boolean enabled = TierOperator.isEnabled(image, cluster.topics().name(index));
        return plain.withRetention(new LogSettings.RetentionSettings(true, rules.retentionMs(), rules.retentionBytes()))
                .withTiering(
                        enabled
                                ? new LogSettings.TieringSettings(true, rules.localMs(), rules.localBytes())
                                : LogSettings.TieringSettings.OFF);
    }

    private void afterEvent(Replica replica) {
        if (!cluster.topics().isData(replica.partitionIndex())) return;
        oracle.afterEvent(replica);
        PartitionView view = replica.partition().view();
        boolean hasDropped = view.startOffset() < view.log().startOffset();
        if (hasDropped && processOf(replica.node()).isDiskFilling()) situations.add(Situation.DISK_PRESSURE);
    }

    @Override
    public void start() {
        cluster.trace("%s %s", sizes, models.stream().map(PartitionModel::rules).toList());
        bucket.start();
        if (chance.percent(UNCLEAN_PERCENT)
                && !cluster.scenario()
                        .hasAny(Feature.QUEUE, Feature.COMPACTION, Feature.TRASH, Feature.BACKUPS, Feature.RECOVERY))
            new UncleanElections(cluster, chance).startOne();
        operator.start();
        if (ofMove.percent(30)) cluster.time().afterMs(ofMove.between(600, 1_400), operator::moveToNewLeader);
        consumers.forEach(TwinConsumer::start);
        producers.forEach(RetryingProducer::start);
    }

    @Override
    public void stopClients() {
        consumers.forEach(TwinConsumer::stop);
        producers.forEach(RetryingProducer::stop);
    }

    @Override
    public void finish() {
        // A slow store needs longer for a backlog, so the limit applies to each upload and each read.
        cluster.await(
                "S8: the copy is not finished",
                () -> oracle.anyUnfinishedCopy(sizes.backsUp()),
                MAX_STALL_MS,
                this::copiedCount);
        cluster.await("S8: garbage is not collected", this::anyGarbage);
        cluster.await(
                "S8: the log cannot be read",
                this::anyUnreadReplica,
                MAX_STALL_MS,
                () -> positions.values().stream().mapToLong(Long::longValue).sum());
        cluster.await(
                "P3: retention does not catch up",
                () -> cluster.replicas()
                        .filter(replica -> hasExpiredSegments(replica) && !isHeldByQueue(replica))
                        .findFirst());
        cluster.reached().addAll(situations);
    }

    /// A follower keeps what its leader has.
    private static boolean hasExpiredSegments(Replica replica) {
        PartitionView view = replica.partition().view();
        return view.leading()
                && replica.partition().retention().reach().endOffset()
                        > view.log().startOffset();
    }

    private boolean isHeldByQueue(Replica replica) {
        long startOffset = replica.partition().view().log().startOffset();
        return cluster.has(Feature.QUEUE)
                && cluster.activity(SimulatedQueue.class).oracle().hasFailedRecordFrom(startOffset);
    }

    private long copiedCount() {
        return models.stream()
                .mapToLong(model -> model.copy().log().endOffset())
                .sum();
    }

    private Optional<String> anyGarbage() {
        return bucket.isSettled() ? oracle.anyGarbage() : Optional.of("a request in flight");
    }

    /// Has every replica read on towards the end of its log. Returns one that is not there yet, if any.
    private Optional<String> anyUnreadReplica() {
        Optional<String> unread = Optional.empty();
        for (int index = 0; index < models.size(); index++) {
            for (int node : cluster.state(index).isr()) {
                Replica replica = cluster.node(node)
                        .running()
                        .orElseThrow()
                        .replica(index)
                        .orElse(null);
                if (replica == null || !models.get(index).isServedBy(replica)) return Optional.of("node " + node);
                long position = oracle.readOn(replica, positions.getOrDefault(replica.toString(), 0L));
                positions.put(replica.toString(), position);
                PartitionModel model = models.get(index);
                if (position < model.twin().lastStableOffset(position) && !model.mayHangAt(position))
                    unread = Optional.of(replica + " at " + position);
            }
        }
        return unread;
    }

    /// Before the nodes start.
    public void share(StoreUser backup) {
        oracle.share(backup);
    }

    public long backupIntervalMs() {
        return sizes.copy().backupIntervalMs();
    }

    public Map<String, byte[]> objects() {
        return bucket.objects();
    }

    /// The objects that `log` needs. Fails if the store lacks one.
    public Set<String> keysOf(RemoteLog log) {
        return StoredCopy.of(log, bucket.objects()).keys();
    }

    /// The records of a data partition below this offset have expired, or the operator has given them up.
    public long releasedEndOffset(int index) {
        return models.get(index).releasedEndOffset(cluster.time().nowMs());
    }

    TierSizes sizes() {
        return sizes;
    }

    TierOracle oracle() {
        return oracle;
    }

    PartitionModel model(int index) {
        return models.get(index);
    }

    TierProcess processOf(SimulatedNode node) {
        return requireNonNull(processes.get(node.id()));
    }
}
