package io.chronik.search.query.scope;

import io.chronik.api.history.LogPosition;
import io.chronik.search.mapping.IndexView;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.mapping.VectorField;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.core.KeywordAnalyzer;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.MultiReader;

/// Stands in when no topic is searched, so that the request is still validated.
public final class EmptyIndex implements IndexView {
    private final IndexReader reader;
    private final Analyzer analyzer = new KeywordAnalyzer();

    public EmptyIndex() throws IOException {
        reader = new MultiReader();
    }

    @Override
    public String topic() {
        return "";
    }

    @Override
    public Uuid topicId() {
        return Uuid.ZERO_UUID;
    }

    @Override
    public IndexReader reader() {
        return reader;
    }

    @Override
    public Mapping mapping() {
        return Mapping.EMPTY;
    }

    @Override
    public Analyzer analyzer() {
        return analyzer;
    }

    @Override
    public Optional<VectorField> vectors() {
        return Optional.empty();
    }

    @Override
    public float[] embed(String text) {
        throw SearchRefused.invalid("No topic is searched.");
    }

    @Override
    public List<LogPosition> ends() {
        return List.of();
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void close() {
        analyzer.close();
    }
}
