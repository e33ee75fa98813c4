package io.chronik.iceberg.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.call.NewFile;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.files.FileWriter;
import io.chronik.iceberg.files.Findings;
import io.chronik.iceberg.files.StoredFile;
import io.chronik.iceberg.files.Workspace;
import io.chronik.iceberg.state.Decoding;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.protocol.Failure;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.apache.iceberg.SnapshotSummary;

/// Replaces a table's files: to merge them, to delete rows, or to give them other columns.
record Maintenance(Draft draft, Workspace workspace, TableSettings settings) {
    /// Old rows can need yet another type, and a column that loses values is left as it is.
    private static final int MAX_REWRITES = 5;

    void merge() {
        for (List<LiveFile> files : Merges.due(draft.liveFiles(Merges::isCandidate)))
            draft.replace(files, copy(files, "true"), true);
    }

    void applyRetention(long nowMs) {
        if (settings.retentionMs() < 0 || settings.retentionMs() > nowMs) return;
        long cutoffMs = nowMs - settings.retentionMs();
        List<LiveFile> old = new ArrayList<>(draft.liveFiles(file -> file.isWhollyBefore(cutoffMs)));
        List<LiveFile> mixed = Merges.groups(draft.liveFiles(file -> !file.isWhollyBefore(cutoffMs)
                        && file.isKnownToStartBefore(cutoffMs - settings.retentionSlackMs())))
                .stream()
                .findFirst()
                .orElse(List.of());
        old.addAll(mixed);
        if (!old.isEmpty()) draft.replace(old, copy(mixed, unless(before(cutoffMs))), false);
    }

    /// Also erases rows that were replaced, and the bounds that manifests keep of deleted files.
    void purge(Job.Purge purge) {
        if (!Draft.mayDeleteFiles(draft.current()))
            throw new Failure("its property gc.enabled=false forbids deleting files; remove that, and purge again");
        draft.set(draft.state().progress(), draft.state().decoding().with(Optional.empty()));
        String condition = purge.beforeMs().map(Maintenance::before).orElse("true")
                + purge.key()
                        .map(key ->
                                " AND encode(_key) = unhex('" + HexFormat.of().formatHex(key.getBytes(UTF_8)) + "')")
                        .orElse("");
        List<LiveFile> old = new ArrayList<>();
        List<LiveFile> mixed = new ArrayList<>();
        for (LiveFile file : draft.liveFiles(
                each -> purge.beforeMs().filter(each::isKnownToStartAt).isEmpty())) {
            if (purge.key().isEmpty()
                    && purge.beforeMs().map(file::isWhollyBefore).orElse(true)) old.add(file);
            else if (new FileWriter(workspace).has(file.stored(), condition)) mixed.add(file);
        }
        old.addAll(mixed);
        if (!old.isEmpty()) draft.replace(old, copy(mixed, unless(condition)), false);
        if (draft.current().currentSnapshot() != null)
            draft.addSnapshot(draft.table().rewriteManifests().clusterBy(_ -> 0));
        draft.keepSnapshots(1);
    }

    private static String before(long timeMs) {
        return "epoch_ms(_timestamp) < " + timeMs;
    }

    private static String unless(String condition) {
        return "(" + condition + ") IS NOT TRUE";
    }

    /// Decodes all rows again if the columns need that, unless it would take long or lose values.
    void rewrite() {
        Decoding decoding = draft.state().decoding();
        if (!decoding.columns().needsRewrite()
                || (decoding.obstacle().isPresent() && !draft.isFirstOfTerm())
                || Draft.total(draft.current(), SnapshotSummary.TOTAL_FILE_SIZE_PROP) > settings.maxRewriteBytes())
            return;
        List<LiveFile> old = draft.liveFiles(_ -> true);
        Columns columns = decoding.columns();
        String obstacle = "older values do not fit the new types";
        for (int attempt = 0; attempt < MAX_REWRITES; attempt++) {
            Findings findings = findings(columns);
            List<NewFile> files = new ArrayList<>();
            for (List<LiveFile> group : Merges.groups(old))
                new FileWriter(workspace)
                        .decode(stored(group), "true", columns.rewritten(), findings)
                        .ifPresent(files::add);
            String undecodable = findings.undecodable().get();
            if (undecodable != null) {
                obstacle = "an older record cannot be decoded any more: " + undecodable;
                break;
            }
            Columns needed = findings.evolution().resultOfAll();
            if (needed.equals(columns) && !findings.hasLosses()) {
                draft.set(
                        draft.state().progress(),
                        Decoding.NONE.plus(
                                columns.rewritten(),
                                findings.schemas().bases(),
                                files.stream().mapToLong(NewFile::errorRecords).sum()));
                draft.replace(old, files, false);
                return;
            }
            columns = needed.equals(columns) ? columns.freezing(findings.misfits()) : needed;
        }
        draft.set(draft.state().progress(), decoding.with(Optional.of(obstacle)));
        draft.addSnapshot(draft.table().newAppend());
    }

    private List<NewFile> copy(List<LiveFile> files, String condition) {
        Columns columns = draft.state().decoding().columns();
        FileWriter writer = new FileWriter(workspace);
        List<NewFile> copies = new ArrayList<>();
        for (List<LiveFile> group : Merges.groups(files)) {
            if (group.stream().noneMatch(LiveFile::isForeign)) {
                writer.copy(stored(group), condition, columns).ifPresent(copies::add);
                continue;
            }
            // DuckDB matches the fields of a struct by name, and another engine may have changed the names.
            Findings findings = findings(columns);
            writer.decode(stored(group), condition, columns, findings).ifPresent(copies::add);
            if (findings.hasLosses())
                throw new Failure(
                        "the rows in another engine's files cannot be decoded any more; restore their schemas");
        }
        return copies;
    }

    private Findings findings(Columns columns) {
        return Findings.of(workspace.source(), draft.state().source().topic(), columns);
    }

    private static List<StoredFile> stored(List<LiveFile> files) {
        return files.stream().map(LiveFile::stored).toList();
    }
}
