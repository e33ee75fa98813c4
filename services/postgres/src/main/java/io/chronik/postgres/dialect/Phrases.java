package io.chronik.postgres.dialect;

import io.chronik.postgres.syntax.SqlText;
import io.chronik.postgres.syntax.Token;
import io.chronik.postgres.types.ArrayText;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import io.chronik.sql.message.SqlQuery.Argument;
import io.chronik.sql.syntax.SqlNames;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Rewrites what spans several terms of one level of brackets: operators, sort orders and the names of columns.
final class Phrases {
    private static final Pattern FRACTION = Pattern.compile("\\s*[+-]?\\d*\\.\\d+\\s*");

    private final SqlText sql;
    private final List<Argument> arguments;

    /// The tokens that are an element of a list after IN, or an argument that is compared with the others.
    private final BitSet listed = new BitSet();

    /// For each token, the last name before it.
    private final String[] columnsBefore;

    private final Map<String, Integer> added = new HashMap<>();

    /// @param arguments grows by the parameters that the rewrite adds
    Phrases(SqlText sql, List<Argument> arguments) {
        this.sql = sql;
        this.arguments = arguments;
        columnsBefore = new String[sql.size()];
        String column = "";
        for (int at = 0; at < sql.size(); at++) {
            columnsBefore[at] = column;
            if (sql.get(at).isName() && !sql.get(at).is("in", "not", "between", "and"))
                column = sql.get(at).value();
            if (!sql.get(at).is("in", "nullif", "coalesce", "greatest", "least") || !sql.has(at + 1, "(")) continue;
            for (int item = at + 2;
                    !sql.get(item).is("select", ")") && item < sql.size();
                    item = sql.has(item, "(") ? sql.after(item) : item + 1)
                if (sql.get(item - 1).is("(", ",") && sql.get(item + 1).is(",", ")")) listed.set(item);
        }
    }

    Term join(List<Piece> pieces) {
        for (int i = 0; i < pieces.size(); i++) rewrite(pieces, i);
        if (pieces.size() == 1) return pieces.getFirst().term();
        String name = Term.UNNAMED;
        for (int i = pieces.size() - 1; i >= 0; i--) if (is(pieces, i, "select")) name = nameColumns(pieces, i + 1);
        StringBuilder text = new StringBuilder();
        for (Piece piece : pieces) {
            String space = text.isEmpty() ? "" : sql.spaceBefore(piece.first());
            // A rewritten term can start with a letter where the original had a quote or a bracket.
            boolean touches = space.isEmpty()
                    && !text.isEmpty()
                    && sql.get(piece.first() - 1).isName()
                    && piece.term().isOperand()
                    && !piece.term().text().equals(sql.text(piece.first(), piece.end()));
            text.append(touches ? " " : space).append(piece.term().text());
        }
        return Term.operand(text.toString(), name);
    }

    private boolean is(List<Piece> pieces, int index, String... words) {
        if (index < 0 || index >= pieces.size()) return false;
        Piece piece = pieces.get(index);
        return piece.end() == piece.first() + 1
                ? sql.get(piece.first()).is(words)
                : !piece.term().isOperand()
                        && List.of(words)
                                .contains(SqlNames.fold(piece.term().text().strip()));
    }

    private static void set(List<Piece> pieces, int index, String text) {
        pieces.set(index, pieces.get(index).with(text));
    }

    private void rewrite(List<Piece> pieces, int i) {
        Term term = pieces.get(i).term();
        boolean hasNext = i + 1 < pieces.size();
        if (is(pieces, i, "/") && i > 0) divide(pieces, i);
        else if (is(pieces, i, "~") && is(pieces, i - 1, "~") && !is(pieces, i + 1, "~")) likeOperator(pieces, i);
        else if (is(pieces, i, "desc") && i > 0 && !is(pieces, i - 1, "as") && !is(pieces, i + 1, "nulls"))
            set(pieces, i, "DESC NULLS FIRST");
        else if (hasNext && is(pieces, i, "like", "ilike")) like(pieces, i + 1);
        else if (hasNext && is(pieces, i, "to") && is(pieces, i - 1, "similar")) similar(pieces, i + 1);
        else if (hasNext && is(pieces, i, "any", "some", "all") && is(pieces, i - 1, "=", "<", ">"))
            quantified(pieces, i);
        else if (term.isUntyped() && term.value().isPresent())
            untyped(pieces, i, term.value().get());
    }

