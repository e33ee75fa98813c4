package io.chronik.search.index;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.scan.MemoryTopics;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.protocol.Json;
import io.chronik.search.MemoryLogs;
import io.chronik.search.embedding.LoopbackEndpoint;
import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.FieldQueries;
import io.chronik.search.mapping.IndexView;
import io.chronik.search.mapping.VectorField;
import io.chronik.search.message.IndexStatus;
import io.chronik.search.protocol.DiskRoom;
import io.chronik.search.protocol.IndexSpec;
import io.chronik.search.protocol.IndexingSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.lucene.analysis.standard.StandardAnalyzer;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.util.QueryBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IndexesTest {
    private final MemoryTopics topics = new MemoryTopics();
    private IndexingSettings settings = new IndexingSettings(1, Long.MAX_VALUE, Optional.empty());
    private List<IndexSpec> specs = List.of();
    private Indexes indexes;

    @TempDir
    Path root;

    @BeforeEach
    void open() {
        indexes = new Indexes(root, 256 << 20);
    }

    @AfterEach
    void close() {
        indexes.close();
    }

    @Test
    void restartContinuesWithoutReadingTheTopicAgain() throws IOException {
        // Given
        specs = List.of(text("t"));
        append("t", 100);
        awaitReady("t", 100);
        long once = topics.bytesRead();

        // When
        close();
        open();
        awaitReady("t", 100);

        // Then
        assertThat(topics.bytesRead() - once).isLessThan(once / 20);
        try (IndexView view = indexes.open("t")) {
            assertThat(view.mapping().kinds("id")).containsExactly(FieldKind.LONG);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"flip .cfs", "flip segments_", "delete .si", "empty .cfe", "format -"})
    void damagedIndexIsRebuilt(String damage) throws IOException {
        // Given
        specs = List.of(text("t"));
        append("t", 50);
        awaitReady("t", 50);
        List<String> before = contents("t");
        close();
        long once = topics.bytesRead();

        // When
        damage(root.resolve(specs.getFirst().topicId().toString()), damage.split(" ", -1));
        open();

        // Then
        awaitReady("t", 50);
        assertThat(contents("t")).isEqualTo(before);
        assertThat(topics.bytesRead()).isEqualTo(2 * once);
    }

    @Test
    void recreatedTopicGetsANewIndexAndOnlyIndexesAreDeleted() throws IOException {
        // Given
        Path foreign = Files.createDirectory(root.resolve("other"));
        specs = List.of(text("t"));
        append("t", 5);
        awaitReady("t", 5);

        // When
        specs = List.of(text("t"));
        append("t", 2);
        awaitReady("t", 2);
        specs = List.of();
        assign();

        // Then
        eventually(() -> assertThat(ClosedIndexFiles.list(root)).containsExactly(foreign));
        assertThatThrownBy(() -> indexes.open("t")).hasMessageContaining("does not keep it");
    }

    @Test
    void recordWithoutAKeyFromBeforeCompactionIsLeftOut() throws IOException {
        Uuid id = topics.create("t", 1).id();
        topics.append("t", 0, 1, null, "{\"id\":0}");
        topics.append("t", 0, 1, "k", "{\"id\":1}");

        specs = List.of(new IndexSpec("t", id, true, "standard", List.of(), Optional.empty()));

        eventually(() -> assertThat(status("t").state()).isEqualTo(IndexStatus.State.READY));
        assertThat(contents("t")).containsExactly("0:1=1");
    }

    @Test
    void changedSettingsRebuildTheIndex() throws IOException {
        IndexSpec plain = text("t");
        specs = List.of(plain);
        append("t", 5);
        awaitReady("t", 5);

        specs = List.of(new IndexSpec("t", plain.topicId(), true, "english", List.of(), Optional.empty()));

        awaitReady("t", 1);
        assertThat(contents("t")).containsExactly("0:4=4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tombstone", "newer value", "tombstone beyond one review", "retention", "field"})
    void previousIndexServesDuringARebuildUntilItHasErasedData(String erasure) throws IOException {
        // Given
        Uuid id = topics.create("t", 1).id();
        specs = List.of(new IndexSpec("t", id, true, "standard", List.of(), Optional.empty()));
        for (int i = 0; i < 500; i++) topics.append("t", 0, 1, "k" + i, "{\"id\":" + i + "}");
        awaitReady("t", 500);
        settings = new IndexingSettings(1, 1, Optional.empty());

        // When
        List<String> fields = erasure.equals("field") ? List.of("other") : List.of();
        specs = List.of(new IndexSpec("t", id, true, "english", fields, Optional.empty()));
        assign();
        topics.append("t", 0, 1, "new key", "{}");

        // Then
        if (fields.isEmpty())
            eventually(() -> {
                try (IndexView view = indexes.open("t")) {
                    assertThat(view.reader().numDocs()).isEqualTo(500);
                    assertThat(view.omissions()).anyMatch(omission -> omission.contains("the previous one"));
                }
            });
        if (erasure.endsWith("review"))
            for (int i = 0; i < 40; i++) topics.append("t", 0, 1, "large" + i, "x".repeat(600_000));
        if (erasure.equals("retention")) topics.deleteBefore("t", 0, 1);
        else if (fields.isEmpty()) topics.append("t", 0, 1, "k499", erasure.startsWith("tombstone") ? null : "{}");
        else eventually(() -> indexes.open("t").close());
        assertThat(contents("t")).hasSizeLessThan(499);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void indexOfFormat2IsContinuedUnlessItsTopicIsCompacted(boolean isCompacted) throws IOException {
        // Given
        Uuid id = topics.create("t", 1).id();
        specs = List.of(new IndexSpec("t", id, isCompacted, "standard", List.of(), Optional.empty()));
        for (int i = 0; i < 100; i++) topics.append("t", 0, 1, "k" + i, "{}");
        awaitReady("t", 100);
        close();
        long once = topics.bytesRead();
        String state = """
                {"spec":{"topic":"t","topicId":"%s","isCompacted":%s,"analyzer":"standard","fields":[]},"model":"",
                "dimensions":0,"paths":[],"positions":[{"partition":0,"start":0,"next":100,"leaderEpoch":0,"needsSweep":false,
                "defects":{"undecodableRecords":0,"skippedFields":0,"rejectedVectors":0},"oversized":[]}],"bases":[],
                "isOutdated":false}""".formatted(id, isCompacted);
        try (var directory = FSDirectory.open(root.resolve(id.toString()));
                var writer = new IndexWriter(directory, new IndexWriterConfig())) {
            writer.setLiveCommitData(
                    Map.of("chronik.format", "2", "chronik.checkpoint", state, "chronik.deletes", "true")
                            .entrySet());
        }

        // When
        open();

        // Then
        awaitReady("t", 100);
        assertThat(topics.bytesRead()).isEqualTo(isCompacted ? 2 * once : once);
    }

    @Test
    void throttledBuildHoldsUpNoOtherTopicAndFollowsANewRate() {
        // Given
        settings = new IndexingSettings(1, 1, Optional.empty());
        specs = List.of(text("large"), text("small"));
        append("large", 500);
        eventually(() -> assertThat(status("large").documents()).isPositive());

        // When
        append("small", 1);

        // Then
        eventually(() -> assertThat(contents("small")).hasSize(1));
        assertThat(status("large").lagOffsets()).isGreaterThan(450);
        assertThat(status("large").state()).isEqualTo(IndexStatus.State.BUILDING);
        settings = new IndexingSettings(1, Long.MAX_VALUE, Optional.empty());
        awaitReady("large", 500);
    }

    @Test
    void badRecordsAreCountedAndTheRestIsIndexed() {
        // Given
        ScannedTopic topic = topics.create("t", 1);
        var vectors = new IndexSpec.Vectors("v", List.of(), Optional.empty(), "cosine");
        specs = List.of(new IndexSpec("t", topic.id(), false, "keyword", List.of(), Optional.of(vectors)));

        // When
        for (String vector : List.of("[0,0]", "[1,NaN]", "[1,2]", "[1,2,3]", "\"x\"", "[1,1e60]", "null"))
            topics.append("t", 0, 1, null, "{\"v\":" + vector + "}");
        topics.append("t", 0, new SimpleRecord(1, new byte[] {-1}, new byte[] {-1, 0}));
        topics.append("t", 0, 1, "€".repeat(8_000), "{\"a\":\"" + "€".repeat(20_000) + "\"}");
        topics.append("t", 0, 1, null, "{\"a\":[1,1.5,true,\"2026-01-01\",{\"b\":\"x\"}]}");

        // Then
        awaitReady("t", 10);
        assertThat(status("t"))
                .extracting(IndexStatus::rejectedVectors, IndexStatus::undecodableRecords, IndexStatus::skippedFields)
                .containsExactly(5L, 1L, 1L);
    }

    @Test
    void recordsThatCouldExhaustTheHeapAreCountedAndSkipped() throws IOException {
        specs = List.of(text("t"));
        var large = new SimpleRecord("x".repeat(17 << 20).getBytes(StandardCharsets.UTF_8));

        topics.append("t", 0, Compression.lz4().build(), large, large);
        topics.append("t", 0, Compression.lz4().build(), new SimpleRecord(new byte[33 << 20]), large);
        append("t", 1);

        awaitReady("t", 4);
        assertThat(contents("t")).containsExactly("0:0=-1", "0:1=-1", "0:3=-1", "0:4=0");
        assertThat(status("t").undecodableRecords()).isEqualTo(4);
    }

    @Test
    void failingEndpointDelaysOnlyItsIndexAndAnotherModelRebuildsIt() throws IOException {
        try (var endpoint = new LoopbackEndpoint()) {
            // Given
            endpoint.status = _ -> 503;
            settings = new IndexingSettings(1, Long.MAX_VALUE, Optional.of(endpoint.settings("one", 30_000)));
            var vectors = new IndexSpec.Vectors("e", List.of("text"), Optional.empty(), "l2_norm");
            Uuid id = topics.create("e", 1).id();
            specs = List.of(text("t"), new IndexSpec("e", id, false, "standard", List.of(), Optional.of(vectors)));
            append("t", 3);
            for (int i = 0; i < 20; i++) topics.append("e", 0, 1, null, "{\"text\":\"" + "x".repeat(i) + "\"}");
            awaitReady("t", 3);
            eventually(() -> assertThat(status("e").problem().orElse("")).contains("HTTP 503"));

            // When
            endpoint.status = texts -> texts.contains("xxx") ? 400 : 200;

            // Then
            awaitReady("e", 20);
            assertThat(status("e").rejectedVectors()).isEqualTo(1);
            assertThat(status("e").problem()).isEmpty();
            try (IndexView view = indexes.open("e")) {
                Query nearest = view.vectors().orElseThrow().nearest(view.embed("1234567"), 1, null);
                assertThat(ranking(view.reader(), nearest)).startsWith("7 1.0");
            }
            endpoint.status = _ -> 200;
            settings = new IndexingSettings(1, Long.MAX_VALUE, Optional.of(endpoint.settings("two", 30_000)));
            awaitReady("e", 20);
            assertThat(status("e").rejectedVectors()).isZero();
        }
    }

    @Test
    void indexThatWaitsForItsEndpointSaysSoAndAnotherAnalyzerEmbedsNothingAgain() throws IOException {
        try (var endpoint = new LoopbackEndpoint()) {
            // Given
            settings = new IndexingSettings(1, Long.MAX_VALUE, Optional.of(endpoint.settings("one", 30_000)));
            var vectors = Optional.of(new IndexSpec.Vectors("e", List.of("text"), Optional.empty(), "l2_norm"));
            Uuid id = topics.create("e", 1).id();
            specs = List.of(new IndexSpec("e", id, true, "standard", List.of(), vectors));
            for (int i = 1; i <= 3; i++) topics.append("e", 0, 1, "k" + i, "{\"text\":\"" + "x".repeat(i) + "\"}");
            awaitReady("e", 3);

            // When
            endpoint.status = _ -> 429;
            topics.append("e", 0, 1, "k4", "{\"text\":\"xxxx\"}");

            // Then
            try (IndexView view = indexes.open("e")) {
                assertThat(view.omissions()).anyMatch(omission -> omission.contains("behind the log"));
            }
            endpoint.status = _ -> 200;
            awaitReady("e", 4);
            endpoint.status = _ -> 429;
            specs = List.of(new IndexSpec("e", id, true, "english", List.of(), vectors));
            awaitReady("e", 4);
            try (IndexView view = indexes.open("e")) {
                Query nearest = view.vectors().orElseThrow().nearest(new float[] {3, 1}, 1, null);
                assertThat(ranking(view.reader(), nearest)).startsWith("2 1.0", "1 0.5", "3 0.5");
            }
        }
    }

    @Test
    void longestVectorsAreIndexed() throws IOException {
        var vectors = new IndexSpec.Vectors("v", List.of(), Optional.empty(), "l2_norm");
        specs = List.of(
                new IndexSpec("t", topics.create("t", 1).id(), false, "standard", List.of(), Optional.of(vectors)));
        for (int i = 0; i < 3; i++)
            topics.append("t", 0, 1, null, "{\"v\":[" + "0,".repeat(VectorField.MAX_DIMENSIONS - 1) + i + "]}");
        awaitReady("t", 3);

        try (IndexView view = indexes.open("t")) {
            Query nearest = view.vectors().orElseThrow().nearest(new float[VectorField.MAX_DIMENSIONS], 3, null);
            assertThat(ranking(view.reader(), nearest)).containsExactly("0 1.0", "1 0.5", "2 0.2");
        }
    }

    @Test
    void smallIndexFindsExactlyTheNearestLiveVectors() throws IOException {
        // Given hundreds of equal vectors, and a segment without any vector
        var vectors = new IndexSpec.Vectors("v", List.of(), Optional.empty(), "l2_norm");
        specs = List.of(
                new IndexSpec("t", topics.create("t", 1).id(), true, "standard", List.of(), Optional.of(vectors)));
        for (int i = 0; i < 1_000; i++)
            topics.append("t", 0, 1, "k" + i, "{\"v\":[" + (i % 100 == 0 ? i : -9) + ",0]}");
        awaitReady("t", 1_000);
        topics.append("t", 0, 1, "k300", "{}");

        // Then
        eventually(() -> {
            try (IndexView view = indexes.open("t")) {
                VectorField field = view.vectors().orElseThrow();
                float[] target = {310, 0};
                Query filter = FieldQueries.range(FieldKind.LONG, "_offset", 450, 650);
                assertThat(ranking(view.reader(), field.nearest(target, 10, null)))
                        .map(hit -> hit.substring(0, 3))
                        .startsWith("400", "200", "500", "100", "600");
                assertThat(ranking(view.reader(), field.nearest(target, 10, filter)))
                        .map(hit -> hit.substring(0, 3))
                        .startsWith("500", "600");
            }
        });
    }

    @Test
    void rankingOfRealTextEqualsPlainLucenes() throws IOException {
        // Given the sentences of the Apache license
        specs = List.of(text("t"));
        var plain = new ByteBuffersDirectory();
        String[] paragraphs = Files.readString(repositoryFile("LICENSE")).split("[.;]\\s+", -1);
        try (var writer = new IndexWriter(plain, new IndexWriterConfig(new StandardAnalyzer()))) {
            for (String paragraph : paragraphs) {
                topics.append("t", 0, 1, null, Json.line(Map.of("text", paragraph, "other", "log node")));
                writer.addDocument(List.of(new TextField("text", paragraph, Field.Store.NO)));
            }
        }
        awaitReady("t", paragraphs.length);

        // Then
        try (IndexView view = indexes.open("t");
                DirectoryReader expected = DirectoryReader.open(plain)) {
            for (String words : List.of("the license", "notice of a work", "any source form")) {
                Query ours =
                        new QueryBuilder(view.analyzer()).createBooleanQuery(FieldKind.TEXT.luceneName("text"), words);
                Query theirs = new QueryBuilder(new StandardAnalyzer()).createBooleanQuery("text", words);
                assertThat(ranking(view.reader(), ours)).hasSize(10).isEqualTo(ranking(expected, theirs));
            }
        }
    }

    private static Path repositoryFile(String name) {
        return Files.exists(Path.of(name)) ? Path.of(name) : Path.of("../..", name);
    }

    private static List<String> ranking(IndexReader reader, Query query) throws IOException {
        return Arrays.stream(new IndexSearcher(reader).search(query, 10).scoreDocs)
                .map(hit -> hit.doc + " " + hit.score)
                .toList();
    }

    private static void damage(Path index, String[] how) throws IOException {
        if (how[0].equals("format")) {
            try (var directory = FSDirectory.open(index);
                    var writer = new IndexWriter(directory, new IndexWriterConfig())) {
                Map<String, String> data = new HashMap<>();
                writer.getLiveCommitData().forEach(entry -> data.put(entry.getKey(), entry.getValue()));
                data.put("chronik.format", "0");
                writer.setLiveCommitData(data.entrySet());
            }
            return;
        }
        Path file = ClosedIndexFiles.list(index).stream()
                .filter(path -> path.getFileName().toString().contains(how[1]))
                .findFirst()
                .orElseThrow();
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.delete(file);
        if (!how[0].equals("delete")) Files.write(file, how[0].equals("flip") ? bytes : new byte[0]);
    }

    @Test
    void withoutRoomAnIndexPausesSaysSoFollowsRetentionAndResumes() {
        specs = List.of(text("t"));
        append("t", 100);
        awaitReady("t", 100);

        indexes.grant(new DiskRoom(0, 0, 1 << 20, Optional.of("It needs room.")));
        append("t", 50);
        topics.deleteBefore("t", 0, 10);
        eventually(() -> {
            try (IndexView view = indexes.open("t")) {
                assertThat(view.reader().numDocs()).isEqualTo(90);
                assertThat(view.omissions()).contains("The index is not advancing. It needs room.");
            }
        });
        assertThat(status("t").lagOffsets()).isEqualTo(50);

        indexes.grant(DiskRoom.UNLIMITED);
        awaitReady("t", 140);
        assertThat(status("t").problem()).isEmpty();
    }

    private IndexSpec text(String topic) {
        return new IndexSpec(topic, topics.create(topic, 1).id(), false, "standard", List.of(), Optional.empty());
    }

    private void append(String topic, int count) {
        for (int id = 0; id < count; id++) topics.append(topic, 0, 1, "key", "{\"id\":" + id + "}");
    }

    private List<IndexStatus> assign() {
        return indexes.assign(topics, new MemoryLogs(topics), settings, specs);
    }

    private IndexStatus status(String topic) {
        return assign().stream()
                .filter(status -> status.topic().equals(topic))
                .findFirst()
                .orElseThrow();
    }

    private void awaitReady(String topic, long documents) {
        eventually(() -> assertThat(status(topic))
                .extracting(IndexStatus::state, IndexStatus::documents, IndexStatus::lagOffsets)
                .containsExactly(IndexStatus.State.READY, documents, 0L));
    }

    private List<String> contents(String topic) throws IOException {
        try (IndexView view = indexes.open(topic)) {
            return IndexContents.of(view.reader());
        }
    }
}
