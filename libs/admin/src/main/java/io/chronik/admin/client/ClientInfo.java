package io.chronik.admin.client;

import java.util.List;
import java.util.Optional;

/// All connections with the same client id, user, library and version. Counts begin when a node first sees them.
///
/// @param software the library, as it names itself in ApiVersions; `unknown` if it does not
/// @param addresses the IP addresses that it connects from
/// @param nodes those that it has sent requests to
/// @param connections those that are open
/// @param idleMs the time since its last request
/// @param errors the error codes that it was sent, apart from those that are part of joining a group
/// @param reported empty unless it pushes metrics
/// @param metrics what it has pushed; only in the response to a query for its id
public record ClientInfo(
        String clientId,
        String user,
        String software,
        String version,
        List<String> addresses,
        List<Integer> nodes,
        int connections,
        long idleMs,
        List<TopicUse> topics,
        List<ErrorCount> errors,
        Optional<Reported> reported,
        List<PushedMetric> metrics) {

    /// How a client uses a topic. The constants are spelled as they are shown.
    public enum Role {
        produce,
        consume,
        share
    }

    /// @param sizeBytes the record batches that it sent or received
    /// @param errors partitions with an error, over all responses
    /// @param latency from the arrival of a Produce request to its response, in the last active minute or two
    public record TopicUse(String topic, Role role, long sizeBytes, long errors, Optional<Latency> latency) {}

    /// @param idleMs the time since the last one
    public record ErrorCount(String api, String error, long count, long idleMs) {}

    /// A summary of the metrics that the client has pushed.
    ///
    /// @param latency of its produce or fetch requests. That of a fetch includes the wait for new records.
    /// @param failedRecords those that a producer gave up on
    public record Reported(Optional<Latency> latency, long failedRecords) {
        public Reported plus(Reported other) {
            return new Reported(Latency.merge(latency, other.latency), failedRecords + other.failedRecords);
        }
    }

    /// @param samples the weight of `avgMs`
    public record Latency(double avgMs, double maxMs, long samples) {
        /// Either may be empty.
        public static Optional<Latency> merge(Optional<Latency> one, Optional<Latency> other) {
            return one.isEmpty() || other.isEmpty()
                    ? one.or(() -> other)
                    : Optional.of(one.get().plus(other.get()));
        }

        private Latency plus(Latency other) {
            long all = samples + other.samples;
            double share = (double) other.samples / all;
            return new Latency(avgMs + (other.avgMs - avgMs) * share, Math.max(maxMs, other.maxMs), all);
        }
    }

    /// @param instanceId the id that the cluster gave to one producer, consumer or admin client
    /// @param labels as `name=value`, separated by commas, without the topic
    /// @param isCounter whether `value` is the sum of all pushes, and not the latest
    /// @param idleMs the time since the push
    public record PushedMetric(
            String instanceId,
            String name,
            Optional<String> topic,
            String labels,
            double value,
            boolean isCounter,
            long idleMs) {}

    public long errorCount() {
        return errors.stream().mapToLong(ErrorCount::count).sum();
    }

    /// Over all topics, as the nodes measured it.
    public Optional<Latency> produceLatency() {
        return topics.stream().map(TopicUse::latency).reduce(Optional.empty(), Latency::merge);
    }

    public ClientInfo with(List<TopicUse> otherTopics, List<PushedMetric> otherMetrics) {
        return new ClientInfo(
                clientId,
                user,
                software,
                version,
                addresses,
                nodes,
                connections,
                idleMs,
                otherTopics,
                errors,
                reported,
                otherMetrics);
    }
}
