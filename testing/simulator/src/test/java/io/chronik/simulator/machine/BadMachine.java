package io.chronik.simulator.machine;

import io.chronik.metadata.PartitionImage;
import io.chronik.partitions.repair.RepairStatus;
import io.chronik.partitions.repair.Repairs;
import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.environment.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/// One machine of the cluster has some [MachineFault]s, in addition to the seed's usual
/// faults. `-Dsim.faults=a,b` gives every such seed exactly the named ones.
public final class BadMachine implements Activity {
    /// From this seed on, a preset has a bad machine.
    public static final long FIRST_SEED = 1_000_000;

    private static final String ONLY = System.getProperty("sim.faults", "");
    private static final int PERCENT_OF_SEEDS = 35;

    private final Cluster cluster;
    private final long seed;
    private final List<MachineFault> faults = new ArrayList<>();
    private int losingNode = -1;
    private boolean hasSkipped;

    public BadMachine(Cluster cluster, long seed) {
        this.cluster = cluster;
        this.seed = seed;
    }

    /// Every third seed of a run from 0 has a bad machine. A run from any other `first` has the seeds it asks for.
    public static long mixed(long first, long seed) {
        return first == 0 && seed % 3 == 2 ? FIRST_SEED + seed / 3 : seed;
    }

    @Override
    public void start() {
        // Disk contents
        add(LostTail.NAME, LostTail::new);
        FileDamage.addTo(this);
        if (cluster.faults().journal()) add(JournalDamage.NAME, JournalDamage::new);

        if (!faults.isEmpty()) losingNode = node().id();

        // Disk behaviour and network
        Outages.addTo(this);

        // Clock
        add(WrongClock.NAME, WrongClock::new);

        faults.forEach(MachineFault::start);
    }

    @Override
    public void endFaults() {
        faults.forEach(MachineFault::stop);
    }

    @Override
    public void settle() {
        cluster.awaitThat("P2: damage is not repaired", () -> faults.stream().allMatch(MachineFault::isRepaired));
    }

    /// Does once what health advises for damaged records that were never replicated. The model still requires every
    /// committed record. Returns false if no node reports any.
    public boolean skipLostRecords() {
        if (hasSkipped || !node().isUp()) return false;
        Repairs repairs = node().running().orElseThrow().repairs();
        for (RepairStatus.Range range : repairs.status().ranges()) {
            var _ = repairs.skip(range.partition(), range.fromOffset(), range.toOffset(), false);
            hasSkipped = true;
        }
        return hasSkipped;
    }

    public boolean hasSkipped() {
        return hasSkipped;
    }

    void add(String name, BiFunction<BadMachine, SeededRandom, MachineFault> fault) {
        if (!has(name)) return;
        cluster.trace("node %d is the bad machine: %s", node().id(), name);
        faults.add(fault.apply(this, new SeededRandom(seed, name)));
    }

    public boolean exists() {
        return cluster.has(Feature.BAD_MACHINE);
    }

    public boolean has(String name) {
        // The nodes would take each step of the calendar for a wrong clock.
        if (!exists() || (name.equals(WrongClock.NAME) && cluster.has(Feature.CALENDAR))) return false;
        return ONLY.isEmpty()
                ? new SeededRandom(seed, "has " + name).percent(PERCENT_OF_SEEDS)
                : List.of(ONLY.split(",", -1)).contains(name);
    }

    /// Whether the disk of `node` may lack what it has synced.
    public boolean mayLoseData(int node) {
        return node == losingNode;
    }

    /// Whether another machine has everything that the partition commits.
    boolean hasSecondCopy(int index) {
        PartitionImage state = cluster.state(index);
        return cluster.topics().minInSync(cluster.image(), index) > 1
                && state.candidates().size() > 1
                && !state.moving();
    }

    public SimulatedNode node() {
        return new SeededRandom(seed, "bad machine").pick(cluster.nodes());
    }

    Cluster cluster() {
        return cluster;
    }

    /// Of this machine, or of all. This one tends to return first.
    void cutPower(SeededRandom chance) {
        for (SimulatedNode node : chance.percent(60) ? cluster.nodes() : List.of(node())) {
            if (!node.isUp()) continue;
            node.powerCut();
            cluster.time().afterMs(chance.between(1, node.id() == node().id() ? 30 : 250), node::start);
        }
    }
}
