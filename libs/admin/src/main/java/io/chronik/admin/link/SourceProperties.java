package io.chronik.admin.link;

import java.util.Map;
import java.util.TreeSet;

/// The client properties with which nodes connect to a link's source. They hold secrets, so only their names print.
public record SourceProperties(Map<String, String> values) {
    public SourceProperties {
        values = Map.copyOf(values);
    }

    @Override
    public String toString() {
        return new TreeSet<>(values.keySet()).toString();
    }
}
