package io.chronik.cli.node;

import io.chronik.cli.seed.Demo;
import io.chronik.commands.output.BuildVersion;
import io.chronik.host.config.HostPort;
import io.chronik.host.config.Listener;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.isolation.Causes;
import io.chronik.host.lane.CarrierWatchdog;
import io.chronik.host.lane.Interruptible;
import io.chronik.host.startup.StartFailure;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.security.SecurityMode;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.server.Node;
import io.chronik.server.feature.ServingContext;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Runs a node as a process: starts it, prints the ready line, stops it on a signal, and halts on a fatal failure.
///
/// Exits with 0 after a clean shutdown, and with 1 if the node could not start or failed.
public final class NodeProcess {
    private final NodeConfig config;
    private final PrintWriter out;
    private final Consumer<ServingContext> seeding;
    private final boolean hasDemo;
    /// Read by the shutdown hook, which also runs after a failed start.
    private volatile boolean starting = true;

    private volatile @Nullable Node node;
    private volatile @Nullable Demo demo;

    /// `seeding` runs before the ready line is printed.
    NodeProcess(NodeConfig config, PrintWriter out, Consumer<ServingContext> seeding, boolean hasDemo) {
        this.seeding = seeding;
        this.hasDemo = hasDemo;
        this.config = config;
        this.out = out;
    }

    /// Starts and stops a node without ending the process, for the AOT training run.
    public static void rehearse(NodeConfig config) {
        NodeProcess process = new NodeProcess(config, new PrintWriter(Writer.nullWriter()), _ -> {}, false);
        process.banner();
        try (Node started = process.start()) {
            process.open(started, System.nanoTime());
        }
    }

    /// Returns only if the node could not start. Otherwise the process ends inside this method.
    int run() {
        long startedNs = System.nanoTime();
        banner();
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop"));
        Thread.setDefaultUncaughtExceptionHandler(this::onUncaught);
        CarrierWatchdog watchdog = new CarrierWatchdog(Duration.ofSeconds(2));
        Thread whileStarting =
                Thread.ofPlatform().name("chronik-carriers").daemon().start(watchdog);
        Node started = start();
        try {
            open(started, startedNs);
            ReadyHook.run(System.getenv());
        } catch (RuntimeException | Error failure) {
            node = null; // Otherwise the shutdown hook would exit with 0.
            started.close();
            throw failure;
        }
        runDemo();
        // This thread is now free for the job, until a signal triggers the shutdown hook, which ends the process.
        whileStarting.interrupt();
        Interruptible.await(whileStarting::join);
        watchdog.run();
        return 0;
    }

    /// The start may be waiting for a thread that an error has ended.
    private void onUncaught(Thread thread, Throwable failure) {
        boolean endsStart = starting && failure instanceof Error;
        try {
            LoggerFactory.getLogger(NodeProcess.class)
                    .atError()
                    .addKeyValue("thread", thread.getName())
                    .setCause(failure)
                    .log(endsStart ? "fatal: a thread has failed during the start" : "a thread has failed");
        } finally {
            if (endsStart) end();
        }
    }

    private void open(Node started, long startedNs) {
        seeding.accept(started.context());
        if (hasDemo) {
            Demo made = Demo.inNode(started.context().cluster().client());
            made.prepare();
            demo = made;
        }
        announce(started, startedNs);
        if (!config.settings().text("chronik.console").orElse("off").equals("off"))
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

    /// The node keeps running if the demo fails.
    private void runDemo() {
        Demo prepared = demo;
        if (prepared == null) return;
        try {
            var _ = prepared.prepareSchemas(this::note);
            var _ = prepared.prepareQueue(this::note);
            prepared.run(this::note);
        } catch (RuntimeException e) {
            out.println("The demo stopped: " + AdminResults.reason(e));
            out.flush();
        } catch (Error e) {
            note("the demo stopped: " + Causes.describe(e));
        }
    }

    private void note(String warning) {
        out.println("Note: " + warning);
        out.flush();
    }

    private void banner() {
        out.println("Chronik " + BuildVersion.withCommit() + ", node " + config.nodeId() + ", data in "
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

    /// Prints the ready line. Scripts wait for its text, so it must not change.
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

    /// Runs in the shutdown hook. Halts, because the JVM would otherwise report the signal with exit code 143. A
    /// node that is still starting or waiting for its cluster has accepted no data, so it needs no clean shutdown.
    private void stop() {
        Optional.ofNullable(demo).ifPresent(Demo::stop);
        Node running = node;
        if (running != null) running.close();
        else if (!starting) return;
        out.println(running == null ? "Chronik has stopped before it was ready." : "Chronik has stopped.");
        out.flush();
        Runtime.getRuntime().halt(0);
    }

    /// Halts after a fatal failure, which the node has logged. A clean shutdown would mark data as intact that may
    /// not be.
    private static void end() {
        Runtime.getRuntime().halt(1);
    }
}
