package io.chronik.it.responses;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;

/// The rows of `differences.tsv`, which docs/contributing/protocol.md lists. Any thread.
final class KnownDifferences {
    private static final String UNORDERED = "any order";

    private record Row(String text, Pattern api, Pattern path, Pattern here, Pattern kafka, boolean unordered) {
        static Row parse(String line) {
            String[] cells = line.split("\t", -1);
            return new Row(
                    line, glob(cells[0]), glob(cells[1]), glob(cells[2]), glob(cells[3]), cells[3].equals(UNORDERED));
        }

        boolean isAbout(ApiKeys key, String field) {
            return api.matcher(key.name()).matches() && path.matcher(field).matches();
        }
    }

    private final List<Row> rows = Script.resource("differences.tsv")
            .lines()
            .filter(line -> !line.startsWith("#"))
            .map(Row::parse)
            .toList();

    private final Set<Row> used = ConcurrentHashMap.newKeySet();

    /// Whether Kafka returns this array in the order of a hash table. `path` has no brackets.
    boolean isUnordered(ApiKeys api, String path) {
        return used(rows.stream()
                .filter(row -> row.unordered && row.isAbout(api, path))
                .toList());
    }

    boolean explain(ApiKeys api, Difference difference) {
        return used(rows.stream()
                .filter(row -> row.isAbout(api, difference.path())
                        && row.here.matcher(difference.here()).matches()
                        && row.kafka.matcher(difference.kafka()).matches())
                .toList());
    }

    /// Rows that have not applied to any response so far.
    List<String> unused() {
        return rows.stream().filter(row -> !used.contains(row)).map(Row::text).toList();
    }

    private boolean used(List<Row> matching) {
        used.addAll(matching);
        return !matching.isEmpty();
    }

    /// Alternatives separated by `, `, in which `*` matches any text.
    private static Pattern glob(String cell) {
        return Pattern.compile(Arrays.stream(cell.split(", "))
                .map(alternative -> Pattern.quote(alternative).replace("*", "\\E.*\\Q"))
                .collect(Collectors.joining("|")));
    }
}
