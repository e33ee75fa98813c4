package io.chronik.iceberg.columns;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// What the setting for a table's partitions means for its columns. Pure.
///
/// @param problems a sentence for each part of the setting that is not among the `terms`
public record Partitioning(List<PartitionTerm> terms, List<String> problems) {
    private static final Pattern BY_TIME = Pattern.compile("(?i)(year|month|day|hour)s?\\s*(?:\\(\\s*(.+?)\\s*\\))");

    /// @param setting such as `day(_timestamp), customer.country`
    public static Partitioning of(String setting, Columns columns, FormerNames renames) {
        List<PartitionTerm> terms = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (String part : setting.strip().split("\\s*,\\s*(?![^(]*\\))", -1)) {
            if (part.isEmpty()) continue;
            Matcher byTime = BY_TIME.matcher(part);
            String transform = byTime.matches() ? byTime.group(1).toLowerCase(Locale.ROOT) : PartitionTerm.IDENTITY;
            String name = byTime.matches() ? byTime.group(2) : part;
            Optional<PartitionTerm> term = PartitionTerm.paths(columns.all())
                    .filter(path -> path.stream()
                            .map(Field::label)
                            .collect(Collectors.joining("."))
                            .equalsIgnoreCase(name))
                    .findFirst()
                    .or(() -> PartitionTerm.paths(columns.all())
                            .filter(path -> renames.name(path, name))
                            .findFirst())
                    .map(path -> PartitionTerm.of(transform, path.getLast()));
            String start = "The table is not partitioned by " + part + ", because ";
            if (term.isEmpty())
                problems.add(start
                        + (name.contains("(")
                                ? "the functions are year, month, day and hour."
                                : "it has no such column."));
            else if (term.get().pathIn(columns).isEmpty())
                problems.add(start
                        + (byTime.matches()
                                ? "that column has no such unit of time. Epoch milliseconds have day and hour."
                                : "that is not text, an integer, a boolean or a date."));
            else if (terms.stream()
                    .anyMatch(other -> other.sourceId() == term.get().sourceId()))
                problems.add(start + "it is already partitioned by that column.");
            else terms.add(term.get());
        }
        return new Partitioning(terms, problems);
    }
}
