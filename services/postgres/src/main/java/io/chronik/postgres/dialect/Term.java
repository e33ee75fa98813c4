package io.chronik.postgres.dialect;

import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import io.chronik.sql.syntax.SqlNames;
import java.util.Optional;

/// An operand, a keyword or a symbol, in the engine's SQL.
///
/// @param name what PostgreSQL calls a column that consists of this term
/// @param constant the value of a literal or a parameter
/// @param object for a value such as `'orders'::regclass`, which is an OID in comparisons and a name in output
record Term(String text, String name, boolean isOperand, Optional<Constant> constant, Optional<CatalogObject> object) {
    static final String UNNAMED = "?column?";

    /// @param value empty for NULL, and for a parameter of a statement that is only described
    /// @param isUntyped whether it takes its type from its place, as a string literal does
    record Constant(Optional<String> value, boolean isUntyped) {}

    /// Both parts are SQL.
    record CatalogObject(String oid, String name) {}

    static Term operand(String text, String name) {
        return new Term(text, name, true, Optional.empty(), Optional.empty());
    }

    static Term syntax(String text) {
        return new Term(text, UNNAMED, false, Optional.empty(), Optional.empty());
    }

    static Term constant(String text, Optional<String> value, boolean isUntyped) {
        return new Term(text, UNNAMED, true, Optional.of(new Constant(value, isUntyped)), Optional.empty());
    }

    static Term string(String value) {
        return constant(SqlNames.literal(value), Optional.of(value), true);
    }

    Optional<String> value() {
        return constant.flatMap(Constant::value);
    }

    boolean isUntyped() {
        return constant.filter(Constant::isUntyped).isPresent();
    }

    /// The value of an argument that must be known before the query runs. Empty for NULL.
    Optional<String> required(String what) {
        if (constant.isEmpty())
            throw new PgError(SqlState.FEATURE_NOT_SUPPORTED, what + " must be a literal or a parameter");
        return value();
    }

    Term withText(String other) {
        return new Term(other, name, isOperand, constant, object);
    }
}
