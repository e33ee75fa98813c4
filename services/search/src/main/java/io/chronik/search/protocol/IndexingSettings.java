package io.chronik.search.protocol;

import java.util.Optional;

/// The node's settings for all of its indexes.
///
/// @param maxBytesPerSecond how fast all indexes together may read the log
public record IndexingSettings(int nodeId, long maxBytesPerSecond, Optional<EmbeddingEndpoint> embeddings) {
    /// An OpenAI-compatible API.
    public record EmbeddingEndpoint(String url, String model, Optional<String> apiKey, int batchSize, long timeoutMs) {
        @Override
        public String toString() {
            return "EmbeddingEndpoint[" + model + "]";
        }
    }
}
