package io.chronik.sql.engine;

import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlQuery;
import io.chronik.sql.syntax.QueryRejected;
import io.chronik.sql.syntax.Rewrite;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.syntax.SyntaxNode;
import java.math.BigDecimal;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The parameters of a statement. Their values are bound, and never become part of its text.
final class QueryParameters {
    private static final Pattern TYPE =
            Pattern.compile("[A-Za-z][\\w ]{0,40}(\\(\\d{1,2}(, ?\\d{1,2})?\\))?(\\[\\]){0,4}");
    private static final Pattern NUMBER =
            Pattern.compile("[+-]?(\\d{1,99}\\.?\\d{0,99}|\\.\\d{1,99})([eE][+-]?\\d{1,3})?");
    private static final Pattern EXACT_TYPE =
            Pattern.compile("U?(?:TINYINT|SMALLINT|INTEGER|BIGINT|HUGEINT)|BIGNUM|DECIMAL\\(\\d+, ?(\\d+)\\)");
    private static final int MAX_NUMBER = 65_535;

    private final List<SyntaxNode> nodes;
    /// The numbers that the statement uses, in order. DuckDB allows no gaps, so it gets their positions instead.
    private final List<Integer> numbers;
    private final List<SqlQuery.Argument> arguments;

    /// @param needsValues false if the statement is only described
    QueryParameters(SyntaxNode statement, List<SqlQuery.Argument> given, boolean needsValues) {
        nodes = statement.all().stream()
                .filter(node -> node.expressionClass().equals("PARAMETER"))
                .toList();
        numbers = nodes.stream()
                .map(node -> numberOf(node.text("identifier")))
                .distinct()
                .sorted()
                .toList();
        arguments = new ArrayList<>(given);
        int count = numbers.isEmpty() ? 0 : numbers.getLast();
        if (needsValues && count > given.size()) throw invalid("there is no value for the parameter $" + count);
        while (arguments.size() < count) arguments.add(new SqlQuery.Argument(Optional.empty(), Optional.empty()));
        for (SqlQuery.Argument argument : arguments) {
            if (!argument.type().map(type -> TYPE.matcher(type).matches()).orElse(true))
                throw invalid("a parameter cannot have the type "
                        + EngineErrors.shortened(argument.type().orElseThrow()));
        }
    }

    private static int numberOf(String identifier) {
        int number = identifier.matches("\\d{1,5}") ? Integer.parseInt(identifier) : 0;
        if (number < 1 || number > MAX_NUMBER)
            throw invalid("parameters are written as $1 to $" + MAX_NUMBER + " or as ?, not as $"
                    + EngineErrors.shortened(identifier));
        return number;
    }

    private static QueryRejected invalid(String message) {
        return new QueryRejected(SqlError.Kind.INVALID, message);
    }

    void rewrite(Rewrite rewrite) {
        for (SyntaxNode node : nodes) {
            int number = numberOf(node.text("identifier"));
            rewrite.replaceParameter(node, typed("$" + (Collections.binarySearch(numbers, number) + 1), number));
        }
    }

    private String typed(String value, int number) {
        return arguments
                .get(number - 1)
                .type()
                .map(type -> "CAST(" + value + " AS " + type + ")")
                .orElse(value);
    }

    /// DuckDB rounds a text to the type that its place needs, so `id > $1` with 5.6 would mean `id > 6`.
    static void requireUnrounded(String sql, PreparedStatement statement, List<Optional<String>> values)
            throws SQLException {
        for (int i = 0; i < values.size(); i++) {
            String value = values.get(i).orElse("").strip();
            if (scaleOf(value) == 0) continue;
            String type = statement.getParameterMetaData().getParameterTypeName(i + 1);
            // DuckDB infers no type if the places of a parameter disagree, and then converts it for each.
            if ((type.equals("INVALID") || type.equals("UNKNOWN"))
                    && Pattern.compile("\\$" + (i + 1) + "\\b")
                                    .matcher(sql)
                                    .results()
                                    .count()
                            > 1)
                throw invalid("the value " + value
                        + " is used with several types, and may be rounded; cast it, as in $1::DOUBLE");
            Matcher exact = EXACT_TYPE.matcher(type);
            if (exact.matches() && scaleOf(value) > (exact.group(1) == null ? 0 : Integer.parseInt(exact.group(1))))
                throw invalid("Could not convert the value " + value + " to " + type
                        + " without rounding it; cast it, as in $1::DOUBLE");
        }
    }

    /// Whether it is an integer or a decimal.
    static boolean isExact(String type) {
        return EXACT_TYPE.matcher(type).matches();
    }

    /// The digits after the point, without trailing zeros; 0 for a text that is no number.
    static int scaleOf(String value) {
        return NUMBER.matcher(value).matches()
                ? Math.max(0, new BigDecimal(value).stripTrailingZeros().scale())
                : 0;
    }

    /// The values for the rewritten statement.
    List<Optional<String>> values() {
        return numbers.stream().map(number -> arguments.get(number - 1).text()).toList();
    }

    /// The value as SQL, for pruning.
    Optional<String> literal(String identifier) {
        int number = numberOf(identifier);
        return arguments.get(number - 1).text().map(text -> typed(SqlNames.literal(text), number));
    }

    /// The type of each of the user's parameters.
    List<String> types(ParameterMetaData inferred) throws SQLException {
        List<String> types = new ArrayList<>();
        for (int number = 1; number <= arguments.size(); number++) {
            int position = Collections.binarySearch(numbers, number) + 1;
            String type = position < 1 ? "INVALID" : inferred.getParameterTypeName(position);
            types.add(arguments.get(number - 1).type().orElse(type.equals("INVALID") ? "UNKNOWN" : type));
        }
        return types;
    }
}
