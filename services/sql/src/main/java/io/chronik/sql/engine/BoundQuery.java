package io.chronik.sql.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.sql.syntax.Rewrite;
import io.chronik.sql.syntax.StatementText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A user's query whose table names mean views in the query's database.
///
/// @param sql checked, and in parentheses
/// @param scans for EXPLAIN: what each use of a topic reads
record BoundQuery(String sql, Rewrite rewrite, QueryParameters parameters, List<String> scans) {
    /// Each use of a table has a schema of its own, so that its view can keep the name that the user wrote.
    static final String SCHEMA_PREFIX = "chronik_use_";

    private static final Pattern SCHEMA =
            Pattern.compile("(" + QueryDatabase.NAME + "\\.)?" + SCHEMA_PREFIX + "\\d+\\.");

    /// Macros around a column reference have this prefix.
    static final String MACRO_PREFIX = "column_read_as_";

    private static final Pattern MACRO = Pattern.compile(MACRO_PREFIX + "\\w+\\(([^()]*)\\)");

    /// The text for messages, and for the names that DuckDB gives to columns.
    static String withoutSchemas(String text) {
        return MACRO.matcher(SCHEMA.matcher(text).replaceAll("")).replaceAll("$1");
    }

    /// The place in the user's text of a byte of a statement that has [#sql] after `prefix`.
    Optional<String> placeOf(String prefix, int byteOffset) {
        int inQuery = byteOffset - prefix.getBytes(UTF_8).length;
        if (inQuery < 1 || inQuery >= sql.getBytes(UTF_8).length) return Optional.empty();
        return Optional.of(rewrite.placeOf(StatementText.charOffset(sql, inQuery) - 1));
    }
}
