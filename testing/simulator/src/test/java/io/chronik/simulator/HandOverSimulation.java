package io.chronik.simulator;

import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.nodes.NodeLifecycle;
import io.chronik.simulator.client.Operator;
import io.chronik.simulator.client.SimulatedClient;
import io.chronik.simulator.client.StaleClient;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.machine.BadMachine;
import io.chronik.simulator.machine.Outage;
import io.chronik.simulator.oracle.Oracle;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One lasting fault at a time in an otherwise healthy cluster, so that progress can be demanded during the fault.
///
/// - H4: within five session timeouts every replicated partition takes writes again.
/// - H5: then no leader changes while the fault lasts, and afterwards the node returns.
/// - H6: a fault of all disks changes no leader and closes no connection.
/// - H7: a node that has missed its replacement serves no clients.
/// - H8: a follower that is fenced, but still fetches, keeps no other out of the ISR.
public final class HandOverSimulation {
    private static final long SESSION_MS = SimulatedNode.SESSION_MS;
    private static final List<Outage> OUTAGES = List.of(Outage.values());
    private static final List<Outage> OF_DISKS = List.of(Outage.STALLED_DISK, Outage.SLOW_DISK, Outage.FULL_DISK);

    private final Cluster cluster;
    private final SeededRandom chance;
    private final SimulatedClient writer;

    private HandOverSimulation(Cluster cluster, SeededRandom chance) {
        this.cluster = cluster;
        this.chance = chance;
        this.writer = cluster.clients().getFirst();
    }

    /// Ten consecutive seeds have one scenario each.
    static void run(long seed) {
        SeededRandom chance = new SeededRandom(seed, "hand-over");
        Cluster cluster = Stream.generate(() -> new Cluster(
                        Preset.CLUSTER.draw(chance.between(BadMachine.FIRST_SEED, 2 * BadMachine.FIRST_SEED))))
                .filter(HandOverSimulation::isSuitable)
                .findFirst()
                .orElseThrow();
        try {
            new HandOverSimulation(cluster, chance).play((int) (seed % 10));
        } catch (RuntimeException | Error e) {
            throw new AssertionError("seed " + seed + " at " + cluster.time().nowUs() + " us: " + e, e);
        }
    }

    private static boolean isSuitable(Cluster cluster) {
        return cluster.faults().slowSyncPercent() == 0
                && !cluster.faults().journal()
                && !cluster.topics().hasCoordinators()
                && IntStream.range(0, cluster.topics().count())
                        .allMatch(index -> cluster.state(index).replicas().size() >= 3);
    }

    private void play(int scenario) {
        cluster.network().calmDown();
        cluster.nodes().forEach(SimulatedNode::useDefaultLag);
        cluster.nodes().forEach(SimulatedNode::start);
        cluster.quorum().begin();
        pass(8); // Until the preferred replicas lead.
        cluster.clients().forEach(SimulatedClient::slowDown);
        cluster.clients().forEach(SimulatedClient::start);
        pass(2);
        switch (scenario) {
            case 0, 1, 2, 3, 4 -> oneBadMachine(OUTAGES.get(scenario));
            case 5, 6, 7 -> allDisks(OF_DISKS.get(scenario - OUTAGES.size()));
            case 8 -> pausedControllerWakesAlone();
            default -> leaderIsReplacedWithinItsLease();
        }
        pass(5);
        if (scenario < OUTAGES.size()) followerReachesOnlyItsLeader();
        cluster.clients().forEach(SimulatedClient::stop);
        pass(8);

        Oracle.check(
                cluster.image().nodes().values().stream().allMatch(NodeImage::mayLead), "H5: a node has not returned");
        cluster.oracle().checkAtRest();
    }

    private void oneBadMachine(Outage outage) {
        SimulatedNode bad = cluster.node(
                chance.percent(60) ? written().leader() : chance.pick(written().replicas()));
        Runnable end = outage.begin(cluster, bad, chance);
        pass(5);
        List<Integer> epochs = leaderEpochs();
        Oracle.check(
                !cluster.image().nodes().values().stream().allMatch(NodeImage::mayLead), "H4: no node has handed over");
        List<Integer> acked =
                cluster.clients().stream().map(SimulatedClient::ackedCount).toList();
        pass(12);
        for (int i = 0; i < acked.size(); i++)
            Oracle.check(cluster.clients().get(i).ackedCount() > acked.get(i), "H4: no writes under %s", outage);
        Oracle.check(leaderEpochs().equals(epochs), "H5: leadership flaps under %s", outage);
        Oracle.check(
                outage != Outage.STALLED_DISK || !bad.running().orElseThrow().isServing(),
                "H7: node %d serves",
                bad.id());
        end.run();
    }

