package io.chronik.it;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.Node;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Records come out of `consume` and `produce --records`, and of `topic copy`, as they went in.
@Tag("node")
class RecordRoundTripTest {
    private static final Node NODE = Nodes.shared();
    private static final int PARTITIONS = 3;
    private static final List<String> TEXTS = List.of(
            "",
            " ",
            "null",
            "\"",
            "\\",
            "\n",
            "\r\n",
            "\0",
            "\ufeff",
            "\u2028",
            "\u001b[0m",
            "\u0085",
            "ü",
            "😀",
            "{\"a\": 1.50}",
            "AAr/Cg==");

    private final Random random = new Random(Long.getLong("it.seed", 1));
    private final Path directory;

    RecordRoundTripTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void randomRecordsSurviveBothWays() throws IOException {
        // Given
        succeed("topic create trip-source trip-piped trip-windows -p " + PARTITIONS);
        int schemaId = register("trip-source-value", "{\"type\":\"map\",\"values\":\"int\"}");
        fill("trip-source", 1_000 * Integer.getInteger("test.scale", 1), schemaId);
        List<String> expected = content("trip-source");

        // When
        String printed = consume("trip-source");
        succeed("produce trip-piped --records -q -f " + Files.writeString(directory.resolve("a"), printed));
        succeed("produce trip-windows --records -q -f "
                + Files.writeString(directory.resolve("b"), printed.replace("\n", "\r\n"), UTF_16));
        succeed("topic copy trip-source trip-copied");

        // Then
        assertThat(printed).contains("\"valueSchema\"", "\"valueStored\"", "\"keyEncoding\":\"base64\"");
        for (String topic : List.of("trip-piped", "trip-windows", "trip-copied"))
            assertThat(content(topic)).as(topic).isEqualTo(expected);
    }

    @Test
    void whatIsNotARecordOrHasBeenEditedIsNotProduced() throws IOException {
        succeed("topic create trip-strict -p 1");
        Map.of(
                        "{\"sensor\":\"t1\",\"value\":21.5}", "line 1: unknown field 'sensor'",
                        "{\"value\":\"x\",\"header\":[]}", "did you mean headers?",
                        "{\"value\":\"x\",\"partition\":1}", "pass --repartition",
                        "{\"value\":\"x\",\"valueStored\":{\"base64\":\"eQ==\",\"crc32\":1}}",
                                "the value has been edited")
                .forEach((line, error) ->
                        assertThat(produce("trip-strict", line).err()).contains(error));

        assertThat(content("trip-strict")).isEmpty();
        assertThat(produce("trip-strict", "{\"value\":\"x\",\"timestamp\":1}")
                        .expectSuccess()
                        .err())
                .contains("older than the retention.ms");
    }

    @Test
    void recordsThatNamePartitionsWhichTheTopicLacksAreNotProducedInPart() throws IOException {
        String lines = "{\"value\":\"a\",\"partition\":0}\n{\"value\":\"b\",\"partition\":2}";
        Path file = Files.writeString(directory.resolve("lines"), lines);
        succeed("topic create trip-narrow -p 2");

        fail("produce trip-missing --records -f " + Files.writeString(directory.resolve("typo"), lines + "\n{"));
        assertThat(produce("trip-missing", lines).err()).contains("was created with the partitions");
        assertThat(consume("trip-missing")).contains("\"partition\":0", "\"partition\":2");
        assertThat(fail("produce trip-narrow --records -f " + file)).contains("has no partition 2");
        assertThat(content("trip-narrow")).isEmpty();
    }

    @Test
    void aRecordBeyondTheProducersLimitStopsACopyUntilTheLimitIsRaised() throws IOException {
        // Given
        succeed("topic create huge -p 1 -c max.message.bytes=100000000");
        Path file = Files.writeString(directory.resolve("huge"), "small\n" + "x".repeat(64 << 20) + "\n");
        String raised = " -X max.request.size=70000000";
        Command.run(Deadline.get(), command("produce huge -q -z lz4 -f " + file + raised))
                .expectSuccess();

        // When
        Command.Result stopped = Command.run(Deadline.get(), command("topic copy huge huge-to"));
        Command.run(Deadline.get(), command("topic copy huge huge-to" + raised)).expectSuccess();

        // Then
        assertThat(stopped.exitCode()).isOne();
        assertThat(stopped.err()).contains("MESSAGE_TOO_LARGE", "-X max.request.size=");
        List<Integer> sizes = new ArrayList<>();
        try (var consumer = Clients.byteConsumer(NODE, "isolation.level", "read_committed")) {
            Clients.readAll(consumer, "huge-to", record -> sizes.add(record.serializedValueSize()));
        }
        assertThat(sizes).containsExactly(5, 64 << 20);
    }

