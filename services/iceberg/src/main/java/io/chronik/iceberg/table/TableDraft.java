package io.chronik.iceberg.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.iceberg.call.NewFile;
import io.chronik.iceberg.call.PartitionFile;
import io.chronik.iceberg.columns.PartitionTerm;
import io.chronik.iceberg.state.Progress;
import io.chronik.iceberg.state.RowDecoding;
import io.chronik.iceberg.state.TableKeys;
import io.chronik.iceberg.state.TableState;
import io.chronik.protocol.extension.RecordCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.ExpireSnapshots;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.LocationProviders;
import org.apache.iceberg.OverwriteFiles;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.RewriteFiles;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.SnapshotUpdate;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.LocationProvider;
import org.apache.iceberg.util.DataFileSet;
import org.apache.iceberg.util.DeleteFileSet;
import org.apache.iceberg.util.SnapshotUtil;

/// Changes of a table that are committed together or not at all. The library never sees a newer version, so it cannot
/// retry them on top of a rival's commit. Not thread-safe.
final class TableDraft implements TableOperations {
    static final String STATE = "chronik.state";
    static final String SNAPSHOT = "chronik.snapshot";
    static final String COMMIT = "chronik.commit";
    /// The key in a snapshot's summary of the table's metadata before a conversion. Its files stay for as long as that
    /// snapshot.
    static final String FORMER = "chronik.former-metadata";

    static final String TERM = "chronik.term";

    private static final int DEFAULT_SNAPSHOTS = 100;
    private static final long DEFAULT_SNAPSHOT_RETENTION_MS = TimeUnit.DAYS.toMillis(1);

    private final TableKeys keys;
    private final FileIO files;
    private final Table table;
    private final boolean isFirstOfTerm;
    private TableMetadata metadata;
    private TableState state;

    TableDraft(TableMetadata base, TableState state, TableKeys keys, FileIO files) {
        metadata = base;
        isFirstOfTerm = base.snapshots().stream()
                .noneMatch(snapshot -> keys.term().equals(snapshot.summary().get(TERM)));
        this.state = state;
        this.keys = keys;
        this.files = files;
        table = new BaseTable(this, keys.table(), _ -> {});
    }

    /// Whether this term has committed no snapshot yet.
    boolean isFirstOfTerm() {
        return isFirstOfTerm;
    }

    Table table() {
        return table;
    }

    TableState state() {
        return state;
    }

    /// The table gets them with the next snapshot.
    void set(Progress progress, RowDecoding decoding) {
        // A conversion can give a value another notation than its record has.
        state = state.with(
                decoding.conversion().isPresent() ? progress.inexactBefore(Long.MAX_VALUE) : progress, decoding);
        Schema schema = IcebergTypes.schema(decoding.columns(), metadata.schema());
        if (!IcebergTypes.areAlike(schema, metadata.schema()))
            metadata = TableMetadata.buildFrom(metadata)
                    .setCurrentSchema(schema, Math.max(metadata.lastColumnId(), schema.highestFieldId()))
                    .build();
    }

    void set(RowDecoding decoding) {
        set(state.progress(), decoding);
    }

    void addSnapshot(SnapshotUpdate<?> update) {
        update.set(COMMIT, Long.toString(state.commit() + 1));
        update.set(TERM, keys.term());
        update.set("chronik.offsets", state.progress().endOffsets());
        update.commit();
        state = state.afterSnapshot(total(metadata, SnapshotSummary.TOTAL_RECORDS_PROP));
        saveState();
    }

    /// An external catalog orders only commits that have a snapshot.
    void saveState() {
        metadata = TableMetadata.buildFrom(metadata)
                .setProperties(Map.of(
                        STATE,
                        json(state),
                        SNAPSHOT,
                        Long.toString(metadata.currentSnapshot().snapshotId())))
                .build();
    }

    void setProperty(String name, String value) {
        metadata = TableMetadata.buildFrom(metadata)
                .setProperties(Map.of(name, value))
                .build();
    }

    static String json(TableState state) {
        return new String(RecordCodec.write(TableState.class, state), UTF_8);
    }

    static long total(TableMetadata metadata, String name) {
        Snapshot current = metadata.currentSnapshot();
        return current == null ? 0 : Long.parseLong(current.summary().getOrDefault(name, "0"));
    }

    /// Other engines forbid it for a table that shares its files.
    static boolean mayDeleteFiles(TableMetadata metadata) {
        return metadata.propertyAsBoolean(TableProperties.GC_ENABLED, true);
    }