    private void allDisks(Outage outage) {
        List<Integer> epochs = leaderEpochs();
        int controllerEpoch = cluster.quorum().epoch();
        cluster.addCommitListener(image ->
                Oracle.check(image.nodes().values().stream().allMatch(NodeImage::mayLead), "H6: a node hands over"));
        List<Runnable> ends = cluster.nodes().stream()
                .map(node -> outage.begin(cluster, node, chance))
                .toList();
        pass(4);
        ends.forEach(Runnable::run);
        pass(2);
        Oracle.check(
                leaderEpochs().equals(epochs) && cluster.quorum().epoch() == controllerEpoch,
                "H6: a leader has changed");
        Oracle.check(
                cluster.nodes().stream().allMatch(node -> node.clientDropCount() == 0), "H6: connections were closed");
    }

    private void pausedControllerWakesAlone() {
        SimulatedNode stale = cluster.node(written().leader());
        while (stale.id() <= SimulatedQuorum.voters() && controller() != stale.id()) {
            cluster.quorum().elect();
            pass(1);
        }
        StaleClient client = leased(stale);
        Runnable wake = Outage.PAUSE.begin(cluster, stale, chance);
        cluster.nodes().stream()
                .filter(node -> node != stale)
                .forEach(node -> cluster.network().cut(node.id(), stale.id()));
        pass(8);
        List<Runnable> others = cluster.nodes().stream()
                .filter(node -> node != stale)
                .map(node -> Outage.PAUSE.begin(cluster, node, chance))
                .toList();
        client.read(stale, writer.partition());
        client.repeat(stale, writer);
        wake.run();
        pass(1);
        Oracle.check(client.responses() >= 6, "H1: requests wait for a lease without end");
        cluster.network().calmDown();
        others.forEach(Runnable::run);
    }

    private void leaderIsReplacedWithinItsLease() {
        SimulatedNode stale = cluster.node(written().leader());
        while (controller() == stale.id()) {
            cluster.quorum().elect();
            pass(1);
        }
        StaleClient client = leased(stale);
        stale.diskSpeed().stall();
        fence(stale.id());
        SimulatedClient next = new SimulatedClient(cluster.clients().size() + 1, writer.partition(), cluster, chance);
        cluster.clients().add(next);
        cluster.runFor(10);
        next.start();
        for (int i = 0; i < 50; i++) {
            client.read(stale, writer.partition());
            cluster.runFor(5);
        }
        stale.diskSpeed().recover();
    }

    private void followerReachesOnlyItsLeader() {
        pass(8);
        int leader = written().leader();
        List<Integer> followers =
                written().replicas().stream().filter(id -> id != leader).toList();
        int cutOff = followers.getFirst();
        while (controller() == leader || controller() == cutOff) {
            cluster.quorum().elect();
            pass(1);
        }
        cluster.network().cut(cutOff, controller());
        pass(4);
        fence(followers.getLast());
        pass(8);
        Oracle.check(written().isr().contains(followers.getLast()), "H8: a follower stays out of %s", written());
        cluster.network().calmDown();
    }

    private void fence(int node) {
        long epoch = cluster.image().node(node).orElseThrow().epoch();
        new Operator(cluster)
                .decide(image -> new NodeLifecycle(image, cluster.controllerSettings(), new KafkaConfigCatalog())
                        .fence(node, epoch)
                        .commands());
    }

    private StaleClient leased(SimulatedNode leader) {
        StaleClient client = new StaleClient(cluster);
        client.read(leader, writer.partition());
        for (int ms = 0; ms < SESSION_MS && client.responses() < 3; ms++) cluster.runFor(1);
        Oracle.check(client.successes() == 3, "H3: a healthy leader has no lease");
        return client;
    }

    private int controller() {
        return cluster.quorum().leader().orElseThrow().node();
    }

    private PartitionImage written() {
        return cluster.state(writer.partition());
    }

    private List<Integer> leaderEpochs() {
        return IntStream.range(0, cluster.topics().count())
                .mapToObj(index -> cluster.state(index).leaderEpoch())
                .toList();
    }

    private void pass(int sessions) {
        cluster.runFor(sessions * SESSION_MS);
    }
}
