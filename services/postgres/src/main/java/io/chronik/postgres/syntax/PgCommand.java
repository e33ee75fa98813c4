package io.chronik.postgres.syntax;

import java.util.Optional;

/// One statement.
public sealed interface PgCommand {
    record Empty() implements PgCommand {}

    /// Runs in the engine.
    record Query(String text) implements PgCommand {}

    /// `COPY ... TO STDOUT`.
    record Copy(Query query, CopyFormat options) implements PgCommand {}

    /// @param wantsSnapshot whether it asks for REPEATABLE READ or SERIALIZABLE
    record Begin(boolean wantsSnapshot) implements PgCommand {}

    record SetTransaction(boolean wantsSnapshot) implements PgCommand {}

    record End(boolean commits, boolean chains) implements PgCommand {}

    record Savepoint(String name) implements PgCommand {}

    record Release(String name) implements PgCommand {}

    record RollbackTo(String name) implements PgCommand {}

    /// @param value empty for the default
    record Assign(String name, Optional<String> value, boolean isLocal, String tag) implements PgCommand {}

    /// No session listens, but pools send it to reset a connection.
    record Unlisten() implements PgCommand {}

    record ResetAll() implements PgCommand {}

    /// @param name empty for all
    record Show(Optional<String> name) implements PgCommand {}

    /// @param what `ALL`, or something that a session does not have
    record Discard(String what) implements PgCommand {}

    /// @param name empty for all
    record Deallocate(Optional<String> name) implements PgCommand {}

    record Declare(String name, boolean isBinary, boolean isHeld, Query query) implements PgCommand {}

    /// @param skips whether it is MOVE
    record Fetch(String name, long rowCount, boolean skips) implements PgCommand {}

    /// @param name empty for all
    record Close(Optional<String> name) implements PgCommand {}
}
