package io.chronik.iceberg.table;

import io.chronik.host.isolation.Causes;
import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.call.NewFile;
import io.chronik.iceberg.call.StoreCall;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Partitioning;
import io.chronik.iceberg.files.DeleteWriter;
import io.chronik.iceberg.files.StoredFile;
import io.chronik.iceberg.files.Workspace;
import io.chronik.iceberg.state.KeyMeanings;
import io.chronik.iceberg.state.RowDecoding;
import io.chronik.iceberg.state.SchemaMeanings;
import io.chronik.iceberg.state.TableConversion;
import io.chronik.iceberg.state.TableState;
import io.chronik.iceberg.state.TableStopped;
import io.chronik.iceberg.state.TableVersion;
import io.chronik.protocol.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.iceberg.AppendFiles;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.RowDelta;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.exceptions.RESTException;

/// Loads a table, checks it, and applies one action. Not thread-safe.
public final class TableJob {
    private final Job.OnTable job;
    private final Workspace workspace;
    private final Path keyCache;
    private final StoreFiles files;

    /// @param keyCache a directory for this table that outlasts the job
    public TableJob(Job.OnTable job, Workspace workspace, Path keyCache) {
        this.job = job;
        this.workspace = workspace;
        this.keyCache = keyCache;
        files = new StoreFiles(workspace);
    }

    public TableVersion run() {
        try (Versions versions = job.catalog().isPresent()
                ? new RestVersions(job.catalog().get(), job.keys().table(), files)
                : new StoreVersions(job.keys(), files, job.base(), job.allowsFormat2())) {
            Optional<TableMetadata> loaded = load(versions);
            if (job.action() instanceof Job.Drop(boolean isForced)) {
                drop(versions, loaded, isForced);
                return job.base().orElseThrow();
            }
            if (loaded.isEmpty() && job.base().isPresent())
                throw TableStopped.diverged(
                        "the catalog does not find the table, which was dropped or renamed (undo that, or register "
                                + job.base().get().metadataLocation() + ")");
            return describe(change(versions, loaded.orElseGet(() -> create(versions))));
        } catch (RESTException | CommitFailedException | CommitStateUnknownException e) {
            throw new Failure("a request to the catalog has failed: " + Causes.describe(e), e);
        }
    }

    private Optional<TableMetadata> load(Versions versions) {
        try {
            return versions.load();
        } catch (RESTException | NotFoundException e) {
            if (job.catalog().isEmpty() || job.base().isEmpty()) throw e;
            throw new Failure(
                    "a request to the catalog has failed: " + Causes.describe(e)
                            + " (if it was restored and names a deleted file, " + repair() + ")",
                    e);
        }
    }

    private String repair() {
        return "unregister the table there without deleting its files, and register "
                + job.base().orElseThrow().metadataLocation();
    }

    private void drop(Versions versions, Optional<TableMetadata> loaded, boolean isForced) {
        boolean isOwn = loaded.flatMap(ForeignChanges::stateOf)
                .filter(state -> state.source().equals(job.source()))
                .isPresent();
        if (!isForced && !isOwn) throw TableStopped.mayBeInUse("the table was dropped from the catalog, or renamed");
        if (!isForced && !TableDraft.mayDeleteFiles(loaded.orElseThrow()))
            throw TableStopped.mayBeInUse("the table has gc.enabled=false");
        if (isOwn) versions.drop();
    }

    private TableMetadata create(Versions versions) {
        return versions.create(
                IcebergTypes.schema(Columns.NONE),
                job.source().location(),
                Map.of(
                        TableDraft.STATE, TableDraft.json(TableState.empty(job.source())),
                        TableProperties.FORMAT_VERSION, "2",
                        TableProperties.METADATA_DELETE_AFTER_COMMIT_ENABLED, "true",
                        TableProperties.METADATA_PREVIOUS_VERSIONS_MAX, "5",
                        TableProperties.MANIFEST_MIN_MERGE_COUNT, "8",
                        TableProperties.MANIFEST_TARGET_SIZE_BYTES, Integer.toString(1 << 20)));
    }

