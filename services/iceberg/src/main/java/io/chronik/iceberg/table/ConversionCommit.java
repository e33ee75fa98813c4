package io.chronik.iceberg.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Partitioning;
import io.chronik.iceberg.columns.TypeChanges;
import io.chronik.iceberg.files.FileConverter;
import io.chronik.iceberg.state.RowDecoding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.RowDelta;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;

/// Puts a conversion's copies in the place of their sources. An incremental reader then gets each appended value, or
/// an error. Not thread-safe.
final class ConversionCommit {
    private final Job.OnTable job;
    private final TableDraft draft;
    private final StoreFiles files;
    private final List<LiveFile> sources;
    /// Keyed by the URL of the source.
    private final Map<String, FileConverter.Copy> copies = new HashMap<>();

    ConversionCommit(Job.OnTable job, TableDraft draft, StoreFiles files, List<LiveFile> sources, StagedFiles staged) {
        this.job = job;
        this.draft = draft;
        this.files = files;
        this.sources = sources;
        sources.forEach(file -> copies.put(file.data().location(), staged.copyOf(file.data())));
    }

    /// @param hasHistory whether the files of earlier snapshots have copies too
    /// @param hasAll false if the columns stay, and only older files have copies
    void run(RowDecoding after, boolean hasHistory, boolean hasAll) {
        TableMetadata former = draft.current();
        List<LiveFile> live =
                draft.liveFiles(file -> copies.containsKey(file.data().location()));
        if (hasHistory
                && keepsPartitions(after.columns())
                && new TypeChanges(draft.state().decoding().columns(), after.columns()).cannotBeMisread()) {
            draft.set(after);
            new SnapshotHistory(draft)
                    .replaceFiles(file -> copies.containsKey(file.location()) ? describeCopy(file) : Optional.empty());
        } else if (hasAll) {
            startNewHistory(after, live);
        } else {
            draft.set(after);
            if (!live.isEmpty())
                draft.replace(
                        live,
                        live.stream()
                                .flatMap(file -> describeCopy(file.data()).stream())
                                .toList(),
                        true);
        }
        // A release with format 1 would delete those files, and leave the snapshot.
        if (job.allowsFormat2()) keepFilesOf(former);
        draft.set(after.withErrorRecords(draft.liveFiles(_ -> true).stream()
                .mapToLong(LiveFile::errorRecords)
                .sum()));
        draft.addSnapshot(draft.table().newAppend());
    }

    /// A manifest has one partitioning, whose fields keep their types.
    private boolean keepsPartitions(Columns columns) {
        Schema schema = IcebergTypes.schema(columns);
        TableMetadata table = draft.current();
        return table.specs().stream()
                        .flatMap(spec -> spec.fields().stream())
                        .allMatch(field -> Objects.equals(
                                schema.findType(field.sourceId()),
                                table.schema().findType(field.sourceId())))
                && sources.stream()
                        .allMatch(file -> copyOf(file.data())
                                .data()
                                .flatMap(copy -> PartitionSpecs.find(table, copy.terms()))
                                .filter(spec -> spec.specId() == file.data().specId())
                                .isPresent());
    }

    /// The new rows descend from no snapshot that a reader has seen, so an incremental read from there fails.
    private void startNewHistory(RowDecoding after, List<LiveFile> live) {
        PartitionSpecs.update(draft.table(), List.of());
        draft.replace(live, List.of(), false);
        long emptiedId = draft.current().currentSnapshot().snapshotId();
        draft.addSnapshot(draft.table().newAppend());
        long emptyId = draft.current().currentSnapshot().snapshotId();
        draft.keepSnapshots(1, true);

        draft.set(after);
        if (job.allowsFormat2())
            PartitionSpecs.update(
                    draft.table(),
                    Partitioning.of(job.settings().partitionBy(), after.columns(), after.renames())
                            .terms());
        List<DataFile> data = new ArrayList<>();
        List<DeleteFile> deletes = new ArrayList<>();
        for (LiveFile file : live) {
            describeCopy(file.data()).ifPresent(data::add);
            copyOf(file.data())
                    .deletes()
                    .ifPresent(positions -> deletes.add(draft.describeDeletes(positions, data.getLast())));
        }
        RowDelta update = draft.table().newRowDelta().validateFromSnapshot(emptyId);
        data.forEach(update::addRows);
        deletes.forEach(update::addDeletes);
        draft.addSnapshot(update);
        draft.keepSnapshots(1, true);
        // These go even if the table forbids expiring snapshots.
        List<Snapshot> empty = Stream.of(emptiedId, emptyId)
                .map(draft.current()::snapshot)
                .filter(Objects::nonNull)
                .toList();
        draft.commit(
                draft.current(),
                TableMetadata.buildFrom(draft.current()).removeSnapshots(empty).build());
    }

    /// Keeps the files for the queries that are still reading them.
    private void keepFilesOf(TableMetadata former) {
        String url = draft.metadataFileLocation(UUID.randomUUID() + ".former");
        files.upload(url, TableMetadataParser.toJson(former).getBytes(UTF_8));
        draft.addSnapshot(draft.table().newAppend().set(TableDraft.FORMER, url));
    }

    private Optional<DataFile> describeCopy(DataFile source) {
        return copyOf(source).data().map(draft::describe);
    }

    private FileConverter.Copy copyOf(DataFile source) {
        return requireNonNull(copies.get(source.location()));
    }
}
