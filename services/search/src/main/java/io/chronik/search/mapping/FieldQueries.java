package io.chronik.search.mapping;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.TermToBytesRefAttribute;
import org.apache.lucene.document.SortedNumericDocValuesField;
import org.apache.lucene.document.SortedSetDocValuesField;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;

/// The fastest queries for the kinds of fields that have no postings. All have constant scores.
public final class FieldQueries {
    private static final int MAX_TOKENS = 4;

    private FieldQueries() {}

    /// A range query for `LONG`, `DATE` and `BOOLEAN`. The bounds are inclusive.
    public static Query range(FieldKind kind, String path, long min, long max) {
        return SortedNumericDocValuesField.newSlowRangeQuery(kind.luceneName(path), min, max);
    }

    /// Matches a whole string. The postings of its first words select the candidates, and doc values confirm them.
    public static Query keyword(Analyzer analyzer, String path, String value) {
        var query = new BooleanQuery.Builder();
        query.add(
                SortedSetDocValuesField.newSlowExactQuery(FieldKind.KEYWORD.luceneName(path), new BytesRef(value)),
                BooleanClause.Occur.FILTER);
        String text = FieldKind.TEXT.luceneName(path);
        try (TokenStream tokens = analyzer.tokenStream(text, value)) {
            TermToBytesRefAttribute token = tokens.getAttribute(TermToBytesRefAttribute.class);
            tokens.reset();
            for (int count = 0; count < MAX_TOKENS && tokens.incrementToken(); count++)
                query.add(new TermQuery(new Term(text, token.getBytesRef())), BooleanClause.Occur.FILTER);
            tokens.end();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new ConstantScoreQuery(query.build());
    }
}
