package io.chronik.cli.topic;

import io.chronik.admin.Failure;
import io.chronik.admin.cluster.TopicDetails;
import io.chronik.admin.extension.ExtensionClient;
import io.chronik.admin.holds.HoldsRequest;
import io.chronik.cli.client.ConnectionOptions;
import io.chronik.cli.output.Output;
import java.util.List;

/// Adds to topics what holds their records.
final class HoldLookup {
    private HoldLookup() {}

    static List<TopicDetails> withHolds(List<TopicDetails> topics, ConnectionOptions connection, Output output) {
        if (topics.isEmpty()) return topics;
        return BoundedLookup.of(
                        () -> ask(topics, connection),
                        connection,
                        output,
                        "cannot tell what holds records beyond retention")
                .orElse(topics);
    }

    private static List<TopicDetails> ask(List<TopicDetails> topics, ConnectionOptions connection) {
        try (ExtensionClient cluster = new ExtensionClient(connection.clientProperties())) {
            return topics.stream()
                    .map(topic -> topic.withHolds(cluster.send(
                            HoldsRequest.extension(),
                            new HoldsRequest(topic.summary().name()))))
                    .toList();
        } catch (Failure failure) {
            if (ExtensionClient.isUnsupported(failure)) return topics;
            throw failure;
        }
    }
}
