package io.chronik.search.query.clause;

import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.query.request.Dates;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.scope.FieldRef;
import io.chronik.search.query.scope.SearchScope;
import io.chronik.search.query.scope.SearchedTopic;
import java.util.List;
import java.util.stream.Stream;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.MatchNoDocsQuery;
import org.apache.lucene.search.Query;

/// Compiles the clauses of one request for one topic.
public final class QueryCompiler {
    static final int MAX_DEPTH = 30;
    static final int MAX_BOOST = 1_000_000;

    private static final int MAX_TERMS = 65_536;

    private final SearchedTopic topic;
    private final long nowMs;
    private final ClauseBudget budget;
    private final ValueQueries values;
    private final TextQueries texts;
    private final MatchClauses matches;
    private final KnnClause knn;
    private int depth;

    /// @param defaultK the number of neighbours of a `knn` clause that has no `k`
    public QueryCompiler(SearchScope scope, SearchedTopic topic, int defaultK) {
        this.topic = topic;
        nowMs = scope.deadline().nowMs();
        budget = new ClauseBudget(scope.deadline());
        values = new ValueQueries(topic, budget, new Dates(nowMs));
        texts = new TextQueries(topic, budget, values, scope.deadline());
        matches = new MatchClauses(topic, texts, values, new Dates(nowMs));
        knn = new KnnClause(scope, topic, defaultK);
    }

    /// @param holder an object with one clause
    public Query compile(Element holder) {
        if (++depth > MAX_DEPTH)
            throw SearchRefused.invalid("Queries may be nested at most " + MAX_DEPTH + " levels deep.");
        budget.checkTime();
        Element clause = holder.onlyMember("query");
        Query query = switch (clause.name()) {
            case "match_all" -> boosted(MatchAllDocsQuery.INSTANCE, clause.allow("boost"));
            case "match_none" -> boosted(MatchNoDocsQuery.INSTANCE, clause.allow("boost"));
            case "match" -> matches.match(FieldClause.of(clause, "query"));
            case "match_phrase" -> matches.phrase(FieldClause.of(clause, "query"));
            case "multi_match" -> matches.multiMatch(clause);
            case "query_string" -> matches.queryString(clause);
            case "simple_query_string" -> matches.simpleQueryString(clause);
            case "term" -> term(FieldClause.of(clause, "value"));
            case "terms" -> terms(clause);
            case "range" -> range(clause);
            case "prefix" -> prefix(FieldClause.of(clause, "value"));
            case "exists" ->
                boosted(
                        values.exists(
                                clause.allow("field", "boost").get("field").text()),
                        clause);
            case "ids" ->
                boosted(values.ids(valueList(clause.allow("values", "boost").get("values"))), clause);
            case "bool" -> bool(clause);
            case "knn" -> nearest(clause, List.of());
            default ->
                throw Element.malformed("Unknown query " + Element.quote(clause.name()) + ". The supported queries are:"
                        + " bool, exists, ids, knn, match, match_all, match_none, match_phrase, multi_match, prefix,"
                        + " query_string, range, simple_query_string, term, terms.");
        };
        depth--;
        return query;
    }

    /// Runs the search of a `knn` clause, and returns a query that matches its `k` results.
    ///
    /// @param moreFilters apply like the clause's own
    public Query nearest(Element clause, List<Element> moreFilters) {
        List<Element> filters = Stream.concat(clause.items("filter").stream(), moreFilters.stream())
                .toList();
        return boosted(
                knn.search(clause, filters.isEmpty() ? null : filtered(MatchAllDocsQuery.INSTANCE, filters)), clause);
    }

    public int neighbours(Element knnClause) {
        return knn.k(knnClause);
    }

    public Query filtered(Query query, List<Element> filters) {
        var all = new BooleanQuery.Builder().add(query, BooleanClause.Occur.MUST);
        for (Element filter : filters) all.add(compile(filter), BooleanClause.Occur.FILTER);
        return all.build();
    }

    static Query boosted(Query query, Element options) {
        return Queries.boosted(query, options.number("boost", 1, 0, MAX_BOOST));
    }

    private Query term(FieldClause clause) {
        Element options = clause.options().allow("value", "case_insensitive", "boost");
        FieldRef field = topic.field(clause.field());
        Element value = options.get("value");
        Query query = options.flag("case_insensitive", false) && field.hasStrings()
                ? texts.pattern(field, StringPattern.literal(value.text()), true, false)
                : texts.term(field, value);
        return boosted(query, options);
    }

    private Query terms(Element clause) {
        Element list = clause.without("boost").onlyMember("field");
        return boosted(texts.terms(topic.field(list.name()), valueList(list)), clause);
    }

    private static List<Element> valueList(Element list) {
        if (!list.isArray()) throw list.invalid("must be an array of values");
        List<Element> items = list.items();
        if (items.size() > MAX_TERMS)
            throw SearchRefused.invalid(Element.quote(list.name()) + " may have at most " + MAX_TERMS + " values.");
        return items;
    }

    private Query range(Element clause) {
        Element field = clause.onlyMember("field");
        Element options = new Element(clause.name(), field.value())
                .allow("gt", "gte", "lt", "lte", "format", "time_zone", "boost");
        var bounds = new RangeEnds(
                options.find("gt", "gte"), !options.has("gt"), options.find("lt", "lte"), !options.has("lt"));
        return boosted(values.range(topic.field(field.name()), bounds, new Dates(options, nowMs), false), options);
    }

    private Query prefix(FieldClause clause) {
        Element options = clause.options().allow("value", "case_insensitive", "boost");
        FieldRef field = topic.field(clause.field());
        Element value = options.get("value");
        StringPattern pattern = StringPattern.prefix(value.text());
        boolean ignoresCase = options.flag("case_insensitive", false);
        return boosted(
                field.hasStrings()
                        ? texts.pattern(field, pattern, ignoresCase, false)
                        : values.mismatch(field, value, false),
                options);
    }

    private Query bool(Element clause) {
        clause.allow("must", "filter", "should", "must_not", "minimum_should_match", "boost");
        var bool = new BooleanQuery.Builder();
        int required = add(clause, "must", BooleanClause.Occur.MUST, bool)
                + add(clause, "filter", BooleanClause.Occur.FILTER, bool);
        int optional = add(clause, "should", BooleanClause.Occur.SHOULD, bool);
        int excluded = add(clause, "must_not", BooleanClause.Occur.MUST_NOT, bool);
        if (required + optional == 0)
            bool.add(MatchAllDocsQuery.INSTANCE, excluded == 0 ? BooleanClause.Occur.MUST : BooleanClause.Occur.FILTER);
        bool.setMinimumNumberShouldMatch(MinimumShouldMatch.of(clause).required(optional));
        return boosted(bool.build(), clause);
    }

    private int add(Element clause, String key, BooleanClause.Occur occur, BooleanQuery.Builder bool) {
        List<Element> children = clause.items(key);
        for (Element child : children) bool.add(compile(child), occur);
        return children.size();
    }
}
