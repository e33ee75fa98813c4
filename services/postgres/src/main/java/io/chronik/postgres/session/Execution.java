package io.chronik.postgres.session;

import io.chronik.postgres.catalog.SessionFacts;
import io.chronik.postgres.syntax.CopyFormat;
import io.chronik.postgres.syntax.PgCommand;
import io.chronik.postgres.types.Cells;
import io.chronik.postgres.types.PgType;
import io.chronik.postgres.wire.Formats;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.Replies;
import io.chronik.postgres.wire.Replies.Fields;
import io.chronik.postgres.wire.SqlState;
import io.chronik.sql.message.SqlColumn;
import io.chronik.sql.message.SqlQuery.Output;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Describes and runs the statements of one session, for both the simple and the extended protocol.
final class Execution {
    private static final int MAX_COLUMNS = Short.MAX_VALUE;
    private static final long COLUMN_TYPE_BYTES = 32;

    final Named<Prepared> statements;
    final Named<Portal> portals;

    private final Replies replies;
    private final SessionQueries queries;
    private final TransactionBlock transaction;
    private final SessionSettings initial;
    private final LongSupplier nowMs;
    private @Nullable Description lastDescription;

    /// A query that the client has had described, as hashes, which take no memory from the session.
    private record Description(int query, int types) {
        Description(PgCommand.Query query, List<PgType> types) {
            this(
                    query.text().hashCode(),
                    types.stream().map(PgType::oid).toList().hashCode());
        }
    }

    Execution(Replies replies, SessionQueries queries, TransactionBlock transaction, ClientSession.Context context) {
        statements = new Named<>(
                new Named.Kind("prepared statement", 1_000, SqlState.UNKNOWN_STATEMENT, SqlState.DUPLICATE_STATEMENT),
                statement -> statement.sizeBytes,
                _ -> {},
                context.memory());
        portals = new Named<>(
                new Named.Kind("cursor", 16, SqlState.UNKNOWN_CURSOR, SqlState.DUPLICATE_CURSOR),
                Portal::sizeBytes,
                Portal::close,
                context.memory());
        this.replies = replies;
        this.queries = queries;
        this.transaction = transaction;
        this.initial = transaction.settings();
        this.nowMs = context.nowMs();
    }

    static boolean hasRows(PgCommand command) {
        return command instanceof PgCommand.Query
                || command instanceof PgCommand.Show
                || (command instanceof PgCommand.Fetch fetch && !fetch.skips());
    }

    /// Checks the statement without running it, and fixes the types of its parameters.
    List<SqlColumn> check(Prepared statement) {
        transaction.admit(statement.command);
        PgCommand command =
                statement.command instanceof PgCommand.Declare declare ? declare.query() : statement.command;
        if (command instanceof PgCommand.Query query) {
            try (ResultRows result = queries.start(query, statement.nullArguments(), Output.COLUMNS)) {
                statement.inferTypes(SessionQueries.complete(result).parameterTypes());
                return result.columns();
            }
        }
        statement.inferTypes(List.of());
        return hasRows(command)
                ? rows(new Portal(statement, command, List.of(), Formats.TEXT, false))
                        .columns()
                : List.of();
    }

    void describe(Prepared statement) throws IOException {
        List<SqlColumn> columns = check(statement);
        statements.setExtraBytes(statement, COLUMN_TYPE_BYTES * columns.size());
        statement.isDescribed = true;
        Fields parameters = new Fields().int16(statement.parameterTypes.size());
        statement.parameterTypes.forEach(
                type -> parameters.int32(type.orElseThrow().oid()));
        replies.send('t', parameters);
        if (hasRows(statement.command)) statement.describedTypes = describe(columns, Formats.TEXT);
        else replies.send('n');
        if (statement.command instanceof PgCommand.Query query)
            lastDescription = new Description(query, types(columns, Formats.TEXT));
    }

    /// Starts the query, since only that gives the columns that its rows will have.
    void describe(Portal portal) throws IOException {
        transaction.admit(portal.command);
        if (!hasRows(portal.command)) replies.send('n');
        else {
            List<SqlColumn> columns = rows(portal).columns();
            statements.setExtraBytes(portal.statement, COLUMN_TYPE_BYTES * columns.size());
            portal.types = describe(columns, formats(portal));
            portal.statement.describedTypes = portal.types;
        }
    }

