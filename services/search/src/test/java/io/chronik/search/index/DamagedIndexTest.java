package io.chronik.search.index;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.scan.MemoryTopics;
import io.chronik.host.files.FileHarm;
import io.chronik.search.MemoryLogs;
import io.chronik.search.message.IndexStatus;
import io.chronik.search.message.SearchResponse;
import io.chronik.search.protocol.IndexSpec;
import io.chronik.search.protocol.IndexingSettings;
import io.chronik.search.query.Searches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.store.FSDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Each kind of file is damaged in an index of its own, whose topic is named after the kind.
@Tag("slow")
class DamagedIndexTest {
    private static final List<String> KINDS = List.of("cfs", "cfe", "si", "liv", "segments", "lock");
    private static final int KEYS = 30;

    private final MemoryTopics topics = new MemoryTopics();
    private final List<IndexSpec> specs = new ArrayList<>();
    private final Map<String, byte[]> older = new HashMap<>();
    private Indexes indexes;

    @TempDir
    Path root;

    @BeforeEach
    void indexInTwoCommits() throws IOException {
        for (String kind : KINDS) {
            specs.add(new IndexSpec(kind, topics.create(kind, 1).id(), true, "standard", List.of(), Optional.empty()));
            for (int key = 0; key < KEYS; key++) append(kind, key);
        }
        start();
        indexes.close();
        for (IndexSpec spec : specs) {
            if (!spec.topic().equals("liv")) older.put(spec.topic(), Files.readAllBytes(file(spec)));
            append(spec.topic(), 0);
        }
        start();
    }

    @AfterEach
    void stop() {
        indexes.close();
    }

    @ParameterizedTest
    @EnumSource
    void anOpenIndexServesNothingFromADamagedFileAndHeals(FileHarm harm) throws IOException {
        for (IndexSpec spec : specs) {
            // Given
            String expected = search(spec).json();

            // When
            damage(spec, harm);
            SearchResponse.Reply reply = search(spec);

            // Then
            if (reply.status() != 503 && !reply.json().contains("\"building\":true"))
                assertThat(reply.json()).isEqualTo(expected);
        }
        assertHeals();
    }

    @ParameterizedTest
    @EnumSource
    void anIndexThatWasDamagedWhileClosedHeals(FileHarm harm) throws IOException {
        indexes.close();
        for (IndexSpec spec : specs) damage(spec, harm);

        start();

        assertHeals();
    }

    @Test
    void aDamagedOlderCommitBesideTheLastIsDeleted() throws IOException {
        indexes.close();
        Files.write(directory(specs.getFirst()).resolve("segments_1"), new byte[100]);

        start();

        assertHeals();
    }

    @Test
    void aSearchFindsRotThatChangesNoAttributeAndTheIndexHeals() throws IOException {
        // Given
        IndexSpec spec = specs.getFirst();
        assertThat(search(spec).status()).isEqualTo(200);

        // When
        Path file = file(spec);
        FileTime written = Files.getLastModifiedTime(file);
        FileHarm.FLIP_A_BIT.applyTo(file, new byte[0]);
        Files.setLastModifiedTime(file, written);

        // Then, repeatedly, because a check between those two steps has the index opened again, which finds it too
        eventually(() -> {
            search(spec);
            try (var directory = FSDirectory.open(directory(spec));
                    var reader = DirectoryReader.open(directory)) {
                for (var leaf : reader.leaves()) leaf.reader().checkIntegrity();
            }
        });
        assertHeals();
    }

    @Test
    void theDailyScrubFindsDamageThatChangesNoAttribute() throws IOException {
        indexes.close();
        IndexSpec spec = specs.getFirst();
        try (var store = IndexStore.open(directory(spec), spec, "", new IndexRoom());
                var scrub = new IndexScrub(store.directory(), 0)) {
            scrubOnDay(scrub, 1);
            FileTime written = Files.getLastModifiedTime(file(spec));

            FileHarm.FLIP_A_BIT.applyTo(file(spec), new byte[0]);
            Files.setLastModifiedTime(file(spec), written);

            assertThatThrownBy(() -> scrubOnDay(scrub, 2))
                    .isInstanceOf(CorruptIndexException.class)
                    .hasMessageContaining("checksum");
            assertThat(store.directory().searchedFiles()).allMatch(name -> name.endsWith(".cfs"));
        }
    }

    private static void scrubOnDay(IndexScrub scrub, int day) throws IOException {
        for (long ms = 0; ms < 10_000; ms += 1_000) scrub.advance(TimeUnit.DAYS.toMillis(day) + ms);
    }

    private void assertHeals() {
        KINDS.forEach(kind -> append(kind, KEYS));
        for (IndexSpec spec : specs) {
            eventually(() -> {
                assertThat(search(spec).json()).contains("\"building\":false", "{\"value\":31,", "{\"value\":465");
                try (var directory = FSDirectory.open(directory(spec));
                        var reader = DirectoryReader.open(directory)) {
                    for (var leaf : reader.leaves()) leaf.reader().checkIntegrity();
                }
            });
        }
        awaitReady();
    }

    private void damage(IndexSpec spec, FileHarm harm) throws IOException {
        Path file = file(spec);
        harm.applyTo(file, older.getOrDefault(spec.topic(), new byte[0]));
        // The file system's clock may not have ticked since the file was written.
        if (Files.exists(file)) Files.setLastModifiedTime(file, FileTime.fromMillis(1));
    }

    private void start() {
        indexes = new Indexes(root, 256 << 20);
        awaitReady();
    }

    private void awaitReady() {
        var settings = new IndexingSettings(1, Long.MAX_VALUE, Optional.empty());
        eventually(() -> assertThat(indexes.assign(topics, new MemoryLogs(topics), settings, specs))
                .allMatch(status -> status.state() == IndexStatus.State.READY
                        && status.problem().isEmpty()));
    }

    private SearchResponse.Reply search(IndexSpec spec) {
        return new Searches(indexes, InstantSource.fixed(Instant.EPOCH))
                .search(topics, true, List.of(spec.topic()), """
                {"query": {"match": {"text": "word"}}, "sort": ["id"], "aggs": {"ids": {"sum": {"field": "id"}}}}""");
    }

    private void append(String topic, int key) {
        topics.append(topic, 0, 1, "k" + key, "{\"id\":" + key + ",\"text\":\"a word\"}");
    }

    private Path directory(IndexSpec spec) {
        return root.resolve(spec.topicId().toString());
    }

    private Path file(IndexSpec spec) {
        return ClosedIndexFiles.list(directory(spec)).stream()
                .filter(path -> path.getFileName().toString().contains(spec.topic()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }
}
