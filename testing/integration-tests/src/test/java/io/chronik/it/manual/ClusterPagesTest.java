package io.chronik.it.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Service;
import io.chronik.it.node.TempDirs;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the commands that start, grow, repair and shrink a cluster.
@Tag("cluster")
class ClusterPagesTest {
    private static final String ELSEWHERE = "OperationPagesTest runs it";

    private final Path directory = TempDirs.create("chronik-it-cluster-pages");
    private final Machines machines = new Machines(directory);
    private final ManualPage cluster = machines.open("cluster.md");
    private final ManualPage troubleshooting = machines.open("troubleshooting.md");
    private final ManualPage replace = machines.open("operations/replace.md");
    private final Map<Integer, Service> nodes = new HashMap<>();

    @AfterEach
    void stop() {
        machines.close();
        TempDirs.delete(directory);
    }

    @Test
    void aClusterIsBootstrappedRepairedGrownAndShrunk() {
        bootstrap();
        restartWithANewDisk();
        replaceAMachine();

        cluster.exempt("--dry-run", ELSEWHERE).assertEveryCommandCovered();
        replace.exempt("scrub skip", ELSEWHERE).assertEveryCommandCovered();
        troubleshooting.exempt("transactions", ELSEWHERE).exempt("dump", ELSEWHERE);
        troubleshooting.exempt("--unclean", "aPartitionWithoutItsIsrGetsALeader runs it");
        troubleshooting.assertEveryCommandCovered();
    }

    @Test
    void aPartitionWithoutItsIsrGetsALeader() {
        // Given a partition whose only running replica has left the ISR
        for (int id = 1; id <= 3; id++) start(id);
        nodes.values().forEach(Machines::ready);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", machines.address(1) + ":9092"))) {
            var topic = new NewTopic("orders", Map.of(0, List.of(3, 2))).configs(Map.of("min.insync.replicas", "1"));
            await().ignoreExceptions()
                    .untilAsserted(
                            () -> Clients.get(admin.createTopics(List.of(topic)).all()));
        }
        cluster.run("until chronik health");
        node(2).stop();
        await().untilAsserted(
                        () -> assertThat(cluster.run("chronik node list").out()).contains("fenced"));
        node(3).kill();
        node(2).start();
        await().untilAsserted(() -> troubleshooting.run("chronik health", 1));

        // When
        await().untilAsserted(() -> troubleshooting.run("--unclean"));

        // Then
        await().untilAsserted(() ->
                assertThat(troubleshooting.run("chronik health").out()).contains("degraded"));
    }

    private void bootstrap() {
        start(1);
        await().untilAsserted(() -> troubleshooting.runAsShown("readyz"));
        start(2);
        start(3);
        nodes.values().forEach(Machines::ready);
        await().untilAsserted(() -> cluster.runAsShown("chronik node list"));
        chronik("topic create orders old-orders -p 3");
        cluster.run("until chronik health");
    }

    private void restartWithANewDisk() {
        cluster.runAsShown("node check");
        node(3).stop();
        await().untilAsserted(() -> cluster.runAsShown("$ chronik health\n"));
        TempDirs.delete(machines.dataDir(3));
        node(3).start();
        replace.run("until chronik health");
        replace.run("scrub start");
        assertThat(troubleshooting.run("chronik health").out()).startsWith("healthy");
        assertThat(troubleshooting.run("node disk").out()).contains("FULL-IN", "ON NODE 3");
    }

    private void replaceAMachine() {
        nodes.put(4, Machines.ready(machines.start(as(cluster, 4, 4), 4, "--join")));
        await().untilAsserted(() -> cluster.run("add-voter"));

        Service command = cluster.start("node decommission");
        await().untilAsserted(() -> assertThat(command.output()).contains("has no replicas left: stop its process"));
        node(3).stop();
        await().untilAsserted(() -> assertThat(command.output()).contains("node 3 removed"));

        nodes.put(5, Machines.ready(machines.start(as(cluster, 4, 5), 5, "--join")));
        ManualPage recovery = as(machines.open("operations/disaster-recovery.md"), 4, 6);
        Machines.ready(machines.start(recovery, 6, "--join")).kill();
        assertThat(replace.replace("decommission 3", "decommission 6")
                        .run("decommission")
                        .out())
                .contains("node 6 removed");

        troubleshooting.run("node drain");
        assertThat(chronik("topic list")).doesNotContain("old-orders");
    }

    private void start(int id) {
        nodes.put(id, machines.start(as(cluster, 1, id), id, "--cluster"));
    }

    /// Makes the page's command for the node `shown` start the node `id`.
    private ManualPage as(ManualPage page, int shown, int id) {
        for (String flag : List.of("--listen ", "--internal ", "--http "))
            page.replace(flag + "10.0.0." + shown, flag + machines.address(id));
        return page.replace("--node-id " + shown, "--node-id " + id)
                .replace("/var/lib/chronik", machines.dataDir(id).toString());
    }

    private Service node(int id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    private String chronik(String line) {
        return Cli.run((line + " -b " + machines.address(1) + ":9092").split(" "))
                .expectSuccess()
                .out();
    }
}