    void execute(Portal portal, long maxRows) throws IOException {
        transaction.admit(portal.command);
        switch (portal.command) {
            case PgCommand.Empty _ -> replies.send('I');
            case PgCommand.Query _, PgCommand.Show _ -> {
                long count = send(portal, maxRows, false);
                if (count == maxRows) replies.send('s');
                else replies.commandComplete(portal.command instanceof PgCommand.Show ? "SHOW" : "SELECT " + count);
            }
            case PgCommand.Copy copy -> replies.commandComplete("COPY " + copy(copy, portal));
            case PgCommand.Fetch fetch -> {
                if (maxRows < fetch.rowCount())
                    throw new PgError(SqlState.FEATURE_NOT_SUPPORTED, "FETCH cannot be run with a lower row limit");
                replies.commandComplete(
                        (fetch.skips() ? "MOVE " : "FETCH ") + send(portal, fetch.rowCount(), fetch.skips()));
            }
            case PgCommand.Declare declare -> {
                if (!declare.isHeld()) transaction.requireOpen("DECLARE CURSOR");
                Formats formats = declare.isBinary() ? Formats.BINARY : Formats.TEXT;
                portals.add(
                        declare.name(),
                        new Portal(portal.statement, declare.query(), portal.arguments, formats, declare.isHeld()));
                complete("DECLARE CURSOR", () -> startCursor(declare.name()));
            }
            case PgCommand.Close close -> complete("CLOSE CURSOR", () -> remove(portals, close.name()));
            case PgCommand.Deallocate drop ->
                complete(
                        drop.name().isEmpty() ? "DEALLOCATE ALL" : "DEALLOCATE", () -> remove(statements, drop.name()));
            case PgCommand.Begin begin -> {
                warnOfSnapshot(begin.wantsSnapshot());
                complete("BEGIN", transaction::begin);
            }
            case PgCommand.SetTransaction set -> {
                warnOfSnapshot(set.wantsSnapshot());
                replies.commandComplete("SET");
            }
            case PgCommand.End end -> {
                closePortals();
                replies.commandComplete(transaction.end(end.commits()) ? "COMMIT" : "ROLLBACK");
                if (end.chains()) transaction.begin();
            }
            case PgCommand.Savepoint(String name) -> complete("SAVEPOINT", () -> transaction.save(name));
            case PgCommand.Release(String name) -> complete("RELEASE", () -> transaction.release(name));
            case PgCommand.RollbackTo(String name) -> complete("ROLLBACK", () -> transaction.rollBackTo(name));
            case PgCommand.Assign set -> {
                String value = set.value().orElseGet(() -> initial.values().getOrDefault(set.name(), ""));
                Optional<String> warning = transaction.set(set.name(), value, set.isLocal());
                if (warning.isPresent()) warn(warning.get());
                replies.commandComplete(set.tag());
            }
            case PgCommand.Unlisten _ -> replies.commandComplete("UNLISTEN");
            case PgCommand.ResetAll _ -> complete("RESET", () -> transaction.reset(initial));
            case PgCommand.Discard(String what) ->
                complete("DISCARD " + what, () -> {
                    if (!what.equals("ALL")) return;
                    transaction.reset(initial);
                    remove(portals, Optional.empty());
                    remove(statements, Optional.empty());
                });
        }
    }

    /// Call it at the end of a transaction.
    void closePortals() {
        portals.removeIf(portal -> !portal.isHeld);
    }

    /// Ends the queries of portals that have not been read for `idleMs`, because a node runs only a few at once.
    void expirePortals(long idleMs) {
        for (Portal portal : portals.all()) {
            ResultRows rows = portal.rows;
            if (rows == null) continue;
            rows.readAhead();
            if (rows.isRunning() && nowMs.getAsLong() - portal.lastUsedMs >= idleMs)
                rows.abort(new PgError(
                        SqlState.QUERY_CANCELED,
                        "the query was cancelled because its cursor was not read for " + idleMs
                                + " ms; read it faster, or raise chronik.sql.postgres.cursor.max.idle.ms"));
        }
    }

    void warn(String message) throws IOException {
        if (transaction.settings().shows("warning")) replies.warning(SqlState.WARNING, message);
    }

    private void warnOfSnapshot(boolean wantsSnapshot) throws IOException {
        if (wantsSnapshot)
            warn("the isolation level stays READ COMMITTED: each statement reads up to its own end offsets");
    }

    private void complete(String tag, Runnable action) throws IOException {
        action.run();
        replies.commandComplete(tag);
    }

    private static void remove(Named<?> named, Optional<String> name) {
        name.ifPresent(named::get);
        name.ifPresentOrElse(named::remove, () -> named.removeIf(_ -> true));
    }

    private void startCursor(String name) {
        try {
            rows(portals.get(name)).columns();
        } catch (PgError e) {
            portals.remove(name);
            throw e;
        }
    }

    /// The portal that has the rows: for FETCH, its cursor.
    private Portal source(Portal portal) {
        return portal.command instanceof PgCommand.Fetch fetch ? portals.get(fetch.name()) : portal;
    }

    private Formats formats(Portal portal) {
        return portal.formats.codes().isEmpty() ? source(portal).formats : portal.formats;
    }

