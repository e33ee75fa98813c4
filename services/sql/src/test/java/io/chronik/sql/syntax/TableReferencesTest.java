package io.chronik.sql.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.duckdb.DuckDBDriver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TableReferencesTest {
    @Test
    void orderByAllNeedsOnlyTheColumnsOfTheResult() throws Exception {
        assertThat(columnsOf("SELECT a, count(*), sum(b) FROM t GROUP BY ALL ORDER BY ALL"))
                .contains(Set.of("a", "b"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "FROM t ORDER BY ALL",
                "SELECT COLUMNS(*) FROM t ORDER BY ALL",
                "SELECT a FROM t ORDER BY COLUMNS(*), a",
                "SELECT a FROM t ORDER BY COLUMNS('b')",
                "SELECT a FROM t ORDER BY COLUMNS(* EXCLUDE (b))",
                "SELECT list(a ORDER BY COLUMNS(*)) FROM t"
            })
    void anyOtherStarMayNeedAllColumns(String query) throws Exception {
        assertThat(columnsOf(query)).isEmpty();
    }

    private static Optional<Set<String>> columnsOf(String query) throws SQLException, IOException {
        try (Connection connection = new DuckDBDriver().connect("jdbc:duckdb:", new Properties());
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("SELECT json_serialize_sql(" + SqlNames.literal(query)
                        + ", skip_null := true, skip_empty := true)::VARCHAR")) {
            result.next();
            TableReferences references = new TableReferences(SyntaxNode.parse(result.getString(1)));
            return references.columnsOf(references.uses().getFirst());
        }
    }
}
