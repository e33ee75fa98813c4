package io.chronik.bench;

import io.chronik.bench.broker.BrokerCluster;
import io.chronik.bench.broker.Brokers;
import io.chronik.bench.broker.NodeDisks;
import io.chronik.bench.broker.Recipe;
import io.chronik.bench.broker.SecuredBroker;
import io.chronik.bench.cases.ApplicationRun;
import io.chronik.bench.cases.Case;
import io.chronik.bench.cases.Clusters;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.RawProducers;
import io.chronik.bench.load.RawProducers.Shape;
import io.chronik.bench.load.SecuredAccess;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import io.chronik.bench.load.app.Backlog;
import io.chronik.bench.machine.DeviceFigures;
import io.chronik.bench.machine.Volume;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The brokers that are being compared. One runs at a time, and the others are paused with SIGSTOP, so each keeps its
/// compiled code and none takes resources from another. They share their disks, because volumes are held in memory,
/// and they last until a case needs another setup.
final class Fleet implements AutoCloseable {
    private static final long DELETION_NS = TimeUnit.SECONDS.toNanos(20);

    /// What a broker may write beside the topic of a run: metadata, snapshots, offsets.
    private static final long OWN_BYTES = 32 << 20;

    /// New topics and connections invalidate compiled code, so a warm-up has new ones this often.
    private static final int REHEARSAL_SECONDS = 10;

    private record Setup(int nodes, boolean secured, Volume.@Nullable Profile volume, int volumeGib) {
        boolean serves(Setup needed) {
            return nodes == needed.nodes
                    && secured == needed.secured
                    && Objects.equals(volume, needed.volume)
                    && volumeGib >= needed.volumeGib;
        }
    }

    private final Map<String, Recipe> recipes;
    private final Path work;
    private final Set<Brokers> warmForLoads = new HashSet<>();
    private final Set<Brokers> warmForApplications = new HashSet<>();

    // Changed under the lock, because the JVM's shutdown closes the fleet from another thread.
    private final NodeDisks disks;
    private final Map<String, Brokers> started = new LinkedHashMap<>();
    private @Nullable Setup setup;
    private boolean closed;

