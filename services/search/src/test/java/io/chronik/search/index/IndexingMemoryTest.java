package io.chronik.search.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.MemoryTopics;
import io.chronik.admin.scan.ReadMemory;
import io.chronik.admin.scan.Readers;
import io.chronik.search.MemoryLogs;
import io.chronik.search.protocol.IndexSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IndexingMemoryTest {
    @Test
    void anIndexFetchesOnlyWhenOthersLeaveItMemory(@TempDir Path path) throws Exception {
        // Given
        MemoryTopics topics = new MemoryTopics();
        var spec = new IndexSpec("t", topics.create("t", 1).id(), false, "standard", List.of(), Optional.empty());
        topics.append("t", 0, 1, "k", "{}");
        ReadMemory memory = new ReadMemory(0);
        var context = new IndexingContext(topics, new MemoryLogs(topics), Optional.empty(), 1 << 20, memory, () -> 0);
        ReadMemory.Share other = memory.open();
        other.resize(1);
        try (IndexStore store = IndexStore.open(path, spec, "", new IndexRoom())) {
            var indexer = new TopicIndexer(store, new DocumentWriter(store));
            indexer.poll(context);

            // When
            var step = Readers.untilWaiting(() -> {
                try {
                    indexer.advance(context);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });

            // Then
            assertThat(topics.bytesRead()).isZero();
            other.close();
            step.get();
            assertThat(store.documents()).isOne();
            assertThat(Readers.untilWaiting(() -> other.resize(1))).isCompleted();
        }
    }
}
