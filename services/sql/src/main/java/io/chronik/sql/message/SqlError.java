package io.chronik.sql.message;

/// Why a query failed. The message is for the user.
public record SqlError(Kind kind, String message) {
    public enum Kind {
        SYNTAX,
        UNKNOWN_TABLE,
        /// An unknown column or function, a failed cast, and so on.
        INVALID,
        /// Anything but reading topics.
        NOT_SUPPORTED,
        NOT_AUTHORIZED,
        OUT_OF_MEMORY,
        TIMEOUT,
        CANCELLED,
        /// Too many queries.
        BUSY,
        /// A partition or the schema registry cannot be read.
        UNAVAILABLE,
        /// The child process could not start, or ended.
        ENGINE
    }
}
