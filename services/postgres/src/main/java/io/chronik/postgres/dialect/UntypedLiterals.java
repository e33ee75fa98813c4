package io.chronik.postgres.dialect;

import io.chronik.postgres.syntax.SqlText;
import io.chronik.postgres.types.ArrayText;
import io.chronik.sql.message.SqlQuery.Argument;
import io.chronik.sql.syntax.SqlNames;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Rewrites the literals and arrays without a type, to which PostgreSQL gives the type of the other operand.
final class UntypedLiterals {
    private static final Pattern FRACTION = Pattern.compile("\\s*[+-]?\\d*\\.\\d+\\s*");

    private final List<Argument> arguments;

    /// The tokens that are an element of a list after IN, or an argument that is compared with the others.
    private final BitSet listed = new BitSet();

    /// For each token, the last name before it.
    private final String[] columnsBefore;

    private final Map<String, Integer> added = new HashMap<>();

    /// @param arguments grows by the parameters that the rewrite adds
    UntypedLiterals(SqlText sql, List<Argument> arguments) {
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

    void rewrite(Pieces pieces, int i, String value) {
        boolean isOfArrays = (pieces.is(i - 2, "@") && pieces.is(i - 1, ">"))
                || (pieces.is(i - 2, "<", "&") && pieces.is(i - 1, "@", "&"));
        if (isOfArrays && value.startsWith("{") && !value.contains("\":"))
            pieces.set(i, SqlNames.literal(ArrayText.toEngine(value)));
        else if (FRACTION.matcher(value).matches()
                && (listed.get(pieces.get(i).first())
                        || pieces.is(i - 1, "=", "<", ">", "between", "and", "when")
                        || (pieces.is(i - 1, "from") && pieces.is(i - 2, "distinct"))
                        || pieces.is(i + 1, "=", "<", ">", "!")))
            pieces.set(i, compared(value, pieces.get(i).first()));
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

    /// The elements of an array without a type take that of the other operand, as they do in a list after IN.
    void rewriteQuantified(Pieces pieces, int at) {
        Term array = pieces.get(at + 1).term();
        if (!array.isUntyped() && !array.text().equals("(NULL)")) return;
        if (array.value().isEmpty()) {
            pieces.set(at, ""); // The engine then infers the type of an element.
            return;
        }
        List<String> elements = ArrayText.parse(array.value().get()).stream()
                .map(element -> element == null
                        ? "NULL"
                        : compared(element, pieces.get(at).first()))
                .toList();
        boolean isUnequal = (pieces.is(at - 2, "<") && pieces.is(at - 1, ">")) || pieces.is(at - 2, "!");
        boolean isEqual = pieces.is(at - 1, "=") && !pieces.is(at - 2, "<", ">", "!");
        if (elements.isEmpty() || !(pieces.is(at, "all") ? isUnequal : isEqual)) {
            pieces.set(at + 1, "([" + String.join(", ", elements) + "])");
            return;
        }
        if (isUnequal) pieces.set(at - 2, "");
        pieces.set(at - 1, "");
        pieces.set(at, isUnequal ? " NOT IN " : " IN ");
        pieces.set(at + 1, "(" + String.join(", ", elements) + ")");
    }
}
