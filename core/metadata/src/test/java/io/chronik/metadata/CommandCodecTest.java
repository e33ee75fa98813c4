package io.chronik.metadata;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.metadata.codec.CommandCodec;
import io.chronik.metadata.codec.MalformedCommand;
import io.chronik.metadata.security.SecretBytes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandCodecTest {
    /// The format on disk. Run with `-Dgolden.rewrite=true` to write it anew, and read the difference in review.
    private static Path resource(String name) {
        return Path.of("../../core/metadata/src/test/resources/io/chronik/metadata", name);
    }

    static List<Command> commands() {
        return SampleCommands.all();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyCommandComesBackAsItWas(Command command) {
        // When
        Command back = CommandCodec.decode(CommandCodec.encode(command));

        // Then
        assertThat(back).isEqualTo(command);
    }

    @Test
    void charactersBeyondTheBasicPlaneAreStoredAsUtf8() {
        // Given
        byte[] stored = """
                {"type":"SetConfig","version":1,"resourceType":"TOPIC","resourceName":"t","set":{"a":"é/😀"},"removed":[]}\
                """.getBytes(StandardCharsets.UTF_8);

        // When
        byte[] written = CommandCodec.encode(CommandCodec.decode(stored));

        // Then
        assertThat(written).isEqualTo(stored);
    }

    @Test
    void everyKindOfCommandHasASample() {
        // Given
        List<Class<?>> kinds = Stream.of(
                        Command.class,
                        SecurityCommand.class,
                        LinkCommand.class,
                        RecoveryCommand.class,
                        BalancingCommand.class)
                .flatMap(family -> Arrays.stream(family.getPermittedSubclasses()))
                .toList();

        // When
        List<Class<?>> sampled =
                commands().stream().<Class<?>>map(Object::getClass).distinct().toList();

        // Then
        assertThat(sampled)
                .containsAll(kinds.stream()
                        .filter(Class::isRecord)
                        .filter(Command.class::isAssignableFrom)
                        .toList());
    }

    @Test
    void theFormatOnDiskIsTheOneInReview() throws Exception {
        // Given
        Path golden = resource("commands.jsonl");

        // When
        String text = commands().stream()
                .map(command -> new String(CommandCodec.encode(command), StandardCharsets.UTF_8))
                .collect(joining("\n", "", "\n"));

        // Then
        if (Boolean.getBoolean("golden.rewrite")) Files.writeString(golden, text);
        assertThat(text).isEqualTo(Files.readString(golden));
    }

    @Test
    void noSecretIsInTheTextForPeople() {
        // When
        List<String> shown = commands().stream().map(CommandCodec::text).toList();

        // Then
        assertThat(shown).anyMatch(text -> text.contains("\"storedKey\":\"****\""));
        assertThat(commands().toString() + shown)
                .contains("sasl.password")
                .doesNotContain(SampleLinks.PASSWORD)
                .doesNotContain(SampleLinks.SOURCE.properties().values().stream()
                        .map(SecretBytes::base64)
                        .toList());
        for (SecretBytes secret : SampleSecurity.SECRETS) {
            assertThat(shown).noneMatch(text -> text.contains(secret.base64()));
            assertThat(commands()).noneMatch(command -> command.toString().contains(secret.base64()));
        }
    }

    /// Lines as the first release wrote them, never to be rewritten.
    @Test
    void whatTheFirstReleaseWroteIsRead() throws Exception {
        // Given
        List<String> lines = Files.readAllLines(resource("commands-issue-3.jsonl"));

        // When
        List<Command> read = lines.stream()
                .map(line -> CommandCodec.decode(line.getBytes(StandardCharsets.UTF_8)))
                .toList();
        ClusterImage image = ClusterImage.EMPTY;
        for (Command command : read) image = image.apply(command);

        // Then
        NodeImage first = image.node(1).orElseThrow();
        assertThat(first.state()).isEqualTo(NodeImage.State.ACTIVE);
        assertThat(first.incarnationId()).isEqualTo(Uuid.ZERO_UUID);
        assertThat(first.rack()).isEqualTo("rack-a");
        assertThat(((Command.AddNode) read.get(2)).node().state()).isEqualTo(NodeImage.State.FENCED);
        assertThat(image.topic("orders").orElseThrow().partitions().getFirst())
                .isEqualTo(new PartitionImage(List.of(1, 2, 3), List.of(3), 3, 1, 2));
        assertThat(image.appliedIndex()).isEqualTo(lines.size() - 1);
    }

    @ParameterizedTest
    @MethodSource("commands")
    void aCommandCutAnywhereIsMalformed(Command command) {
        // Given
        byte[] bytes = CommandCodec.encode(command);

        for (int length = 0; length < bytes.length; length++) {
            // When
            byte[] cut = Arrays.copyOf(bytes, length);

            // Then
            assertThatThrownBy(() -> CommandCodec.decode(cut)).isInstanceOf(MalformedCommand.class);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"type\":\"Surprise\",\"version\":1}",
                "{\"type\":\"Noop\",\"version\":2}",
                "{\"type\":\"Noop\",\"version\":1,\"more\":true}",
                "{\"type\":\"AddNode\",\"version\":3}",
                "{\"type\":\"AddPartitions\",\"version\":1,\"topicId\":\"AAAAAAAAAAEAAAAAAAAAAg\",\"firstPartition\":0,\"partitions\":[{\"replicas\":[1],\"adding\":[1]}]}",
                "{\"type\":\"SetFeature\",\"version\":1,\"name\":\"f\",\"level\":40000}",
                "{\"type\":\"Noop\",\"version\":1}{\"type\":\"Noop\",\"version\":1}",
                "{\"type\":\"Noop\",\"type\":\"Noop\",\"version\":1}",
                "{\"type\":\"Noop\"}",
                "{\"version\":1}",
                "{\"type\":\"DeleteTopic\",\"version\":1,\"topicId\":5}",
                "{\"type\":\"DeleteTopic\",\"version\":1,\"topicId\":\"not an id at all\"}",
                "{\"type\":\"DeleteTopic\",\"version\":1,\"topicId\":null}",
                "{\"type\":\"RemoveNode\",\"version\":1,\"nodeId\":4294967297,\"nodeEpoch\":1}",
                "{\"type\":\"RemoveNode\",\"version\":1,\"nodeId\":1.5,\"nodeEpoch\":1}",
                "{\"type\":\"SetConfig\",\"version\":1,\"resourceType\":\"MOON\",\"resourceName\":\"\",\"set\":{},\"removed\":[]}",
                "{\"type\":\"SetCredential\",\"version\":1,\"user\":\"a\",\"mechanism\":\"SCRAM-MD5\",\"salt\":\"\",\"storedKey\":\"\",\"serverKey\":\"\",\"iterations\":1}",
                "{\"type\":\"SetCredential\",\"version\":1,\"user\":\"a\",\"mechanism\":\"SCRAM-SHA-256\",\"salt\":\"?\",\"storedKey\":\"\",\"serverKey\":\"\",\"iterations\":1}",
                "{\"type\":\"AddAcls\",\"version\":1,\"acls\":[{\"resourceType\":\"MOON\"}]}",
                "{\"type\":\"SetQuotas\",\"version\":1,\"entity\":[],\"set\":{\"producer_byte_rate\":5},\"removed\":[]}",
                "[]",
                "\u0000\u0001\u0002"
            })
    void whatThisVersionDoesNotKnowFailsLoudly(String text) {
        // When
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);

        // Then
        assertThatThrownBy(() -> CommandCodec.decode(bytes)).isInstanceOf(MalformedCommand.class);
    }
}
