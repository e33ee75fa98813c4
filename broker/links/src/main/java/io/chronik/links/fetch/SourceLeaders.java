package io.chronik.links.fetch;

import io.chronik.host.config.HostPort;
import io.chronik.links.source.SourceClient;
import io.chronik.links.source.SourceClient.Purpose;
import io.chronik.links.source.SourceResponse;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Supplier;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;

/// Requests the source's metadata periodically, and sooner after an error. It asks the same broker until that one
/// fails, and then tries the other known brokers and the bootstrap addresses in turn.
final class SourceLeaders {
    private static final long PERIOD_MS = 5_000;
    private static final long MIN_PAUSE_MS = 100;
    private static final long MAX_TIMEOUT_MS = 5_000;

    interface Listener {
        /// `topics` are the ones that were requested.
        void onMetadata(SourceMetadata metadata, List<String> topics);

        void onUnreachable(String cause);

        /// The address now belongs to another cluster, whose records must not be copied.
        void onOtherCluster(String problem);
    }

    private final SourceClient client;
    private final List<HostPort> bootstrap;
    private final String clusterId;
    private final Listener listener;
    private final SequencedSet<HostPort> candidates;
    private int failureCount;
    private boolean requesting;
    private boolean wanted = true;
    private long notBeforeMs = Long.MIN_VALUE;
    private long periodicMs = Long.MIN_VALUE;
    private int failuresInARow;

    SourceLeaders(SourceClient client, List<HostPort> bootstrap, String clusterId, Listener listener) {
        this.client = client;
        this.bootstrap = bootstrap;
        this.clusterId = clusterId;
        this.listener = listener;
        this.candidates = new LinkedHashSet<>(bootstrap);
    }

    void refresh() {
        wanted = true;
    }

    /// Returns the time until a request may be due without any event.
    long requestIfDue(Supplier<List<String>> topicNames, long nowMs) {
        if (requesting) return Long.MAX_VALUE;
        long dueMs = wanted ? notBeforeMs : periodicMs;
        if (nowMs < dueMs) return dueMs - nowMs;
        requesting = true;
        wanted = false;
        List<String> topics = topicNames.get();
        HostPort broker = candidates.getFirst();
        // A large cluster may need more time, but the first attempts must not wait long for a broker that hangs.
        long timeoutMs = failuresInARow < candidates.size()
                ? Math.min(MAX_TIMEOUT_MS, client.requestTimeoutMs())
                : client.requestTimeoutMs();
        client.send(broker, Purpose.METADATA, new MetadataRequest.Builder(topics, false), timeoutMs, response -> {
            requesting = false;
            onResponse(broker, topics, response);
        });
        return Long.MAX_VALUE;
    }

    private void onResponse(HostPort broker, List<String> topics, SourceResponse response) {
        switch (response) {
            case SourceResponse.Failed(String cause, boolean _) -> {
                tryAnother(broker);
                listener.onUnreachable(cause);
            }
            case SourceResponse.Received(var body, short _, Runnable release) -> {
                release.run();
                SourceMetadata metadata = new SourceMetadata((MetadataResponse) body);
                if (!metadata.isOfCluster(clusterId)) {
                    tryAnother(broker);
                    listener.onOtherCluster("the broker " + broker + " belongs to another cluster than the link's"
                            + " source, whose id is " + clusterId + "; correct the link's source address");
                } else {
                    onSuccess(broker, metadata);
                    listener.onMetadata(metadata, topics);
                }
            }
        }
    }

    private void onSuccess(HostPort broker, SourceMetadata metadata) {
        candidates.clear();
        candidates.add(broker);
        candidates.addAll(metadata.brokers());
        candidates.addAll(bootstrap);
        failuresInARow = 0;
        failureCount = 0;
        long nowMs = FetcherEvents.nowMs();
        notBeforeMs = nowMs + MIN_PAUSE_MS;
        periodicMs = nowMs + PERIOD_MS;
    }

    private void tryAnother(HostPort failed) {
        candidates.addLast(failed);
        failuresInARow++;
        wanted = true;
        notBeforeMs = FetcherEvents.nowMs() + FetcherEvents.BACKOFF.afterFailures(failureCount++);
    }
}