    /// The engine's `//` divides integers as PostgreSQL does, and other numbers as `/` does. It takes no intervals.
    private void divide(List<Piece> pieces, int at) {
        Term left = pieces.get(at - 1).term();
        boolean isInterval = (left.name().equals("age") && left.text().matches("(?is)\\(*age\\(.*"))
                || left.text().matches("(?is)\\(*(interval\\s*'[^']*'\\s*\\w*|CAST\\(.* AS interval\\))\\)*");
        if (!isInterval && !is(pieces, at - 1, "/") && !is(pieces, at + 1, "/")) set(pieces, at, "//");
    }

    /// `~~`, `~~*`, `!~~` and `!~~*`, whose second `~` is at `at`.
    private void likeOperator(List<Piece> pieces, int at) {
        boolean ignoresCase = is(pieces, at + 1, "*");
        int pattern = ignoresCase ? at + 2 : at + 1;
        if (pattern >= pieces.size() || is(pieces, at - 2, "~")) return;
        if (is(pieces, at - 2, "!")) set(pieces, at - 2, " NOT ");
        set(pieces, at - 1, ignoresCase ? " ILIKE " : " LIKE ");
        for (int i = at; i < pattern; i++) set(pieces, i, "");
        like(pieces, pattern);
    }

    private void untyped(List<Piece> pieces, int i, String value) {
        boolean isOfArrays = (is(pieces, i - 2, "@") && is(pieces, i - 1, ">"))
                || (is(pieces, i - 2, "<", "&") && is(pieces, i - 1, "@", "&"));
        if (isOfArrays && value.startsWith("{") && !value.contains("\":"))
            set(pieces, i, SqlNames.literal(ArrayText.toEngine(value)));
        else if (FRACTION.matcher(value).matches()
                && (listed.get(pieces.get(i).first())
                        || is(pieces, i - 1, "=", "<", ">", "between", "and", "when")
                        || (is(pieces, i - 1, "from") && is(pieces, i - 2, "distinct"))
                        || is(pieces, i + 1, "=", "<", ">", "!")))
            set(pieces, i, compared(value, pieces.get(i).first()));
    }

    /// The engine rounds the literal `'5.6'` to compare it with an integer, but rejects such a parameter.
    /// Equal comparisons share a parameter, so that GROUP BY recognizes them.
    private String compared(String value, int at) {
        if (!FRACTION.matcher(value).matches()) return SqlNames.literal(value);
        int number = added.computeIfAbsent(value + " " + columnsBefore[at], _ -> {
            arguments.add(new Argument(Optional.empty(), Optional.of(value)));
            return arguments.size();
        });
        return "$" + number;
    }

    /// The last of the operands that `||` joins.
    private int lastOfPattern(List<Piece> pieces, int first) {
        int last = first;
        while (is(pieces, last + 1, "|") && is(pieces, last + 2, "|") && last + 3 < pieces.size()) last += 3;
        return last;
    }

    /// In PostgreSQL a backslash escapes by default. The engine is faster without ESCAPE.
    private void like(List<Piece> pieces, int first) {
        int last = lastOfPattern(pieces, first);
        Term pattern = pieces.get(last).term();
        boolean isPlain = last == first
                && pattern.constant().isPresent()
                && !pattern.value().orElse("").contains("\\");
        if (pattern.isOperand() && !isPlain && !is(pieces, last + 1, "escape"))
            set(pieces, last, pattern.text() + " ESCAPE '\\'");
    }

    /// The engine's SIMILAR TO takes a regular expression.
    private void similar(List<Piece> pieces, int at) {
        if (lastOfPattern(pieces, at) != at)
            throw new PgError(
                    SqlState.FEATURE_NOT_SUPPORTED, "the pattern of SIMILAR TO must be a literal or a parameter");
        Optional<String> escape = Optional.of("\\");
        if (is(pieces, at + 1, "escape") && at + 2 < pieces.size()) {
            escape = pieces.get(at + 2).term().required("the escape of SIMILAR TO");
            set(pieces, at + 1, "");
            set(pieces, at + 2, "");
        }
        Optional<String> pattern = pieces.get(at).term().required("the pattern of SIMILAR TO");
        set(
                pieces,
                at,
                pattern.isEmpty() || escape.isEmpty()
                        ? "NULL"
                        : SqlNames.literal(TextPatterns.similarToRegex(pattern.get(), escape.get())));
    }

