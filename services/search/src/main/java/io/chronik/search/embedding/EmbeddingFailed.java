package io.chronik.search.embedding;

/// The endpoint did not return embeddings. The message is a sentence for the user, without the API key.
public final class EmbeddingFailed extends RuntimeException {
    private static final long serialVersionUID = 1;

    enum Kind {
        /// Other texts would fail too.
        UNAVAILABLE,
        /// The endpoint says that the request is invalid or too large.
        REJECTED,
        /// A server error or a timeout, which one of the texts may have caused.
        UNCLEAR
    }

    private final Kind kind;

    EmbeddingFailed(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    public static EmbeddingFailed notConfigured() {
        return new EmbeddingFailed(
                Kind.UNAVAILABLE, "No embedding endpoint is configured. Set chronik.search.embedding.url.");
    }

    Kind kind() {
        return kind;
    }
}
