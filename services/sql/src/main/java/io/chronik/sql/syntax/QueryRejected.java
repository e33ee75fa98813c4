package io.chronik.sql.syntax;

import io.chronik.sql.message.SqlError;

/// A query cannot run, or cannot go on. The message is for its user.
public final class QueryRejected extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final SqlError.Kind kind;

    public QueryRejected(SqlError.Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    public static QueryRejected notSupported(String message) {
        return new QueryRejected(SqlError.Kind.NOT_SUPPORTED, message);
    }

    public SqlError error() {
        return new SqlError(kind, String.valueOf(getMessage()));
    }
}
