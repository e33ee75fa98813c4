package io.chronik.iceberg.columns;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The names that later schema versions have given to the fields of each format's rows. If such a version is deleted
/// permanently, nothing else tells where those rows have their values. It is a part of the [Origins]. Pure.
public record FollowedRenames(Columns columns) {
    private static final String FOLLOWED = "renames of ";
    private static final String LOST = "lost renames of ";

    public Set<String> of(String format) {
        return names(FOLLOWED + format);
    }

    /// Records the present names, and those that the rows keep although the registry no longer leads to them.
    ///
    /// @param isLost whether the table has not been able to take this name back
    public Columns with(String format, Set<String> present, Predicate<String> isLost) {
        Set<String> lost = new TreeSet<>(of(format));
        lost.addAll(names(LOST + format));
        lost.removeIf(name -> present.contains(name) || !isLost.test(name));
        Map<String, String> next = new TreeMap<>(notations());
        Map.of(FOLLOWED + format, present, LOST + format, lost).forEach((key, names) -> {
            if (names.isEmpty()) next.remove(key);
            else next.put(key, String.join(",", new TreeSet<>(names)));
        });
        return columns.with(columns.origins().map(origins -> new Origins(origins.formats(), next)));
    }

    /// Sentences for the operator.
    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        new TreeMap<>(notations()).forEach((key, names) -> {
            if (key.startsWith(LOST))
                problems.add("The registry no longer renames fields of " + key.substring(LOST.length()) + " to " + names
                        + ". Older rows keep those names, while SQL and newer rows have other ones."
                        + " Register a version with the renames to join the columns again.");
        });
        return problems;
    }

    private Set<String> names(String key) {
        return Optional.ofNullable(notations().get(key))
                .map(names -> Set.copyOf(List.of(names.split(",", -1))))
                .orElse(Set.of());
    }

    private Map<String, String> notations() {
        return columns.origins().orElse(Origins.NONE).notations();
    }
}
