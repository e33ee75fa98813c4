package io.chronik.quorum.election;

import io.chronik.base.Lane;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.DamagedRange;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.controller.partitions.ElrPolicy;
import io.chronik.metadata.controller.partitions.LogEnd;
import io.chronik.metadata.controller.partitions.LogEnds;
import io.chronik.metadata.source.ImageListener;
import io.chronik.replication.PartitionView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.requests.AssignReplicasToDirsRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells the controller how this node's logs end in the partitions that have no leader. It repeats that until
/// they have one, so the controller needs no timer, and its successor no state. Owned by its lane.
public final class LogEndReporter implements ImageListener {
    private static final Logger LOG = LoggerFactory.getLogger(LogEndReporter.class);
    private static final long FIRST_DELAY_MS = 2;
    private static final long NOTABLE_WAIT_MS = 5_000;

    private record Waiting(int leaderEpoch, long sinceMs) {}

    private final int nodeId;
    private final LongSupplier nodeEpoch;
    private final Lane lane;
    private final long intervalMs;
    private final Function<TopicIdPartition, Optional<PartitionView>> replicas;
    private final Function<AssignReplicasToDirsRequest.Builder, CompletableFuture<?>> controller;
    private final Map<PartitionKey, Waiting> waiting = new LinkedHashMap<>();

    private ClusterImage image = ClusterImage.EMPTY;
    private Lane.Timer timer = () -> {};
    private long delayMs;
    private boolean inFlight;
    private boolean hasWarned;

    public LogEndReporter(
            int nodeId,
            LongSupplier nodeEpoch,
            Lane lane,
            long intervalMs,
            Function<TopicIdPartition, Optional<PartitionView>> replicas,
            Function<AssignReplicasToDirsRequest.Builder, CompletableFuture<?>> controller) {
        this.nodeId = nodeId;
        this.nodeEpoch = nodeEpoch;
        this.lane = lane;
        this.intervalMs = intervalMs;
        this.replicas = replicas;
        this.controller = controller;
    }

    @Override
    public void onImage(ImageDelta delta) {
        lane.execute(() -> apply(delta));
    }

    private void apply(ImageDelta delta) {
        boolean wasActive = isActive();
        image = delta.after();
        boolean hasNews = !wasActive && isActive();
        if (hasNews) waiting.replaceAll((_, one) -> new Waiting(one.leaderEpoch(), lane.nowMs()));
        for (Uuid topic : delta.topics()) {
            if (image.topic(topic).isEmpty()) continue;
            for (int index : delta.partitionsOf(topic)) hasNews |= track(new PartitionKey(topic, index));
        }
        if (!hasNews || waiting.isEmpty()) return;
        delayMs = FIRST_DELAY_MS;
        schedule();
    }

    /// Returns whether the partition has just lost its leader.
    private boolean track(PartitionKey key) {
        PartitionImage state = leaderless(key).orElse(null);
        Waiting before = waiting.get(key);
        if (state == null || (before != null && before.leaderEpoch() == state.leaderEpoch())) return false;
        waiting.put(key, new Waiting(state.leaderEpoch(), lane.nowMs()));
        return true;
    }

    private Optional<PartitionImage> leaderless(PartitionKey key) {
        return key.in(image)
                .filter(state -> !state.hasLeader()
                        && state.replicas().size() > 1
                        && state.replicas().contains(nodeId));
    }

    private boolean isActive() {
        return ElrPolicy.isEnabled(image)
                && image.node(nodeId).filter(NodeImage::mayLead).isPresent();
    }

    private void schedule() {
        if (inFlight) return;
        timer.cancel();
        timer = lane.after(delayMs, this::report);
        delayMs = Math.min(intervalMs, delayMs * 4);
    }

    /// The last report is empty, which frees the controller's memory.
    private void report() {
        waiting.keySet().removeIf(key -> leaderless(key).isEmpty());
        if (!isActive() || inFlight) return;
        Map<PartitionKey, LogEnd> logs = new LinkedHashMap<>();
        waiting.forEach((key, one) -> logEnd(key, one).ifPresent(log -> logs.put(key, log)));
        warnOnce(logs);
        inFlight = true;
        var _ = controller
                .apply(LogEndsRequest.of(new LogEnds.Report(nodeId, nodeEpoch.getAsLong(), logs)))
                .whenComplete((_, _) -> lane.execute(() -> {
                    inFlight = false;
                    if (!waiting.isEmpty()) schedule();
                }));
    }

    /// Empty until the replica has left its last role, in which its log could still change.
    private Optional<LogEnd> logEnd(PartitionKey key, Waiting one) {
        String topic = image.topic(key.topicId()).orElseThrow().name();
        return replicas.apply(new TopicIdPartition(key.topicId(), key.partition(), topic))
                .filter(view -> view.leaderEpoch() == one.leaderEpoch())
                .map(view -> logEnd(view, lane.nowMs() - one.sinceMs()));
    }

    private LogEnd logEnd(PartitionView view, long waitedMs) {
        LogView log = view.log();
        long end = log.durableEndOffset();
        return new LogEnd(
                nodeId,
                view.leaderEpoch(),
                end > log.startOffset() ? log.epochAt(end - 1).orElse(-1) : -1,
                end,
                Math.min(end, view.highWatermark()),
                log.damage().stream().mapToLong(DamagedRange::toOffset).max().orElse(0),
                waitedMs);
    }

    private void warnOnce(Map<PartitionKey, LogEnd> logs) {
        List<Integer> awaited = logs.entrySet().stream()
                .filter(log -> log.getValue().waitedMs() >= NOTABLE_WAIT_MS)
                .flatMap(log -> log.getKey().in(image).orElseThrow().candidates().stream())
                .filter(node -> node != nodeId)
                .distinct()
                .toList();
        if (!awaited.isEmpty() && !hasWarned) {
            LOG.atWarn()
                    .addKeyValue("partitions", logs.size())
                    .addKeyValue("nodes", awaited)
                    .log("partitions have no leader, because these nodes may have records that this one lacks;"
                            + " if they cannot return, an unclean election gives those records up");
        }
        hasWarned = !awaited.isEmpty();
    }
}
