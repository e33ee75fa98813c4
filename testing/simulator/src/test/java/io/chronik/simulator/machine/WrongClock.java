package io.chronik.simulator.machine;

import io.chronik.simulator.Cluster;
import io.chronik.simulator.Replica;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.oracle.Oracle;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// The wall clock jumps by up to a month, which is longer than any topic's retention, and sometimes the machine boots
/// with it. The last error stays. No replica may apply retention by a time that has not come.
public final class WrongClock implements MachineFault {
    public static final String NAME = "clock";

    private static final long MONTH_MS = TimeUnit.DAYS.toMillis(30);
    private static final List<Long> ERRORS_MS = List.of(MONTH_MS, MONTH_MS, 30_000L, 0L, -MONTH_MS);

    private final BadMachine machine;
    private final Cluster cluster;
    private final SeededRandom chance;

    WrongClock(BadMachine machine, SeededRandom chance) {
        this.machine = machine;
        this.cluster = machine.cluster();
        this.chance = chance;
    }

    @Override
    public void start() {
        cluster.addReplicaListener(this::check);
        machine.cluster().every(500, chance, this::jump);
    }

    private void jump() {
        SimulatedNode node = machine.node();
        node.setClockAheadBy(chance.pick(ERRORS_MS));
        if (!node.isUp() || !chance.percent(30)) return;
        node.kill();
        node.start();
    }

    private void check(Replica replica) {
        long retentionNowMs = replica.partition().retention().reach().nowMs();
        Oracle.check(
                retentionNowMs <= cluster.time().nowMs(),
                "C1: %s applies retention as of %d ms",
                replica,
                retentionNowMs);
    }
}
