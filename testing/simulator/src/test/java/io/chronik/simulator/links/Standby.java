package io.chronik.simulator.links;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.links.progress.PartitionProgress;
import io.chronik.metadata.link.MirrorState;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.Nemesis;
import io.chronik.simulator.Preset;
import io.chronik.simulator.Scenario;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.client.Producers;
import io.chronik.simulator.client.ReprocessingGroup;
import io.chronik.simulator.environment.SeededRandom;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A cluster with faults of its own, which mirrors all topics of its source. Its clients start at its promotion.
final class Standby {
    private final Site site;
    private final Cluster cluster;
    private final boolean forgetsCopies;
    private final Set<Enum<?>> reached;
    private final SeededRandom chance;
    private final Nemesis nemesis;
    private final List<LeaderAsSource> partitions = new ArrayList<>();
    private final List<SimulatedMirror> mirrors = new ArrayList<>();
    private final List<Activity> clients;
    private final FailoverOracle oracle;
    private final StandbyOffsets offsets;
    private final StandbySupervisor supervisor;
    private boolean isPromoted;

    /// @param forgetsCopies see [StandbyOffsets]
    Standby(Site source, boolean forgetsCopies, Set<Enum<?>> reached) {
        long seed = source.cluster().chance("standby's seed").random().nextLong();
        var features = EnumSet.of(Feature.LINK, Feature.TRANSACTIONS, Feature.STANDBY);
        this.cluster = new Cluster(new Scenario(Preset.STANDBY, seed, features), source.cluster());
        this.site = new Site(cluster);
        this.forgetsCopies = forgetsCopies;
        this.reached = reached;
        this.chance = cluster.chance("link");
        this.nemesis = new Nemesis(cluster, cluster.chance("nemesis"));
        this.clients =
                List.of(new Producers(cluster), cluster.transactions(), new ReprocessingGroup(cluster, !forgetsCopies));
        this.oracle = new FailoverOracle(source, site, reached);
        for (int index = 0; index < cluster.topics().dataCount(); index++) {
            partitions.add(new LeaderAsSource(source.cluster(), index));
            mirrors.add(new SimulatedMirror(cluster, index, partitions.getLast(), chance, oracle::onFailure));
        }
        this.offsets = new StandbyOffsets(source, site, oracle, forgetsCopies);
        this.supervisor = new StandbySupervisor(cluster, mirrors, offsets, this::onPromoted);
    }

    Standby newStandby() {
        return new Standby(site, forgetsCopies, reached);
    }

    void start() {
        cluster.trace("%s", cluster.faults());
        cluster.nodes().forEach(SimulatedNode::start);
        cluster.quorum().begin();
        nemesis.start();
        mirrors.forEach(SimulatedMirror::start);
        supervisor.start();
        // The partitions lag by different times.
        cluster.every(
                chance.between(200, 1_000),
                chance,
                () -> chance.pick(partitions).stallUntil(cluster.time().nowMs() + chance.between(50, 700)));
    }

    /// `link promote --force`. Mostly the source is unreachable by then.
    void failOver() {
        if (chance.percent(70)) {
            partitions.forEach(partition -> partition.stallUntil(Long.MAX_VALUE));
            offsets.onSourceLost();
        }
        supervisor.promote(true);
    }

    /// `link promote`, when the source is at rest.
    void promote() {
        supervisor.promote(false);
    }

    private void onPromoted() {
        isPromoted = true;
        oracle.onPromoted(mirrors.stream()
                .map(mirror -> (MirrorState.Promoted) mirror.stateIn(cluster.image()))
                .toList());
        clients.forEach(Activity::start);
    }

    void endFaults() {
        nemesis.stop();
    }

    void awaitPromotion() {
        cluster.await(
                "F7: the standby is not promoted",
                () -> Optional.of("it copies nothing more").filter(_ -> !isPromoted),
                () -> mirrors.stream()
                        .flatMap(mirror -> mirror.progress().stream())
                        .mapToLong(PartitionProgress::logEndOffset)
                        .sum());
    }

    void comeToRest() {
        clients.forEach(Activity::endFaults);
        clients.forEach(Activity::awaitProgress);
        clients.forEach(Activity::stopClients);
        clients.forEach(Activity::settle);
        cluster.oracle().checkAtRest();
        cluster.replicas().forEach(replica -> {
            PartitionView view = replica.partition().view();
            check(view.lastStableOffset() == view.highWatermark(), "F7: %s has an open transaction", replica);
        });
    }
}
