package io.chronik.search.query.clause;

import io.chronik.search.query.request.Dates;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.scope.SearchedTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.MatchNoDocsQuery;
import org.apache.lucene.search.Query;

/// Compiles a query string. Each word is searched in all selected fields, so the words of a query may be in different
/// fields of a record.
record ExpressionCompiler(
        SearchedTopic topic,
        TextQueries texts,
        ValueQueries values,
        Dates dates,
        boolean requiresAll,
        boolean isLenient,
        float tieBreaker) {

    Query compile(Expression expression, FieldSelection fields, MinimumShouldMatch minimum) {
        Optional<Query> query = expression instanceof Expression.Group group
                ? group(group, fields, minimum)
                : compile(expression, fields, false);
        return query.orElse(Queries.NONE);
    }

    /// Empty for stop words and punctuation, which neither match nor exclude anything.
    private Optional<Query> compile(Expression expression, FieldSelection fields, boolean isNamed) {
        return switch (expression) {
            case Expression.Words(String text, Fuzziness fuzziness) -> {
                var options = new WordOptions(requiresAll, MinimumShouldMatch.NONE, fuzziness);
                yield text(text, fields, (field, lenient) -> texts.match(field, value(text), options, lenient));
            }
            case Expression.Phrase(String text, int slop) ->
                text(text, fields, (field, lenient) -> texts.phrase(field, value(text), slop, lenient));
            case Expression.Wildcard(StringPattern pattern) -> {
                if (!pattern.text().equals("*"))
                    yield Optional.of(
                            fields.search(tieBreaker, (field, lenient) -> texts.wildcard(field, pattern, lenient)));
                yield Optional.of(
                        isNamed
                                ? fields.search(0, (field, _) -> values.exists(field.name()))
                                : MatchAllDocsQuery.INSTANCE);
            }
            case Expression.Range(RangeEnds bounds) ->
                Optional.of(fields.search(0, (field, lenient) -> values.range(field, bounds, dates, lenient)));
            case Expression.InField(String name, Expression.Words words)
            when name.equals("_exists_") -> Optional.of(values.exists(words.text()));
            case Expression.InField(String name, Expression inner) ->
                compile(inner, new FieldSelection(topic, List.of(value(name)), isLenient), !name.equals("*"));
            case Expression.Boosted(Expression inner, float boost) ->
                compile(inner, fields, isNamed).map(query -> Queries.boosted(query, boost));
            case Expression.Group group -> group(group, fields, MinimumShouldMatch.NONE);
        };
    }

    private Optional<Query> text(String text, FieldSelection fields, FieldSelection.FieldQuery fieldQuery) {
        Query query = fields.search(tieBreaker, fieldQuery);
        return query instanceof MatchNoDocsQuery && !texts.hasWords(text) ? Optional.empty() : Optional.of(query);
    }

    private Optional<Query> group(Expression.Group group, FieldSelection fields, MinimumShouldMatch minimum) {
        List<BooleanClause> clauses = new ArrayList<>();
        for (Expression.Part part : group.parts())
            compile(part.expression(), fields, false)
                    .ifPresent(query -> clauses.add(new BooleanClause(query, part.occur())));
        if (clauses.isEmpty()) return Optional.empty();
        var bool = new BooleanQuery.Builder().add(clauses);
        if (clauses.stream().allMatch(BooleanClause::isProhibited))
            bool.add(MatchAllDocsQuery.INSTANCE, BooleanClause.Occur.MUST);
        long optional = clauses.stream()
                .filter(clause -> clause.occur() == BooleanClause.Occur.SHOULD)
                .count();
        if (optional > 0) bool.setMinimumNumberShouldMatch(minimum.required((int) optional));
        return Optional.of(bool.build());
    }

    private static Element value(String text) {
        return new Element("query", text);
    }
}
