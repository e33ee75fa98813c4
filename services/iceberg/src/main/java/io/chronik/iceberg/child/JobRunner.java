package io.chronik.iceberg.child;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.scan.TopicSource;
import io.chronik.iceberg.call.ChildCall;
import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.call.StoreCall;
import io.chronik.iceberg.call.Write;
import io.chronik.iceberg.files.FileWriter;
import io.chronik.iceberg.files.NeededColumns;
import io.chronik.iceberg.files.RowInspection;
import io.chronik.iceberg.files.Workspace;
import io.chronik.iceberg.state.Position;
import io.chronik.iceberg.state.RowDecoding;
import io.chronik.iceberg.state.TableKeys;
import io.chronik.iceberg.table.FileListing;
import io.chronik.iceberg.table.TableJob;
import io.chronik.sql.protocol.QueryLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.apache.kafka.common.utils.Utils;

/// Runs jobs, each in a temporary directory of its own. Thread-safe.
///
/// @param directory the node's `iceberg/`
public record JobRunner(Path directory, TopicSource source, QueryLimits limits, long roomBytes, StoreCall.Store store) {
    public ChildCall.Reply run(Job job) {
        return switch (job) {
            case Job.WriteFile(Write write) ->
                in(write.keys(), workspace -> new ChildCall.FileWritten(new FileWriter(workspace).write(write)));
            case Job.Survey(Write write, RowDecoding decoding, boolean isSample) ->
                in(
                        write.keys(),
                        workspace ->
                                new ChildCall.Surveyed(new NeededColumns(workspace, write, decoding, isSample).run()));
            case Job.ListFiles list -> in(list.keys(), workspace -> new FileListing(list, workspace).run());
            case Job.FindLast(TableKeys keys, ScannedTopic topic, PartitionRange range, Position position) ->
                in(
                        keys,
                        workspace ->
                                new ChildCall.LastFound(new RowInspection(workspace).hasLast(topic, range, position)));
            case Job.InspectFile(TableKeys keys, String path) ->
                in(keys, workspace -> new RowInspection(workspace).ofFile(Path.of(path)));
            case Job.OnTable table ->
                in(
                        table.keys(),
                        workspace -> new ChildCall.AtVersion(new TableJob(
                                        table,
                                        workspace,
                                        directory.resolve(
                                                "keys/" + table.source().topicId()))
                                .run()));
        };
    }

    private ChildCall.Reply in(TableKeys keys, Function<Workspace, ChildCall.Reply> work) {
        try {
            Path temporary = Files.createTempDirectory("job");
            try {
                return work.apply(new Workspace(keys, store, source, limits, roomBytes, temporary));
            } finally {
                Utils.delete(temporary.toFile());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
