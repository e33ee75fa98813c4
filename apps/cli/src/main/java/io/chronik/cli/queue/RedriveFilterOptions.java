package io.chronik.cli.queue;

import io.chronik.admin.redrive.RedriveFilter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that select the dead letters to redrive.
final class RedriveFilterOptions {
    @Option(names = "--topic", paramLabel = "TOPIC", description = "Only records of this source topic.")
    private @Nullable String topic;

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "N",
            description = "Only records of this source partition.")
    private @Nullable Integer partition;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Only records that failed at or after this time, such as 2026-11-23T10:00:00Z, or 2h for"
                    + " two hours ago.")
    private @Nullable String since;

    @Option(names = "--until", paramLabel = "TIME", description = "Only records that failed before this time.")
    private @Nullable String until;

    @Option(
            names = {"-k", "--key"},
            paramLabel = "KEY",
            description = "Only records with exactly this key.")
    private @Nullable String key;

    @Option(
            names = {"-H", "--header"},
            paramLabel = "NAME[=VALUE]",
            description = "Only dead letters with this header. Can be repeated.")
    private List<String> headers = new ArrayList<>();

    @Option(
            names = "--error",
            paramLabel = "TEXT",
            description = "Only dead letters whose error contains this text, such as rejected or 'delivery count'.")
    private @Nullable String error;

    RedriveFilter filter(Instant now) {
        return new RedriveFilter(
                Optional.ofNullable(topic),
                Optional.ofNullable(partition),
                Optional.ofNullable(since).map(text -> RedriveFilter.timeMs(text, now)),
                Optional.ofNullable(until).map(text -> RedriveFilter.timeMs(text, now)),
                Optional.ofNullable(key),
                headers,
                Optional.ofNullable(error));
    }
}
