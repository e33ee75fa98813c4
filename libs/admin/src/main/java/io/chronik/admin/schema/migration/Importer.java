package io.chronik.admin.schema.migration;

import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.RegistryError;
import io.chronik.admin.schema.SchemaVersion;
import io.chronik.protocol.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Applies an [ImportPlan]. A subject is in the mode `IMPORT` while it is changed, and has its own mode again
/// afterwards. After an interruption, the next plan contains what is missing, including the modes.
public final class Importer {
    static final String IMPORT = "IMPORT";

    private final RegistryClient target;
    private final Map<String, String> formerModes;
    private final Set<String> inImportMode = new TreeSet<>();
    private final Map<String, Conflict> rejected = new TreeMap<>();
    private final List<ImportStep> applied = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    private Importer(RegistryClient target, Map<String, String> formerModes) {
        this.target = target;
        this.formerModes = formerModes;
    }

    /// Returns the plan as it was carried out: a subject for which the registry rejects a change becomes a conflict.
    ///
    /// @param before the snapshot of the target that the plan is based on
    /// @throws Failure if the registry is unavailable
    public static ImportPlan apply(ImportPlan plan, RegistryClient target, RegistrySnapshot before) {
        Importer importer = new Importer(target, before.modes());
        try {
            plan.changes().forEach(importer::attempt);
            importer.inImportMode.forEach(importer::restoreMode);
        } catch (Failure e) {
            throw new Failure(
                    "the import stopped after " + importer.applied.size() + " of "
                            + plan.changes().size() + " changes: " + e.getMessage()
                            + "; run it again, because subjects may still be in the mode IMPORT",
                    e);
        }
        return new ImportPlan(
                List.copyOf(importer.applied),
                Stream.concat(plan.conflicts().stream(), importer.rejected.values().stream())
                        .toList(),
                Stream.concat(plan.notes().stream(), importer.notes.stream()).toList(),
                plan.unchanged());
    }

    private void attempt(ImportStep change) {
        if (rejected.containsKey(change.subject())) return;
        try {
            apply(change);
            applied.add(change);
        } catch (Failure e) {
            if (RegistryError.of(e).filter(error -> error.status() < 500).isEmpty()) throw e;
            rejected.put(change.subject(), new Conflict(change.subject(), what(change) + ": " + e.getMessage()));
        }
    }

    private static String what(ImportStep change) {
        return switch (change) {
            case ImportStep.Add(SchemaVersion version) -> "cannot add version " + version.version();
            case ImportStep.SoftDelete(SchemaVersion version) -> "cannot delete version " + version.version();
            case ImportStep.ReserveIds _ -> "cannot reserve the source's ids";
            case ImportStep.SetConfig _ -> "cannot set the config";
            case ImportStep.SetMode _ -> "cannot set the mode";
        };
    }

    private void apply(ImportStep change) {
        String subject = change.subject();
        switch (change) {
            case ImportStep.Add(SchemaVersion version) -> {
                enterImportMode(subject);
                SchemaVersion added = target.importVersion(version);
                if (version.guid().isPresent() && !version.guid().equals(added.guid()))
                    notes.add(version.label() + " has another GUID here than in the source");
            }
            case ImportStep.SoftDelete(SchemaVersion version) -> {
                enterImportMode(subject);
                var _ = target.delete(subject, Optional.of(Integer.toString(version.version())), false);
            }
            case ImportStep.ReserveIds(String _, int maxId) -> target.reserveIds(subject, maxId);
            case ImportStep.SetConfig(String _, Optional<String> json) -> {
                if (!subject.equals(RegistrySnapshot.GLOBAL)) {
                    enterImportMode(subject);
                    target.deleteConfig(subject);
                }
                json.ifPresent(config -> target.updateConfig(subject, config));
            }
            case ImportStep.SetMode(String _, Optional<String> mode) -> {
                setMode(subject, mode);
                inImportMode.remove(subject);
            }
        }
    }

    private void enterImportMode(String subject) {
        if (inImportMode.contains(subject)) return;
        target.setMode(subject, IMPORT, true);
        inImportMode.add(subject);
    }

    private void restoreMode(String subject) {
        setMode(subject, Optional.ofNullable(formerModes.get(subject)).filter(mode -> !mode.equals(IMPORT)));
    }

    private void setMode(String subject, Optional<String> mode) {
        mode.ifPresentOrElse(name -> target.setMode(subject, name, false), () -> target.deleteMode(subject));
    }
}
