package io.chronik.simulator.queues;

import io.chronik.metadata.PartitionImage;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.queues.model.Exchange;
import io.chronik.simulator.queues.model.Exchange.Ack;
import java.util.List;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/// A share consumer with a session on one node: the leader of its home partition, from which it fetches all assigned
/// partitions that this node leads. Its [Worker] decides what to acknowledge. The consumer adds the faults of a client:
/// it stalls, crashes, closes its session, and gets its session epoch wrong.
final class SimulatedShareConsumer {
    private static final int ADDRESS = 10_000;
    private static final int CLOSING_EPOCH = -1;
    private static final byte RECORD_LIMIT_MODE = 1;

    private final int id;
    private final int homePartition;
    private final SimulatedQueue queue;
    private final Cluster cluster;
    private final SeededRandom chance;
    private final Worker worker;
    private final short version;
    private final boolean limitsRecords;
    private final int maxRecords;
    private final int maxBytes;
    private final int piggybackPercent;
    private final double faultPercent;
    private ShareRequestBuilder requests;
    private Membership membership;
    private ShareWire wire;
    private List<Integer> assigned = List.of();
    private List<Integer> partitions = List.of();
    private int lifeCount;
    private int sessionEpoch;
    private int failureCount;
    private boolean stopped;

    SimulatedShareConsumer(int id, int homePartition, SimulatedQueue queue, SeededRandom chance) {
        this.id = id;
        this.homePartition = homePartition;
        this.queue = queue;
        this.cluster = queue.cluster();
        this.chance = chance;
        this.version = (short) (chance.percent(20) ? 1 : 2);
        this.worker = new Worker(queue, chance, version > 1);
        this.limitsRecords = version > 1 && chance.percent(50);
        this.maxRecords = (int) (chance.percent(50) ? chance.between(1, 4) : chance.between(5, 50));
        this.maxBytes = chance.percent(20) ? (int) chance.between(1, 600) : 1 << 20;
        this.piggybackPercent = chance.pick(List.of(0, 50, 100));
        this.faultPercent = chance.percent(30) ? 0 : chance.between(1, 40) / 10.0;
        this.requests = nextMember();
        this.membership = queue.join(requests.member());
        this.wire = new ShareWire(queue, chance, requests.member(), ADDRESS + id, 1);
    }

    private ShareRequestBuilder nextMember() {
        return new ShareRequestBuilder(cluster.topics(), "consumer-" + id + "." + lifeCount++);
    }

    void start() {
        cluster.time().afterMs(chance.between(0, 50), this::connect);
    }

    void stop() {
        stopped = true;
    }

    /// Learns the leaders from any node, which may know less than the others.
    private void connect() {
        if (membership.state() != Membership.State.ACTIVE) replaceMember();
        assigned = membership.assigned();
        if (assigned.isEmpty()) {
            if (!stopped) start();
            return;
        }
        int home = assigned.contains(homePartition) ? homePartition : assigned.getFirst();
        SimulatedNode.RunningNode asked = chance.pick(cluster.nodes()).running().orElse(null);
        int leader = asked == null ? PartitionImage.NO_LEADER : leaderOf(asked, home);
        if (asked == null || leader == PartitionImage.NO_LEADER) {
            start();
            return;
        }
        partitions = assigned.stream()
                .filter(partition -> leaderOf(asked, partition) == leader)
                .toList();
        wire = new ShareWire(queue, chance, requests.member(), ADDRESS + id, leader);
        sessionEpoch = 0;
        fetch(List.of());
    }

    private int leaderOf(SimulatedNode.RunningNode node, int partition) {
        return cluster.topics().partition(node.known(), partition).leader();
    }

    /// A request that renews locks fetches nothing.
    private void fetch(List<Ack> acks) {
        if (stopped) return;
        ShareFetchRequestData request = requests.fetch(sessionEpoch, sessionEpoch == 0 ? partitions : List.of(), acks);
        if (request.isRenewAck()) {
            send(request.setMaxBytes(0), acks, 0, 0);
            return;
        }
        request.setMaxWaitMs((int) chance.between(20, 300))
                .setMinBytes(1)
                .setMaxBytes(maxBytes)
                .setMaxRecords(maxRecords)
                .setBatchSize(maxRecords)
                .setShareAcquireMode(limitsRecords ? RECORD_LIMIT_MODE : 0);
        send(request, acks, limitsRecords ? maxRecords : Integer.MAX_VALUE, request.maxWaitMs());
    }

    private void send(ApiMessage request, List<Ack> acks, int recordLimit, int waitMs) {
        Exchange.Request meaning = new Exchange.Request(requests.member(), acks, recordLimit, sessionEpoch <= 0);
        long patienceMs = cluster.network().isCalm() ? 1_500 : chance.between(50, 400);
        wire.send(request, version, meaning, waitMs + patienceMs, this::onReply);
    }

    private void onReply(@Nullable ShareReply reply) {
        if (reply == null || reply.hasFailed() || sessionEpoch == CLOSING_EPOCH) {
            reconnect();
            return;
        }
        sessionEpoch++;
        failureCount = 0;
        worker.onReply(reply);
        long busyMs = goesWrong() ? chance.between(50, 400) : chance.between(0, 8);
        cluster.time().afterMs(worker.isIdle() ? 0 : busyMs, this::proceed);
    }

    private void proceed() {
        if (goesWrong() || membership.state() == Membership.State.CRASHED) {
            crash();
            return;
        }
        List<Ack> acks = worker.acknowledgements(partitions);
        if (goesWrong())
            sessionEpoch = ShareRequestBuilder.renews(acks) || chance.percent(30) ? sessionEpoch + 1 : CLOSING_EPOCH;
        boolean isOutdated = membership.state() == Membership.State.LEFT || !assigned.equals(membership.assigned());
        if (isOutdated && !ShareRequestBuilder.renews(acks)) sessionEpoch = CLOSING_EPOCH;
        if (sessionEpoch != CLOSING_EPOCH && (acks.isEmpty() || chance.percent(piggybackPercent))) fetch(acks);
        else send(requests.acknowledge(sessionEpoch, acks), acks, 0, 0);
    }

    private boolean goesWrong() {
        return !cluster.network().isCalm() && chance.percent(faultPercent);
    }

    /// The worker keeps its records, and acknowledges them too late.
    private void reconnect() {
        wire.close();
        failureCount++;
        cluster.time().afterMs(chance.between(1, Math.min(80, 15L * failureCount)), this::connect);
    }

    private void crash() {
        cluster.trace("%s crashes", requests.member());
        if (chance.percent(50)) wire.close();
        else wire.abandon();
        membership.crash();
        replaceMember();
        start();
    }

    private void replaceMember() {
        worker.forget();
        requests = nextMember();
        membership = queue.join(requests.member());
    }
}