    @Test
    void aDroppedFieldDoesNotSurviveUnderItsNumberOrInAnEnvelope() throws IOException {
        // Given a record that a program with the first schema has passed on with the field 2
        succeed("topic create numbered enveloped -p 1");
        String proto = "syntax = \"proto3\"; message P { int32 n = 1; %s }";
        int first = register("numbered-value", "s.proto", proto.formatted(""));
        register("numbered-value", "s.proto", proto.formatted("string email = 2;"));
        produce("numbered", "{\"value\":\"00%08x0008041203654078\",\"valueEncoding\":\"hex\"}".formatted(first))
                .expectSuccess();
        produce("enveloped", """
                {"value":{"schema":{"type":"struct","fields":[{"field":"pin","type":"int32"}]},"payload":{"pin":0}}}""").expectSuccess();

        // When
        succeed("topic copy numbered numbered-to --drop-field email");

        // Then
        assertThat(content("numbered-to")).singleElement().asString().endsWith(" 8, 4], []]");
        assertThat(fail("topic copy enveloped enveloped-to --drop-field pin")).contains("under another path");
    }

    @Test
    void aCopyThatIsKilledResumesWithoutDuplicates() throws Exception {
        // Given
        succeed("topic create kill-source kill-target -p " + PARTITIONS);
        fill("kill-source", 20_000, 0);
        succeed("topic copy kill-source kill-target --to 100");

        // When
        String slowly = "topic copy kill-source kill-target -X max.poll.records=1 -X batch.size=0";
        Process copy = new ProcessBuilder(command(slowly))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (Admin admin = Clients.admin(NODE)) {
            var first = new TopicPartition("kill-target", 0);
            ClusterProcess.await("a part of the copy")
                    .until(() -> Clients.get(admin.listOffsets(Map.of(first, OffsetSpec.latest()))
                                            .partitionResult(first))
                                    .offset()
                            > 200);
        } finally {
            copy.destroyForcibly().waitFor();
        }
        succeed("topic copy kill-source kill-target");

        // Then
        assertThat(content("kill-target")).isEqualTo(content("kill-source"));
        assertThat(succeed("topic copy kill-source kill-target"))
                .isEqualTo("Copied 0 further records to kill-target.\n");
        succeed("group delete kill-target.copy-of.kill-source");
        assertThat(Cli.run(NODE, "topic", "copy", "kill-source", "kill-target").err())
                .contains("pass --append");
    }

    @Test
    void aCopyFiltersAndDropsFieldsAlsoWithASchema() throws IOException {
        // Given
        succeed("topic create people -p 1");
        register("people-value", """
                {"type":"record","name":"P","fields":[{"name":"n","type":"int"},{"name":"email","type":"string","default":""}]}""");
        Path rows = Files.writeString(
                directory.resolve("rows"), "{\"n\":1,\"email\":\"a@x\"}\n{\"n\":2,\"email\":\"b@x\"}\n");
        succeed("produce people -H token=secret -f " + rows);
        succeed("produce people --schema -f " + rows);

        // When
        succeed("topic copy people people-sample --filter value.n=2 --drop-field email --drop-header token");

        // Then
        assertThat(consume("people-sample"))
                .hasLineCount(2)
                .contains("valueSchema")
                .doesNotContain("@x", "secret", "\\\"n\\\":1");
        assertThat(Cli.run(NODE, "topic", "copy", "people", "people-none", "--drop-field", "n")
                        .err())
                .contains("offset 2 of people-0 cannot be copied");
        assertThat(content("people-none")).isEmpty();
        assertThat(Cli.run(NODE, "topic", "copy", "people", "people-typo", "--drop-field", "emial", "--dry-run")
                        .err())
                .contains("no record has the field emial");
    }

