package io.chronik.search.index;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.MemoryTopics;
import io.chronik.admin.scan.ReadMemory;
import io.chronik.search.MemoryLogs;
import io.chronik.search.protocol.DiskRoom;
import io.chronik.search.protocol.IndexSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ErasureTest {
    private static final long HOUR_MS = 3_600_000;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deletedValueLeavesTheFilesWithoutFurtherWritesOrSearches(boolean isCompacted, @TempDir Path path)
            throws IOException {
        // Given
        MemoryTopics topics = new MemoryTopics();
        var spec = new IndexSpec("t", topics.create("t", 1).id(), isCompacted, "standard", List.of(), Optional.empty());
        var context = new IndexingContext(
                topics, new MemoryLogs(topics), Optional.empty(), 1 << 20, ReadMemory.OF_PROCESS, () -> 0);
        topics.append("t", 0, 1, "gone", "{\"mail\":\"zq.erased@example.org\"}");
        for (int i = 0; i < 500; i++) topics.append("t", 0, 1, "k" + i, "{\"id\":" + i + "}");
        try (IndexStore store = IndexStore.open(path, spec, "", new IndexRoom())) {
            var indexer = new TopicIndexer(store, new DocumentWriter(store));
            work(store, indexer, context, 0);

            // When
            if (isCompacted) topics.append("t", 0, 1, "gone", null);
            else topics.deleteBefore("t", 0, 1);
            work(store, indexer, context, 1_000);
            work(store, indexer, context, 2_000);

            // Then
            assertThat(hasValue(path)).as("before it is due").isTrue();
            eventually(() -> {
                work(store, indexer, context, 7_000);
                assertThat(hasValue(path)).isFalse();
            });
            assertThat(store.documents()).isEqualTo(500);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void debeziumDeletesRemoveDocumentsOnlyOfACompactedTopic(boolean isCompacted, @TempDir Path path)
            throws IOException {
        MemoryTopics topics = new MemoryTopics();
        var spec = new IndexSpec("t", topics.create("t", 1).id(), isCompacted, "standard", List.of(), Optional.empty());
        for (String key : List.of("a", "b", "c")) topics.append("t", 0, 1, key, "{\"op\":\"d\"}");
        topics.append("t", 0, 1, "a", "{\"schema\":{\"type\":\"struct\",\"fields\":[]},\"payload\":null}");
        topics.append("t", 0, 1, "b", "{\"__deleted\":\"true\"}");
        try (IndexStore store = IndexStore.open(path, spec, "", new IndexRoom())) {
            var indexer = new TopicIndexer(store, new DocumentWriter(store));

            work(
                    store,
                    indexer,
                    new IndexingContext(
                            topics, new MemoryLogs(topics), Optional.empty(), 1 << 20, ReadMemory.OF_PROCESS, () -> 0),
                    0);

            assertThat(store.documents()).isEqualTo(isCompacted ? 1 : 5);
        }
    }

    @Test
    void mergesAndErasureWaitForRoom(@TempDir Path path) throws IOException {
        MemoryTopics topics = new MemoryTopics();
        var spec = new IndexSpec("t", topics.create("t", 1).id(), false, "standard", List.of(), Optional.empty());
        var context = new IndexingContext(
                topics, new MemoryLogs(topics), Optional.empty(), 1 << 20, ReadMemory.OF_PROCESS, () -> 0);
        var room = new IndexRoom();
        room.grant(new DiskRoom(1 << 30, 0, 1 << 20, Optional.empty()));
        topics.append("t", 0, 1, "gone", "{\"mail\":\"zq.erased@example.org\"}");
        try (IndexStore store = IndexStore.open(path, spec, "", room)) {
            var indexer = new TopicIndexer(store, new DocumentWriter(store));
            for (int i = 0; i < 25; i++) {
                topics.append("t", 0, 1, "k", "{}");
                if (i == 1) topics.deleteBefore("t", 0, 1);
                work(store, indexer, context, i * 10_000L);
            }
            assertThat(ClosedIndexFiles.list(path))
                    .filteredOn(file -> file.toString().endsWith(".si"))
                    .hasSize(25);
            assertThat(hasValue(path)).isTrue();

            assertThat(room.grant(DiskRoom.UNLIMITED))
                    .as("the room that was lacking")
                    .isPositive();
            eventually(() -> {
                work(store, indexer, context, HOUR_MS);
                assertThat(hasValue(path)).isFalse();
            });
        }
    }

    @Test
    void largerSegmentsAreRewrittenLessOftenButAtLeastDaily() {
        var schedule = new ErasureSchedule();
        assertThat(schedule.isDue(1L << 30, 0)).as("after opening").isTrue();
        assertThat(schedule.isDue(1L << 30, HOUR_MS)).isFalse();
        assertThat(schedule.isDue(1L << 30, HOUR_MS + 5_000)).isTrue();
        assertThat(schedule.isDue(0, 2 * HOUR_MS)).isFalse();
        assertThat(schedule.isDue(1L << 40, 30 * HOUR_MS)).isFalse();
        assertThat(schedule.isDue(1L << 40, 54 * HOUR_MS - 1)).isFalse();
        assertThat(schedule.isDue(1L << 40, 54 * HOUR_MS)).isTrue();
    }

    private static void work(IndexStore store, TopicIndexer indexer, IndexingContext context, long nowMs)
            throws IOException {
        indexer.poll(context);
        for (int steps = 0; indexer.advance(context).isPresent(); steps++)
            assertThat(steps).isLessThan(100);
        if (indexer.commit()) store.refresh();
        store.eraseDeleted(nowMs);
    }

    private static boolean hasValue(Path path) throws IOException {
        for (Path file : ClosedIndexFiles.list(path)) {
            if (Files.readString(file, StandardCharsets.ISO_8859_1).contains("zq.erased@example.org")) return true;
        }
        return false;
    }
}
