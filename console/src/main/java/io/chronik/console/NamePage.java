package io.chronik.console;

import io.chronik.admin.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// A page of names: those that contain `filter`, `limit` of them after `skip`. `total` counts all that contain it.
record NamePage(int total, List<String> names) {
    static NamePage of(Stream<String> all, JsonObject given) {
        String filter = given.find("filter").orElse("").toLowerCase(Locale.ROOT);
        List<String> found = all.filter(name -> name.toLowerCase(Locale.ROOT).contains(filter))
                .sorted()
                .toList();
        return new NamePage(
                found.size(),
                found.stream()
                        .skip(given.number("skip", 0, Integer.MAX_VALUE).orElse(0L))
                        .limit(given.number("limit", 1, 500).orElse(50L))
                        .toList());
    }
}
