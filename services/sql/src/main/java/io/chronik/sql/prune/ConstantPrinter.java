package io.chronik.sql.prune;

import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.syntax.SyntaxNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Turns an expression back into SQL if it is certain to be constant.
///
/// @param parameters the SQL for the value of the parameter with this identifier
/// @param mayBeColumn for a name such as `current_date`, which a column can hide
record ConstantPrinter(Function<String, Optional<String>> parameters, Predicate<String> mayBeColumn) {
    private static final Set<String> OPERATORS = Set.of("+", "-", "*", "/", "//", "%", "||");
    private static final Pattern FUNCTIONS = Pattern.compile("now|today|ago|get_current_timestamp|transaction_timestamp"
            + "|to_(years|months|weeks|days|hours|minutes|seconds|milliseconds|microseconds|timestamp)"
            + "|date_?(trunc|add)|time_bucket|timezone|strptime|make_(date|timestamp|timestamptz|timestamp_ms)"
            + "|epoch|epoch_ms|trunc|floor|ceil|round|abs|least|greatest");
    private static final Set<String> CLOCKS = Set.of("current_timestamp", "current_date", "localtimestamp");
    private static final int MAX_CHARS = 1_000;

    Optional<String> print(SyntaxNode node) {
        Optional<String> sql = switch (node.expressionClass()) {
            case "CONSTANT" -> literal(node.child("literal"));
            case "PARAMETER" -> parameters.apply(node.text("identifier"));
            case "CAST" -> cast(node);
            case "FUNCTION" -> call(node);
            case "COLUMN_REF" ->
                Optional.of(String.join(".", node.columnNames()))
                        .filter(name -> CLOCKS.contains(name) && !mayBeColumn.test(name));
            default -> Optional.empty();
        };
        return sql.filter(text -> text.length() <= MAX_CHARS && text.indexOf('\0') < 0);
    }

    private static Optional<String> literal(SyntaxNode literal) {
        return switch (literal.text("kind")) {
            case "STRING" -> Optional.of(SqlNames.literal(literal.text("text")));
            case "INTEGER", "NUMERIC" -> Optional.of(literal.text("text")).filter(text -> text.matches("[-+.\\deE_]+"));
            default -> Optional.empty();
        };
    }

    private Optional<String> cast(SyntaxNode cast) {
        String type = cast.child("type_expr").text("type_name");
        if (!type.matches("[\\w ]+") || cast.child("type_expr").has("children")) return Optional.empty();
        String keyword = cast.isSet("try_cast") ? "TRY_CAST(" : "CAST(";
        return print(cast.child("child")).map(value -> keyword + value + " AS " + type + ")");
    }

    private Optional<String> call(SyntaxNode call) {
        String name = call.functionName();
        boolean isOperator = OPERATORS.contains(name);
        if (call.path().size() != 1
                || !(isOperator || FUNCTIONS.matcher(name).matches())
                || call.list("arguments").stream().anyMatch(argument -> argument.has("name"))) return Optional.empty();
        List<String> arguments = new ArrayList<>();
        for (SyntaxNode argument : call.arguments()) {
            Optional<String> sql = print(argument);
            if (sql.isEmpty()) return sql;
            arguments.add(sql.get());
        }
        return Optional.of(SqlNames.quoted(name) + "(" + String.join(", ", arguments) + ")");
    }
}
