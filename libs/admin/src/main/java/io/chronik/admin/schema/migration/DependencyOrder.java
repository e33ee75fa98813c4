package io.chronik.admin.schema.migration;

import io.chronik.admin.schema.SchemaVersion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;

/// Orders versions so that each follows the versions that it refers to, and the earlier ones of its subject. Pure.
final class DependencyOrder {
    private DependencyOrder() {}

    /// Missing references are ignored, and a cycle is broken at an arbitrary place: the registry rejects both.
    static List<SchemaVersion> of(Collection<SchemaVersion> versions) {
        NavigableMap<VersionKey, SchemaVersion> index = VersionKey.index(versions);
        Set<VersionKey> seen = new HashSet<>();
        List<SchemaVersion> ordered = new ArrayList<>();
        // A depth-first search with its own stack, because a chain of references can be arbitrarily long.
        Deque<SchemaVersion> path = new ArrayDeque<>();
        for (SchemaVersion start : index.values()) {
            if (seen.add(VersionKey.of(start))) path.push(start);
            while (!path.isEmpty()) {
                Optional<SchemaVersion> next = prerequisites(path.element(), index).stream()
                        .filter(version -> !seen.contains(VersionKey.of(version)))
                        .findFirst();
                if (next.isPresent()) {
                    seen.add(VersionKey.of(next.get()));
                    path.push(next.get());
                } else {
                    ordered.add(path.pop());
                }
            }
        }
        return ordered;
    }

    private static List<SchemaVersion> prerequisites(
            SchemaVersion version, NavigableMap<VersionKey, SchemaVersion> index) {
        List<SchemaVersion> needed = new ArrayList<>();
        Map.Entry<VersionKey, SchemaVersion> previous = index.lowerEntry(VersionKey.of(version));
        if (previous != null && previous.getKey().subject().equals(version.subject())) needed.add(previous.getValue());
        for (VersionKey key : VersionKey.referencesOf(version)) {
            SchemaVersion referenced = index.get(key);
            if (referenced != null) needed.add(referenced);
        }
        return needed;
    }
}
