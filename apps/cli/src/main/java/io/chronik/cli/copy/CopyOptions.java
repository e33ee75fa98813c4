package io.chronik.cli.copy;

import io.chronik.admin.record.Filter;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.protocol.Failure;
import io.chronik.protocol.StartPoint;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Option;

/// The options that decide what a copy has. Only a run with the same ones resumes it.
final class CopyOptions {
    @Option(
            names = "--from",
            paramLabel = StartPoint.SYNTAX,
            description = "Where each partition starts, as for `chronik consume` (default: start).")
    private String from = "start";

    @Option(
            names = {"-p", "--partitions"},
            paramLabel = "N",
            split = ",",
            description = "Only copy these partitions.")
    private List<Integer> partitions = List.of();

    @Option(
            names = "--filter",
            paramLabel = "FILTER",
            description = "Only copy the records that match, as for `chronik consume`.")
    private String filter = "";

    @Option(
            names = "--drop-field",
            paramLabel = "PATH",
            description = "Remove this field, such as customer.email, from each value. Can be repeated.")
    private List<String> fields = List.of();

    @Option(names = "--drop-header", paramLabel = "NAME", description = "Remove this header. Can be repeated.")
    private List<String> headers = List.of();

    @Option(
            names = "--repartition",
            description = "Place records by their keys, also where that may change the order of a key's records.")
    private boolean repartition;

    @Option(names = "--raw", description = "Filter the stored bytes, also of records that seem to have a schema.")
    private boolean raw;

    /// It has `--from` as text, because a time can be relative.
    List<Object> definition() {
        return List.of(from, partitions, filter, fields, headers, raw);
    }

    /// @throws IllegalArgumentException with a message for the user
    StartPoint from() {
        return StartPoint.parse(from, Instant.now());
    }

    /// @throws Failure if it is not valid
    Filter filter() {
        return filter.isEmpty() ? Filter.ALL : Filter.parse(filter);
    }

    /// Empty for all.
    List<Integer> partitions() {
        return partitions;
    }

    boolean repartitions() {
        return repartition;
    }

    boolean isRaw() {
        return raw;
    }

    RecordChanges changes(RegistryClient registry) {
        return new RecordChanges(filter(), fields, headers, registry, raw);
    }
}
