package io.chronik.iceberg.commit;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.scan.OffsetRange;
import io.chronik.admin.scan.SourceTopic;
import io.chronik.iceberg.call.ChildCall;
import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.call.NewFile;
import io.chronik.iceberg.call.Write;
import io.chronik.iceberg.call.Written;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.state.Decoding;
import io.chronik.iceberg.state.Position;
import io.chronik.iceberg.state.Progress;
import io.chronik.iceberg.state.TableKeys;
import io.chronik.iceberg.state.TableState;
import io.chronik.sql.copies.plan.LeaderLog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Has the leaders write the records that a table lacks, all with the same columns.
///
/// @param logs by partition, without those whose leader is unknown
record Intake(Surroundings node, TableKeys keys, SourceTopic topic, TableState state, Map<Integer, LeaderLog> logs) {
    /// @param problem why some partitions were left out
    record Result(List<NewFile> files, Progress progress, Decoding decoding, Optional<String> problem) {}

    Result run() {
        Progress start = state.progress()
                .following(
                        logs.values(), state.source().isLatest(), node.clock().nowMs());
        List<Write.Part> parts = unread(start);
        if (parts.isEmpty()) return new Result(List.of(), start, state.decoding(), Optional.empty());
        Columns known = state.decoding().columns();
        Columns columns = known.stored().isEmpty() ? survey(parts, true) : known;
        List<Written> written = node.write(write(parts, columns));
        Map<Integer, Position> diverged = written.stream()
                .flatMap(each -> each.truncated().stream())
                .collect(Collectors.toMap(
                        partition -> partition,
                        partition -> start.of(log(partition)).diverged()));
        if (!diverged.isEmpty()) return new Result(List.of(), start.with(diverged), state.decoding(), Optional.empty());
        Optional<String> problem = problemIn(written);
        if (written.stream().anyMatch(Written::needsColumns)) {
            List<Write.Part> read = written.stream()
                    .flatMap(each -> each.parts().stream())
                    .map(part -> new Write.Part(part.range(), Optional.empty(), part.isCompacted()))
                    .toList();
            Columns needed = survey(read, false);
            if (!needed.stored().equals(columns.stored())) written = node.write(write(read, needed));
            columns = needed;
        }
        Map<Integer, Position> advanced = new HashMap<>();
        written.stream().flatMap(each -> each.parts().stream()).forEach(part -> {
            LeaderLog log = log(part.range().partition());
            advanced.put(
                    log.partition(), start.of(log).advanced(log, part.range().end(), part.last()));
        });
        List<NewFile> files =
                written.stream().flatMap(each -> each.file().stream()).toList();
        Decoding decoding = state.decoding()
                .plus(
                        columns,
                        written.stream().flatMap(each -> each.bases().stream()).toList(),
                        files.stream().mapToLong(NewFile::errorRecords).sum());
        return new Result(files, start.with(advanced), decoding, problem.isPresent() ? problem : problemIn(written));
    }

    private List<Write.Part> unread(Progress progress) {
        List<Write.Part> parts = new ArrayList<>();
        for (LeaderLog log : logs.values()) {
            Position position = progress.of(log);
            if (position.lagIn(log) > 0)
                parts.add(new Write.Part(
                        new OffsetRange(log.partition(), position.endOffset(), log.stableOffset()),
                        position.last().filter(last -> last.offset() >= log.startOffset()),
                        log.cleanEndOffset() >= 0));
        }
        // A file can be full before the last partitions have had their turn.
        Collections.shuffle(parts);
        return parts;
    }

    private Columns survey(List<Write.Part> parts, boolean isSample) {
        return ((ChildCall.Surveyed)
                        node.run(new Job.Survey(write(parts, state.decoding().columns()), isSample)))
                .columns();
    }

    private Write write(List<Write.Part> parts, Columns columns) {
        return new Write(keys, topic, parts, columns, state.source().isLatest());
    }

    private LeaderLog log(int partition) {
        return requireNonNull(logs.get(partition));
    }

    private static Optional<String> problemIn(List<Written> written) {
        return written.stream().flatMap(each -> each.problem().stream()).findFirst();
    }
}
