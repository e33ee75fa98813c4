package io.chronik.postgres.catalog;

import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import io.chronik.sql.syntax.SqlNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/// What a query can find out about its session.
///
/// @param settings by name, ignoring case
public record SessionFacts(String database, String user, int processId, SortedMap<String, String> settings) {
    static final Set<String> SCHEMAS = Set.of("public", "latest", "pg_catalog", "information_schema");

    /// The schemas of the search path that exist. As in PostgreSQL, the others are no error.
    List<String> schemas() {
        return Stream.of(setting("search_path").split(",", -1))
                .map(String::strip)
                .map(name -> name.matches("\".*\"") ? name.substring(1, name.length() - 1) : SqlNames.fold(name))
                .map(name -> name.equals("$user") ? user : name)
                .filter(SCHEMAS::contains)
                .distinct()
                .toList();
    }

    /// Where a name without a schema is found. Both schemas have every topic, so the first hides the other.
    Optional<String> topicSchema() {
        return schemas().stream()
                .filter(name -> name.equals("public") || name.equals("latest"))
                .findFirst();
    }

    public String setting(String name) {
        String value = settings.get(name);
        if (value == null)
            throw new PgError(SqlState.UNDEFINED_OBJECT, "unknown setting " + name + "; SHOW ALL lists the settings");
        return value;
    }
}
