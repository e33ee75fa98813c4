package io.chronik.search.index;

import io.chronik.api.history.LogPosition;
import io.chronik.search.embedding.EmbeddingClient;
import io.chronik.search.embedding.EmbeddingFailed;
import io.chronik.search.mapping.IndexView;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.mapping.NamedFields;
import io.chronik.search.mapping.RecordMapper;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.mapping.VectorField;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.index.IndexReader;

/// Holds one reference to `reader`.
record LuceneView(
        NamedFields named,
        IndexReader reader,
        CheckedDirectory directory,
        Mapping mapping,
        Analyzer analyzer,
        Optional<VectorField> vectors,
        Optional<EmbeddingClient> embeddings,
        boolean isReady,
        List<String> omissions,
        List<LogPosition> ends,
        Supplier<Map<String, String>> relied,
        List<String> unmatchedFields,
        LongSupplier transactionAge)
        implements IndexView {
    @Override
    public String topic() {
        return named.spec().topic();
    }

    @Override
    public Uuid topicId() {
        return named.spec().topicId();
    }

    @Override
    public Map<String, String> readings() {
        return relied.get();
    }

    @Override
    public String present(String path) {
        return named.present(path);
    }

    @Override
    public long transactionAgeMs() {
        return transactionAge.getAsLong();
    }

    @Override
    public boolean isSelected(String path) {
        return RecordMapper.isSelected(named.selected(), path);
    }

    @Override
    public float[] embed(String text) {
        if (embeddings.isEmpty())
            throw SearchRefused.invalid(
                    String.valueOf(EmbeddingFailed.notConfigured().getMessage()));
        try {
            return embeddings.get().embedQuery(text);
        } catch (EmbeddingFailed e) {
            throw new SearchRefused(502, "embedding_exception", "Cannot embed the query's text. " + e.getMessage());
        }
    }

    @Override
    public void requireIntact() throws IOException {
        directory.requireUnchanged(directory.searchedFiles());
    }

    @Override
    public void close() {
        try {
            reader.decRef();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