    DataFile describe(PartitionFile file) {
        List<PartitionTerm> terms = file.terms();
        // A partitioning that no file has used may have expired.
        if (PartitionSpecs.find(metadata, terms).isEmpty()) {
            List<PartitionTerm> current = PartitionSpecs.termsOf(metadata.spec());
            PartitionSpecs.update(table, terms);
            PartitionSpecs.update(table, current);
        }
        PartitionSpec spec = PartitionSpecs.find(metadata, terms).orElseThrow();
        return IcebergTypes.dataFile(
                file.file(), keys, metadata.schema(), spec, PartitionSpecs.tuple(spec, file.values()));
    }

    /// Describes the file in the partition of `source`.
    DataFile describe(NewFile file, DataFile source) {
        return IcebergTypes.dataFile(file, keys, metadata.schema(), metadata.spec(source.specId()), source.partition());
    }

    DeleteFile describeDeletes(NewFile file, DataFile data) {
        return IcebergTypes.deleteFile(file, keys, metadata.spec(data.specId()), data);
    }

    /// @param keepsRows whether the new files have the same rows, so that incremental readers skip the snapshot
    void replace(List<LiveFile> old, List<DataFile> added, boolean keepsRows) {
        long baseId = metadata.currentSnapshot().snapshotId();
        DataFileSet data = DataFileSet.of(old.stream().map(LiveFile::data).toList());
        DeleteFileSet deletes = DeleteFileSet.of(
                old.stream().flatMap(file -> file.ownDeletes().stream()).toList());
        if (keepsRows) {
            RewriteFiles rewrite = table.newRewrite().validateFromSnapshot(baseId);
            data.forEach(rewrite::deleteFile);
            deletes.forEach(rewrite::deleteFile);
            added.forEach(rewrite::addFile);
            addSnapshot(rewrite);
        } else {
            long endOffset = old.stream().mapToLong(LiveFile::endOffset).max().orElse(0);
            state = state.with(state.progress().inexactBefore(endOffset), state.decoding());
            OverwriteFiles overwrite =
                    table.newOverwrite().validateFromSnapshot(baseId).deleteFiles(data, deletes);
            added.forEach(overwrite::addFile);
            addSnapshot(overwrite);
        }
    }

    List<LiveFile> liveFiles(Predicate<LiveFile> isWanted) {
        List<LiveFile> found = new ArrayList<>();
        try (CloseableIterable<FileScanTask> tasks = table.newScan()
                .includeColumnStats(List.of("_kafka_partition", "_offset", "_timestamp", "_error"))
                .planFiles()) {
            for (FileScanTask task : tasks) {
                LiveFile file = new LiveFile(task.file(), task.deletes());
                if (isWanted.test(file)) found.add(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    /// A snapshot's age counts from when it was replaced, because a reader may have started just before.
    void expireSnapshots(Optional<Long> retentionMs, long nowMs) {
        long cutoffMs = nowMs - retentionMs.orElse(DEFAULT_SNAPSHOT_RETENTION_MS);
        int kept = 1;
        for (Snapshot snapshot : SnapshotUtil.currentAncestors(table)) {
            if (snapshot.timestampMillis() <= cutoffMs) break;
            kept++;
        }
        keepSnapshots(retentionMs.isPresent() ? kept : Math.min(kept, DEFAULT_SNAPSHOTS));
    }

    /// Snapshots that a tag or another branch names stay too.
    void keepSnapshots(int count) {
        keepSnapshots(count, metadata.schemas().size() > DEFAULT_SNAPSHOTS / 10);
    }

    /// @param cleansMetadata whether unused schemas and partitionings go too
    void keepSnapshots(int count, boolean cleansMetadata) {
        if (metadata.snapshots().size() <= count || !mayDeleteFiles(metadata)) return;
        table.expireSnapshots()
                .expireOlderThan(Long.MAX_VALUE)
                .retainLast(count)
                .cleanupLevel(ExpireSnapshots.CleanupLevel.NONE)
                .cleanExpiredMetadata(cleansMetadata)
                .commit();
    }

    @Override
    public TableMetadata current() {
        return metadata;
    }

    @Override
    public TableMetadata refresh() {
        return metadata;
    }

    @Override
    public void commit(TableMetadata base, TableMetadata changed) {
        metadata = changed;
    }

    @Override
    public FileIO io() {
        return files;
    }

    @Override
    public String metadataFileLocation(String name) {
        return keys.urlOf(keys.metadata(name));
    }

    @Override
    public LocationProvider locationProvider() {
        return LocationProviders.locationsFor(metadata.location(), Map.of());
    }
}
