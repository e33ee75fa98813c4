package io.chronik.admin.schema.migration;

import io.chronik.admin.schema.SchemaVersion;
import io.chronik.admin.schema.Subjects;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Identifies a version in a registry.
record VersionKey(String subject, int version) implements Comparable<VersionKey> {
    private static final Comparator<VersionKey> ORDER =
            Comparator.comparing(VersionKey::subject).thenComparingInt(VersionKey::version);

    static VersionKey of(SchemaVersion version) {
        return new VersionKey(version.subject(), version.version());
    }

    static NavigableMap<VersionKey, SchemaVersion> index(Collection<SchemaVersion> versions) {
        NavigableMap<VersionKey, SchemaVersion> index = new TreeMap<>();
        versions.forEach(version -> index.put(of(version), version));
        return index;
    }

    static List<VersionKey> referencesOf(SchemaVersion version) {
        return version.definition().references().stream()
                .map(reference ->
                        new VersionKey(Subjects.resolve(reference.subject(), version.subject()), reference.version()))
                .toList();
    }

    @Override
    public int compareTo(VersionKey other) {
        return ORDER.compare(this, other);
    }
}
