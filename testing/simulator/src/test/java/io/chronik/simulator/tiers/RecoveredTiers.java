package io.chronik.simulator.tiers;

import static io.chronik.simulator.oracle.Oracle.check;
import static java.util.Objects.requireNonNull;

import io.chronik.api.request.ApiHandler;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.segment.LogDamaged;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.ObjectStore;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.ClientApis;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Milestone;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.client.Workload;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.oracle.ConsumedRecords;
import io.chronik.simulator.oracle.History;
import io.chronik.tiers.recovery.NewerCopies;
import java.util.EnumSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// The object store of a cluster that has lost its majority, and its use by the recovered one.
///
/// - R9: each recovered partition can be read, and has the records of the tiered copy that the survivors knew. If the
///   recovery can read the store, it also has those that were tiered later. It may lack what the old cluster had
///   released. A recovery without the store does not learn of that, so reads of those offsets may fail.
public final class RecoveredTiers {
    private static final long HOLD_MS = 60_000;

    private final Cluster old;
    private final Cluster next;
    private final SimulatedTiers tiers;
    private final History history;
    private final SeededRandom chance;
    private final boolean readsStore;
    private final SimulatedBucket bucket;

    /// By node.
    private final Map<Integer, TierProcess> processes = new TreeMap<>();

    /// Before the nodes of `old` start.
    public RecoveredTiers(Cluster old, Cluster next) {
        this.old = old;
        this.next = next;
        this.tiers = old.activity(SimulatedTiers.class);
        this.history = new History(old);
        this.chance = old.chance("recovered tiers");
        this.readsStore = chance.percent(50);
        this.bucket = new SimulatedBucket(next, chance, EnumSet.noneOf(Situation.class));
        next.use(Workload.PLAIN, this::install);
        // Nothing expires any more, so each missing record is a loss.
        next.topics()
                .adjustSettings((image, index, plain) -> tiers.logSettings(image, index, plain)
                        .withRetention(new LogSettings.RetentionSettings(true, -1, -1)));
    }

    private Map<ApiKeys, ApiHandler> install(ClientApis.Context node) {
        ObjectStore store = bucket.clientOf(node.nodeId(), node.process(), new SimulatedBucket.Listener() {});
        TierProcess process = new TierProcess(next, node, store, tiers.sizes(), chance);
        processes.put(node.nodeId(), process);
        return Map.of(ApiKeys.DESCRIBE_CLUSTER, process::onForwarded);
    }

    /// The old cluster has ended. Returns the survivors' metadata with what the recovery learns from the store.
    public ClusterImage survey(ClusterImage known) {
        bucket.fill(tiers.objects());
        next.time().runUntilMs(old.time().nowMs());
        old.trace("the recovery reads the store: %s", readsStore);
        for (int index = 0; index < old.topics().dataCount(); index++) {
            RemoteLog copy = copyIn(known, index);
            if (copy.mode().isServed()
                    && copy.manifest()
                            .filter(at -> !tiers.objects().containsKey(at.key()))
                            .isPresent()) old.reached().add(Milestone.RECOVERED_WITH_A_DELETED_MANIFEST);
        }
        if (!readsStore) return known;
        return NewerCopies.find(StoreSnapshot.of(tiers.objects()), SimulatedNode.QUORUM.clusterId(), known, false)
                .image();
    }

    /// `chronik storage claim --force`.
    public void claimStore(int node) {
        CompletableFuture<Long> claimed = requireNonNull(processes.get(node)).takeOver(HOLD_MS);
        next.awaitThat("R9: the store cannot be claimed", claimed::isDone);
        if (!claimed.isCompletedExceptionally()) return;
        // A cluster that has found the store empty owns it already, and may have rotated its claim meanwhile.
        String reason = String.valueOf(claimed.exceptionNow().getMessage());
        check(reason.endsWith("Try again."), "R9: the claim of the store fails: %s", reason);
        claimStore(node);
    }

    /// When the recovered cluster is at rest.
    public void checkRecords(ClusterImage known) {
        for (int index = 0; index < old.topics().dataCount(); index++) {
            RemoteLog copy = copyIn(known, index);
            RemoteLog last = copyIn(old.image(), index);
            if (copy.mode().isServed() && readsStore && last.mode().isServed()) copy = last;
            NavigableMap<Long, SimpleRecord> found = consume(index);
            // Switching tiering off gives up the records that are only in the store.
            if (!copy.mode().isServed()
                    || !TierOperator.isEnabled(known, old.topics().name(index))) continue;
            for (var record : history.visibleBelow(index, copy.endOffset())
                    .tailMap(tiers.releasedEndOffset(index))
                    .entrySet())
                check(
                        record.getValue().equals(found.get(record.getKey()))
                                || old.oracle().mayBeCompacted(index, record.getKey()),
                        "R9: partition %d lacks %d of %s",
                        index,
                        record.getKey(),
                        copy);
        }
    }

    private NavigableMap<Long, SimpleRecord> consume(int index) {
        ConsumedRecords consumed = new ConsumedRecords();
        if (!readsStore) consumed.seek(tiers.releasedEndOffset(index));
        Supplier<Optional<?>> obstacle = () -> {
            try {
                return next.replicas(index).stream()
                                .map(replica -> replica.partition().view())
                                .filter(PartitionView::servesLatest)
                                .anyMatch(consumed::readOn)
                        ? Optional.empty()
                        : Optional.of(copyIn(next.image(), index));
            } catch (LogFailure | LogDamaged failure) {
                return Optional.of(failure);
            }
        };
        next.await("R9: partition " + index + " cannot be read", obstacle, consumed::position);
        return consumed.records();
    }

    private RemoteLog copyIn(ClusterImage image, int index) {
        return image.tiers().remoteLog(old.topics().id(index).topicId(), 0);
    }
}
