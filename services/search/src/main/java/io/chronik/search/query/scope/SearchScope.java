package io.chronik.search.query.scope;

import io.chronik.search.mapping.IndexView;
import io.chronik.search.query.request.Deadline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.MultiReader;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.CollectionStatistics;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.TermStatistics;

/// The indexes of one search. Their documents are numbered consecutively, and they share the statistics of BM25, so
/// several topics rank as one index would. Not thread-safe.
public final class SearchScope implements AutoCloseable {
    /// Counts every word once for each field that has it.
    public static final int MAX_CLAUSES = 4_096;

    static {
        IndexSearcher.setMaxClauseCount(MAX_CLAUSES);
    }

    private final List<TopicIndex> topics = new ArrayList<>();
    private final MultiReader reader;
    private final Deadline deadline;
    private final Map<String, float[]> embeddings = new HashMap<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    /// The caller closes the views afterwards.
    public SearchScope(List<IndexView> views, Deadline deadline) throws IOException {
        this.deadline = deadline;
        reader = new MultiReader(views.stream().map(IndexView::reader).toArray(IndexReader[]::new), false);
        IndexSearcher all = views.size() > 1 ? new IndexSearcher(reader) : null;
        int docBase = 0;
        for (IndexView view : views) {
            IndexSearcher searcher =
                    all == null ? new IndexSearcher(view.reader()) : new SharedStatistics(view.reader(), all);
            // The indexes change all the time, and the cache would keep their memory.
            searcher.setQueryCache(null);
            searcher.setTimeout(() -> {
                deadline.check();
                return false;
            });
            topics.add(new TopicIndex(view, searcher, docBase));
            docBase += view.reader().maxDoc();
        }
    }

    public List<TopicIndex> topics() {
        return topics;
    }

    /// All documents of all topics.
    public IndexReader reader() {
        return reader;
    }

    public Deadline deadline() {
        return deadline;
    }

    public TopicIndex topicOf(int doc) {
        return topics.reversed().stream()
                .filter(topic -> topic.docBase() <= doc)
                .findFirst()
                .orElseThrow();
    }

    /// The field with the kinds that it has in any topic.
    public FieldRef field(String name) {
        return FieldRef.resolve(
                name, topics.stream().map(topic -> topic.view().mapping()).toList());
    }

    /// A node has one embedding model, so a text is sent to it once for all topics.
    public float[] embed(TopicIndex topic, String text) {
        deadline.check();
        return embeddings.computeIfAbsent(text, topic.view()::embed);
    }

    /// Tells the caller of an option that has no effect.
    public void warn(String warning) {
        warnings.add(warning);
    }

    public Set<String> warnings() {
        return warnings;
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }

    private static final class SharedStatistics extends IndexSearcher {
        private final IndexSearcher all;

        SharedStatistics(IndexReader reader, IndexSearcher all) {
            super(reader);
            this.all = all;
        }

        @Override
        public TermStatistics termStatistics(Term term, int docFreq, long totalTermFreq) throws IOException {
            IndexReader reader = all.getIndexReader();
            return new TermStatistics(term.bytes(), reader.docFreq(term), reader.totalTermFreq(term));
        }

        @Override
        public CollectionStatistics collectionStatistics(String field) throws IOException {
            return all.collectionStatistics(field);
        }
    }
}
