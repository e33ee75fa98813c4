package io.chronik.links.fetch;

import io.chronik.host.lane.Interruptible;
import io.chronik.links.mirror.MirrorFailure;
import io.chronik.links.mirror.SourceFetch;
import io.chronik.links.secret.LinkCredentials;
import io.chronik.links.source.InvalidSourceConfig;
import io.chronik.links.source.SourceConfig;
import io.chronik.links.source.SourceFailure;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSource;
import io.chronik.server.feature.ClusterContext;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The thread that fetches for one link on this node. It connects to the source only while the node leads one of the
/// link's partitions. The methods that other threads may call say so.
final class LinkFetcher implements MirrorTask.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(LinkFetcher.class);
    private static final long TICK_MS = 1_000;
    /// A failover changes many partitions at once, and each reconciliation visits all of them.
    private static final long RECONCILE_DELAY_MS = 10;

    private static final long REOPEN_MS = 5_000;
    private static final long REPORT_RETRY_MS = 1_000;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private final String link;
    private final ClusterContext cluster;
    private final MirrorReporter reporter;
    private final LinkPeers peers;
    private final FetchBudget budget;
    private final Thread thread;
    private final FetcherEvents events = new FetcherEvents(this::wakeup);
    private final LinkTasks tasks;
    private final GapComparisons gaps;
    private final LinkThrottle throttle = new LinkThrottle(FetcherEvents.nowMs());
    private final ProblemLog problems;
    private final AtomicBoolean changed = new AtomicBoolean();
    private final Set<Uuid> reporting = new HashSet<>();
    private @Nullable LinkSource source;
    private long reopenMs = Long.MIN_VALUE;
    private volatile @Nullable SourceSession session;
    private volatile long demand = LinkThrottle.UNBOUNDED;
    private volatile boolean stopping;

    LinkFetcher(String link, ClusterContext cluster, MirrorReporter reporter, LinkPeers peers, FetchBudget budget) {
        this.link = link;
        this.cluster = cluster;
        this.reporter = reporter;
        this.peers = peers;
        this.budget = budget;
        this.tasks = new LinkTasks(link, cluster, events, this);
        this.gaps = new GapComparisons(link, cluster, reporter, events);
        this.problems = new ProblemLog(link);
        this.thread = Thread.ofPlatform().daemon().name("chronik-link-" + link).unstarted(this::run);
    }

    void start() {
        onChange();
        thread.start();
    }

    /// Any thread.
    LinkTasks tasks() {
        return tasks;
    }

    /// The bytes per second that this node would like of the link's throttle. Any thread.
    long demand() {
        return demand;
    }

    /// The metadata or a replica's role has changed. Any thread.
    void onChange() {
        if (!changed.getAndSet(true)) events.execute(() -> events.after(RECONCILE_DELAY_MS, this::reconcileIfChanged));
    }

    /// Applies the newest metadata. With `probe`, it then looks up the end offsets of the topics' partitions at the
    /// source, and puts each task into `outcomes` with its problem, or with an empty string. Any thread.
    CompletableFuture<Void> refresh(Set<Uuid> topicIds, boolean probe, Map<MirrorTask, String> outcomes) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        events.execute(() -> {
            reconcile();
            List<MirrorTask> probed = tasks.all().stream()
                    .filter(task -> probe && topicIds.contains(task.topicId()))
                    .toList();
            if (probed.isEmpty()) done.complete(null);
            SourceSession current = session;
            for (MirrorTask task : probed) {
                Consumer<String> record = problem -> {
                    outcomes.put(task, problem);
                    if (outcomes.size() == probed.size()) done.complete(null);
                };
                if (current != null) current.probe(task, record);
                else record.accept(task.status().problemOrConnecting());
            }
        });
        return done;
    }

    /// Any thread.
    void stop() {
        stopping = true;
        wakeup();
    }

    /// Waits briefly for the thread to end. It is never interrupted, because it may be writing to a log.
    void awaitStop() {
        Interruptible.await(() -> thread.join(STOP_TIMEOUT));
    }

    private void wakeup() {
        if (Thread.currentThread().equals(thread)) return;
        SourceSession current = session;
        if (current != null) current.wakeup();
        LockSupport.unpark(thread);
    }

    private void run() {
        events.after(TICK_MS, this::tick);
        while (!stopping) {
            try {
                turn();
            } catch (RuntimeException failure) {
                // A response that no broker should send must not end the link. All requests begin anew.
                LOG.atError()
                        .addKeyValue("link", link)
                        .setCause(failure)
                        .log("a link's fetcher failed; will reconnect");
                fail("the link's fetcher failed with " + failure.getClass().getSimpleName() + "; see the node's log");
            }
        }
        tasks.all().forEach(task -> task.setActive(false));
        closeSession();
    }

    private void turn() {
        events.runDue();
        if (tasks.all().isEmpty()) closeSession();
        else if (session == null && FetcherEvents.nowMs() >= reopenMs) openSession();
        SourceSession current = session;
        if (stopping) return;
        if (current != null) current.poll(events.idleMs());
        else LockSupport.parkNanos(Duration.ofMillis(events.idleMs()).toNanos());
    }

    private void reconcileIfChanged() {
        if (changed.get()) reconcile();
    }

    private void reconcile() {
        changed.set(false);
        ClusterImage image = cluster.metadata().image();
        Link definition = image.links().link(link).orElse(null);
        if (definition != null && !definition.source().equals(source)) {
            source = definition.source();
            reopenMs = Long.MIN_VALUE;
            closeSession();
        }
        LinkTasks.Changes changes = tasks.reconcile(image);
        if (definition != null)
            throttle.configure(definition.throttleBytesPerSecond(), changes.peers(), FetcherEvents.nowMs());
        SourceSession current = session;
        if (current == null) return;
        changes.removed().forEach(current::remove);
        if (changes.added()) current.refreshLeaders();
    }

    private void openSession() {
        if (source == null) return;
        try {
            SourceConfig config = new LinkCredentials(cluster).configOf(source);
            session = new SourceSession(
                    config, "chronik-link-" + link, source.clusterId(), tasks.all(), throttle, budget);
        } catch (InvalidConfigurationException | InvalidSourceConfig | SourceFailure unusable) {
            fail(String.valueOf(unusable.getMessage()));
        }
    }

    private void fail(String problem) {
        closeSession();
        reopenMs = FetcherEvents.nowMs() + REOPEN_MS;
        tasks.all().forEach(task -> task.status().onProblem(problem));
    }

    private void closeSession() {
        SourceSession current = session;
        session = null;
        if (current != null) current.close();
    }

    private void tick() {
        events.after(TICK_MS, this::tick);
        long nowMs = FetcherEvents.nowMs();
        SourceSession current = session;
        if (current != null) current.refreshStale(nowMs);
        problems.check(tasks.all(), nowMs);
        gaps.startNext(tasks.all(), nowMs);
        demand = throttle.endPeriod(nowMs);
        if (tasks.all().isEmpty()) return;
        for (int peer : throttle.peers()) {
            var _ = peers.demand(peer, link)
                    .exceptionally(_ -> LinkThrottle.UNBOUNDED)
                    .thenAccept(reported ->
                            events.execute(() -> throttle.onPeerDemand(peer, reported, FetcherEvents.nowMs())));
        }
    }

    @Override
    public void onNeedsOffsets(MirrorTask task, SourceLeader leader) {
        SourceSession current = session;
        if (current != null) current.listOffsets(task, leader);
    }

    @Override
    public boolean mayCopy(MirrorTask task, SourceFetch fetched, long sourceStableOffset) {
        return gaps.mayCopy(task, fetched, sourceStableOffset);
    }

    /// One failed partition stops its topic, so the topic's other failures are not reported. Afterwards the task
    /// begins anew if it is still active: the report has failed, or the topic was resumed meanwhile.
    @Override
    public void onFailed(MirrorTask task, MirrorFailure failure) {
        long ticket = task.ticket();
        Runnable restart = () -> events.after(REPORT_RETRY_MS, () -> {
            reconcileIfChanged();
            if (task.holds(ticket)) task.restart();
        });
        if (!reporting.add(task.topicId())) {
            restart.run();
            return;
        }
        LOG.atError()
                .addKeyValue("link", link)
                .addKeyValue("partition", task.name())
                .addKeyValue("reason", failure.message())
                .log("a partition cannot be mirrored any further; stopping its topic");
        var _ = reporter.fail(task.topicId(), "Partition " + task.name().partition() + ": " + failure.message())
                .whenComplete((_, _) -> events.execute(() -> {
                    reporting.remove(task.topicId());
                    restart.run();
                }));
    }
}
