package io.chronik.cli.node;

import io.chronik.admin.AdminResults;
import io.chronik.admin.Failure;
import io.chronik.cli.output.Version;
import io.chronik.cli.seed.Demo;
import io.chronik.console.ConsoleFeature;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.security.SecurityMode;
import io.chronik.server.Node;
import io.chronik.server.config.HostPort;
import io.chronik.server.config.Listener;
import io.chronik.server.config.NodeConfig;
import io.chronik.server.feature.ServingContext;
import io.chronik.server.impersonation.Impersonation;
import io.chronik.server.startup.StartFailure;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/// A node as the process's only purpose: started, announced, stopped by a signal, or ended at once by a fatal
/// failure.
///
/// Exit codes: 0 after a clean stop, 1 when it could not start or had to end.
public final class NodeProcess {
    private final NodeConfig config;
    private final PrintWriter out;
    private final Consumer<ServingContext> seeding;
    private final boolean hasDemo;
    /// For the shutdown hook, which also runs when a start has failed.
    private volatile boolean starting = true;

    private volatile @Nullable Node node;
    private volatile @Nullable Demo demo;

    /// `seeding` is done before the node is said to be ready.
    NodeProcess(NodeConfig config, PrintWriter out, Consumer<ServingContext> seeding, boolean hasDemo) {
        this.seeding = seeding;
        this.hasDemo = hasDemo;
        this.config = config;
        this.out = out;
    }

    /// All of a start and of a stop, in a process that goes on: for the archive of classes.
    public static void rehearse(NodeConfig config) {
        NodeProcess process = new NodeProcess(config, new PrintWriter(Writer.nullWriter()), _ -> {}, false);
        process.banner();
        try (Node started = process.start()) {
            process.open(started, System.nanoTime());
        }
    }

    /// Returns only when the node could not start; otherwise the process ends in here.
    int run() {
        long startedNs = System.nanoTime();
        banner();
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop"));
        Node started = start();
        try {
            open(started, startedNs);
            ReadyHook.run(System.getenv());
        } catch (RuntimeException failure) {
            node = null; // Or the shutdown hook would make a success of it.
            started.close();
            throw failure;
        }
        runDemo();
        awaitSignal();
        return 0;
    }

    private void open(Node started, long startedNs) {
        seeding.accept(started.context());
        if (hasDemo) {
            Impersonation anybody =
                    new Impersonation(KafkaPrincipal.ANONYMOUS, InetAddress.getLoopbackAddress(), "chronik");
            Demo made = new Demo(started.context().cluster().client().clientProperties(anybody));
            made.prepare();
            demo = made;
        }
        announce(started, startedNs);
        if (new ConsoleFeature().isEnabled(config.settings()))
            started.httpAddress()
                    .ifPresent(address -> out.println("Console: " + consoleAt(address, started.context())));
        if (hasDemo) out.println("Demo: " + Demo.WHAT);
        out.flush();
    }

    private String consoleAt(HostPort address, ServingContext serving) {
        boolean secured = SecurityMode.of(serving.image().configOf(ClusterImage.ALL_NODES))
                .equals(SecurityMode.REQUIRED);
        return (secured || config.httpIsEncrypted() ? "https://" : "http://")
                + (address.isWildcard() ? new HostPort("localhost", address.port()) : address);
    }

    /// The node goes on without it.
    private void runDemo() {
        Demo prepared = demo;
        try {
            if (prepared != null) prepared.run();
        } catch (RuntimeException e) {
            out.println("The demo stopped: " + AdminResults.reason(e));
            out.flush();
        }
    }

    private void banner() {
        out.println("Chronik " + Version.text() + ", node " + config.nodeId() + ", data in "
                + config.storage().directory().toAbsolutePath().normalize());
        out.flush();
    }

    private Node start() {
        try {
            Node started = Node.start(config, _ -> end());
            node = started;
            return started;
        } catch (StartFailure failure) {
            throw new Failure(String.valueOf(failure.getMessage()), failure);
        } finally {
            starting = false;
        }
    }

    /// The one line with the word that scripts wait for.
    private void announce(Node node, long startedNs) {
        long tookMs = (System.nanoTime() - startedNs) / 1_000_000;
        String clients = config.listeners().clients().stream()
                .map(listener -> address(listener, node))
                .collect(Collectors.joining(", "));
        String http = node.httpAddress().map(address -> ", HTTP on " + address).orElse("");
        out.println("Chronik is ready: Kafka on " + clients + http + " (" + tookMs + " ms)");
        out.flush();
    }

    private static String address(Listener listener, Node node) {
        HostPort bind = listener.bind();
        int port = node.ports().getOrDefault(listener.name(), bind.port());
        return new HostPort(bind.host().isEmpty() ? "0.0.0.0" : bind.host(), port).toString();
    }

    /// Until SIGTERM or SIGINT start the shutdown hook, which ends the process.
    private static void awaitSignal() {
        CountDownLatch never = new CountDownLatch(1);
        try {
            never.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// In the shutdown hook. Halts, because the JVM would otherwise report the signal as a failure (143). A node
    /// that still starts, or waits for its cluster, has accepted nothing: it ends as it is.
    private void stop() {
        Optional.ofNullable(demo).ifPresent(Demo::stop);
        Node running = node;
        if (running != null) running.close();
        else if (!starting) return;
        out.println(running == null ? "Chronik has stopped before it was ready." : "Chronik has stopped.");
        out.flush();
        Runtime.getRuntime().halt(0);
    }

    /// The node has logged why. Without a clean stop: that would vouch for what is in doubt.
    private static void end() {
        Runtime.getRuntime().halt(1);
    }
}
