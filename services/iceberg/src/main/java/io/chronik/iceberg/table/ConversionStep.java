package io.chronik.iceberg.table;

import io.chronik.base.Cap;
import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.PartitionTerm;
import io.chronik.iceberg.columns.TypeChanges;
import io.chronik.iceberg.files.FileConverter;
import io.chronik.iceberg.files.Workspace;
import io.chronik.iceberg.state.RowDecoding;
import io.chronik.iceberg.state.TableConversion;
import io.chronik.protocol.Failure;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Copies some more files for a table's [TableConversion], and completes it if they were the last. Not thread-safe.
final class ConversionStep {
    private static final Cap MAX_FILES = Cap.of("iceberg.conversion.files", 200, 1);

    private final Job.OnTable job;
    private final TableDraft draft;
    private final Workspace workspace;
    private final StoreFiles files;
    private final RowDecoding before;
    private final TableConversion conversion;
    private final StagedFiles staged;
    /// Only the built-in catalog lets earlier snapshots get other files, and only appends are read incrementally.
    private final boolean convertsHistory;

    private TableConversion.Target target;
    private boolean holdsCommits;

    ConversionStep(Job.OnTable job, TableDraft draft, Workspace workspace, StoreFiles files) {
        this.job = job;
        this.draft = draft;
        this.workspace = workspace;
        this.files = files;
        before = draft.state().decoding();
        conversion = before.conversion().orElseThrow();
        staged = new StagedFiles(job.keys(), files, conversion.index());
        convertsHistory = job.catalog().isEmpty()
                && !job.source().isLatest()
                && conversion
                        .target()
                        .filter(TableConversion.Target::movesValues)
                        .isEmpty();
        holdsCommits = before.holdsCommits();
        target = conversion
                .target()
                .orElseGet(() -> new TableConversion.Target(before.columns(), before.bases(), true, false));
        retarget(target.columns());
    }

    /// Whether the file needs a copy. Another engine may have put old rows into a new file.
    static boolean covers(TableConversion conversion, LiveFile file) {
        return conversion.target().isPresent()
                || file.isForeign()
                || file.data().dataSequenceNumber() <= conversion.lastSequence();
    }

    void run() {
        FileConverter converter = new FileConverter(workspace, draft.state(), target);
        Collection<LiveFile> all = convertsHistory ? new SnapshotHistory(draft).files() : draft.liveFiles(_ -> true);
        long bytes = 0;
        for (int count = 0; ; count++) {
            LiveFile next = sources(all)
                    .filter(file -> !staged.has(file.data()))
                    .findFirst()
                    .orElse(null);
            if (next == null) break;
            // Format 1 cannot record a conversion, so it is done at once.
            if (job.allowsFormat2() && (bytes > job.settings().stepBytes() || MAX_FILES.isReachedBy(count))) {
                save(all);
                return;
            }
            convert(converter, next);
            bytes += next.data().fileSizeInBytes();
        }
        RowDecoding after =
                before.with(target.columns().repaired(), target.bases()).with(Optional.empty());
        new ConversionCommit(job, draft, files, sources(all).toList(), staged)
                .run(after, convertsHistory, holdsCommits);
    }

    private Stream<LiveFile> sources(Collection<LiveFile> all) {
        return all.stream().filter(file -> holdsCommits || covers(conversion, file));
    }

    private void convert(FileConverter converter, LiveFile file) {
        List<PartitionTerm> terms =
                PartitionSpecs.termsOf(draft.current().spec(file.data().specId()));
        FileConverter.Result result = converter.convert(file.stored(), terms, target.columns());
        if (!new TypeChanges(target.columns(), result.columns()).keepFiles()) {
            staged.clear();
            holdsCommits = true;
        }
        retarget(result.columns());
        result.copy().ifPresent(copy -> {
            long rows = copy.data().map(data -> data.file().records()).orElse(0L);
            if (file.deletes().isEmpty()
                    ? rows != file.data().recordCount()
                    : file.deletes().equals(file.ownDeletes())
                            && rows < file.data().recordCount() - file.deletedRecords())
                throw new Failure("the converted copy of " + file.data().location() + " has another number of rows");
            staged.add(file.data(), copy);
        });
    }

    private void retarget(Columns columns) {
        target = new TableConversion.Target(
                convertsHistory ? columns : columns.withNewIdsSince(before.columns()),
                target.bases(),
                target.changesValues(),
                target.movesValues());
    }

    private void save(Collection<LiveFile> all) {
        ToLongFunction<LiveFile> size = file -> file.data().fileSizeInBytes();
        var next = new TableConversion(
                Optional.of(target).filter(_ -> holdsCommits),
                conversion.lastSequence(),
                Optional.of(staged.save()),
                sources(all)
                        .filter(file -> staged.has(file.data()))
                        .mapToLong(size)
                        .sum(),
                sources(all).mapToLong(size).sum());
        draft.set((holdsCommits ? before : before.with(target.columns())).with(Optional.of(next)));
        if (job.catalog().isPresent()) draft.addSnapshot(draft.table().newAppend());
        else draft.saveState();
    }
}
