package io.chronik.it.link;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Command;
import io.chronik.it.node.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.function.Predicate;

/// Runs `chronik` against one cluster, in this JVM, and keeps all that it prints.
final class LinkCommands {
    private final String connection;
    private final StringBuilder transcript = new StringBuilder();

    LinkCommands(Node cluster) {
        this("-b " + cluster.bootstrap());
    }

    /// `connection` has the options that select the cluster.
    LinkCommands(String connection) {
        this.connection = connection;
    }

    Command.Result run(String line) {
        Command.Result result = execute(line + " " + connection);
        transcript.append(result.out()).append(result.err());
        return result;
    }

    /// Runs a command that takes no connection options.
    static Command.Result execute(String line) {
        return Cli.run(line.split(" "));
    }

    /// The result of a command, whatever its exit code.
    JsonNode json(String line) {
        try {
            return new ObjectMapper().readTree(run(line + " -o json").out());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Waits until the status of one topic of the link satisfies `condition`, and returns it.
    JsonNode awaitTopic(String link, String topic, Predicate<JsonNode> condition) {
        return ClusterProcess.await("the status of " + topic)
                .pollInterval(Duration.ofMillis(200))
                .until(() -> topicStatus(link, topic), status -> !status.isMissingNode() && condition.test(status));
    }

    JsonNode topicStatus(String link, String topic) {
        JsonNode topics = json("link status " + link).path("topics");
        return topics.valueStream()
                .filter(each -> each.path("topic").asText().equals(topic))
                .findFirst()
                .orElse(topics.path(topic));
    }

    String transcript() {
        return transcript.toString();
    }
}
