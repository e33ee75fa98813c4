package io.chronik.sql.engine;

import io.chronik.sql.message.SqlColumn;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlQuery;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.protocol.QueryLimits;
import io.chronik.sql.protocol.RunningQuery;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A query that runs on a thread of its own, at most two pages ahead of its reader.
public final class EngineQuery implements RunningQuery {
    private static final Logger LOG = LoggerFactory.getLogger(EngineQuery.class);
    /// DuckDB's parser and binder recurse. The stack takes memory only as far as it is used.
    private static final long STACK_BYTES = 64 << 20;
    private static final Duration INTERRUPT_INTERVAL = Duration.ofMillis(10);
    private static final long MIN_OUTPUT_BYTES = 64 << 20;
    private static final SqlError CANCELLED = new SqlError(SqlError.Kind.CANCELLED, "the query was cancelled");

    private final long startNs = System.nanoTime();
    private final BlockingQueue<SqlPage> pages = new ArrayBlockingQueue<>(1);
    private final QueryExecution execution;
    private final long maxOutputBytes;
    private final boolean isDiskShort;
    private final Thread thread;
    private final AtomicReference<@Nullable SqlError> stopped = new AtomicReference<>();
    private volatile boolean isFinished;
    private volatile List<SqlColumn> columns = List.of();

    /// Starts the query, which closes the database and the inputs when it ends.
    ///
    /// @param temporary where the query makes a directory for its files
    public EngineQuery(QueryDatabase database, QueryInputs inputs, SqlQuery query, QueryLimits limits, Path temporary) {
        Path directory = temporary.toAbsolutePath().resolve("query-" + UUID.randomUUID());
        execution = new QueryExecution(database, inputs, query, limits, directory, this::accept);
        isDiskShort = limits.isDiskShort();
        maxOutputBytes = isDiskShort ? limits.spillBytes() : Math.max(limits.spillBytes(), MIN_OUTPUT_BYTES);
        thread = Thread.ofPlatform()
                .daemon()
                .name("query")
                .stackSize(STACK_BYTES)
                .unstarted(() -> run(database, inputs, directory));
        thread.start();
    }

    private void run(QueryDatabase database, QueryInputs inputs, Path directory) {
        try (inputs;
                database) {
            Optional<SqlError> error = execute();
            if (error.isPresent()) put(SqlPage.failed(error.get(), stats()));
            isFinished = true;
            var _ = Thread.interrupted();
        } catch (SQLException e) {
            LOG.atWarn().addKeyValue("reason", e.getMessage()).log("cannot close a query's database");
        }
        try {
            Utils.delete(directory.toFile());
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("reason", e).log("cannot delete a query's temporary files");
        }
    }

    private Optional<SqlError> execute() {
        try {
            return execution.run();
        } catch (RuntimeException | Error e) {
            // No other child would find the class either. Uncaught, the error reaches the node, which disables SQL.
            if (e instanceof NoClassDefFoundError && e.getCause() instanceof ClassNotFoundException) throw e;
            if (stopped.get() == null) LOG.error("a query failed unexpectedly", e);
            return Optional.of(new SqlError(SqlError.Kind.ENGINE, "the query failed unexpectedly: " + e));
        }
    }

    private boolean accept(ResultReader.Part part) {
        columns = part.columns();
        return put(new SqlPage(
                part.columns(),
                part.parameterTypes(),
                part.data(),
                stats(),
                part.isLast(),
                part.isTruncated(),
                Optional.empty()));
    }

    private boolean put(SqlPage page) {
        try {
            while (stopped.get() == null) if (pages.offer(page, 1, TimeUnit.SECONDS)) return true;
        } catch (InterruptedException _) {
            // Only `stop` interrupts this thread.
        }
        return false;
    }

    private SqlStats stats() {
        return execution.stats(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
    }

    @Override
    public SqlPage next(Duration wait) {
        SqlPage page = null;
        try {
            if (stopped.get() == null) page = pages.poll(wait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (execution.output().resolve(ResultReader.PARQUET_FILE).toFile().length() > maxOutputBytes)
            stop(new SqlError(
                    SqlError.Kind.OUT_OF_MEMORY,
                    "the Parquet file is larger than " + (maxOutputBytes >> 20)
                            + " MiB; select less, or "
                            + (isDiskShort ? "free space on the node's disk" : "raise chronik.sql.spill.bytes")));
        SqlError error = stopped.get();
        if (error != null) return SqlPage.failed(error, stats());
        return page != null
                ? page
                : new SqlPage(columns, List.of(), new byte[0], stats(), false, false, Optional.empty());
    }

    /// Returns when the query has stopped, and its memory and files are free.
    @Override
    public void close() {
        stop(CANCELLED);
    }

    private void stop(SqlError reason) {
        stopped.compareAndSet(null, reason);
        try {
            do {
                if (!isFinished) {
                    execution.interrupt();
                    thread.interrupt();
                }
            } while (!thread.join(INTERRUPT_INTERVAL));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
