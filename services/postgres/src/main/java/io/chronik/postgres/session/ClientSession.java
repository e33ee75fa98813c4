package io.chronik.postgres.session;

import io.chronik.api.authorization.Caller;
import io.chronik.postgres.catalog.SessionFacts;
import io.chronik.postgres.syntax.SqlText;
import io.chronik.postgres.types.Arguments;
import io.chronik.postgres.wire.Body;
import io.chronik.postgres.wire.ClientMessage;
import io.chronik.postgres.wire.Formats;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.Replies;
import io.chronik.postgres.wire.Replies.Fields;
import io.chronik.postgres.wire.SqlState;
import io.chronik.postgres.wire.Transport;
import io.chronik.sql.message.SqlQuery.Argument;
import io.chronik.sql.protocol.SqlQueries;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Serves the messages of an authenticated client, one at a time. Only [#cancel] may be called by another thread.
public final class ClientSession {
    private static final int MAX_MESSAGE_BYTES = 1 << 20;
    private static final int SKIP_BYTES = 64 << 10;
    private static final Duration MESSAGE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration TICK = Duration.ofMillis(250);

    /// @param idleMs how long a connection may send nothing
    /// @param cursorIdleMs how long a portal with a running query may go unread
    public record Context(
            SqlQueries queries, SessionMemory memory, LongSupplier nowMs, long idleMs, long cursorIdleMs) {}

    /// @param parameters of the startup message
    /// @param revocation why the client may no longer use the session, such as a deleted user
    public record Identity(
            Caller caller, int processId, Map<String, String> parameters, Supplier<Optional<String>> revocation) {}

    private final Transport transport;
    private final Replies replies;
    private final Context context;
    private final Identity identity;
    private final TransactionBlock transaction;
    private final Execution execution;
    private final SessionMemory.Account messageMemory;
    private final List<String> startupWarnings = new ArrayList<>();
    private final Map<String, String> reported = new HashMap<>();
    private volatile boolean isCancelled;
    private long statementStartMs;

    /// After an error in the extended protocol, messages are dropped until Sync.
    private boolean awaitsSync;

    /// @throws PgError if a setting of the startup message is not valid
    public ClientSession(Transport transport, Replies replies, Context context, Identity identity) {
        this.transport = transport;
        this.replies = replies;
        this.context = context;
        this.identity = identity;
        this.transaction = new TransactionBlock(
                SessionSettings.defaults(identity.caller().principal().getName()),
                context.memory().newAccount());
        this.messageMemory = context.memory().newAccount();
        identity.parameters().forEach((name, value) -> {
            if (!name.equals("user") && !name.equals("database"))
                transaction.set(name, value, false).ifPresent(startupWarnings::add);
        });
        SessionQueries queries = new SessionQueries(
                context.queries(),
                this::caller,
                this::facts,
                this::checkInterruption,
                context.memory().newAccount());
        this.execution = new Execution(replies, queries, transaction, context);
    }

    /// Cancels the statement that is running, if there is one.
    public void cancel() {
        isCancelled = true;
    }

    /// Returns when the client says goodbye. No query outlives this call.
    ///
    /// @throws PgError if the session must end
    public void serve() throws IOException {
        try {
            for (String warning : startupWarnings) execution.warn(warning);
            ready();
            for (char type = receiveType(); type != 'X'; type = receiveType()) {
                try {
                    int sizeBytes = ClientMessage.readBodySize(transport, MAX_MESSAGE_BYTES, MESSAGE_TIMEOUT);
                    if (awaitsSync && type != 'S') skip(sizeBytes);
                    else handle(type, receiveBody(sizeBytes));
                } catch (PgError error) {
                    onError(type, error);
                } finally {
                    messageMemory.set(0);
                }
            }
        } finally {
            execution.portals.removeIf(_ -> true);
            execution.statements.removeIf(_ -> true);
            transaction.end(false);
        }
    }

    private char receiveType() throws IOException {
        long idleSinceMs = context.nowMs().getAsLong();
        for (Duration wait = Duration.ZERO; ; wait = TICK) {
            boolean hasInput = transport.awaitInput(wait);
            if (!wait.isZero()) isCancelled = false;
            checkRevocation();
            execution.expirePortals(context.cursorIdleMs());
            if (hasInput) return new Body(transport.read(1, MESSAGE_TIMEOUT)).kind();
            replies.flush();
            if (context.nowMs().getAsLong() - idleSinceMs >= context.idleMs())
                throw PgError.fatal(
                        SqlState.IDLE_TIMEOUT,
                        "closing the connection: it was idle for " + context.idleMs()
                                + " ms (chronik.sql.postgres.max.idle.ms)");
        }
    }

    /// Reserves heap for the copies of the body, and for its tokens or array elements, of which each byte can be one.
    private Body receiveBody(int sizeBytes) throws IOException {
        try {
            messageMemory.set(16L * sizeBytes + 128L * Math.min(sizeBytes, SqlText.MAX_TOKENS));
        } catch (PgError full) {
            skip(sizeBytes);
            throw full;
        }
        return new Body(transport.read(sizeBytes, MESSAGE_TIMEOUT));
    }

    private void skip(int sizeBytes) throws IOException {
        for (int left = sizeBytes; left > 0; left -= SKIP_BYTES)
            transport.read(Math.min(left, SKIP_BYTES), MESSAGE_TIMEOUT);
    }

    private void handle(char type, Body body) throws IOException {
        statementStartMs = context.nowMs().getAsLong();
        switch (type) {
            case 'Q' -> query(body);
            case 'P' -> parse(body);
            case 'B' -> bind(body);
            case 'D', 'C' -> describeOrClose(type == 'D', body);
            case 'E' -> execute(body);
            case 'H' -> replies.flush();
            case 'S' -> ready();
            case 'F' ->
                throw new PgError(SqlState.FEATURE_NOT_SUPPORTED, "function calls are not supported; use SELECT");
            case 'd', 'c', 'f' -> {} // The rest of a COPY that was rejected.
            default -> throw PgError.fatal(SqlState.PROTOCOL_VIOLATION, "unknown message type " + (int) type);
        }
    }

    private void onError(char type, PgError error) throws IOException {
        if (error.isFatal()) throw error;
        execution.portals.remove("");
        if (error.state() == SqlState.QUERY_CANCELED)
            for (Portal portal : execution.portals.all())
                if (portal.rows != null && portal.lastUsedMs >= statementStartMs) portal.rows.abort(error);
        transaction.onError();
        replies.error(error);
        if (type == 'Q' || type == 'F') ready();
        else awaitsSync = true;
    }

    private void query(Body body) throws IOException {
        List<SqlText> statements = SqlText.of(body.string()).statements();
        body.end();
        execution.statements.remove("");
        if (statements.isEmpty()) replies.send('I');
        for (SqlText text : statements) {
            statementStartMs = context.nowMs().getAsLong();
            Prepared statement = new Prepared(text, List.of());
            Portal portal = new Portal(statement, statement.command, List.of(), Formats.TEXT, false);
            execution.portals.add("", portal);
            if (Execution.hasRows(portal.command)) execution.describe(portal);
            execution.execute(portal, Long.MAX_VALUE);
        }
        execution.portals.remove("");
        ready();
    }

    private void parse(Body body) throws IOException {
        String name = body.string();
        List<SqlText> statements = SqlText.of(body.string()).statements();
        List<Integer> parameterOids = body.int32s();
        body.end();
        if (statements.size() > 1)
            throw new PgError(SqlState.SYNTAX_ERROR, "a prepared statement can hold only one statement");
        Prepared statement = new Prepared(statements.isEmpty() ? SqlText.of("") : statements.getFirst(), parameterOids);
        transaction.admit(statement.command);
        execution.statements.add(name, statement);
        replies.send('1');
    }

    private void bind(Body body) throws IOException {
        String name = body.string();
        Prepared statement = execution.statements.get(body.string());
        Formats formats = Formats.read(body);
        int count = body.count();
        if (count != statement.parameterTypes.size())
            throw new PgError(
                    SqlState.PROTOCOL_VIOLATION,
                    "Bind has " + count + " parameters, but the statement needs " + statement.parameterTypes.size());
        formats.requireFor(count, "parameters");
        transaction.admit(statement.command);
        List<Argument> arguments = new ArrayList<>();
        long length = 0;
        for (int i = 0; i < count; i++) {
            Optional<byte[]> value = body.value();
            if (formats.isBinary(i)
                    && value.isPresent()
                    && statement.parameterTypes.get(i).isEmpty()) execution.check(statement);
            arguments.add(Arguments.of(statement.parameterTypes.get(i), value, formats.isBinary(i)));
            length += arguments.getLast().text().orElse("").length();
            Arguments.checkLength(length);
        }
        Portal portal = new Portal(statement, statement.command, arguments, Formats.read(body), false);
        body.end();
        execution.portals.add(name, portal);
        replies.send('2');
    }

    private void describeOrClose(boolean describes, Body body) throws IOException {
        char kind = body.kind();
        String name = body.string();
        body.end();
        if (kind != 'S' && kind != 'P')
            throw new PgError(SqlState.PROTOCOL_VIOLATION, "unknown kind of object " + (int) kind);
        if (!describes) {
            (kind == 'S' ? execution.statements : execution.portals).remove(name);
            replies.send('3');
        } else if (kind == 'S') execution.describe(execution.statements.get(name));
        else execution.describe(execution.portals.get(name));
    }

    private void execute(Body body) throws IOException {
        Portal portal = execution.portals.get(body.string());
        int maxRows = body.int32();
        body.end();
        execution.execute(portal, maxRows > 0 ? maxRows : Long.MAX_VALUE);
    }

    private void ready() throws IOException {
        awaitsSync = false;
        isCancelled = false;
        if (!transaction.isOpen()) execution.closePortals();
        for (String name : SessionSettings.REPORTED) {
            String value = transaction.settings().get(name);
            if (!value.equals(reported.put(name, value)))
                replies.send('S', new Fields().string(name).string(value));
        }
        replies.send('Z', new Fields().int8(transaction.status()));
        replies.flush();
    }

    private void checkInterruption() {
        checkRevocation();
        if (transport.hasEnded()) throw PgError.fatal(SqlState.QUERY_CANCELED, "the client has closed the connection");
        if (isCancelled) throw new PgError(SqlState.QUERY_CANCELED, "the query was cancelled by the user");
        long timeoutMs = transaction.settings().statementTimeoutMs();
        if (timeoutMs > 0 && context.nowMs().getAsLong() - statementStartMs >= timeoutMs)
            throw new PgError(
                    SqlState.QUERY_CANCELED,
                    "the query was cancelled after the statement_timeout of " + timeoutMs + " ms");
    }

    private void checkRevocation() {
        Optional<String> reason = identity.revocation().get();
        if (reason.isPresent())
            throw PgError.fatal(SqlState.INVALID_AUTHORIZATION, "closing the connection: " + reason.get());
    }

    private Caller caller() {
        Caller caller = identity.caller();
        return new Caller(
                caller.principal(),
                caller.address(),
                caller.protocol(),
                transaction.settings().get("application_name"),
                caller.api());
    }

    private SessionFacts facts() {
        String database = identity.parameters().getOrDefault("database", "chronik");
        return new SessionFacts(
                database,
                identity.caller().principal().getName(),
                identity.processId(),
                transaction.settings().values());
    }
}
