package io.chronik.sql.postgres.catalog;

import io.chronik.sql.postgres.wire.PgError;
import io.chronik.sql.postgres.wire.SqlState;
import java.util.SortedMap;

/// What a query can find out about its session.
///
/// @param settings by name, ignoring case
public record SessionFacts(String database, String user, int processId, SortedMap<String, String> settings) {
    public String setting(String name) {
        String value = settings.get(name);
        if (value == null)
            throw new PgError(SqlState.UNDEFINED_OBJECT, "unknown setting " + name + "; SHOW ALL lists the settings");
        return value;
    }
}