    Fleet(Map<String, Recipe> recipes, Path work) {
        this.recipes = Map.copyOf(recipes);
        this.work = work;
        this.disks = new NodeDisks(work);
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    /// Runs the load on that broker alone, which is started and warmed up the first time.
    Measured load(String name, Case.Load load, double seconds) {
        Brokers brokers = runOnly(name, new Setup(1, load.secured(), null, 0));
        Target target = brokers.target();
        if (warmForLoads.add(brokers)) {
            int rounds = new WarmUp(target).run();
            if (load.secured()) rounds += new WarmUp(target.by(SecuredAccess.TLS)).runJavaClients();
            System.out.println(name + ": warmed up in " + rounds + " rounds");
        }
        return cleanly(brokers, () -> {
            if (load.needs() == Case.Load.Needs.COLD_CACHE) brokers.forgetPages();
            return load.run().on(target, seconds);
        });
    }

    /// The same for an application, which warms the broker up with its own load. `round` counts from 0.
    Measured application(String name, Case.App app, ApplicationOptions options, int round) {
        ApplicationRun first = options.run(app, true);
        Volume.Profile volume = app.volume();
        Brokers brokers = runOnly(
                name,
                new Setup(app.nodes(), app.workload().isSecured(), volume, volume == null ? 0 : first.sizeGib(volume)));
        first.prepare(brokers.target());
        boolean cold = warmForApplications.add(brokers);
        if (cold) warmUp(name, brokers, first, options.coldWarmUpSeconds(app));
        ApplicationRun run = options.run(app, round == 0 && !cold);
        return cleanly(brokers, () -> {
            if (app.hasBacklog()) brokers.forgetPages();
            return run.on(brokers.target(), disks.directories());
        });
    }

    private static void warmUp(String name, Brokers brokers, ApplicationRun run, int maxSeconds) {
        long beginNs = System.nanoTime();
        boolean idle = false;
        double seconds = 0;
        while (!idle && seconds < maxSeconds) {
            double limit = Math.min(REHEARSAL_SECONDS, maxSeconds - seconds);
            idle = cleanly(brokers, () -> run.rehearse(brokers.target(), limit));
            seconds = (System.nanoTime() - beginNs) / 1e9;
        }
        System.out.println(name + ": warmed up for " + Math.round(seconds) + " s" + (idle ? "" : ", still compiling"));
    }

    /// Before the run, everything is on disk. After it, the files of its topic are gone.
    private static <T> T cleanly(Brokers brokers, Supplier<T> run) {
        DeviceFigures.sync();
        long sizeBytes = brokers.sizeBytes();
        T result = run.get();
        awaitDeletion(brokers, sizeBytes);
        return result;
    }

    void deleteBacklogs() {
        for (String name : List.copyOf(started.keySet())) {
            Brokers brokers = runOnly(name, Objects.requireNonNull(setup));
            long sizeBytes = brokers.sizeBytes();
            awaitDeletion(brokers, sizeBytes - Backlog.delete(brokers.target()));
        }
    }

    /// Pauses all others, and starts or resumes these brokers. Returns when they serve.
    private Brokers runOnly(String name, Setup needed) {
        Brokers brokers = switchTo(name, needed);
        awaitService(brokers);
        return brokers;
    }

    private synchronized Brokers switchTo(String name, Setup needed) {
        if (closed) throw new IllegalStateException("the benchmark is stopping");
        if (setup == null || !setup.serves(needed)) setUp(needed);
        started.forEach((other, brokers) -> {
            if (!other.equals(name)) brokers.pause();
        });
        Brokers brokers = started.computeIfAbsent(name, _ -> start(name, needed));
        brokers.resume();
        return brokers;
    }

    private void setUp(Setup needed) {
        discardAll();
        for (int node = 0; node < needed.nodes; node++) {
            if (needed.volume == null) disks.addLocal();
            else disks.addVolume(needed.volume, needed.volumeGib);
        }
        setup = needed;
    }

    private Brokers start(String name, Setup needed) {
        Recipe recipe = Objects.requireNonNull(recipes.get(name), name).withoutRebalanceDelay();
        return needed.secured ? SecuredBroker.start(recipe, work, needed.nodes) : disks.start(recipe);
    }

    /// Kills all brokers, and frees their disks. Later runs start new ones.
    synchronized void discardAll() {
        started.values().forEach(Brokers::close);
        started.clear();
        warmForLoads.clear();
        warmForApplications.clear();
        setup = null;
        disks.close();
        DeviceFigures.sync();
    }

    private static void awaitService(Brokers brokers) {
        switch (brokers) {
            case BrokerCluster cluster -> Clusters.awaitService(cluster);
            case SecuredBroker secured
            when secured.cluster().nodes().size() > 1 -> Clusters.awaitService(secured.cluster());
            default -> awaitService(brokers.target());
        }
    }

    /// A broker that starts or was stopped serves when a small load gets through.
    private static void awaitService(Target target) {
        Topics.await(() -> {
            try (Topics topics = new Topics(target)) {
                String topic = topics.create(1);
                new RawProducers(target, topic, new Shape(1, 1, 1, 1, 100)).run(0, 0.1);
                topics.delete(topic);
                return true;
            } catch (IllegalStateException notYet) {
                return false;
            }
        });
    }

    /// Gives up in the end, because the first run of the consume case leaves its topic on purpose.
    private static void awaitDeletion(Brokers brokers, long sizeBytes) {
        long endNs = System.nanoTime() + DELETION_NS;
        for (long leftBytes; (leftBytes = brokers.sizeBytes() - sizeBytes) > OWN_BYTES; ) {
            if (System.nanoTime() - endNs > 0) {
                System.out.println("the run has left " + (leftBytes >> 20) + " MiB");
                return;
            }
            LockSupport.parkNanos(50_000_000);
        }
    }

    synchronized boolean isClosed() {
        return closed;
    }

    @Override
    public synchronized void close() {
        closed = true;
        discardAll();
    }
}
