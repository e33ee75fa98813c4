package io.chronik.admin.schema.migration;

import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.RegistryError;
import io.chronik.admin.schema.SchemaVersion;
import io.chronik.admin.schema.Subjects;
import io.chronik.protocol.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The content of a registry. Configs (JSON text) and modes are by subject, where a context is a prefix such as
/// `:.staging:`, and the whole registry is [#GLOBAL].
///
/// @param maxIds by context, the highest id that it has ever had, as far as the registry tells. The default
///     context is the empty string.
public record RegistrySnapshot(
        List<SchemaVersion> versions,
        Map<String, String> configs,
        Map<String, String> modes,
        Map<String, Integer> maxIds) {
    static final String GLOBAL = "";

    /// Uses only the calls that all compatible registries have. The registry may change meanwhile.
    public static RegistrySnapshot read(RegistryClient client) {
        List<String> subjects = client.subjects(true);
        List<SchemaVersion> versions = new ArrayList<>();
        for (String subject : subjects) versions.addAll(client.history(subject));
        List<String> scopes = new ArrayList<>(List.of(GLOBAL));
        scopes.addAll(client.contexts());
        scopes.addAll(subjects);
        Map<String, String> configs = new TreeMap<>();
        Map<String, String> modes = new TreeMap<>();
        for (String scope : scopes) {
            client.config(scope, false).ifPresent(config -> configs.put(scope, config));
            modeOf(client, scope).ifPresent(mode -> modes.put(scope, mode));
        }
        Map<String, Integer> maxIds = new TreeMap<>();
        highestIdsOf(versions)
                .forEach((context, id) -> client.maxId(context, id)
                        .filter(maxId -> maxId >= id)
                        .ifPresent(maxId -> maxIds.put(context, maxId)));
        // An alias returns the versions of another subject.
        return new RegistrySnapshot(List.copyOf(VersionKey.index(versions).values()), configs, modes, maxIds);
    }

    /// Keyed by context: the highest id that is known to have been used.
    Map<String, Integer> highestIds() {
        Map<String, Integer> highest = highestIdsOf(versions);
        maxIds.forEach((context, id) -> highest.merge(context, id, Math::max));
        return highest;
    }

    private static Map<String, Integer> highestIdsOf(List<SchemaVersion> versions) {
        Map<String, Integer> highest = new TreeMap<>();
        versions.forEach(version -> highest.merge(Subjects.contextOf(version.subject()), version.id(), Math::max));
        return highest;
    }

    private static Optional<String> modeOf(RegistryClient client, String scope) {
        try {
            return client.mode(scope, false);
        } catch (Failure e) {
            // Some registries have no modes.
            if (RegistryError.hasStatus(e, 405) || RegistryError.hasStatus(e, 501)) return Optional.empty();
            throw e;
        }
    }

    /// All subjects and contexts that have a version, a config or a mode.
    SortedSet<String> scopes() {
        SortedSet<String> scopes = new TreeSet<>(configs.keySet());
        scopes.addAll(modes.keySet());
        versions.forEach(version -> scopes.add(version.subject()));
        return scopes;
    }
}
