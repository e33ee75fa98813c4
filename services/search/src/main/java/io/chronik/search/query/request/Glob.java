package io.chronik.search.query.request;

import io.chronik.search.mapping.SearchRefused;
import java.util.List;

/// A pattern of field names, in which `*` stands for any text.
public final class Glob {
    /// Every pattern is compared with every field.
    private static final int MAX_PER_LIST = 1_000;

    private final String[] parts;

    public Glob(String pattern) {
        parts = pattern.split("\\*", -1);
    }

    public static List<Glob> listOf(List<Element> patterns) {
        checkCount(patterns);
        return patterns.stream().map(pattern -> new Glob(pattern.text())).toList();
    }

    public static void checkCount(List<Element> patterns) {
        if (patterns.size() > MAX_PER_LIST)
            throw SearchRefused.invalid("A list of fields may have at most " + MAX_PER_LIST + " entries.");
    }

    public boolean hasWildcard() {
        return parts.length > 1;
    }

    public boolean matches(String name) {
        if (!hasWildcard()) return name.equals(parts[0]);
        if (!name.startsWith(parts[0])) return false;
        int at = parts[0].length();
        for (int i = 1; i < parts.length - 1; i++) {
            at = name.indexOf(parts[i], at);
            if (at < 0) return false;
            at += parts[i].length();
        }
        String last = parts[parts.length - 1];
        return name.length() - at >= last.length() && name.endsWith(last);
    }
}
