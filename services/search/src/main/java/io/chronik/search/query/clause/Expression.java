package io.chronik.search.query.clause;

import java.util.List;
import org.apache.lucene.search.BooleanClause;

/// A parsed query string.
sealed interface Expression {
    record Words(String text, Fuzziness fuzziness) implements Expression {}

    record Phrase(String text, int slop) implements Expression {}

    record Wildcard(StringPattern pattern) implements Expression {}

    record Range(RangeEnds bounds) implements Expression {}

    record InField(String field, Expression inner) implements Expression {}

    record Boosted(Expression inner, float boost) implements Expression {}

    record Group(List<Part> parts) implements Expression {}

    record Part(BooleanClause.Occur occur, Expression expression) {}
}
