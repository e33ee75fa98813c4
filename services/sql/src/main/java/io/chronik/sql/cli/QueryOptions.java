package io.chronik.sql.cli;

import io.chronik.commands.client.Converters;
import io.chronik.sql.message.SqlQuery;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that are sent with each statement.
final class QueryOptions {
    @Option(
            names = {"-n", "--max-rows"},
            paramLabel = "COUNT",
            description = "Truncate the result after this many rows.")
    private @Nullable Long maxRows;

    @Option(
            names = "--param",
            paramLabel = "VALUE",
            description = "The value of $1. Repeat it for $2 and so on. Values are never read as SQL.")
    private List<String> parameters = List.of();

    @Option(
            names = "--query-timeout",
            paramLabel = "DURATION",
            converter = Converters.ToDuration.class,
            description = "Cancel the query after this time, such as 30s (default: the node's chronik.sql.timeout.ms).")
    private @Nullable Duration timeout;

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description = "The zone in which times are shown and days begin, such as Europe/Berlin (default: UTC).")
    private @Nullable String timeZone;

    /// What is wrong with the options, if anything.
    Optional<String> problem() {
        if (maxRows != null && maxRows < 0) return Optional.of("-n must not be negative");
        if (timeout != null && timeout.toMillis() < 1) return Optional.of("--query-timeout must be longer than 0");
        return Optional.empty();
    }

    SqlQuery query(String statement, SqlQuery.Output output) {
        return new SqlQuery(
                statement,
                parameters.stream()
                        .map(value -> new SqlQuery.Argument(Optional.empty(), Optional.of(value)))
                        .toList(),
                output,
                Optional.ofNullable(maxRows),
                Optional.ofNullable(timeout).map(Duration::toMillis),
                Optional.ofNullable(timeZone));
    }
}
