package io.chronik.iceberg.commit;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.iceberg.call.ChildCall;
import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.call.PartitionFile;
import io.chronik.iceberg.call.Write;
import io.chronik.iceberg.call.Written;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Partitioning;
import io.chronik.iceberg.columns.StoredKeys;
import io.chronik.iceberg.state.Position;
import io.chronik.iceberg.state.Progress;
import io.chronik.iceberg.state.RowDecoding;
import io.chronik.iceberg.state.TableConversion;
import io.chronik.iceberg.state.TableKeys;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.iceberg.state.TableState;
import io.chronik.iceberg.state.TableStopped;
import io.chronik.protocol.Failure;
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
record AppendWriter(
        CommitContext node,
        TableKeys keys,
        ScannedTopic topic,
        TableSettings settings,
        TableState state,
        Map<Integer, LeaderLog> logs) {
    /// @param problem why some partitions were left out
    record Result(
            List<PartitionFile> files,
            Progress start,
            Progress progress,
            RowDecoding decoding,
            Optional<String> problem) {}

    Result run() {
        Progress stored = node.allowsFormat2()
                ? state.progressIn(
                        node.originOf(topic.id()), logs.values(), node.clock().nowMs())
                : state.progress();
        Progress noted = stored.lineage().isPresent() ? stored.noting(logs.values()) : stored;
        if (!noted.equals(stored)) return emptyResult(noted, known());
        Progress start = stored.following(
                logs.values(), state.source().isLatest(), node.clock().nowMs());
        List<Write.Part> parts = unread(start);
        if (known().holdsCommits()) return emptyResult(start, known());
        if (parts.isEmpty()) return emptyResult(start, withLateKeys());

        RowDecoding assumed = known().columns().stored().isEmpty() ? survey(parts, true) : known();
        if (assumed.holdsCommits()) return emptyResult(start, assumed);
        List<Written> written = node.write(write(parts, assumed));
        Map<Integer, Position> diverged = written.stream()
                .flatMap(each -> each.truncated().stream())
                .collect(Collectors.toMap(
                        partition -> partition,
                        partition -> start.of(log(partition)).diverged()));
        if (!diverged.isEmpty()) return emptyResult(start.with(diverged), known());
        Optional<String> problem = problemIn(written);
        if (written.stream().noneMatch(Written::needsColumns) && usesKnownSchemas(written, assumed))
            return resultOf(written, start, assumed, problem);

        List<Write.Part> read = written.stream()
                .flatMap(each -> each.parts().stream())
                .map(part -> new Write.Part(part.range(), Optional.empty(), part.isCompacted()))
                .toList();
        RowDecoding needed = survey(read, false);
        if (needed.holdsCommits()) return emptyResult(start, needed);
        if (!needed.columns().equals(assumed.columns()) || !usesKnownSchemas(written, needed))
            written = node.write(write(read, needed));
        if (!usesKnownSchemas(written, needed)) throw new Failure("a schema has changed during the commit");
        return resultOf(written, start, needed, problem);
    }

    private RowDecoding known() {
        if (!node.allowsFormat2()) return state.decoding();
        RowDecoding upgraded = state.upgradedDecoding();
        return state.reads(node.originOf(topic.id()))
                ? upgraded
                : upgraded.afterRestore(state.source().isLatest());
    }

    /// Begins the conversion of keys whose schema has arrived, although there is no record to commit.
    private RowDecoding withLateKeys() {
        RowDecoding known = known();
        StoredKeys stored = StoredKeys.of(known.columns());
        if (stored.raw().stream().allMatch(form -> form.id().isEmpty())) return known;
        try {
            RowDecoding needed = survey(List.of(), true);
            return needed.conversion()
                            .flatMap(TableConversion::target)
                            .filter(target -> stored.areDecodedIn(StoredKeys.of(target.columns())))
                            .isPresent()
                    ? needed
                    : known;
        } catch (Failure _) {
            // An idle table needs no registry.
            return known;
        }
    }

    /// Whether the leaders have read the records by the same schema versions as the table's other rows.
    private static boolean usesKnownSchemas(List<Written> written, RowDecoding decoding) {
        return written.stream().allMatch(each -> decoding.bases().containsAll(each.bases()));
    }

    private static Result emptyResult(Progress progress, RowDecoding decoding) {
        return new Result(List.of(), progress, progress, decoding, Optional.empty());
    }

    private Result resultOf(List<Written> written, Progress start, RowDecoding decoding, Optional<String> problem) {
        Map<Integer, Position> advanced = new HashMap<>();
        written.stream().flatMap(each -> each.parts().stream()).forEach(part -> {
            LeaderLog log = log(part.range().partition());
            advanced.put(
                    log.partition(), start.of(log).advanced(log, part.range().end(), part.last()));
        });
        List<PartitionFile> files = written.stream().flatMap(Written::files).toList();
        long errors =
                files.stream().mapToLong(each -> each.file().errorRecords()).sum();
        return new Result(
                files,
                start,
                advanced.isEmpty()
                        ? start
                        : start.with(advanced).readAt(node.clock().nowMs()),
                decoding.withErrorRecords(decoding.errorRecords() + errors),
                problem.or(() -> problemIn(written)));
    }

    private List<Write.Part> unread(Progress progress) {
        List<Write.Part> parts = new ArrayList<>();
        for (LeaderLog log : logs.values()) {
            Position position = progress.of(log);
            if (position.lagIn(log) > 0)
                parts.add(new Write.Part(
                        new PartitionRange(log.partition(), position.endOffset(), log.stableOffset()),
                        position.lastIn(log),
                        log.cleanEndOffset() >= 0));
        }
        // A file can be full before the last partitions have had their turn.
        Collections.shuffle(parts);
        return parts;
    }

    private RowDecoding survey(List<Write.Part> parts, boolean isSample) {
        Job job = new Job.Survey(write(parts, known()), known(), isSample);
        return ((ChildCall.Surveyed) node.run(job)).decoding();
    }

    private Write write(List<Write.Part> parts, RowDecoding decoding) {
        Columns columns = decoding.columns();
        if (!settings.partitionBy().isEmpty() && !node.allowsFormat2())
            throw new TableStopped(TableSettings.PARTITION_BY
                    + " needs metadata version 9; finalize the upgrade, or remove the setting");
        var options = new Write.Options(
                settings.keepsRaw().orElse(false),
                Partitioning.of(settings.partitionBy(), columns, decoding.renames())
                        .terms());
        return new Write(
                keys,
                topic,
                parts,
                columns,
                state.source().isLatest(),
                Optional.of(options).filter(_ -> node.allowsFormat2()));
    }

    private LeaderLog log(int partition) {
        return requireNonNull(logs.get(partition));
    }

    private static Optional<String> problemIn(List<Written> written) {
        return written.stream().flatMap(each -> each.problem().stream()).findFirst();
    }
}
