package io.chronik.it.tiers;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.HealthChecks;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Ports;
import io.chronik.it.node.Prerequisites;
import io.chronik.it.node.Soak;
import io.chronik.objectstore.s3.FaultyProxy;
import io.chronik.objectstore.s3.SeaweedFs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tiered topics on real nodes and SeaweedFS, while both fail. The nightly run repeats the kills with more data.
@Tag("chaos")
class TieredClusterTest {
    private static final int CYCLES = Soak.length(1, 8);
    private static final long SEGMENT_BYTES = 1 << 20;
    private static final Map<String, String> TIERED = Map.of(
            "remote.storage.enable", "true",
            "segment.bytes", String.valueOf(SEGMENT_BYTES),
            "local.retention.bytes", String.valueOf(SEGMENT_BYTES));
    /// Retention deletes whole segments, and spares the active one.
    private static final long LOCAL_BYTES = 3 * SEGMENT_BYTES;

    @SuppressWarnings("NullAway.Init")
    private static SeaweedFs store;

    @BeforeAll
    static void startStore(@TempDir Path directory) {
        Prerequisites.seaweedFs();
        store = SeaweedFs.start(directory, Ports.free(SeaweedFs.PORTS));
    }

    @AfterAll
    static void stopStore() {
        if (store != null) store.close();
    }

    @Test
    void moreThanTenTimesTheLocalRetentionIsReadBackWhileNodesAndTheStoreAreKilled(@TempDir Path directory) {
        try (ClusterProcess cluster = ClusterProcess.of(
                3, directory, new LoopbackNetwork(), node -> useStore(node, store.endpoint(), "kills"))) {
            // Given
            cluster.start().awaitHealthy(3);
            String topic = cluster.createTopic("tiered", 3, 3, TIERED);
            try (NumberedRecords records = new NumberedRecords(cluster, topic, 3)) {
                records.append(4 * SEGMENT_BYTES, () -> {});
                records.awaitLocalAtMost(cluster.admin(), LOCAL_BYTES);

                // When
                for (int cycle = 0; cycle < CYCLES; cycle++)
                    killWhileWriting(cluster, records, cluster.leaderOf(topic, cycle % 3));
                cluster.awaitHealthy(3);
                records.awaitLocalAtMost(cluster.admin(), LOCAL_BYTES);

                // Then, also if the leader dies under the reader
                try (NumberedRecords.Reader reader = records.readFrom(0)) {
                    reader.readTo(records.endOffset() / 4);
                    cluster.node(cluster.leaderOf(topic, 1)).kill();
                    reader.readTo(records.endOffset());
                }
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(e + "\n" + cluster.tails(), e);
            }
        }
    }

    private static void killWhileWriting(ClusterProcess cluster, NumberedRecords records, int leader) {
        records.append(4 * SEGMENT_BYTES, cluster.node(leader)::kill);
        long firstOffset = records.endOffset();
        // New records are written and read without the store.
        records.append(4 * SEGMENT_BYTES, store::kill);
        try (NumberedRecords.Reader tail = records.readFrom((firstOffset + records.endOffset()) / 2)) {
            tail.readTo(records.endOffset());
        }
        cluster.start(List.of(leader));
        try (NumberedRecords.Reader cold = records.readFrom(0)) {
            NodeProcess survivor = cluster.node(cluster.others(leader).getFirst());
            cold.readUntil(
                    "the outage in health and the log",
                    () -> isNamed(cluster.admin(), cluster.others(leader).getFirst(), survivor, "is unreachable"));
            store.restart();
            records.append(2 * SEGMENT_BYTES, () -> {});
            cold.readTo(records.endOffset());
        }
    }

