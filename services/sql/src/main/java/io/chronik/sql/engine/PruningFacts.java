package io.chronik.sql.engine;

import io.chronik.sql.message.SqlError;
import io.chronik.sql.prune.Constant;
import io.chronik.sql.prune.Pruning;
import io.chronik.sql.syntax.QueryRejected;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.syntax.SyntaxNode;
import io.chronik.sql.table.TableColumn;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Tells [Pruning] about the topics and parameters of a query, and has DuckDB compute its constants.
///
/// @param columns those that each use of a topic has in this query
record PruningFacts(QueryDatabase database, QueryParameters parameters, Map<SyntaxNode, List<TableColumn>> columns)
        implements Pruning.Facts {
    private static final int MAX_CONSTANTS = 200;

    @Override
    public Optional<List<String>> columnsOf(SyntaxNode table) {
        return Optional.ofNullable(columns.get(table))
                .map(all -> all.stream().map(TableColumn::name).toList());
    }

    @Override
    public boolean mayHaveField(String name) {
        return columns.values().stream()
                .flatMap(List::stream)
                .anyMatch(column ->
                        SqlNames.fold(column.name() + " " + column.type()).contains(name));
    }

    @Override
    public Optional<String> parameter(String identifier) {
        return parameters.literal(identifier);
    }

    @Override
    public Map<Constant, BigDecimal> evaluate(List<Constant> all) {
        List<Constant> constants = all.subList(0, Math.min(all.size(), MAX_CONSTANTS));
        Map<Constant, BigDecimal> values = new HashMap<>();
        try {
            String sql = constants.stream().map(Constant::valueSql).collect(Collectors.joining(", ", "SELECT ", ""));
            List<String> row = database.rows(sql, List.of()).getFirst();
            for (int i = 0; i < constants.size(); i++) {
                Constant constant = constants.get(i);
                Constant.parse(row.get(i)).ifPresent(value -> values.put(constant, value));
            }
        } catch (SQLException _) {
            // The query itself reports the mistake, with its place. Nothing depends on the transaction yet.
            restartTransaction();
        }
        return values;
    }

    private void restartTransaction() {
        try {
            database.execute("ROLLBACK");
            database.execute("BEGIN");
        } catch (SQLException e) {
            throw new QueryRejected(SqlError.Kind.ENGINE, "cannot start a transaction: " + e.getMessage());
        }
    }
}
