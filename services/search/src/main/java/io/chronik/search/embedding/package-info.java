/// Turns texts into vectors through an OpenAI-compatible endpoint. Start with
/// [io.chronik.search.embedding.EmbeddingClient].
@NullMarked
package io.chronik.search.embedding;

import org.jspecify.annotations.NullMarked;