    @Test
    void eachFaultOfTheStoreIsNamedAndNoneStopsTheNodeOrLosesARecord(@TempDir Path directory) throws IOException {
        try (FaultyProxy proxy = FaultyProxy.before(store.endpoint());
                NodeProcess node = useStore(Nodes.quick(NodeProcess.in(directory)), proxy.endpoint(), "faults")) {
            // Given a node that has started while the store is silent
            proxy.always(FaultyProxy.SILENCE);
            node.set("chronik.storage.timeout.ms", "3000").start();
            try (Admin admin = Clients.admin(node);
                    NumberedRecords records = new NumberedRecords(node, "tiered", 1)) {
                Clients.get(admin.createTopics(List.of(new NewTopic("tiered", 1, (short) 1).configs(TIERED)))
                        .all());
                records.append(4 * SEGMENT_BYTES, () -> {});
                awaitNamed(admin, node, "silent or too slow|did not respond in time");

                // When
                Map<String, FaultyProxy.Action> faults = new LinkedHashMap<>();
                faults.put("credentials have expired", FaultyProxy.EXPIRED_TOKEN);
                if (Soak.NIGHTLY) {
                    faults.put("throttling", FaultyProxy.SLOW_DOWN);
                    faults.put("reported an error", FaultyProxy.ERROR_IN_200);
                    faults.put("before the response was complete", FaultyProxy.truncateAfter(0));
                    faults.put("rejected the credentials", FaultyProxy.error(403, "InvalidAccessKeyId"));
                    faults.put("another region", FaultyProxy.error(301, "PermanentRedirect"));
                    faults.put("bucket does not exist", FaultyProxy.error(404, "NoSuchBucket"));
                }
                faults.forEach((words, fault) -> {
                    proxy.always(fault);
                    records.append(SEGMENT_BYTES, () -> {});
                    awaitNamed(admin, node, words);
                });
                proxy.always(FaultyProxy.FORWARD);
                records.awaitLocalAtMost(admin, LOCAL_BYTES);

                // Then, also if responses are cut at first
                proxy.decide(call ->
                        call.headers().containsKey("range") ? FaultyProxy.truncateAfter(20_000) : FaultyProxy.FORWARD);
                try (NumberedRecords.Reader reader = records.readFrom(0)) {
                    reader.readUntil(
                            "the truncation in health and the log",
                            () -> isNamed(admin, 1, node, "data ended after|Premature EOF"));
                    proxy.always(FaultyProxy.FORWARD);
                    reader.readTo(records.endOffset());
                }

                // And it stops cleanly with an upload in flight
                proxy.always(FaultyProxy.SILENCE);
                int calls = proxy.calls().size();
                records.append(2 * SEGMENT_BYTES, () -> {});
                ClusterProcess.await("a request to the silent store")
                        .until(() -> proxy.calls().size() > calls);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(e + "\n" + node.tail(), e);
            }
            assertThat(node.terminate()).isZero();
            assertThat(node.logLines()).noneMatch(line -> line.contains(SeaweedFs.SECRET_KEY));
        }
    }

    private static NodeProcess useStore(NodeProcess node, URI endpoint, String prefix) {
        for (String setting : SeaweedFs.settings(endpoint, prefix))
            node.set(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        return node.environment("AWS_EC2_METADATA_DISABLED", "true").set("remote.log.manager.task.interval.ms", "200");
    }

    private static void awaitNamed(Admin admin, NodeProcess node, String words) {
        ClusterProcess.await("'" + words + "' in health and the log")
                .pollInterval(Duration.ofMillis(200))
                .until(() -> isNamed(admin, 1, node, words));
    }

    private static boolean isNamed(Admin admin, int nodeId, NodeProcess node, String regex) {
        Predicate<String> matches = Pattern.compile(regex).asPredicate();
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(nodeId));
        var findings = Clients.get(requireNonNull(
                        admin.describeConfigs(List.of(resource)).values().get(resource)))
                .get(HealthChecks.SETTING);
        return findings != null
                && findings.value() != null
                && matches.test(findings.value())
                && node.logLines().stream().anyMatch(matches);
    }
}
