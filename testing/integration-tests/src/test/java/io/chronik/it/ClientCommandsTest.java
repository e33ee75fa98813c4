package io.chronik.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.Node;
import io.chronik.it.node.Nodes;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `chronik client` against a node, with the official client.
@Tag("node")
class ClientCommandsTest {
    private static final Node NODE = Nodes.shared();

    @Test
    void clientsAreListedWithTheirTopicsAndTheirTextStaysText() {
        // Given
        String hostile = "cli-reader\nnext";
        chronik("topic", "create", "cli-clients").expectSuccess();
        try (var producer = Clients.producer(NODE, "client.id", "cli-writer");
                var consumer = Clients.consumer(NODE, "client.id", hostile)) {
            Clients.get(producer.send(new ProducerRecord<>("cli-clients", "tea")));
            Clients.readAll(consumer, "cli-clients", _ -> {});

            // When
            String listed = chronik("client", "list", "--topic", "cli-clients")
                    .expectSuccess()
                    .out();

            // Then
            assertThat(listed.lines()).hasSize(3);
            assertThat(listed)
                    .containsPattern(
                            "cli-writer +apache-kafka-java +[0-9.]+ +[1-9] +\\S+ +cli-clients +- +[0-9.]+/[0-9.]+ ")
                    .containsPattern("cli-reader next +apache-kafka-java +[0-9.]+ +[1-9] +\\S+ +- +cli-clients ");
            assertThat(chronik("client", "describe", "cli-writer")
                            .expectSuccess()
                            .out())
                    .containsPattern("ADDRESSES +127.0.0.1\n")
                    .containsPattern("cli-clients +produce +[1-9][0-9]+ ");
            assertThat(chronik("client", "describe", hostile, "-o", "json")
                            .expectSuccess()
                            .out())
                    .contains("\"topic\":\"cli-clients\",\"role\":\"consume\"");
        }
    }

    @Test
    void anUnknownClientIsAnError() {
        Command.Result result = chronik("client", "describe", "cli-nobody");

        assertThat(result.exitCode()).isOne();
        assertThat(result.err()).contains("no client with the ID cli-nobody");
    }

    private static Command.Result chronik(String... words) {
        return Cli.run(NODE, words);
    }
}
