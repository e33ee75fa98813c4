package io.chronik.console.api;

import io.chronik.base.Cap;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.protocol.Failure;
import io.chronik.protocol.JsonObject;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The orders that the `sort` parameter of a list offers. Unknown values come last in both directions, and equal ones
/// are ordered by name. Immutable.
public final class Sorting<R> {
    private static final String SORT = "sort";
    private static final String NAME = "name";

    /// Bounds the rows that are in memory at once.
    private static final Cap ROWS_PER_READ = Cap.of("console.sort.page", 500, 1);

    /// Reads a value of a row, or null if it is unknown.
    @FunctionalInterface
    public interface Column<R, V extends Comparable<V>> {
        @Nullable
        V of(R row);
    }

    private record Ranked<T, V>(
            T item, String name, @Nullable V value) {}

    private final Function<R, String> name;
    private final Map<String, Column<R, ?>> columns;

    private Sorting(Function<R, String> name, Map<String, Column<R, ?>> columns) {
        this.name = name;
        this.columns = columns;
    }

    public static <R> Sorting<R> byName(Function<R, String> name) {
        return new Sorting<R>(name, Map.of()).or(NAME, name::apply);
    }

    public <V extends Comparable<V>> Sorting<R> or(String key, Column<R, V> column) {
        Map<String, Column<R, ?>> more = new LinkedHashMap<>(columns);
        more.put(key, column);
        return new Sorting<>(name, more);
    }

    public Parameter parameter() {
        return Parameter.text(SORT, "Sorts the whole list by one of " + keys() + ".");
    }

    /// Keeps the order of `rows` if none is requested.
    public List<R> sorted(List<R> rows, JsonObject parameters) {
        if (parameters.find(SORT).isEmpty()) return rows;
        return ranked(rows.stream(), column(parameters), isDescending(parameters), row -> row);
    }

    /// The names on the requested page, for rows that are costly to read. The order by name reads none.
    public NamePage page(Stream<String> all, JsonObject parameters, Function<List<String>, List<R>> read) {
        List<String> names = NamePage.matching(all, parameters);
        boolean isDescending = isDescending(parameters);
        if (key(parameters).equals(NAME)) return NamePage.ofSorted(isDescending ? names.reversed() : names, parameters);
        Stream<R> rows = ROWS_PER_READ.split(names).stream().flatMap(some -> read.apply(some).stream());
        return NamePage.ofSorted(ranked(rows, column(parameters), isDescending, name), parameters);
    }

    /// Whether the requested order needs the rows of all pages.
    static boolean readsAll(Call call) {
        return !key(call.parameters()).equals(NAME);
    }

    private static String key(JsonObject parameters) {
        return parameters.find(SORT).orElse(NAME).substring(isDescending(parameters) ? 1 : 0);
    }

    private static boolean isDescending(JsonObject parameters) {
        return parameters.find(SORT).orElse(NAME).startsWith("-");
    }

    private Column<R, ?> column(JsonObject parameters) {
        Column<R, ?> column = columns.get(key(parameters));
        if (column == null) throw new Failure("cannot sort by " + parameters.text(SORT) + "; use one of " + keys());
        return column;
    }

    private String keys() {
        return String.join(", ", columns.keySet()) + ", with a leading - for descending order";
    }

    private <T, V extends Comparable<V>> List<T> ranked(
            Stream<R> rows, Column<R, V> column, boolean isDescending, Function<R, T> kept) {
        Comparator<Ranked<T, V>> byValue = (one, other) -> {
            if (one.value == null || other.value == null)
                return Boolean.compare(one.value == null, other.value == null);
            return isDescending ? other.value.compareTo(one.value) : one.value.compareTo(other.value);
        };
        return rows.map(row -> new Ranked<T, V>(kept.apply(row), name.apply(row), column.of(row)))
                .sorted(byValue.thenComparing(Ranked::name))
                .map(Ranked::item)
                .toList();
    }
}
