package io.chronik.postgres.session;

import io.chronik.postgres.syntax.PgCommand;
import io.chronik.postgres.types.PgType;
import io.chronik.postgres.wire.Formats;
import io.chronik.sql.message.SqlQuery.Argument;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A statement with its parameters and, once it runs, the position in its result. A cursor is a portal too.
final class Portal {
    final Prepared statement;
    final PgCommand command;
    final List<Argument> arguments;
    final Formats formats;

    /// Whether it outlives its transaction.
    final boolean isHeld;

    @Nullable
    ResultRows rows;

    /// The types in which the rows are sent, fixed by the first description or the first row.
    @Nullable
    List<PgType> types;

    long lastUsedMs;

    Portal(Prepared statement, PgCommand command, List<Argument> arguments, Formats formats, boolean isHeld) {
        this.statement = statement;
        this.command = command;
        this.arguments = arguments;
        this.formats = formats;
        this.isHeld = isHeld;
    }

    int sizeBytes() {
        return statement.sizeBytes
                + 2 * formats.codes().size()
                + arguments.stream()
                        .mapToInt(argument -> argument.text().orElse("").length())
                        .sum();
    }

    void close() {
        if (rows != null) rows.close();
    }
}
