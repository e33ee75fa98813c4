package io.chronik.server.history;

import io.chronik.api.request.ApiHandler;
import io.chronik.log.LogStore;
import io.chronik.log.space.DiskSpace;
import io.chronik.net.DelegatingRequest;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.protocol.ChronikTaggedField;
import io.chronik.protocol.stats.StatsSample;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.server.metrics.NodeMetrics;
import io.chronik.server.metrics.TrafficTotals;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.requests.AbstractResponse;

/// The node's recent throughput, fsync latency, under-replicated partitions and disk space. Clients fetch them
/// through a tagged field of DescribeLogDirs.
public final class StatsHistory implements Sampler.Probe {
    private final NodeMetrics metrics;
    private final LogStore store;
    private final Supplier<List<ReadOnlyReplica>> underReplicated;
    private TrafficTotals previous;
    private volatile List<StatsSample> history = List.of();

    public StatsHistory(NodeMetrics metrics, LogStore store, PartitionRegistry registry) {
        this.metrics = metrics;
        this.store = store;
        this.underReplicated = registry.selection(view -> view.leading()
                && view.assignment().isr().size() < view.assignment().replicas().size());
        this.previous = metrics.traffic();
    }

    /// Wraps the handler of DescribeLogDirs, to add the history to the response if the request asks for it.
    public ApiHandler addedTo(ApiHandler describeLogDirs) {
        return request -> describeLogDirs.handle(new DelegatingRequest(request) {
            @Override
            public void reply(AbstractResponse response) {
                if (ChronikTaggedField.isRequestedIn(body().data()))
                    ChronikTaggedField.put(response.data(), out -> ChronikTaggedField.writeAll(out, history));
                super.reply(response);
            }
        });
    }

    @Override
    public void sample() {
        TrafficTotals before = previous;
        previous = metrics.traffic();
        remember(stats(before, previous));
    }

    private StatsSample stats(TrafficTotals before, TrafficTotals now) {
        double seconds = (now.timeNs() - before.timeNs()) / 1e9;
        DiskSpace.Usage disk = store.space().usage();
        return new StatsSample(
                Math.round((double) System.currentTimeMillis() / StatsSample.STEP_MS) * StatsSample.STEP_MS,
                (now.recordsIn() - before.recordsIn()) / seconds,
                (now.bytesIn() - before.bytesIn()) / seconds,
                (now.bytesOut() - before.bytesOut()) / seconds,
                now.fsyncs().quantileSince(before.fsyncs(), 0.99) / 1e6,
                underReplicated.get().size(),
                disk.usableBytes(),
                disk.totalBytes());
    }

    /// Stores the sample, and drops those that are newer, because the clock may have been set back.
    private void remember(StatsSample sample) {
        long oldestMs = sample.timeMs() - StatsSample.STEPS * StatsSample.STEP_MS;
        history = Stream.concat(
                        history.stream().filter(old -> old.timeMs() > oldestMs && old.timeMs() < sample.timeMs()),
                        Stream.of(sample))
                .toList();
    }
}
