package io.chronik.search.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.MemoryTopics;
import io.chronik.admin.scan.ReadMemory;
import io.chronik.search.MemoryLogs;
import io.chronik.search.protocol.IndexSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.lucene.index.IndexWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FullIndexTest {
    @Test
    void aFullIndexSaysSoAndContinuesWhenItHasRoom(@TempDir Path path) throws Exception {
        MemoryTopics topics = new MemoryTopics();
        var spec = new IndexSpec("t", topics.create("t", 1).id(), false, "standard", List.of(), Optional.empty());
        AtomicLong nowMs = new AtomicLong();
        var context = new IndexingContext(
                topics, new MemoryLogs(topics), Optional.empty(), 1 << 20, ReadMemory.OF_PROCESS, nowMs::get);
        topics.append("t", 0, 1, "k", "{}");
        try (IndexStore store = IndexStore.open(path, spec, "", new IndexRoom())) {
            var indexer = new TopicIndexer(store, new DocumentWriter(store));
            // Lucene's own count, because two billion records would take hours.
            var documents = (AtomicLong) field(field(store, "writer"), "pendingNumDocs");
            documents.set(IndexWriter.MAX_DOCS);
            indexer.poll(context);
            indexer.advance(context);
            documents.set(0);
            assertThat(indexer.progress(nowMs.addAndGet(5_000)).problem().orElse(""))
                    .contains("index is full");

            indexer.advance(context);
            assertThat(store.documents()).isOne();
        }
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        var field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
