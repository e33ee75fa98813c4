package io.chronik.search.index;

import io.chronik.admin.scan.ReadMemory;
import io.chronik.admin.scan.TopicSource;
import io.chronik.search.embedding.EmbeddingClient;
import io.chronik.search.protocol.IndexSpec;
import io.chronik.search.protocol.IndexingSettings;
import io.chronik.search.protocol.LogSource;
import java.util.Optional;

/// What all indexes of a node share.
///
/// @param bufferBytes the heap that each index may use for new documents
/// @param mergeBytes the heap that a merge of vectors may use
record IndexAssignment(
        TopicSource source,
        LogSource logs,
        IndexingSettings settings,
        Optional<EmbeddingClient> embeddings,
        long bufferBytes,
        long mergeBytes,
        ReadMemory readMemory) {
    /// Empty unless the index has embeddings and the node has an endpoint.
    String model(IndexSpec spec) {
        return isEmbedded(spec)
                ? embeddings.map(client -> client.endpoint().model()).orElse("")
                : "";
    }

    static boolean isEmbedded(IndexSpec spec) {
        return spec.vectors().isPresent()
                && !spec.vectors().get().embeddedFields().isEmpty();
    }
}