    private ResultRows rows(Portal reader) {
        Portal portal = source(reader);
        portal.lastUsedMs = nowMs.getAsLong();
        if (portal.rows == null)
            portal.rows = switch (portal.command) {
                case PgCommand.Query query ->
                    queries.start(
                            query,
                            portal.arguments,
                            portal.statement.isDescribed ? Output.DESCRIBED_ROWS : Output.ROWS);
                case PgCommand.Show show -> show(show.name());
                default -> throw new PgError(SqlState.UNKNOWN_CURSOR, "the cursor has no rows to fetch");
            };
        return portal.rows;
    }

    private ResultRows show(Optional<String> name) {
        SessionFacts facts = queries.facts().get();
        List<List<@Nullable String>> rows = new ArrayList<>();
        if (name.isPresent()) rows.add(Collections.singletonList(facts.setting(name.get())));
        else facts.settings().forEach((key, value) -> rows.add(Arrays.asList(key, value)));
        return new ResultRows(
                name.map(one -> List.of(facts.settings().tailMap(one).firstKey()))
                        .orElse(List.of("name", "setting")),
                rows,
                queries.results());
    }

    private List<PgType> describe(List<SqlColumn> columns, Formats formats) throws IOException {
        List<PgType> types = types(columns, formats);
        Fields description = new Fields().int16(columns.size());
        for (int i = 0; i < columns.size(); i++) {
            PgType type = types.get(i);
            description.string(columns.get(i).name()).int32(0).int16(0); // Of no table.
            description
                    .int32(type.oid())
                    .int16(type.sizeBytes())
                    .int32(type.modifier())
                    .int16(formats.isBinary(i) ? 1 : 0);
        }
        replies.send('T', description);
        return types;
    }

    private static List<PgType> types(List<SqlColumn> columns, Formats formats) {
        if (columns.size() > MAX_COLUMNS)
            throw new PgError(SqlState.LIMIT_EXCEEDED, "a result can have " + MAX_COLUMNS + " columns");
        formats.requireFor(columns.size(), "columns");
        return columns.stream().map(column -> PgType.ofEngine(column.type())).toList();
    }

    /// Inferred columns change with the records. A client that relies on an earlier description must not misread
    /// them.
    private List<PgType> undescribedTypes(Portal portal, List<SqlColumn> columns) {
        List<PgType> described = portal.statement.describedTypes;
        if (described != null && described.size() != columns.size()) throw PgError.resultTypeChanged();
        List<PgType> actual = types(columns, formats(portal));
        if (described == null) return actual;
        for (int i = 0; i < actual.size(); i++)
            if (!described.get(i).equals(PgType.TEXT)
                    && described.get(i).oid() != actual.get(i).oid()) throw PgError.resultTypeChanged();
        return described;
    }

    private long send(Portal portal, long maxRows, boolean skips) throws IOException {
        ResultRows rows = rows(portal);
        if (portal.types == null) portal.types = undescribedTypes(portal, rows.columns());
        List<PgType> types = portal.types;
        Formats formats = formats(portal);
        long count = 0;
        for (; count < maxRows; count++) {
            List<@Nullable String> row = rows.next();
            if (row == null) break;
            if (skips) continue;
            Fields data = new Fields().int16(row.size());
            for (int i = 0; i < row.size(); i++) data.value(encode(types.get(i), row.get(i), formats.isBinary(i)));
            replies.send('D', data);
        }
        source(portal).lastUsedMs = nowMs.getAsLong();
        sendNotes(rows);
        return count;
    }

    /// The binary format does not name its types. Drivers have the query described first, and must get those types.
    private long copy(PgCommand.Copy copy, Portal portal) throws IOException {
        boolean isBinary = copy.options().format() == CopyFormat.Format.BINARY;
        Description described = lastDescription;
        lastDescription = null;
        try (ResultRows rows =
                queries.start(copy.query(), portal.arguments, isBinary ? Output.DESCRIBED_ROWS : Output.ROWS)) {
            List<PgType> types = types(rows.columns(), Formats.TEXT);
            Description actual = new Description(copy.query(), types);
            if (isBinary && described != null && described.query == actual.query && described.types != actual.types)
                throw PgError.resultTypeChanged();
            var output = new CopyOutput(
                    replies,
                    copy.options(),
                    rows.columns().stream().map(SqlColumn::name).toList());
            long count = 0;
            for (; ; count++) {
                List<@Nullable String> row = rows.next();
                if (row == null) break;
                output.send(i -> encode(types.get(i), row.get(i), isBinary));
            }
            output.finish();
            sendNotes(rows);
            return count;
        }
    }

    private static byte @Nullable [] encode(PgType type, @Nullable String cell, boolean isBinary) {
        return cell == null ? null : Cells.encode(type, cell, isBinary);
    }

    private void sendNotes(ResultRows rows) throws IOException {
        for (String note : rows.takeNotes()) if (transaction.settings().shows("notice")) replies.notice(note);
    }
}
