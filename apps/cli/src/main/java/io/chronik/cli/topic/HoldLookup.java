package io.chronik.cli.topic;

import io.chronik.admin.cluster.TopicDetails;
import io.chronik.commands.client.ConnectionOptions;
import io.chronik.commands.output.Output;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.protocol.holds.HoldsRequest;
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