    /// The elements of an array without a type take that of the other operand, as they do in a list after IN.
    private void quantified(List<Piece> pieces, int at) {
        Term array = pieces.get(at + 1).term();
        if (!array.isUntyped() && !array.text().equals("(NULL)")) return;
        if (array.value().isEmpty()) {
            set(pieces, at, ""); // The engine then infers the type of an element.
            return;
        }
        List<String> elements = ArrayText.parse(array.value().get()).stream()
                .map(element -> element == null
                        ? "NULL"
                        : compared(element, pieces.get(at).first()))
                .toList();
        boolean isUnequal = (is(pieces, at - 2, "<") && is(pieces, at - 1, ">")) || is(pieces, at - 2, "!");
        boolean isEqual = is(pieces, at - 1, "=") && !is(pieces, at - 2, "<", ">", "!");
        if (elements.isEmpty() || !(is(pieces, at, "all") ? isUnequal : isEqual)) {
            set(pieces, at + 1, "([" + String.join(", ", elements) + "])");
            return;
        }
        if (isUnequal) set(pieces, at - 2, "");
        set(pieces, at - 1, "");
        set(pieces, at, isUnequal ? " NOT IN " : " IN ");
        set(pieces, at + 1, "(" + String.join(", ", elements) + ")");
    }

    /// Returns the name of the first column, which is also that of a scalar subquery.
    private String nameColumns(List<Piece> pieces, int afterSelect) {
        int first = is(pieces, afterSelect, "distinct", "all") ? afterSelect + 1 : afterSelect;
        if (is(pieces, first, "on")) first += 2;
        List<String> names = new ArrayList<>();
        for (int i = first; i <= pieces.size(); i++) {
            boolean isFrom =
                    is(pieces, i, "from") && !(is(pieces, i - 1, "distinct") && is(pieces, i - 2, "is", "not"));
            boolean ends = i == pieces.size()
                    || (!is(pieces, i - 1, "as")
                            && (isFrom
                                    || (i > first
                                            && sql.endsClause(pieces.get(i).first()))));
            if (!ends && !is(pieces, i, ",")) continue;
            if (i > first) names.add(nameColumn(pieces.subList(first, i)));
            if (ends) break;
            first = i + 1;
        }
        return names.isEmpty() ? Term.UNNAMED : names.getFirst();
    }

    private String nameColumn(List<Piece> item) {
        int last = item.size() - 1;
        Piece end = item.get(last);
        boolean isWord = end.end() == end.first() + 1 && sql.get(end.first()).isName();
        boolean hasAlias = is(item, last - 1, "as")
                || (isWord && last > 0 && item.get(last - 1).term().isOperand());
        if (item.size() == (!hasAlias ? 1 : is(item, 1, "as") ? 3 : 2))
            item.getFirst().term().object().ifPresent(object -> set(item, 0, object.name()));
        if (hasAlias) {
            Token alias = sql.get(end.first());
            if (isWord && alias.kind() == Token.Kind.WORD)
                set(item, last, SqlNames.fold(end.term().text()));
            return alias.value();
        }
        for (int at = item.getFirst().first(); at < end.end(); at++) {
            boolean isStar = sql.has(at, "*") && (at == item.getFirst().first() || sql.has(at - 1, "."));
            if (isStar || sql.has(at, "columns", "(") || is(item, 1, ":")) return Term.UNNAMED;
        }
        String name =
                last == 0 ? end.term().name() : is(item, 1, "at time zone") && last == 2 ? "timezone" : Term.UNNAMED;
        boolean isColumn = last == 0
                && end.term().constant().isEmpty()
                && end.term().text().equals(sql.text(end.first(), end.end()))
                && sql.get(end.end() - 1).isName(name)
                && !sql.has(end.end() - 2, "::");
        if (!isColumn) set(item, last, item.get(last).term().text() + " AS " + SqlNames.quoted(name));
        return name;
    }
}
