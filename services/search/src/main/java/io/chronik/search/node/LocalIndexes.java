package io.chronik.search.node;

import io.chronik.api.ServiceCluster;
import io.chronik.api.child.ChildAccess;
import io.chronik.api.client.Impersonation;
import io.chronik.base.Backoff;
import io.chronik.host.isolation.Causes;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.SpaceUse;
import io.chronik.protocol.Failure;
import io.chronik.search.message.IndexStatus;
import io.chronik.search.protocol.IndexSpec;
import io.chronik.search.protocol.SearchCall;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps this node's copies in step with the metadata. Its thread exists only while the node has an index.
/// Thread-safe.
final class LocalIndexes implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalIndexes.class);

    private static final long POLL_MS = 1_000;
    private static final long STARTING_POLL_MS = 50;
    private static final Backoff BACKOFF = new Backoff(200, 30_000);

    /// The backoff is reset when the last failure is this long ago.
    private static final long STABLE_MS = 60_000;

    /// After more restarts in a row, searches stop waiting for the next child, and health reports it.
    private static final int HEALTHY_RESTARTS = 3;

    private final ServiceCluster cluster;
    private final SearchSettings settings;
    private final IndexedTopics topics;
    private final SearchPeers peers;
    private final SearchProcess process;
    private final IndexSpace space;
    private final Semaphore wakeups = new Semaphore(0);
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile CopyStates states;
    private volatile int failures;
    private volatile String lastFailure = "";
    private volatile long lastFailureMs;

    /// Guarded by this object's monitor.
    private boolean isRunning;

    LocalIndexes(ServiceCluster cluster, SearchSettings settings, IndexedTopics topics, SearchPeers peers) {
        this.cluster = cluster;
        this.settings = settings;
        this.topics = topics;
        this.peers = peers;
        process = new SearchProcess(settings, cluster.node().guard(), wakeups::release);
        states = CopyStates.none(cluster.nodeId());
        DiskSpace owner = cluster.replicas().space();
        space = new IndexSpace(
                owner, settings.indexDirectory(), LocalIndexes::nowMs, process::isRunning, wakeups::release);
        owner.relief().register(SpaceUse.SEARCH_INDEXES, space);
    }

    static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /// Does not block.
    synchronized void onMetadataChanged() {
        wakeups.release();
        if (isRunning || isClosed()) return;
        isRunning = true;
        Thread.ofVirtual()
                .name("chronik-search-indexes")
                .start(() -> cluster.node().guard().run(this::run));
    }

    private void run() {
        try {
            while (!isClosed()) {
                wakeups.drainPermits();
                if (!step() && retire()) return;
                long pauseMs = states.hasStarting(nowMs()) ? STARTING_POLL_MS : POLL_MS;
                var _ = wakeups.tryAcquire(pauseMs, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized boolean retire() {
        isRunning = wakeups.availablePermits() > 0;
        return !isRunning;
    }

    /// Returns false if the node has no index, and waits to rebuild none.
    private boolean step() throws InterruptedException {
        try {
            List<IndexSpec> wanted = topics.current().values().stream()
                    .filter(this::isKept)
                    .map(IndexedTopics.Placed::spec)
                    .toList();
            List<IndexSpec> specs = space.admit(wanted);
            if (!specs.isEmpty()) {
                assign(specs);
                return true;
            }
            states = CopyStates.none(cluster.nodeId());
            failures = 0;
            process.remove();
            cluster.node().guard().onAvailable();
            return !wanted.isEmpty();
        } catch (IOException | RuntimeException e) {
            if (Causes.isLinkage(e)) cluster.node().guard().disable(e);
            LOG.atError().setCause(e).log("cannot update the search indexes; will retry");
            var _ = closed.await(BACKOFF.maxMs(), TimeUnit.MILLISECONDS);
            return true;
        }
    }

    /// A copy that has lost its place is kept until the live nodes that took over are ready.
    private boolean isKept(IndexedTopics.Placed topic) {
        if (topic.holders().contains(cluster.nodeId())) return true;
        if (states.copy(topic.spec(), nowMs()).filter(IndexCopy::canServe).isEmpty()) return false;
        List<Uuid> id = List.of(topic.spec().topicId());
        return !topic.holders().stream()
                .filter(peers::isLive)
                .allMatch(node -> peers.copies(node, id).join().stream().anyMatch(IndexCopy::isReady));
    }

    private void assign(List<IndexSpec> specs) throws InterruptedException {
        var assignment = new SearchCall.Assign(
                ChildAccess.of(cluster.client(), Impersonation.OF_NODE),
                settings.indexing(cluster.metadata().image()),
                specs,
                space.room());
        try {
            var report = process.assign(assignment);
            states = states.onReport(specs, report.indexes(), nowMs());
            space.onReport(specs, report.indexes());
            space.onMergeRefused(report.waitingMergeBytes());
            if (nowMs() - lastFailureMs > STABLE_MS) failures = 0;
        } catch (Failure e) {
            if (!isClosed()) backOff(String.valueOf(e.getMessage()));
        }
    }

    private void backOff(String reason) throws InterruptedException {
        int earlier = failures;
        long backoffMs = BACKOFF.afterFailures(earlier);
        lastFailure = reason;
        lastFailureMs = nowMs();
        failures = earlier + 1;
        states = CopyStates.none(cluster.nodeId());
        LOG.atWarn()
                .addKeyValue("reason", reason)
                .addKeyValue("backoffMs", backoffMs)
                .log("restarting the search process");
        var _ = closed.await(backoffMs, TimeUnit.MILLISECONDS);
        wakeups.release();
    }

    /// Empty if the node neither has a copy nor is about to get one.
    Optional<IndexCopy> copy(IndexedTopics.Placed topic) {
        String name = topic.spec().topic();
        Optional<String> absence = space.absence(topic.spec());
        if (absence.isPresent()) return Optional.of(IndexCopy.unavailable(name, cluster.nodeId(), absence.get()));
        Optional<IndexCopy> known = states.copy(topic.spec(), nowMs());
        if (!topic.holders().contains(cluster.nodeId())) return known.filter(_ -> process.isRunning());
        if (failures > HEALTHY_RESTARTS && (known.isEmpty() || !process.isRunning()))
            return Optional.of(IndexCopy.unavailable(name, cluster.nodeId(), lastFailure));
        return known.filter(_ -> process.isRunning()).or(() -> Optional.of(IndexCopy.starting(name, cluster.nodeId())));
    }

    List<IndexStatus> statuses() {
        return topics.current().values().stream()
                .flatMap(topic -> copy(topic).stream())
                .map(IndexCopy::status)
                .toList();
    }

    List<String> findings() {
        int count = failures;
        return count > HEALTHY_RESTARTS
                ? List.of("The search process has failed " + count + " times in a row. The last time, " + lastFailure
                        + ".")
                : states.findings(nowMs());
    }

    SearchProcess process() {
        return process;
    }

    private boolean isClosed() {
        return closed.getCount() == 0 || cluster.node().guard().isDisabled();
    }

    @Override
    public void close() {
        closed.countDown();
        wakeups.release();
        process.close();
    }
}
