package io.chronik.sql.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.TopicSource;
import io.chronik.api.history.LeaderState.EpochStart;
import io.chronik.api.history.LogFacts;
import io.chronik.protocol.Failure;
import io.chronik.sql.copies.plan.LeaderLog;
import io.chronik.sql.copies.plan.LeaderLogs;
import io.chronik.sql.copies.query.CopiesRequest;
import io.chronik.sql.copies.query.IcebergFiles;
import io.chronik.sql.copies.query.QueryCopies;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlQuery;
import io.chronik.sql.protocol.QueryLimits;
import io.chronik.sql.protocol.RunningQuery;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Runs queries in this process, as a child does.
public record TestEngine(TopicSource source, Path temporary, QueryLimits limits) {
    /// All pages of a query.
    public record Result(List<SqlPage> pages) {
        public SqlPage last() {
            return pages.getLast();
        }

        public List<List<@Nullable String>> rows() {
            assertThat(last().error()).isEmpty();
            return pages.stream().flatMap(page -> page.rows().stream()).toList();
        }

        /// Each row as its cells with `|` between them.
        public List<String> lines() {
            return rows().stream()
                    .map(row -> row.stream().map(String::valueOf).collect(Collectors.joining("|")))
                    .toList();
        }

        public SqlError error() {
            return last().error().orElseThrow(() -> new AssertionError("the query returned " + lines()));
        }

        public static Result of(RunningQuery query) {
            try (query) {
                List<SqlPage> pages = new ArrayList<>();
                do pages.add(query.next(Duration.ofMillis(100)));
                while (!pages.getLast().isLast());
                return new Result(pages);
            }
        }
    }

    public TestEngine(TopicSource source, Path temporary) {
        this(source, temporary, new QueryLimits(2, 256 << 20, 256 << 20, false));
    }

    private List<LogFacts> facts(CopiesRequest.DescribeLogs wanted, UnaryOperator<LeaderLog> history) {
        return source.topics().stream()
                .filter(topic -> topic.id().equals(wanted.topicId()))
                .flatMap(topic -> source.ranges(topic, wanted.partitions()).stream())
                .map(range -> LeaderLogs.of(
                        range.partition(),
                        range.start(),
                        range.end(),
                        range.end(),
                        0,
                        -1,
                        List.of(new EpochStart(0, 0))))
                .map(log -> LeaderLogs.ofTopic(history.apply(log), wanted.topicId(), List.of())
                        .facts())
                .toList();
    }

    public RunningQuery start(SqlQuery query) {
        return start(query, log -> log);
    }

    /// @param history what has happened to each log
    RunningQuery start(SqlQuery query, UnaryOperator<LeaderLog> history) {
        return start(
                query,
                new QueryCopies(
                        temporary.resolve("sql"),
                        temporary,
                        request -> {
                            if (!(request instanceof CopiesRequest.DescribeLogs wanted))
                                throw new Failure("there are no copies");
                            return new CopiesRequest.Found(List.of(), Optional.of(facts(wanted, history)));
                        },
                        _ -> IcebergFiles.NONE));
    }

    public RunningQuery start(SqlQuery query, QueryCopies copies) {
        try {
            return new EngineQuery(new QueryDatabase(), new QueryInputs(source, copies), query, limits, temporary);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    public Result run(SqlQuery query) {
        return Result.of(start(query));
    }

    public Result run(String text) {
        return run(SqlQuery.of(text));
    }

    public List<String> lines(String text) {
        return run(text).lines();
    }

    static SqlQuery query(String text, SqlQuery.Output output, SqlQuery.Argument... arguments) {
        return new SqlQuery(text, List.of(arguments), output, Optional.empty(), Optional.empty(), Optional.empty());
    }

    static SqlQuery.Argument untyped(String text) {
        return new SqlQuery.Argument(Optional.empty(), Optional.of(text));
    }
}
