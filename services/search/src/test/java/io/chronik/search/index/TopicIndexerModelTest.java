package io.chronik.search.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.ReadMemory;
import io.chronik.search.index.SimulatedTopic.Entry;
import io.chronik.search.index.SimulatedTopic.Log;
import io.chronik.search.protocol.IndexSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.lucene.index.DirectoryReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopicIndexerModelTest {
    private static final int SEEDS = 6 * Integer.getInteger("test.scale", 1);

    @TempDir
    Path directory;

    @Test
    @Tag("slow")
    void indexEqualsTheLogAfterCrashesFailoversTruncationSkipsRetentionAndCompaction() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            try (History history = new History(seed, directory.resolve("seed-" + seed), seed % 2 == 0)) {
                history.topic.hasKeySchemas = seed % 4 == 0;
                for (int phase = 0; phase < 8; phase++) {
                    for (int step = 0; step < 60; step++) history.step();
                    assertThat(history.settle())
                            .as("seed %d, phase %d", seed, phase)
                            .isEqualTo(history.expected());
                }
            }
        }
    }

    @Test
    void partitionWithoutLeaderIsReportedAndHoldsUpNoOther() throws IOException {
        try (History history = new History(1, directory, false)) {
            // Given
            history.topic.logs.add(new Log());
            for (Log log : history.topic.logs) history.topic.append(log, 3, history.random);
            history.topic.logs.getFirst().isOffline = true;

            // When
            List<String> documents = history.catchUp();

            // Then
            assertThat(documents).hasSize(3).allMatch(document -> document.startsWith("1:"));
            assertThat(history.indexer.progress(history.nowMs).problem())
                    .contains("Cannot read t-0: its leader is not available.");
            assertThat(history.settle()).hasSize(6);
            assertThat(history.indexer.progress(history.nowMs)).isEqualTo(TopicIndexer.Progress.NONE);
        }
    }

    @Test
    void indexThatHasMissedATombstoneSaysSoUntilItsKeyIsGone() throws IOException {
        try (History history = new History(1, directory, true)) {
            // Given
            Log log = history.topic.logs.getFirst();
            history.topic.append(log, 40, history.random);
            history.settle();
            history.indexer.commit();
            history.topic.append(log, 100, history.random);
            history.topic.append(log, 1, history.random);
            log.compact();

            // When
            history.crash();
            history.indexer.poll(history.context());
            history.indexer.startRound();

            // Then
            while (!history.indexer.hasFinishedRound()) {
                assertThat(history.indexer.progress(0)).isNotEqualTo(TopicIndexer.Progress.NONE);
                history.indexer.advance(history.context());
            }
            assertThat(history.documents()).isEqualTo(history.expected());
            assertThat(history.indexer.progress(0)).isEqualTo(TopicIndexer.Progress.NONE);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"skip", "truncation", "compaction"})
    void recordsThatAnEventHasTakenFromTheMiddleOfTheLogGo(String event) throws IOException {
        try (History history = new History(1, directory, false)) {
            Log log = history.topic.logs.getFirst();
            for (int i = 0; i < 4; i++) history.topic.append(log, 3, history.random);
            history.settle();

            if (event.equals("compaction")) log.compactFirstBatchAway();
            else log.loseMarker(event.equals("skip"));

            assertThat(history.settle()).isEqualTo(history.expected()).hasSizeLessThan(12);
        }
    }

    @Test
    void recordReturnsWhenATombstoneWithAnotherSchemaIdExpires() throws IOException {
        try (History history = new History(1, directory, true)) {
            Log log = history.topic.logs.getFirst();
            history.topic.hasKeySchemas = true;
            for (int i = 0; i < 30; i++) history.topic.append(log, 3, history.random);
            assertThat(history.settle()).isEqualTo(history.expected());
            history.indexer.commit();
            history.crash();

            log.compact();

            assertThat(history.settle()).isEqualTo(history.expected());
        }
    }

    @Test
    void partitionsTakeTurns() throws IOException {
        try (History history = new History(1, directory, false)) {
            // Given
            history.topic.logs.add(new Log());
            for (int i = 0; i < 20; i++) history.topic.append(history.topic.logs.getLast(), 1, history.random);
            history.topic.append(history.topic.logs.getFirst(), 1, history.random);

            // When
            history.indexer.poll(history.context());
            history.indexer.advance(history.context());
            history.indexer.advance(history.context());

            // Then
            assertThat(history.documents()).anyMatch(document -> document.startsWith("0:0="));
            assertThat(history.indexer.progress(0).lagOffsets()).isBetween(17L, 19L);
        }
    }

    private static final class History implements AutoCloseable {
        final SimulatedTopic topic = new SimulatedTopic();

        final Random random;
        final Path path;
        final IndexSpec spec;
        IndexStore store;
        TopicIndexer indexer;
        long nowMs;

        History(int seed, Path path, boolean isCompacted) throws IOException {
            this.path = path;
            random = new Random(seed * 0x9E3779B97F4A7C15L);
            topic.logs.add(new Log());
            spec = new IndexSpec("t", topic.id, isCompacted, "standard", List.of(), Optional.empty());
            store = IndexStore.open(path, spec, "", new IndexRoom());
            indexer = new TopicIndexer(store, new DocumentWriter(store));
        }

        IndexingContext context() {
            return new IndexingContext(
                    topic, topic, Optional.empty(), 1 + random.nextInt(3), ReadMemory.OF_PROCESS, () -> nowMs);
        }

        void step() throws IOException {
            Log log = topic.logs.get(random.nextInt(topic.logs.size()));
            nowMs += random.nextInt(300);
            int choice = random.nextInt(100);
            if (choice < 35) topic.append(log, 1 + random.nextInt(4), random);
            else if (choice < 50) indexer.poll(context());
            else if (choice < 75) indexer.advance(context());
            else if (choice < 78) indexer.commit();
            else if (choice < 80) crash();
            else if (choice < 83) log.elect();
            else if (choice < 86) log.isOffline = !log.isOffline;
            else if (choice < 88) log.deleteSome(random);
            else if (choice < 90 && topic.logs.size() < 3) topic.logs.add(new Log());
            else if (choice < 92) log.truncate(random);
            else if (choice < 93) log.skip(random);
            else if (spec.isCompacted()) log.compact();
        }

        void crash() throws IOException {
            store.close();
            store = IndexStore.open(path, spec, "", new IndexRoom());
            indexer = new TopicIndexer(store, new DocumentWriter(store));
        }

        List<String> settle() throws IOException {
            topic.logs.forEach(log -> log.isOffline = false);

            return catchUp();
        }

        List<String> catchUp() throws IOException {
            for (int round = 0; round < 4; round++) {
                nowMs += 2_000;
                indexer.poll(context());
                int steps = 0;
                while (indexer.advance(context()).isPresent())
                    assertThat(++steps).isLessThan(1_000);
            }
            return documents();
        }

        List<String> documents() throws IOException {
            store.refresh();
            DirectoryReader reader = store.acquire();
            try {
                return IndexContents.of(reader);
            } finally {
                reader.decRef();
            }
        }

        List<String> expected() {
            Map<String, Entry> latest = new HashMap<>();
            Map<String, Integer> partitions = new HashMap<>();
            for (int partition = 0; partition < topic.logs.size(); partition++) {
                Map<String, Entry> last = new HashMap<>();
                for (Entry entry : topic.logs.get(partition).entries())
                    last.put(spec.isCompacted() ? entry.key() : partition + ":" + entry.offset(), entry);
                for (var key : last.entrySet()) {
                    Entry earlier = latest.get(key.getKey());
                    if (earlier != null
                            && earlier.timestampMs() > key.getValue().timestampMs()) continue;
                    latest.put(key.getKey(), key.getValue());
                    partitions.put(key.getKey(), partition);
                }
            }
            return latest.entrySet().stream()
                    .filter(key -> !spec.isCompacted() || key.getValue().id() >= 0)
                    .map(key -> partitions.get(key.getKey()) + ":"
                            + key.getValue().offset() + "=" + key.getValue().id())
                    .sorted()
                    .toList();
        }

        @Override
        public void close() {
            store.close();
        }
    }
}
