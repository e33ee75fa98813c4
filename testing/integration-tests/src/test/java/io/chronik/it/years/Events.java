package io.chronik.it.years;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.it.cluster.ClusterProcess;
import java.io.IOException;
import java.util.List;
import java.util.Random;

/// What operators and accidents do to the nodes of a [Site].
final class Events {
    private static final String COPIED_AFRESH = "this replica has missed tombstones";

    private final Site site;
    private final ClusterProcess cluster;
    private final Random random;
    private int absent;

    Events(Site site, Random random) {
        this.site = site;
        this.cluster = site.cluster();
        this.random = random;
    }

    /// Returns the running node that has most to prove afterwards.
    int apply(Calendar.Event event) throws IOException {
        List<Integer> expected =
                cluster.ids().stream().filter(id -> id != absent).toList();
        assertThat(site.running()).as("the nodes that run").isEqualTo(expected);
        int node = expected.get(random.nextInt(expected.size()));
        switch (event) {
            case NONE -> {}
            case UPGRADE -> upgrade();
            case RESTART -> restart(node);
            case KILL -> killAndStart(List.of(node));
            case KILL_ALL -> killAndStart(cluster.ids());
            case LEAVE, CRASH -> {
                if (event == Calendar.Event.CRASH) cluster.node(node).kill();
                else stop(node);
                absent = node;
                site.awaitInSync();
                return cluster.others(node).getFirst();
            }
            case RETURN_IN_TIME, RETURN_OUTDATED -> {
                node = absent;
                absent = 0;
                site.start();
                assertThat(cluster.node(node).hasLogged(COPIED_AFRESH))
                        .as("node %d has copied a replica afresh", node)
                        .isEqualTo(event == Calendar.Event.RETURN_OUTDATED);
            }
        }
        return node;
    }

    private void upgrade() throws IOException {
        for (JsonNode id : site.json("cluster upgrade check --wait").at("/upgrade/restartOrder")) {
            cluster.node(id.asInt()).thisBuild();
            restart(id.asInt());
        }
        site.chronik("cluster upgrade finalize");
        Site.await("the renewal")
                .untilAsserted(
                        () -> assertThat(site.withCa("rotate --auto-renew")).contains("renews it by itself"));
    }

    private void restart(int node) {
        stop(node);
        site.start();
    }

    private void stop(int node) {
        assertThat(cluster.node(node).terminate())
                .as("the exit code of node %d", node)
                .isZero();
    }

    /// A killed node can still be in its ISRs, so only its start tells that it has returned.
    private void killAndStart(List<Integer> nodes) {
        nodes.forEach(node -> cluster.node(node).kill());
        site.start();
    }
}
