package io.chronik.links.fetch;

import io.chronik.host.config.HostPort;
import io.chronik.links.fetch.SourceMetadata.Location;
import io.chronik.links.source.SourceClient;
import io.chronik.links.source.SourceConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// A link's connections to its source with one configuration. It routes each partition to its leader there.
final class SourceSession implements SourceLeaders.Listener, AutoCloseable {
    /// The source's end offset is looked up if no fetch has reported it for this long.
    private static final long MAX_END_AGE_MS = 3_000;

    private final SourceClient client;
    private final Collection<MirrorTask> tasks;
    private final LinkThrottle throttle;
    private final FetchBudget budget;
    private final SourceLeaders leaders;
    private final OffsetLookups lookups;
    /// A fetcher stays when it has no partitions, because it may have a request in flight.
    private final Map<HostPort, BrokerFetcher> fetchers = new HashMap<>();

    /// `tasks` is a live view of the link's partitions on this node. Blocks while an OAuth token is fetched.
    ///
    /// @throws io.chronik.links.source.SourceFailure if the configuration cannot be used
    SourceSession(
            SourceConfig config,
            String clientId,
            String clusterId,
            Collection<MirrorTask> tasks,
            LinkThrottle throttle,
            FetchBudget budget) {
        this.client = new SourceClient(config, clientId);
        this.tasks = tasks;
        this.throttle = throttle;
        this.budget = budget;
        this.leaders = new SourceLeaders(client, config.addresses(), clusterId, this);
        this.lookups = new OffsetLookups(client);
    }

    void refreshLeaders() {
        leaders.refresh();
    }

    void remove(MirrorTask task) {
        route(task, null);
    }

    /// Sends the requests that are due, and handles responses for at most `maxWaitMs`.
    void poll(long maxWaitMs) {
        long nowMs = FetcherEvents.nowMs();
        long waitMs = Math.min(maxWaitMs, leaders.requestIfDue(this::topics, nowMs));
        lookups.sendWaiting(nowMs);
        List<BrokerFetcher> used = new ArrayList<>(fetchers.values());
        used.removeIf(BrokerFetcher::isEmpty);
        for (BrokerFetcher fetcher : used)
            waitMs = Math.min(waitMs, fetcher.fetchIfDue(budget.fetchBytes(used.size()), nowMs));
        client.poll(waitMs);
    }

    /// Any thread.
    void wakeup() {
        client.wakeup();
    }

    private List<String> topics() {
        return tasks.stream().map(task -> task.name().topic()).distinct().toList();
    }

    @Override
    public void onMetadata(SourceMetadata metadata, List<String> topics) {
        Set<String> requested = Set.copyOf(topics);
        for (MirrorTask task : tasks) {
            if (!requested.contains(task.name().topic())) continue;
            switch (metadata.locate(task.name(), task.sourceTopicId())) {
                case Location.Found(SourceLeader leader) -> route(task, leader);
                case Location.Missing(String problem) -> {
                    route(task, null);
                    task.status().onProblem(problem);
                }
                case Location.Recreated(Uuid topicId) -> {
                    route(task, null);
                    task.onRecreated(topicId);
                }
            }
        }
    }

    @Override
    public void onUnreachable(String cause) {
        for (MirrorTask task : tasks) {
            if (task.leader() == null) task.status().onProblem(cause);
        }
    }

    @Override
    public void onOtherCluster(String problem) {
        for (MirrorTask task : tasks) {
            route(task, null);
            task.status().onProblem(problem);
        }
    }

    private void route(MirrorTask task, @Nullable SourceLeader leader) {
        SourceLeader before = task.leader();
        if (leader == null ? before == null : leader.equals(before)) return;
        if (before != null) fetcher(before.broker()).remove(task);
        if (leader != null) fetcher(leader.broker()).add(task);
        task.onLeader(leader);
    }

    private BrokerFetcher fetcher(HostPort broker) {
        return fetchers.computeIfAbsent(
                broker, _ -> new BrokerFetcher(broker, client, throttle, budget, leaders::refresh));
    }

    /// Looks up the log start offset and the high watermark for a partition that has asked for them.
    void listOffsets(MirrorTask task, SourceLeader leader) {
        long ticket = task.ticket();
        lookups.startOffset(task.name(), leader, start -> {
            if (!isUsable(task, ticket, start)) return;
            lookups.endOffset(task.name(), leader, end -> {
                if (isUsable(task, ticket, end)) task.onOffsets(start.offset(), end.offset(), end.sentMs());
            });
        });
    }

    private boolean isUsable(MirrorTask task, long ticket, OffsetLookups.Result result) {
        if (!task.holds(ticket)) return false;
        if (result.isFound()) return true;
        task.retry(result.problem());
        leaders.refresh();
        return false;
    }

    /// Looks up the partition's end offset with a new request, and calls `done` with the problem, or with an empty
    /// string if the partition now has the result.
    void probe(MirrorTask task, Consumer<String> done) {
        SourceLeader leader = task.leader();
        if (leader == null) {
            leaders.refresh();
            done.accept(task.status().problemOrConnecting());
            return;
        }
        lookups.endOffset(task.name(), leader, end -> {
            if (!end.isFound()) leaders.refresh();
            boolean isCurrent = leader.equals(task.leader());
            if (isCurrent) task.onProbed(end);
            done.accept(isCurrent ? end.problem() : PartitionErrors.LEADER_CHANGING);
        });
    }

    /// Called every second. Keeps the lag current for partitions that are paused, throttled or waiting, and keeps
    /// looking for partitions that have no leader.
    void refreshStale(long nowMs) {
        for (MirrorTask task : tasks) {
            SourceLeader leader = task.leader();
            if (leader == null) {
                if (task.isRunning()) leaders.refresh();
            } else if (!task.status().hasSourceEndSince(nowMs - MAX_END_AGE_MS) && !lookups.isBusy(leader.broker())) {
                probe(task, _ -> {});
            }
        }
    }

    /// Requests that are open are never completed.
    @Override
    public void close() {
        client.close();
        for (MirrorTask task : tasks) {
            if (task.leader() != null) task.onLeader(null);
        }
    }
}
