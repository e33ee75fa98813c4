package io.chronik.postgres.dialect;

import io.chronik.postgres.syntax.SqlText;
import io.chronik.postgres.types.PgType;
import java.util.Optional;

/// A type as it is written in a cast.
///
/// @param name in lower case, without schema, modifiers and brackets, such as `double precision`
/// @param modifiers with their brackets, such as `(10,2)`, or empty
/// @param text as written, without the schema
/// @param end the index of the token after it
public record TypeName(String name, String modifiers, boolean isArray, String text, int end) {
    public static TypeName at(SqlText sql, int start) {
        int first = sql.get(start).isName("pg_catalog") && sql.has(start + 1, ".") ? start + 2 : start;
        String name = sql.get(first).value();
        int at = first + 1;
        if (sql.has(first, "double", "precision") || (sql.get(first).is("character", "char") && sql.has(at, "varying")))
            name += " " + sql.get(at++).value();
        String modifiers = sql.has(at, "(") ? sql.text(at, sql.after(at)) : "";
        if (!modifiers.isEmpty()) at = sql.after(at);
        if (sql.get(at).is("with", "without") && sql.has(at + 1, "time", "zone")) {
            name += " " + sql.get(at).value() + " time zone";
            at += 3;
        }
        boolean isArray = sql.has(at, "[");
        while (sql.has(at, "[")) at = sql.after(at);
        return new TypeName(name, modifiers, isArray, sql.text(first, at), at);
    }

    /// Empty for a type that only the engine or only PostgreSQL has.
    public Optional<PgType> pgType() {
        return PgType.ofName(name).map(type -> type.withArray(isArray || type.isArray()));
    }
}
