package io.chronik.sql.engine;

import io.chronik.sql.syntax.SyntaxNode;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the texts such as `'5.6'` that a statement compares with an integer or a decimal. DuckDB would round them to
/// that type, so that `id > '5.6'` meant `id > 6`. Without their quotes, they are compared exactly.
final class QuotedFractions {
    /// Only DuckDB knows the type of the other operand.
    interface Types {
        /// The type that one parameter in all these places would have. Empty if they disagree, or allow none.
        Optional<String> at(List<SyntaxNode> places) throws SQLException;
    }

    private QuotedFractions() {}

    static List<SyntaxNode> in(SyntaxNode statement, Types types) throws SQLException {
        // Equal comparisons are tried together, because GROUP BY must still recognize them.
        Map<String, List<List<SyntaxNode>>> byText = new LinkedHashMap<>();
        for (SyntaxNode node : statement.all()) {
            // A function's argument has no class. A cast says what its author wants.
            boolean isOperation = !node.expressionClass().isEmpty() || node.has("expression");
            if (!isOperation || node.expressionClass().equals("CAST")) continue;
            List<SyntaxNode> fractions = node.parts().stream()
                    .filter(part -> QueryParameters.scaleOf(textOf(part)) > 0)
                    .toList();
            if (!fractions.isEmpty())
                byText.computeIfAbsent(textOf(fractions.getFirst()), _ -> new ArrayList<>())
                        .add(fractions);
        }
        List<SyntaxNode> found = new ArrayList<>();
        for (List<List<SyntaxNode>> comparisons : byText.values()) {
            List<SyntaxNode> all = comparisons.stream().flatMap(List::stream).toList();
            Optional<String> type = types.at(all);
            if (type.filter(QueryParameters::isExact).isPresent()) found.addAll(all);
            if (type.isPresent() || comparisons.size() == 1) continue;
            for (List<SyntaxNode> places : comparisons)
                if (types.at(places).filter(QueryParameters::isExact).isPresent()) found.addAll(places);
        }
        return found;
    }

    /// The number without an exponent, which would make it a DOUBLE.
    static String numberOf(SyntaxNode text) {
        return new BigDecimal(textOf(text)).toPlainString();
    }

    /// Empty for anything but a text constant.
    private static String textOf(SyntaxNode node) {
        SyntaxNode literal = node.child("literal");
        return literal.text("kind").equals("STRING") ? literal.text("text").strip() : "";
    }
}
