package io.chronik.simulator;

import io.chronik.simulator.client.SimulatedClient;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.links.SimulatedLink;
import io.chronik.simulator.oracle.Oracle;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// Mirrors a topic under one seed and all of the cluster's faults, promotes it, and then produces to it. The
/// producers try from the start, and are rejected until the promotion.
public final class LinkSimulation {
    private static final int FAULTS_MS = 3_000;

    /// A truncated source is given three seconds to come back.
    private static final int MAX_QUIET_MS = 8_000;

    private static final int REST_MS = 1_200;

    private LinkSimulation() {}

    /// Throws if an invariant is violated.
    static SimulatedLink.Outcome run(long seed) {
        Cluster cluster = new Cluster(seed, Cluster.Kind.MIRROR);
        try {
            return run(cluster, seed);
        } catch (RuntimeException | Error e) {
            throw new AssertionError(
                    "link seed " + seed + " at " + cluster.time().nowUs() + " us: " + e, e);
        }
    }

    private static SimulatedLink.Outcome run(Cluster cluster, long seed) {
        Nemesis nemesis = new Nemesis(cluster, new SeededRandom(seed, "nemesis"));
        SimulatedLink link = new SimulatedLink(cluster, seed);
        cluster.trace("%s", cluster.faults());
        cluster.nodes().forEach(SimulatedNode::start);
        cluster.quorum().begin();
        cluster.clients().forEach(SimulatedClient::slowDown);
        cluster.clients().forEach(SimulatedClient::start);
        link.start(FAULTS_MS);
        nemesis.start();
        cluster.time().runUntilMs(FAULTS_MS);
        nemesis.stop();
        runUntil(cluster, link::isPromoted, "L5: the mirror is not promoted");
        runUntil(
                cluster,
                () -> cluster.clients().stream().allMatch(client -> client.ackedCount() > 1),
                "L5: a producer does not work after the promotion");
        cluster.clients().forEach(SimulatedClient::stop);
        runUntil(cluster, () -> hasFullIsrs(cluster), "a replica does not catch up");
        cluster.time().runUntilMs(cluster.time().nowMs() + REST_MS);
        runUntil(
                cluster,
                () -> cluster.clients().stream().noneMatch(SimulatedClient::waits)
                        && hasFullIsrs(cluster)
                        && cluster.quorum().isSettled(),
                "the cluster does not come to rest");
        cluster.oracle().atEnd();
        return link.atEnd();
    }

    private static boolean hasFullIsrs(Cluster cluster) {
        return IntStream.range(0, cluster.topics().count())
                .mapToObj(index -> cluster.topics().partition(cluster.image(), index))
                .allMatch(state -> !state.moving()
                        && state.isr().size() == state.replicas().size());
    }

    private static void runUntil(Cluster cluster, BooleanSupplier done, String otherwise) {
        long endMs = cluster.time().nowMs() + MAX_QUIET_MS;
        while (!done.getAsBoolean()) {
            Oracle.check(cluster.time().nowMs() < endMs, otherwise);
            cluster.time().runUntilMs(cluster.time().nowMs() + 20);
        }
    }
}
