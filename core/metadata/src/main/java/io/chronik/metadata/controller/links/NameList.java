package io.chronik.metadata.controller.links;

import io.chronik.metadata.link.AccessEntry;
import java.util.Collection;
import java.util.stream.Collectors;

/// Lists names in a message of bounded length.
public final class NameList {
    private static final int SHOWN = 10;

    private NameList() {}

    /// Such as `a, b and 3 more`.
    public static String some(Collection<?> names) {
        String shown = names.stream().limit(SHOWN).map(String::valueOf).collect(Collectors.joining(", "));
        return names.size() <= SHOWN ? shown : shown + " and " + (names.size() - SHOWN) + " more";
    }

    public static String ofEntries(Collection<AccessEntry> entries) {
        return some(entries.stream().map(AccessEntry::text).sorted().toList());
    }
}
