package io.chronik.simulator.machine;

import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.client.StaleClient;
import io.chronik.simulator.environment.SeededRandom;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Repeats an [Outage], for up to five session timeouts each time.
final class Outages implements MachineFault {
    private final BadMachine machine;
    private final SeededRandom chance;
    private final Outage outage;
    private @Nullable Runnable end;

    private Outages(BadMachine machine, SeededRandom chance, Outage outage) {
        this.machine = machine;
        this.chance = chance;
        this.outage = outage;
    }

    static void addTo(BadMachine machine) {
        for (Outage outage : Outage.values())
            machine.add(
                    outage.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                    (bad, chance) -> new Outages(bad, chance, outage));
        machine.add("stale-clients", (bad, chance) -> () -> {
            StaleClient client = new StaleClient(bad.cluster());
            bad.cluster()
                    .every(
                            15,
                            chance,
                            () -> client.read(
                                    chance.pick(bad.cluster().nodes()),
                                    chance.below(bad.cluster().topics().dataCount())));
        });
    }

    @Override
    public void start() {
        machine.cluster().every(900, chance, () -> {
            if (end != null) return;
            end = outage.begin(machine.cluster(), machine.node(), chance);
            machine.cluster().time().afterMs(chance.between(50, 5L * SimulatedNode.SESSION_MS), this::stop);
        });
    }

    @Override
    public void stop() {
        if (end != null) end.run();
        end = null;
    }
}
