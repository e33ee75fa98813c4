package io.chronik.search.query.scope;

import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.IndexView;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.request.SearchDeadline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.IndexWriter;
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

    private static final int MAX_WARNINGS = 100;

    static {
        IndexSearcher.setMaxClauseCount(MAX_CLAUSES);
    }

    private final List<SearchedTopic> topics = new ArrayList<>();
    private final MultiReader reader;
    private final SearchDeadline deadline;
    private final Map<String, float[]> embeddings = new HashMap<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private boolean isIncomplete;

    /// The caller closes the views afterwards.
    public SearchScope(List<IndexView> views, Function<IndexView, FieldAccess> accessTo, SearchDeadline deadline)
            throws IOException {
        this.deadline = deadline;
        if (views.stream().mapToLong(view -> view.reader().maxDoc()).sum() > IndexWriter.MAX_DOCS)
            throw SearchRefused.invalid(
                    "The indexes have more than " + IndexWriter.MAX_DOCS + " records together. Search fewer topics.");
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
            FieldAccess access = accessTo.apply(view);
            Coverage coverage = new Coverage(view, searcher, access, deadline, this::warnIncomplete);
            view.omissions().forEach(coverage::warn);
            coverage.unmatched().ifPresent(this::warn);
            topics.add(new SearchedTopic(view, searcher, docBase, coverage, access, new HashMap<>()));
            docBase += view.reader().maxDoc();
        }
    }

    public List<SearchedTopic> topics() {
        return topics;
    }

    /// All documents of all topics.
    public IndexReader reader() {
        return reader;
    }

    public SearchDeadline deadline() {
        return deadline;
    }

    public SearchedTopic topicOf(int doc) {
        return topics.reversed().stream()
                .filter(topic -> topic.docBase() <= doc)
                .findFirst()
                .orElseThrow();
    }

    /// The field with the kinds that it has in any topic.
    public FieldRef field(String name) {
        FieldRef field = FieldRef.resolve(
                name, topics.stream().map(topic -> topic.view().mapping()).toList());
        topics.forEach(topic -> topic.coverage().onField(field));
        return field;
    }

    /// Warns of the values that a sort or an aggregation leaves out or rounds, if it reads only this type.
    public void onType(FieldRef field, ValueType type) throws IOException {
        topics.forEach(topic -> topic.coverage().onType(field, type));
        onValues(field, type);
    }

    /// Warns of the values of this type that a sort or an aggregation leaves out or rounds.
    public void onValues(FieldRef field, ValueType type) throws IOException {
        if (type == ValueType.KEYWORD) topics.forEach(topic -> topic.coverage().onWholeStrings(field));
        if (type == ValueType.DOUBLE) onDoubles(field);
    }

    /// Warns if converting the field's numbers to `double` loses digits.
    public void onDoubles(FieldRef field) throws IOException {
        if (field.hasLargeIntegers(reader) || field.documents(FieldKind.ROUNDED, reader) > 0)
            warnIncomplete("Some numbers in " + Element.quote(field.path())
                    + " were rounded to about 16 digits for sorting or aggregating. Queries and SQL use all digits.");
    }

    /// A node has one embedding model, so a text is sent to it once for all topics.
    public float[] embed(SearchedTopic topic, String text) {
        deadline.check();
        return embeddings.computeIfAbsent(text, topic.view()::embed);
    }

    /// Tells the caller of an option that has no effect.
    public void warn(String warning) {
        warnings.add(warning);
    }

    /// Tells the caller that the result may differ from that of reading every record.
    public void warnIncomplete(String warning) {
        isIncomplete = true;
        warnings.add(
                warnings.size() < MAX_WARNINGS || warnings.contains(warning) ? warning : "There are more warnings.");
    }

    public boolean isIncomplete() {
        return isIncomplete;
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
