package io.chronik.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.ProcFs;
import io.chronik.it.node.Soak;
import io.chronik.it.node.TempDirs;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A small secured node keeps serving authenticated clients during a flood of unauthenticated connections.
///
/// The node has the heap that `bin/chronik start` chooses on a 512 MB machine, a quarter, and the same amount for
/// off-heap buffers. The native memory of TLS has no limit of its own, so the test measures the whole process.
@Tag("node")
@Order(1) // It mostly waits.
class UnauthenticatedFloodTest {
    private static final int STRANGERS = Soak.NIGHTLY ? 13_000 : 2_400;
    private static final int ROUNDS = Soak.length(1, 5);
    /// The short form runs beside other tests, which take what they want of the processors.
    private static final double KEPT = Soak.NIGHTLY ? 0.8 : 0.25;

    private static final Duration WINDOW = Duration.ofSeconds(Soak.NIGHTLY ? 10 : 4);
    private static final long MEMORY = 512L << 20;
    /// Ten seconds are what the node gives them; the rest is for a busy machine.
    private static final Duration LONGEST_STAY = Duration.ofSeconds(20);

    private final Path directory = TempDirs.create("chronik-it-strangers");
    private final NodeProcess node =
            Nodes.quick(NodeProcess.in(directory)).jvm("-Xmx128m").jvm("-XX:MaxDirectMemorySize=128m");
    private final SecurityCommands commands = new SecurityCommands(directory.resolve("security"), node);

    @AfterEach
    void stop() {
        node.close();
        TempDirs.delete(directory);
    }

    @Test
    void whoHasLoggedInKeepsItsThroughput() throws Exception {
        // Given
        node.start();
        commands.secure();
        String password = SecurityCommands.field(commands.security("user set ann --generate -o json"), "password");
        commands.security("acl add ann all topic:records cluster").expectSuccess();
        Properties ann = commands.user(password);
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), node.port());
        ClientTls tls = ClientTls.of(commands.files().resolve("authority.pem"));

        List<Double> calm = new ArrayList<>();
        List<Double> kept = new ArrayList<>();
        try (SteadyLoad load = new SteadyLoad(2, "records", ann)) {
            Awaitility.await("producers are warm").until(() -> load.acknowledged() > 5_000);
            try (UnauthenticatedFlood first = new UnauthenticatedFlood(address, tls)) {
                first.come(STRANGERS, WINDOW);
            }
            int files = ProcFs.openFiles(node.pid());
            int threads = ProcFs.threadCount(node.pid());
            calm.add(load.rateDuring(UnauthenticatedFloodTest::watch));
            for (int round = 0; round < ROUNDS; round++) {
                // When
                double crowded;
                try (UnauthenticatedFlood crowd = new UnauthenticatedFlood(address, tls)) {
                    crowded = load.rateDuring(() -> crowd.come(STRANGERS, WINDOW));

                    // Then: somebody new can log in among them
                    CompletableFuture<?> late = CompletableFuture.runAsync(() -> logIn(ann));
                    assertThat(crowd.longestStay(LONGEST_STAY)).isLessThan(LONGEST_STAY);
                    late.join();
                }
                calm.add(load.rateDuring(UnauthenticatedFloodTest::watch));
                kept.add(2 * crowded / (calm.get(round) + calm.get(round + 1)));
            }

            // Then
            assertThat(load.failures()).isEmpty();
            Awaitility.await("nothing of them is left").untilAsserted(() -> {
                assertThat(ProcFs.openFiles(node.pid())).isLessThan(files + 20);
                assertThat(ProcFs.threadCount(node.pid())).isLessThan(threads + 10);
            });
        }
        long peak = ProcFs.peakResidentBytes(node.pid());
        System.out.printf(
                "strangers: %d a round; kept of the throughput %s, of %s records/s; at most %d MB resident%n",
                STRANGERS, kept, calm, peak >> 20);
        assertThat(peak).isLessThan(MEMORY);
        assertThat(kept.stream().sorted().toList().get(ROUNDS / 2)).isGreaterThan(KEPT);
    }

    private static void logIn(Properties settings) {
        try (Admin admin = Admin.create(settings)) {
            Clients.get(admin.describeCluster().nodes());
        }
    }

    private static void watch() {
        long endNs = System.nanoTime() + WINDOW.toNanos();
        for (long nowNs; (nowNs = System.nanoTime()) < endNs; ) LockSupport.parkNanos(endNs - nowNs);
    }
}
