package io.chronik.cli.apply.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestFilesTest {
    private final Path directory;

    ManifestFilesTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private List<DeclaredState.TopicEntry> topics(String text, Charset charset) throws IOException {
        return ManifestFiles.read(List.of(Files.writeString(directory.resolve("file"), text, charset)))
                .all(DeclaredState.TopicEntry.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        - topic: a~  partitons: 3                       | 2: unknown field partitons; did you mean partitions?
        - topic: a~- topc: b~  partitions: 3            | 2: unknown field topc; did you mean topic?
        - topic: a~- topic: a                           | 2: topic a is given twice, first in
        - topic: a~  topic: b                           | 2: topic is given twice, first in line 1
        - topic: a~\tpartitions: 3                      | 2: invalid YAML: this line has a tab
        - topic: a~  partitions: 1e3                    | 2: partitions must be an integer
        - topic: a~- topic: b\1c                        | 2: invalid YAML: the character U+0001
        - topic: !env a                                 | 1: the tag !env
        - topic: __consumer_offsets                     | 1: __consumer_offsets is an internal topic
        topics:~  - name: a                             | 1: a file is a list of entries
        - userGroup: a~  members:                       | 2: members has no value
        - userGroup: a~  members: bob, eve              | 2: members has a comma
        - userGroup: a~  members: [CN=bob,O=shop]       | 2: put each distinguished name in quotes
        - userGroup: a~  members:~  - ann~   - bob      | 3: 'ann - bob' is one item over several lines
        - userGroup: a~  members: [ann~    bob]         | 2: 'ann bob' is one item over several lines
        - {principal: a, prefix: b-, acls: {deny: all, resource: topic:c}} | 1: DENY User:a ALL on LITERAL TOPIC c from * is outside
        - {principal: a, prefix: [], acls: []}          | 1: prefix needs the start of a name
        - team: a~  prefix: a-, b-                      | 2: prefix has a comma
        - principal: a~  acls:~  - deny: all~    resource: group:a, group:b | 4: resource has a comma
        - principal: a~  acls:~  - {deny: all, resource: topic:a topic:b}   | 3: this ACL would match no topic
        - principal: *~  acls: []                       | 1: invalid YAML
        - principal: a~  acls:~  - {allow: reed, resource: cluster} | 3: unknown operation reed
        - principal: a~  acls:~  - {deny: all, resource: group:a*}  | 3: only a whole name
        - quota: {user: a}~  limits:~    request_percentage: x      | 3: request_percentage must be
        - user: a~  password: secret                    | 2: unknown field password
        [{"topic": "a",~"replica": 1}]                  | 2: unknown field replica
        [{"topic": "a"},~{"topic"                       | 2: invalid JSON
        """)
    void aMistakeIsReportedWithItsFileAndLine(String text, String message) {
        assertThatThrownBy(() -> topics(text.replace('~', '\n'), UTF_8))
                .hasMessageStartingWith(directory.resolve("file") + ", line " + message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void scalarsStayAsWrittenInAFileFromWindows(String charset) throws IOException {
        assertThat(topics(
                        "\ufeff- &a {topic: no, partitions: 2}\r\n- {<<: *a, topic: 007}\r\n---\r\ntopic: 1e3\r\n",
                        Charset.forName(charset)))
                .extracting(topic -> topic.name() + ":" + topic.partitions().orElse(0))
                .containsExactly("no:2", "007:2", "1e3:0");
    }

    @Test
    void anyExportedTextIsReadBackUnchanged() throws IOException {
        assertThat(YamlText.of(List.of(Map.of("a", List.of("no", "007", "1e3", "Off")))))
                .isEqualTo("- a: [\"no\", \"007\", \"1e3\", \"Off\"]\n");
        List<String> parts = List.of(
                "a", "null", " ", "\n", "\t", "\r", ":", "#", "'", "\"", "\\", "-", "*", ",", "😀", "\u0085", "\u2028",
                "\u00a0", "\0", "\ufffd");
        Random random = new Random(1);
        List<String> texts = Stream.generate(() -> random.ints(random.nextInt(6), 0, parts.size())
                        .mapToObj(parts::get)
                        .collect(Collectors.joining()))
                .limit(2_000)
                .toList();
        String yaml = YamlText.of(IntStream.range(0, texts.size())
                .mapToObj(i -> Map.of("topic", "t" + i, "configs", Map.of("x", texts.get(i))))
                .toList());
        assertThat(topics(yaml, UTF_8))
                .extracting(topic -> requireNonNull(topic.configs().get("x")).orElseThrow())
                .isEqualTo(texts);
    }

    @Test
    void nestingAndAliasesAreBounded() {
        assertThatThrownBy(() -> topics("[".repeat(300), UTF_8)).hasMessageContaining("nested");
        String doubling = IntStream.range(0, 40)
                .mapToObj(i -> "- &a%d [*a%d, *a%d]\n".formatted(i + 1, i, i))
                .collect(Collectors.joining());
        assertThatThrownBy(() -> topics("- &a0 x\n" + doubling, UTF_8)).hasMessageContaining("aliases expand");
    }

    @Test
    void aDirectoryIsReadWithoutItsSchemasAndHiddenFiles() throws IOException {
        Files.writeString(directory.resolve("a.json"), "{\"type\": \"object\"}");
        Files.writeString(directory.resolve("b.yml"), "- {subject: a, schemaFile: a.json}");
        for (String name : List.of("team", "..data"))
            Files.writeString(Files.createDirectory(directory.resolve(name)).resolve("c.yaml"), "- topic: a");
        assertThat(ManifestFiles.read(List.of(directory)).entries()).hasSize(2);
    }

    @Test
    void aFolderThatCannotBeReachedIsAnErrorAndNotEmpty() throws IOException {
        Files.writeString(directory.resolve("a.yaml"), "- topic: a");
        Path team = Files.createSymbolicLink(directory.resolve("team"), Path.of(".checkout"));

        assertThatThrownBy(() -> ManifestFiles.read(List.of(directory)))
                .hasMessageContainingAll("cannot read " + team, "symbolic link");

        Files.writeString(Files.createDirectory(directory.resolve(".checkout")).resolve("b.yaml"), "- topic: b");
        assertThat(ManifestFiles.read(List.of(directory)).entries()).hasSize(2);
    }
}
