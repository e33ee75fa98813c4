package io.chronik.schemas.json.graph;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// The kinds of JSON values. Unlike the names in `type`, they do not overlap: `number` is two kinds.
public enum ValueKind {
    NULL,
    BOOLEAN,
    INTEGER,
    FRACTION,
    STRING,
    ARRAY,
    OBJECT;

    /// Empty for an unknown name.
    static Set<ValueKind> ofType(String name) {
        Set<ValueKind> kinds = EnumSet.noneOf(ValueKind.class);
        for (ValueKind kind : values()) {
            if (kind.typeName().equals(name)) kinds.add(kind);
        }
        if (kinds.contains(FRACTION)) kinds.add(INTEGER);
        return kinds;
    }

    public static List<String> typeNames(Set<ValueKind> kinds) {
        return kinds.stream()
                .filter(kind -> kind != INTEGER || !kinds.contains(FRACTION))
                .map(ValueKind::typeName)
                .toList();
    }

    private String typeName() {
        return this == FRACTION ? "number" : name().toLowerCase(Locale.ROOT);
    }
}
