package io.chronik.sql.child;

import static java.util.Objects.requireNonNullElse;

import io.chronik.admin.scan.ClusterSource;
import io.chronik.api.child.ChildServer;
import io.chronik.protocol.Failure;
import io.chronik.sql.copies.query.QueryCopies;
import io.chronik.sql.engine.EngineQuery;
import io.chronik.sql.engine.QueryDatabase;
import io.chronik.sql.engine.QueryInputs;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlQuery;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.protocol.QueryCall;
import io.chronik.sql.protocol.QueryDialect;
import io.chronik.sql.protocol.RunningQuery;
import io.chronik.sql.protocol.SubmittedQuery;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/// The child process that runs a node's queries, one at a time. Its argument is the node's `sql/` directory.
public final class SqlChild implements ChildServer.Handler<QueryCall, SqlPage> {
    private static final SqlPage ENDED =
            new SqlPage(List.of(), List.of(), new byte[0], SqlStats.NONE, true, false, Optional.empty());

    private final Path sqlDirectory;
    private final Path temporary = Path.of(System.getProperty("java.io.tmpdir"));

    // Guarded by this object's monitor.
    /// The database for the next query is opened while the child waits for it.
    private Future<QueryDatabase> spare = openDatabase();

    private @Nullable RunningQuery query;

    /// What the node reads: `query`, or the dialect's view of it.
    private @Nullable RunningQuery result;

    private final ServiceLoader<QueryDialect> dialects =
            ServiceLoader.load(QueryDialect.class, QueryDialect.class.getClassLoader());

    private SqlChild(Path sqlDirectory) {
        this.sqlDirectory = sqlDirectory;
    }

    public static void main(String[] arguments) {
        ChildServer.serve(QueryCall.PROTOCOL, () -> new SqlChild(Path.of(arguments[0])));
    }

    private static Future<QueryDatabase> openDatabase() {
        FutureTask<QueryDatabase> opening = new FutureTask<>(QueryDatabase::new);
        Thread.ofPlatform().daemon().name("open-database").start(opening);
        return opening;
    }

    @Override
    public synchronized SqlPage handle(QueryCall call) {
        return switch (call) {
            case QueryCall.Start start -> {
                result = start(start);
                yield result.next(QueryCall.WAIT);
            }
            case QueryCall.Next _ -> {
                if (result == null) throw new Failure("no query is running");
                yield result.next(QueryCall.WAIT);
            }
            case QueryCall.End _ -> {
                end();
                yield ENDED;
            }
        };
    }

    private RunningQuery start(QueryCall.Start start) {
        SubmittedQuery submitted = start.submitted();
        Optional<QueryDialect.Session> session = submitted.session();
        if (session.isEmpty()) return startEngine(start, submitted.query());
        return dialects.findFirst()
                .orElseThrow(() -> new Failure("the jar chronik-postgres is missing or corrupt; reinstall Chronik"))
                .start(submitted.query(), session.get(), sql -> startEngine(start, sql));
    }

    private RunningQuery startEngine(QueryCall.Start start, SqlQuery sql) {
        end();
        var inputs = new QueryInputs(
                new ClusterSource(start.access().clientProperties()),
                new QueryCopies(sqlDirectory, start.access(), start.icebergTopics()));
        try {
            RunningQuery started = new EngineQuery(spare.get(), inputs, sql, start.limits(), temporary);
            query = started;
            return started;
        } catch (ExecutionException | InterruptedException e) {
            inputs.close();
            spare = openDatabase();
            throw new Failure("cannot start DuckDB: " + requireNonNullElse(e.getCause(), e), e);
        }
    }

    private void end() {
        result = null;
        if (query == null) return;
        query.close();
        query = null;
        spare = openDatabase();
    }
}