    private TableMetadata change(Versions versions, TableMetadata base) {
        TableState state = ForeignChanges.check(base, job.source());
        if (job.base().filter(known -> !known.state().equals(state)).isPresent()) {
            if (job.catalog().isEmpty())
                throw TableStopped.diverged(base.metadataFileLocation() + " was changed or damaged");
            // Retention has followed the head, so the files of the lost commits can be the only copy of their rows.
            if (state.commit() < job.base().get().state().commit())
                throw new TableStopped("the catalog has lost commits; " + repair());
            if (!(job.action() instanceof Job.Open)) throw new Failure("another node has committed meanwhile");
        }
        TableDraft draft = new TableDraft(base, state, job.keys(), files);
        Maintenance maintenance = new Maintenance(draft, workspace, job.settings());
        List<String> unused = List.of();
        switch (job.action()) {
            case Job.Open _, Job.Drop _ -> {}
            case Job.Append append -> {
                append(draft, append);
                boolean isNew = append.decoding()
                        .conversion()
                        .flatMap(TableConversion::index)
                        .isEmpty();
                if ((append.mayConvert() && isNew) || !job.allowsFormat2()) convert(draft);
                draft.expireSnapshots(job.settings().snapshotRetentionMs(), job.nowMs());
            }
            case Job.Convert _ -> convert(draft);
            case Job.Maintain _ -> {
                // Records that another engine's snapshots were checked, before they expire.
                if (ForeignChanges.isForeign(base.currentSnapshot()))
                    draft.addSnapshot(draft.table().newAppend());
                maintenance.applyRetention(job.nowMs());
                maintenance.merge();
                draft.expireSnapshots(job.settings().snapshotRetentionMs(), job.nowMs());
            }
            case Job.Purge purge -> maintenance.purge(purge);
            case Job.Sweep _ -> {
                requireSameSchemas(state.decoding());
                unused = new Sweep(workspace, files, base).findUnused(job.nowMs());
                // An external catalog knows no terms. A new snapshot makes it reject a predecessor's late commit.
                if (job.catalog().isPresent() && !unused.isEmpty() && draft.isFirstOfTerm())
                    draft.addSnapshot(draft.table().newAppend());
            }
        }
        TableMetadata result = draft.current().changes().isEmpty() ? base : versions.commit(base, draft.current());
        if (job.action() instanceof Job.Purge && job.catalog().isPresent())
            unused = new Sweep(workspace, files, result).findRemovedSince(base);
        unused.stream()
                .gather(Gatherers.windowFixed(1_000))
                .forEach(keys -> workspace.store().call(new StoreCall.DeleteObjects(keys)));
        return result;
    }

    /// A sweep needs no registry, and the next check may succeed.
    private void requireSameSchemas(RowDecoding decoding) {
        String topic = job.source().topic();
        try {
            new SchemaMeanings(workspace.source().registry(), topic, decoding).requireUnchanged();
            var _ = new KeyMeanings(workspace.schemas(topic, Optional.empty())).follow(decoding.columns());
        } catch (Failure _) {
            // The registry does not respond.
        }
    }

    private void convert(TableDraft draft) {
        if (draft.state().decoding().conversion().isPresent()) new ConversionStep(job, draft, workspace, files).run();
    }

    private void append(TableDraft draft, Job.Append append) {
        RowDecoding decoding = append.decoding();
        Rewind rewind = job.source().isLatest() ? Rewind.update(draft, append) : Rewind.NONE;
        draft.set(
                append.progress(),
                decoding.with(decoding.conversion()
                        .map(begun -> begun.upTo(draft.current().lastSequenceNumber()))));
        if (job.allowsFormat2())
            PartitionSpecs.update(
                    draft.table(),
                    Partitioning.of(job.settings().partitionBy(), decoding.columns(), decoding.renames())
                            .terms());
        List<DataFile> added = append.files().stream().map(draft::describe).toList();
        if (!job.source().isLatest() || added.isEmpty()) {
            AppendFiles update = draft.table().newAppend();
            added.forEach(update::appendFile);
            draft.addSnapshot(update);
            return;
        }
        List<LiveFile> existing = draft.liveFiles(_ -> true);
        Map<Boolean, List<StoredFile>> byAge = existing.stream()
                .collect(Collectors.partitioningBy(
                        rewind::follows, Collectors.mapping(LiveFile::stored, Collectors.toList())));
        Map<String, NewFile> deletes = new DeleteWriter(workspace, keyCache, decoding.columns())
                .write(
                        byAge.getOrDefault(true, List.of()),
                        rewind.startOffsets(),
                        byAge.getOrDefault(false, List.of()),
                        added.stream()
                                .map(file -> new LiveFile(file, List.of()).stored())
                                .toList(),
                        append.progress());
        RowDelta update = draft.table().newRowDelta();
        Snapshot base = draft.current().currentSnapshot();
        if (base != null) update.validateFromSnapshot(base.snapshotId());
        added.forEach(update::addRows);
        Stream.concat(existing.stream().map(LiveFile::data), added.stream()).forEach(data -> {
            NewFile positions = deletes.get(data.location());
            if (positions != null) update.addDeletes(draft.describeDeletes(positions, data));
        });
        for (LiveFile file : existing) {
            if (deletes.containsKey(file.data().location())) file.ownDeletes().forEach(update::removeDeletes);
        }
        draft.addSnapshot(update);
    }

    private TableVersion describe(TableMetadata metadata) {
        return new TableVersion(
                metadata.metadataFileLocation(),
                job.catalog().isPresent(),
                ForeignChanges.check(metadata, job.source()),
                TableDraft.total(metadata, SnapshotSummary.TOTAL_RECORDS_PROP)
                        - TableDraft.total(metadata, SnapshotSummary.TOTAL_POS_DELETES_PROP),
                TableDraft.total(metadata, SnapshotSummary.TOTAL_DATA_FILES_PROP)
                        + TableDraft.total(metadata, SnapshotSummary.TOTAL_DELETE_FILES_PROP),
                TableDraft.total(metadata, SnapshotSummary.TOTAL_FILE_SIZE_PROP),
                metadata.snapshots().size(),
                Optional.ofNullable(metadata.currentSnapshot()).map(Snapshot::timestampMillis));
    }
}
