package io.chronik.search.embedding;

import io.chronik.search.embedding.EmbeddingFailed.Kind;
import java.util.List;

/// Embeds the texts of one index, and tells an endpoint that fails from a text that it cannot embed. A batch that
/// fails while a harmless text succeeds is halved, until it succeeds or is one text. Not thread-safe.
public final class BatchEmbedder {
    private static final String PROBE = "ping";
    private static final int MIN_TEXT_CHARS = 128;
    private static final int SUCCESSES_TO_GROW = 4;

    /// A server error is blamed on a text only if this pattern holds, which chance or a fixed failure rate is very
    /// unlikely to produce: in each trial the text fails twice, and then the probe succeeds three times.
    private static final int TRIALS = 3;

    private static final int PROBES_PER_TRIAL = 3;

    private final EmbeddingClient client;
    private int batchSize;
    private int successes;

    public BatchEmbedder(EmbeddingClient client) {
        this.client = client;
        batchSize = client.endpoint().batchSize();
    }

    public EmbeddingClient client() {
        return client;
    }

    /// The vectors of the first texts, at least one. A text that the endpoint rejects gets an empty vector.
    ///
    /// @throws EmbeddingFailed if the endpoint fails for any text; try again later
    public List<float[]> embedSome(List<String> texts) {
        while (true) {
            List<String> batch = texts.subList(0, Math.min(batchSize, texts.size()));
            try {
                List<float[]> vectors = client.embed(batch);
                if (++successes % SUCCESSES_TO_GROW == 0)
                    batchSize = Math.min(client.endpoint().batchSize(), batchSize * 2);
                return vectors;
            } catch (EmbeddingFailed failure) {
                probe(failure);
                if (batch.size() == 1) return List.of(embedSuspect(batch.getFirst(), failure));
                batchSize = batch.size() / 2;
                successes = 0;
            }
        }
    }

    private float[] embedSuspect(String text, EmbeddingFailed first) {
        for (int attempt = 0; first.kind() == Kind.UNCLEAR && attempt < 2 * TRIALS; attempt++) {
            try {
                return client.embed(text);
            } catch (EmbeddingFailed failure) {
                if (attempt % 2 == 0 && failure.kind() != Kind.UNAVAILABLE) continue;
                for (int i = 0; i < PROBES_PER_TRIAL; i++) probe(failure);
            }
        }
        // Not every server cuts a text that is too long for its model.
        for (int chars = Math.min(text.length(), EmbeddingClient.MAX_TEXT_CHARS) / 2;
                chars >= MIN_TEXT_CHARS;
                chars /= 2) {
            try {
                return client.embed(EmbeddingClient.prefix(text, chars));
            } catch (EmbeddingFailed failure) {
                probe(failure);
            }
        }
        return new float[0];
    }

    /// Returns only if the endpoint works. What it throws is the probe's failure, which cannot quote a record.
    private void probe(EmbeddingFailed failure) {
        if (failure.kind() == Kind.UNAVAILABLE) throw failure;
        var _ = client.embed(PROBE);
    }
}
