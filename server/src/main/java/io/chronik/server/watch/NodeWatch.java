package io.chronik.server.watch;

import io.chronik.admin.ChronikTaggedField;
import io.chronik.admin.cluster.StatsSample;
import io.chronik.groups.coordinator.Groups;
import io.chronik.log.LogStore;
import io.chronik.metadata.ClusterImage;
import io.chronik.replication.Partition;
import io.chronik.server.api.ApiHandler;
import io.chronik.server.impersonation.InternalClient;
import io.chronik.server.metrics.MetricsSource;
import io.chronik.server.metrics.NodeMetrics;
import io.chronik.server.metrics.Traffic;
import io.chronik.server.net.ClientRequest;
import io.chronik.server.net.DelegatingRequest;
import io.chronik.server.partitions.PartitionRegistry;
import io.chronik.server.peer.PeerAddresses;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks at the node and its groups every few seconds, on a thread of its own, and adds what it remembers to the
/// answers of those who ask for a [ChronikTaggedField].
public final class NodeWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeWatch.class);

    /// Each look at the groups is followed by a step without one for every so many of them.
    private static final int GROUPS_PER_STEP = 500;

    /// What it looks at.
    public record Ground(
            int nodeId,
            NodeMetrics metrics,
            LogStore store,
            PartitionRegistry registry,
            Groups groups,
            Supplier<ClusterImage> image,
            PeerAddresses addresses,
            InternalClient way) {}

    private final Ground ground;
    private final GroupTimelines journals = new GroupTimelines();
    private final GroupMonitor groups;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile List<StatsSample> history = List.of();

    public NodeWatch(Ground ground) {
        this.ground = ground;
        this.groups = new GroupMonitor(ground, journals);
    }

    public void start() {
        Thread.ofPlatform().name("chronik-watch").daemon().start(this::run);
    }

    /// `handler`, seen by this where its requests matter here.
    public ApiHandler seeing(ApiKeys api, ApiHandler handler) {
        if (api == ApiKeys.DESCRIBE_LOG_DIRS) return request -> handler.handle(withVitals(request));
        return GroupEventRecorder.APIS.contains(api)
                ? request -> handler.handle(new GroupEventRecorder(request, journals))
                : handler;
    }

    /// Blocks.
    public List<MetricsSource.Group> groups() {
        return groups.forScrape();
    }

    private ClientRequest withVitals(ClientRequest asked) {
        return new DelegatingRequest(asked) {
            @Override
            public void reply(AbstractResponse response) {
                if (ChronikTaggedField.isRequestedIn(body().data()))
                    ChronikTaggedField.put(response.data(), out -> ChronikTaggedField.writeAll(out, history));
                super.reply(response);
            }
        };
    }

    /// All nodes take their steps at the same times of the clock, so that they can be added up.
    private void run() {
        try (groups) {
            Traffic before = ground.metrics.traffic();
            for (long step = 0;
                    !closed.await(
                            StatsSample.STEP_MS - System.currentTimeMillis() % StatsSample.STEP_MS,
                            TimeUnit.MILLISECONDS);
                    step++) {
                Traffic now = ground.metrics.traffic();
                try {
                    remember(vitals(before, now));
                    if (step % (1 + journals.groups().size() / GROUPS_PER_STEP) == 0) groups.look();
                } catch (RuntimeException failure) {
                    if (closed.getCount() > 0)
                        LOG.atWarn().setCause(failure).log("a step is missing in the node's history");
                }
                before = now;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private StatsSample vitals(Traffic before, Traffic now) {
        double seconds = (now.timeNs() - before.timeNs()) / 1e9;
        LogStore.Usage disk = ground.store.usage();
        long underReplicated = ground.registry.all().stream()
                .map(Partition::view)
                .filter(view -> view.leading()
                        && view.assignment().isr().size()
                                < view.assignment().replicas().size())
                .count();
        return new StatsSample(
                Math.round((double) System.currentTimeMillis() / StatsSample.STEP_MS) * StatsSample.STEP_MS,
                (now.recordsIn() - before.recordsIn()) / seconds,
                (now.bytesIn() - before.bytesIn()) / seconds,
                (now.bytesOut() - before.bytesOut()) / seconds,
                now.fsyncs().quantileSince(before.fsyncs(), 0.99) / 1e6,
                (int) underReplicated,
                disk.usableBytes(),
                disk.totalBytes());
    }

    /// A clock may be set back.
    private void remember(StatsSample step) {
        long oldestMs = step.timeMs() - StatsSample.STEPS * StatsSample.STEP_MS;
        history = Stream.concat(
                        history.stream().filter(old -> old.timeMs() > oldestMs && old.timeMs() < step.timeMs()),
                        Stream.of(step))
                .toList();
    }

    /// Does not wait for a look that is under way.
    @Override
    public void close() {
        closed.countDown();
    }
}
