package io.chronik.iceberg.table;

import io.chronik.base.Cap;
import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.files.FileWriter;
import io.chronik.iceberg.files.Workspace;
import io.chronik.iceberg.state.RowDecoding;
import io.chronik.iceberg.state.TableConversion;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.protocol.Failure;
import io.chronik.sql.table.scan.TopicSchemas;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.iceberg.DataFile;

/// Replaces a table's files: to merge them, or to delete rows.
record Maintenance(TableDraft draft, Workspace workspace, TableSettings settings) {
    /// How much one step merges, or one larger group.
    private static final Cap MERGED_BYTES = Cap.of("iceberg.merge.bytes", 256 << 20, 1);

    /// Leaves the files that a conversion has yet to replace.
    void merge() {
        Optional<TableConversion> conversion = draft.state().decoding().conversion();
        List<LiveFile> old = new ArrayList<>();
        long bytes = 0;
        List<DataFile> merged = new ArrayList<>();
        for (List<LiveFile> files : merges().due(draft.liveFiles(file -> merges().isCandidate(file)
                && conversion.filter(each -> ConversionStep.covers(each, file)).isEmpty()))) {
            if (MERGED_BYTES.isReachedBy(bytes)) break;
            bytes += files.stream()
                    .mapToLong(file -> file.data().fileSizeInBytes())
                    .sum();
            old.addAll(files);
            merged.addAll(copy(files, "true"));
        }
        if (!old.isEmpty()) draft.replace(old, merged, true);
    }

    void applyRetention(long nowMs) {
        if (settings.retentionMs() < 0
                || settings.retentionMs() > nowMs
                || draft.state().decoding().conversion().isPresent()) return;
        long cutoffMs = nowMs - settings.retentionMs();
        List<LiveFile> old = new ArrayList<>(draft.liveFiles(file -> file.isWhollyBefore(cutoffMs)));
        List<LiveFile> mixed = merges()
                .groups(draft.liveFiles(file -> !file.isWhollyBefore(cutoffMs)
                        && file.isKnownToStartBefore(cutoffMs - settings.retentionSlackMs())))
                .stream()
                .findFirst()
                .orElse(List.of());
        old.addAll(mixed);
        if (!old.isEmpty()) draft.replace(old, copy(mixed, unless(before(cutoffMs))), false);
    }

    /// Purges, and also erases rows that were replaced, and the bounds that manifests keep of deleted files.
    void purge(Job.Purge purge) {
        if (!TableDraft.mayDeleteFiles(draft.current()))
            throw new Failure("its property gc.enabled=false forbids deleting files; remove that, and purge again");
        // The copies of a conversion have the rows too, so it starts again.
        RowDecoding decoding = draft.state().decoding();
        draft.set(decoding.with(decoding.conversion().map(begun -> TableConversion.to(begun.target()))));
        String isOld = purge.beforeMs().map(Maintenance::before).orElse("true");
        TopicSchemas schemas = workspace.schemas(draft.state().source().topic(), Optional.empty());
        FileWriter writer = new FileWriter(workspace);
        Set<String> keyForms = new TreeSet<>();
        List<LiveFile> old = new ArrayList<>();
        List<LiveFile> mixed = new ArrayList<>();
        for (LiveFile file : draft.liveFiles(
                each -> purge.beforeMs().filter(each::isKnownToStartAt).isEmpty())) {
            if (purge.key().isPresent()) {
                Set<String> found =
                        writer.findKey(file.stored(), isOld, purge.key().get(), schemas);
                if (!found.isEmpty()) mixed.add(file);
                keyForms.addAll(found);
            } else if (purge.beforeMs().map(file::isWhollyBefore).orElse(true)) old.add(file);
            else if (writer.has(file.stored(), isOld)) mixed.add(file);
        }
        String condition = purge.key().isEmpty() ? isOld : isOld + " AND (" + String.join(" OR ", keyForms) + ")";
        old.addAll(mixed);
        if (!old.isEmpty()) draft.replace(old, copy(mixed, unless(condition)), false);
        if (draft.current().currentSnapshot() != null)
            draft.addSnapshot(draft.table().rewriteManifests().clusterBy(_ -> 0));
        draft.keepSnapshots(1);
    }

    private Merges merges() {
        return new Merges(workspace.maxFileBytes());
    }

    private static String before(long timeMs) {
        return "epoch_ms(_timestamp) < " + timeMs;
    }

    private static String unless(String condition) {
        return "(" + condition + ") IS NOT TRUE";
    }

    private List<DataFile> copy(List<LiveFile> files, String condition) {
        List<DataFile> copies = new ArrayList<>();
        for (List<LiveFile> group : merges().groups(files))
            new FileWriter(workspace)
                    .copy(
                            group.stream().map(LiveFile::stored).toList(),
                            condition,
                            draft.state().decoding().columns())
                    .ifPresent(copy ->
                            copies.add(draft.describe(copy, group.getFirst().data())));
        return copies;
    }
}