    @Test
    void aCopyStopsWhereItsResultWouldBeWrong() throws IOException {
        succeed("topic create wrong wrong-wider -p 2");
        succeed("topic alter wrong-wider -p 6");
        succeed("group reset wrong-app -t wrong --to start");
        String avro = "{\"type\":\"record\",\"name\":\"P\",\"fields\":[{\"type\":\"string\",\"default\":\"\",%s}]}";
        register("wrong-value", avro.formatted("\"name\":\"mail\""));
        Path row = Files.writeString(directory.resolve("row"), "{\"mail\":\"a@x\"}\n");
        for (int partition = 0; partition < 2; partition++)
            succeed("produce wrong --schema -k key -f " + row + " -p " + partition);
        register("wrong-value", avro.formatted("\"name\":\"email\",\"aliases\":[\"mail\"]"));

        succeed("topic copy wrong wrong-a --drop-field email");
        assertThat(fail("topic copy wrong wrong-a --append")).contains("a copy with other options");
        assertThat(fail("topic copy wrong wrong-b -g wrong-app")).contains("offsets that no copy has written");
        assertThat(fail("topic copy wrong wrong-wider")).contains("--repartition");
        produce("wrong", "{\"value\":\"AH////8C\",\"valueEncoding\":\"base64\"}")
                .expectSuccess();
        assertThat(fail("topic copy wrong wrong-c --filter value.email=a@x")).contains("the filter cannot read");
    }

    private static String fail(String words) {
        Command.Result result = Cli.run(NODE, words.split(" "));
        assertThat(result.exitCode()).as(result.out()).isOne();
        return result.err();
    }

    /// With `schemaId`, some values are Avro maps, whose blocks a writer may divide as it likes.
    private void fill(String topic, int count, int schemaId) {
        long nowMs = System.currentTimeMillis();
        try (var producer = Clients.byteProducer(NODE)) {
            for (int i = 0; i < count; i++) {
                String map = random.nextBoolean() ? "0202610200" : "020261020202620400";
                byte[] value = schemaId > 0 && random.nextInt(5) == 0
                        ? ByteBuffer.allocate(5 + map.length() / 2)
                                .put((byte) 0)
                                .putInt(schemaId)
                                .put(HexFormat.of().parseHex(map))
                                .array()
                        : bytes();
                var record = new ProducerRecord<>(
                        topic, random.nextInt(PARTITIONS), nowMs - random.nextInt(1_000_000), bytes(), value);
                for (int headers = random.nextInt(4); headers > 0; headers--)
                    record.headers().add(text(), bytes());
                var _ = producer.send(record);
            }
        }
    }

    private byte @Nullable [] bytes() {
        if (random.nextInt(5) == 0) return null;
        if (random.nextBoolean()) return (text() + text() + text()).getBytes(UTF_8);
        byte[] bytes = new byte[random.nextInt(40)];
        random.nextBytes(bytes);
        return bytes;
    }

    private String text() {
        return TEXTS.get(random.nextInt(TEXTS.size()));
    }

    /// The committed records of each partition in turn.
    private static List<String> content(String topic) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        try (var consumer = Clients.byteConsumer(NODE, "isolation.level", "read_committed")) {
            Clients.readAll(consumer, topic, records::add);
        }
        return records.stream()
                .sorted(Comparator.comparingInt(ConsumerRecord::partition))
                .map(record -> List.of(
                                record.partition(),
                                record.timestamp(),
                                Arrays.toString(record.key()),
                                Arrays.toString(record.value()),
                                Arrays.toString(record.headers().toArray()))
                        .toString())
                .toList();
    }

    private int register(String subject, String schema) throws IOException {
        return register(subject, "s.avsc", schema);
    }

    private int register(String subject, String file, String schema) throws IOException {
        String said = succeed("schema register " + subject + " " + Files.writeString(directory.resolve(file), schema));
        return Integer.parseInt(said.replaceFirst("(?s).* with id ([0-9]+).*", "$1"));
    }

    private Command.Result produce(String topic, String line) {
        return Command.run(Deadline.get(), Map.of(), line + "\n", command("produce " + topic + " --records"));
    }

    private static String consume(String topic) {
        String bytes = Command.run(Deadline.get(), command("consume -e " + topic))
                .expectSuccess()
                .out();
        return new String(bytes.getBytes(ISO_8859_1), UTF_8);
    }

    private static List<String> command(String words) {
        return Stream.concat(NodeProcess.chronik().stream(), Stream.of((words + " -b " + NODE.bootstrap()).split(" ")))
                .toList();
    }

    private static String succeed(String words) {
        return Cli.run(NODE, words.split(" ")).expectSuccess().out();
    }
}
