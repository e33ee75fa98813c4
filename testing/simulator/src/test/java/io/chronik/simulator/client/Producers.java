package io.chronik.simulator.client;

import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// The idempotent producers, which every seed has.
public record Producers(Cluster cluster) implements Activity {
    @Override
    public void start() {
        for (SimulatedClient client : cluster.clients()) {
            if (cluster.scenario()
                    .hasAny(Feature.QUEUE, Feature.LINK, Feature.GROWTH, Feature.BACKUPS, Feature.STANDBY))
                client.slowDown();
            else if (cluster.has(Feature.CALENDAR)) client.speedUp();
            client.start();
        }
    }

    @Override
    public void endFaults() {
        cluster.clients().forEach(SimulatedClient::slowDown);
    }

    @Override
    public void awaitProgress() {
        for (SimulatedClient client : cluster.clients()) {
            int before = client.ackedCount();
            await(
                    "P1: a partition takes no writes",
                    client,
                    () -> client.ackedCount() > before || !cluster.workload().wantsMore());
        }
    }

    @Override
    public void stopClients() {
        cluster.clients().forEach(SimulatedClient::stop);
    }

    @Override
    public void settle() {
        for (SimulatedClient client : cluster.clients())
            await("P1: a producer still waits", client, () -> !client.waits());
    }

    /// A producer can be stuck after an unclean election, as in Kafka.
    private void await(String failure, SimulatedClient client, BooleanSupplier isDone) {
        cluster.await(
                failure,
                () -> Optional.of(cluster.state(client.partition()))
                        .filter(_ -> !isDone.getAsBoolean() && !cluster.oracle().isUnclean(client.partition())));
    }
}
