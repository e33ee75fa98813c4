package io.chronik.console.api;

import io.chronik.http.Parameter;
import io.chronik.protocol.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// One page of a filtered, sorted list of names. `total` counts all names that pass the filter.
public record NamePage(int total, List<String> names) {
    public static final List<Parameter> PARAMETERS = List.of(
            Parameter.text("filter", "Lists only names that contain this text, ignoring case."),
            Parameter.integer("skip", "The number of entries to skip. Default: 0."),
            Parameter.integer("limit", "The maximum number of entries, from 1 to 500. Default: 50."));

    static NamePage ofSorted(List<String> names, JsonObject parameters) {
        return new NamePage(names.size(), slice(names, parameters));
    }

    /// The matching names in ascending order.
    static List<String> matching(Stream<String> all, JsonObject parameters) {
        String filter = parameters.find("filter").orElse("").toLowerCase(Locale.ROOT);
        return all.filter(name -> name.toLowerCase(Locale.ROOT).contains(filter))
                .sorted()
                .toList();
    }

    static <T> List<T> slice(List<T> all, JsonObject parameters) {
        return all.stream()
                .skip(parameters.number("skip", 0, Integer.MAX_VALUE).orElse(0L))
                .limit(parameters.number("limit", 1, 500).orElse(50L))
                .toList();
    }
}
