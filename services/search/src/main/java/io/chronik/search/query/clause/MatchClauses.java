package io.chronik.search.query.clause;

import io.chronik.search.query.request.Dates;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.scope.SearchedTopic;
import java.util.List;
import org.apache.lucene.search.Query;

/// The clauses that take text as a user types it.
record MatchClauses(SearchedTopic topic, TextQueries texts, ValueQueries values, Dates dates) {
    static final int MAX_SLOP = 10_000;

    Query match(FieldClause clause) {
        Element options = clause.options()
                .allow("query", "operator", "minimum_should_match", "fuzziness", "prefix_length", "lenient", "boost");
        Query query = texts.match(
                topic.field(clause.field()),
                options.get("query"),
                WordOptions.of(options),
                options.flag("lenient", false));
        return QueryCompiler.boosted(query, options);
    }

    Query phrase(FieldClause clause) {
        Element options = clause.options().allow("query", "slop", "boost");
        int slop = options.integer("slop", 0, 0, MAX_SLOP);
        return QueryCompiler.boosted(
                texts.phrase(topic.field(clause.field()), options.get("query"), slop, false), options);
    }

    Query multiMatch(Element clause) {
        Element common = clause.without("query", "fields", "type", "tie_breaker", "lenient", "boost");
        String type = clause.choice("type", "best_fields", "most_fields", "phrase");
        if (type.equals("phrase")) common.allow("slop");
        else common.allow("operator", "minimum_should_match", "fuzziness", "prefix_length");
        Element text = new Element("query", clause.get("query").text());
        WordOptions words = WordOptions.of(clause);
        int slop = clause.integer("slop", 0, 0, MAX_SLOP);
        Query query = new FieldSelection(topic, clause.items("fields"), clause.flag("lenient", false))
                .search(
                        clause.number("tie_breaker", type.equals("most_fields") ? 1 : 0, 0, 1),
                        (field, isLenient) -> type.equals("phrase")
                                ? texts.phrase(field, text, slop, isLenient)
                                : texts.match(field, text, words, isLenient));
        return QueryCompiler.boosted(query, clause);
    }

    Query queryString(Element clause) {
        clause.allow(
                "query",
                "default_field",
                "fields",
                "default_operator",
                "minimum_should_match",
                "tie_breaker",
                "lenient",
                "analyze_wildcard",
                "boost");
        List<Element> fields =
                clause.find("fields", "default_field").map(Element::items).orElse(List.of());
        return compile(clause, QueryStringParser.strict(clause.get("query").text(), requiresAll(clause)), fields, 0);
    }

    Query simpleQueryString(Element clause) {
        clause.allow(
                "query", "fields", "default_operator", "minimum_should_match", "lenient", "analyze_wildcard", "boost");
        Expression expression = QueryStringParser.simple(clause.get("query").text(), requiresAll(clause));
        return compile(clause, expression, clause.items("fields"), 1);
    }

    private static boolean requiresAll(Element clause) {
        return clause.choice("default_operator", "or", "and").equals("and");
    }

    private Query compile(Element clause, Expression expression, List<Element> fields, float defaultTieBreaker) {
        boolean isLenient = clause.flag("lenient", false);
        // Patterns always ignore case and reach across punctuation, which is what this option is set for.
        var _ = clause.flag("analyze_wildcard", true);
        var compiler = new ExpressionCompiler(
                topic,
                texts,
                values,
                dates,
                requiresAll(clause),
                isLenient,
                clause.number("tie_breaker", defaultTieBreaker, 0, 1));
        Query query = compiler.compile(
                expression, new FieldSelection(topic, fields, isLenient), MinimumShouldMatch.of(clause));
        return QueryCompiler.boosted(query, clause);
    }
}
