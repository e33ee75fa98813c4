package io.chronik.bench;

import io.chronik.bench.broker.BrokerCluster;
import io.chronik.bench.broker.BrokerProcess;
import io.chronik.bench.broker.Brokers;
import io.chronik.bench.broker.BrokersOnVolumes;
import io.chronik.bench.broker.Recipe;
import io.chronik.bench.broker.SecuredBroker;
import io.chronik.bench.cases.ApplicationRun;
import io.chronik.bench.cases.Case;
import io.chronik.bench.cases.Clusters;
import io.chronik.bench.cases.VolumeRun;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.RawProducers;
import io.chronik.bench.load.RawProducers.Shape;
import io.chronik.bench.load.SecuredAccess;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import io.chronik.bench.machine.DeviceFigures;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// The brokers and clusters of a comparison. One runs at a time, and the others are paused with SIGSTOP, so each
/// keeps its compiled code and none takes resources from another.
final class Fleet implements AutoCloseable {
    private static final long DELETION_NS = TimeUnit.SECONDS.toNanos(10);

    /// What a broker may write beside the topic of a run: metadata, snapshots, offsets.
    private static final long OWN_BYTES = 32 << 20;

    private final Map<String, Recipe> recipes;
    private final Path work;
    private final PageReservoir pages;
    private final Map<Key, Brokers> started = new LinkedHashMap<>();

    private final Set<Key> warmForLoads = new HashSet<>();
    private final Set<Key> warmForApplications = new HashSet<>();

    private record Key(String name, int nodes, boolean secured) {}

    /// `warmPages`: see [PageReservoir].
    Fleet(Map<String, Recipe> recipes, Path work, boolean warmPages) {
        this.recipes = Map.copyOf(recipes);
        this.work = work;
        this.pages = PageReservoir.below(work, warmPages);
    }

    private Recipe recipe(String name) {
        Recipe recipe = recipes.get(name);
        if (recipe == null) throw new IllegalArgumentException("no such broker: " + name);
        return recipe;
    }

    /// Runs the load on the broker (or cluster, which gets as many times `seconds` as it has nodes), and nothing else;
    /// starts and warms it up the first time. Before: all that others
    /// wrote is on disk. After: the files of the run's topic are gone, and their pages in the reservoir.
    Measured load(String name, Case.Load load, double seconds) {
        Key key = new Key(name, load.nodes(), load.secured());
        Brokers brokers = runOnly(key);
        if (warmForLoads.add(key))
            System.out.println(key.name + (key.nodes == 1 ? "" : ", " + key.nodes + " nodes")
                    + (key.secured ? ", secured" : "") + ": warmed up in " + warmUp(key, brokers.target()) + " rounds");
        return measure(brokers, load.cold(), () -> load.run().on(brokers.target(), load.nodes() * seconds));
    }

    /// The same for an application, which warms the broker up with its own load.
    Measured application(String name, Case.App app, ApplicationOptions options, int round) {
        Key key = new Key(name, app.nodes(), false);
        Brokers brokers = runOnly(key);
        ApplicationRun run = options.run(app, warmForApplications.add(key), round);
        run.prepare(brokers.target(), work);
        boolean cold = app.hasBacklog();
        Measured measured = measure(brokers, cold, () -> run.on(brokers.target(), work));
        // Otherwise the next broker would have to reclaim these pages.
        if (cold) brokers.forgetPages();
        return measured;
    }

    /// Volumes are held in memory, so each run has its own brokers, and ends them.
    Measured onVolumes(String name, VolumeRun run) {
        pauseAll();
        try (BrokersOnVolumes mounted = new BrokersOnVolumes()) {
            Brokers brokers = mounted.start(
                    recipe(name).withoutRebalanceDelay(),
                    work,
                    run.load().app().nodes(),
                    run.load().profile(),
                    run.sizeGib());
            awaitService(brokers);
            return run.on(brokers, mounted.directories());
        }
    }

    private Measured measure(Brokers brokers, boolean cold, Supplier<Measured> run) {
        DeviceFigures.sync();
        if (cold) brokers.forgetPages();
        pages.refill();
        long sizeBytes = brokers.sizeBytes();
        try {
            return pages.during(run);
        } finally {
            awaitDeletion(brokers, sizeBytes + OWN_BYTES);
            pages.refill();
        }
    }

    /// Pauses all others, and starts or resumes these brokers. Returns when they serve.
    private Brokers runOnly(Key key) {
        started.forEach((other, brokers) -> {
            if (!other.equals(key)) brokers.pause();
        });
        Brokers brokers = started.computeIfAbsent(key, this::start);
        brokers.resume();
        awaitService(brokers);
        return brokers;
    }

    private Brokers start(Key key) {
        Recipe recipe = recipe(key.name).withoutRebalanceDelay();
        if (key.secured) return SecuredBroker.start(recipe, work);
        return key.nodes == 1 ? BrokerProcess.start(recipe, work) : BrokerCluster.start(recipe, work, key.nodes);
    }

    private static int warmUp(Key key, Target target) {
        if (key.nodes > 1) return new WarmUp(target).runReplicated(key.nodes);
        int rounds = new WarmUp(target).run();
        return key.secured ? rounds + new WarmUp(target.by(SecuredAccess.TLS)).runJavaClients() : rounds;
    }

    void pauseAll() {
        started.values().forEach(Brokers::pause);
        DeviceFigures.sync();
    }

    /// Kills all brokers and deletes their files. Later runs start new ones.
    void discardAll() {
        started.values().forEach(Brokers::close);
        started.clear();
        warmForLoads.clear();
        warmForApplications.clear();
    }

    private static void awaitService(Brokers brokers) {
        switch (brokers) {
            case BrokerCluster cluster -> Clusters.awaitService(cluster);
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

    /// Gives up after some seconds: the first run of the consume case leaves its topic on purpose.
    private static void awaitDeletion(Brokers broker, long sizeBytes) {
        long endNs = System.nanoTime() + DELETION_NS;
        while (broker.sizeBytes() > sizeBytes && System.nanoTime() < endNs) LockSupport.parkNanos(50_000_000);
    }

    @Override
    public void close() {
        discardAll();
        pages.close();
    }
}
