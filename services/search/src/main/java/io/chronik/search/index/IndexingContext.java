package io.chronik.search.index;

import io.chronik.admin.scan.ReadMemory;
import io.chronik.admin.scan.TopicSource;
import io.chronik.search.embedding.BatchEmbedder;
import io.chronik.search.protocol.LogSource;
import java.util.Optional;
import java.util.function.LongSupplier;

/// What a step of indexing works with. The node can change it between steps.
///
/// @param readBytes the size of one read
/// @param readMemory for the reads of all indexes
/// @param clock monotonic, in milliseconds
record IndexingContext(
        TopicSource source,
        LogSource logs,
        Optional<BatchEmbedder> embedder,
        int readBytes,
        ReadMemory readMemory,
        LongSupplier clock) {
    int batchSize() {
        return embedder.isPresent() ? embedder.get().client().endpoint().batchSize() : 1;
    }
}
