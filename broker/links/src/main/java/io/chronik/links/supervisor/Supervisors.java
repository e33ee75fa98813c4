package io.chronik.links.supervisor;

import io.chronik.host.lane.Interruptible;
import io.chronik.links.control.Countdown;
import io.chronik.links.control.MirrorProgressReader;
import io.chronik.links.secret.LinkCredentials;
import io.chronik.metadata.link.Link;
import io.chronik.server.feature.ClusterContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a virtual thread for each link. On the controller it drives the link's [LinkSupervisor]; on the other nodes it
/// keeps the link's key, and waits to take over. Thread-safe.
public final class Supervisors implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisors.class);

    private static final long CONTROLLER_CHECK_MS = 200;
    private static final long KEY_CHECK_MS = 5_000;
    private static final long AFTER_BUG_MS = 10_000;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(3);

    private final ClusterContext cluster;
    private final MirrorProgressReader progress;
    private final Map<Uuid, Runner> runners = new HashMap<>();
    private volatile boolean closed;

    private record Runner(Thread thread, Semaphore changes) {}

    public Supervisors(ClusterContext cluster, MirrorProgressReader progress) {
        this.cluster = cluster;
        this.progress = progress;
    }

    /// Does not block. A thread ends by itself when its link is gone.
    public synchronized void onLinksChanged() {
        if (closed) return;
        runners.values().removeIf(runner -> !runner.thread().isAlive());
        for (Link link : cluster.metadata().image().links().links().values())
            runners.computeIfAbsent(link.id(), _ -> start(link.name(), link.id()));
        runners.values().forEach(runner -> runner.changes().release());
    }

    private Runner start(String name, Uuid id) {
        Semaphore changes = new Semaphore(0);
        Thread thread = Thread.ofVirtual().name("chronik-link-" + name).start(() -> {
            try {
                Countdown keyCheck = Countdown.ofMs(0);
                while (current(name, id).isPresent()) {
                    if (keyCheck.isOver()) {
                        current(name, id).ifPresent(new LinkCredentials(cluster)::replicate);
                        keyCheck = Countdown.ofMs(KEY_CHECK_MS);
                    }
                    if (isController()) supervise(name, id, changes);
                    await(changes, CONTROLLER_CHECK_MS);
                }
            } catch (InterruptedException _) {
                // The node is stopping.
            }
        });
        return new Runner(thread, changes);
    }

    private void supervise(String name, Uuid id, Semaphore changes) throws InterruptedException {
        try (LinkSupervisor supervisor = new LinkSupervisor(cluster, progress)) {
            for (var link = current(name, id); link.isPresent() && isController(); link = current(name, id)) {
                Countdown idle = supervisor.work(link.get());
                await(changes, Math.clamp(idle.remainingMs(), 10, 5 * CONTROLLER_CHECK_MS));
            }
        } catch (RuntimeException failure) {
            if (closed) return;
            LOG.atError().setCause(failure).addKeyValue("link", name).log("the supervisor of a link has failed");
            Thread.sleep(AFTER_BUG_MS);
        }
    }

    private static void await(Semaphore changes, long timeoutMs) throws InterruptedException {
        if (changes.tryAcquire(timeoutMs, TimeUnit.MILLISECONDS)) changes.drainPermits();
    }

    private Optional<Link> current(String name, Uuid id) {
        return cluster.metadata()
                .image()
                .links()
                .link(name)
                .filter(link -> !closed && link.id().equals(id));
    }

    private boolean isController() {
        return cluster.metadata().controllerId() == cluster.nodeId();
    }

    @Override
    public void close() {
        List<Thread> threads;
        synchronized (this) {
            closed = true;
            threads = runners.values().stream().map(Runner::thread).toList();
        }
        threads.forEach(Thread::interrupt);
        for (Thread thread : threads) Interruptible.await(() -> thread.join(STOP_TIMEOUT));
    }
}
