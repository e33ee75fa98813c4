package io.chronik.postgres.wire;

import io.chronik.sql.message.SqlError;
import java.util.Optional;
import java.util.stream.Stream;

/// An error for the client. After a fatal one the connection is closed.
public final class PgError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final SqlState state;
    private final boolean isFatal;
    private final String routine;

    public PgError(SqlState state, String message) {
        this(state, message, false, "");
    }

    private PgError(SqlState state, String message, boolean isFatal, String routine) {
        super(message, null, false, false);
        this.state = state;
        this.isFatal = isFatal;
        this.routine = routine;
    }

    public static PgError fatal(SqlState state, String message) {
        return new PgError(state, message, true, "");
    }

    /// Drivers recognize this error by its routine or its first words, and prepare the statement again.
    public static PgError resultTypeChanged() {
        return new PgError(
                SqlState.FEATURE_NOT_SUPPORTED,
                "cached plan must not change result type: the columns have changed since the statement was prepared",
                false,
                "RevalidateCachedQuery");
    }

    public static PgError tooComplex() {
        return new PgError(SqlState.LIMIT_EXCEEDED, "the query is too long, or too deeply nested");
    }

    /// Empty unless the error comes from [#toSqlError].
    public static Optional<PgError> carriedBy(SqlError error) {
        return Stream.of(SqlState.values())
                .filter(each -> error.message().startsWith(prefix(each)))
                .findFirst()
                .map(each ->
                        new PgError(each, error.message().substring(prefix(each).length())));
    }

    /// The error for the way from a query's child to the node. The message carries the state.
    public SqlError toSqlError() {
        return new SqlError(SqlError.Kind.INVALID, prefix(state) + getMessage());
    }

    private static String prefix(SqlState state) {
        return "SQLSTATE " + state.code() + ": ";
    }

    public SqlState state() {
        return state;
    }

    public boolean isFatal() {
        return isFatal;
    }

    String routine() {
        return routine;
    }
}
