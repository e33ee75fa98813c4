package io.chronik.sql.node;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.extension.Sender;
import io.chronik.api.extension.SenderService;
import io.chronik.net.ClientConnection;
import io.chronik.protocol.extension.Extension;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlQuery;
import io.chronik.sql.message.SqlRequest;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.protocol.RunningQuery;
import io.chronik.sql.protocol.SqlQueries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/// Serves the queries of the CLI. A connection has at most one, which ends when the connection closes.
public final class SqlService implements SenderService<SqlRequest, SqlPage> {
    private static final Duration WAIT = Duration.ofMillis(250);

    private static final SqlError UNKNOWN = new SqlError(
            SqlError.Kind.UNAVAILABLE,
            "the query has ended, because the connection to its node was lost; run it again");

    private final SqlQueries queries;
    private final Map<Long, Session> sessions = new ConcurrentHashMap<>();

    private record Session(KafkaPrincipal principal, RunningQuery query, ClientConnection.CloseEvent onClose) {}

    public SqlService(SqlQueries queries) {
        this.queries = queries;
    }

    @Override
    public Extension<SqlRequest, SqlPage> extension() {
        return SqlRequest.EXTENSION;
    }

    /// [SqlQueries] authorizes and audits each query.
    @Override
    public void authorize(SqlRequest request, ClientPermissions permissions) {}

    @Override
    public List<AdminChange> changes(SqlRequest request, short errorCode) {
        return List.of();
    }

    @Override
    public SqlPage handle(SqlRequest request, Sender sender) {
        long connection = sender.connection().id();
        if (request instanceof SqlRequest.StartQuery(SqlQuery query)) start(query, sender);
        Session session = sessions.get(connection);
        boolean isOwner =
                session != null && session.principal().equals(sender.caller().principal());
        if (request instanceof SqlRequest.CancelQuery) {
            if (session == null || !isOwner) return SqlPage.failed(PageSlot.CANCELLED, SqlStats.NONE);
            session.query().close();
        }
        if (session == null || !isOwner) return SqlPage.failed(UNKNOWN, SqlStats.NONE);
        SqlPage page = session.query().next(WAIT);
        if (page.isLast() && sessions.remove(connection, session)) end(session);
        return page;
    }

    private void start(SqlQuery query, Sender sender) {
        long connection = sender.connection().id();
        end(sessions.remove(connection));
        RunningQuery running = queries.start(sender.caller().withApi("SQL"), query);
        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        Session session = new Session(
                sender.caller().principal(), running, sender.connection().onClose(() -> closed.complete(true)));
        end(sessions.put(connection, session));
        // Only now, because the connection may have closed already.
        var _ = closed.thenRun(() -> end(sessions.remove(connection)));
    }

    private static void end(@Nullable Session session) {
        if (session == null) return;
        session.query().close();
        session.onClose().cancel();
    }
}
