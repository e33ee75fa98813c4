package io.chronik.search.query.hit;

import io.chronik.search.query.request.Element;
import io.chronik.search.query.request.Glob;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The key `_source` of a request: a boolean, patterns of the fields to return, or `includes` and `excludes`.
record SourceFilter(boolean isEnabled, List<Glob> includes, List<Glob> excludes) {
    static SourceFilter of(Element request) {
        Element option = request.find("_source").orElse(new Element("_source", true));
        if (option.isObject()) {
            option.allow("includes", "include", "excludes", "exclude");
            return new SourceFilter(
                    true, globs(option.find("includes", "include")), globs(option.find("excludes", "exclude")));
        }
        if (!option.isArray() && List.of("true", "false").contains(option.text()))
            return new SourceFilter(option.text().equals("true"), List.of(), List.of());
        return new SourceFilter(true, Glob.listOf(option.items()), List.of());
    }

    private static List<Glob> globs(Optional<Element> patterns) {
        return Glob.listOf(patterns.map(Element::items).orElse(List.of()));
    }

    Map<?, ?> apply(Map<?, ?> source) {
        return includes.isEmpty() && excludes.isEmpty() ? source : filter("", source, includes.isEmpty());
    }

    private Map<?, ?> filter(String prefix, Map<?, ?> object, boolean isIncluded) {
        Map<Object, @Nullable Object> kept = new LinkedHashMap<>();
        object.forEach((name, value) -> {
            String path = prefix + name;
            if (!selects(excludes, path))
                keep(path, value, isIncluded || selects(includes, path), filtered -> kept.put(name, filtered));
        });
        return kept;
    }

    private void keep(String path, @Nullable Object value, boolean isIncluded, Consumer<@Nullable Object> into) {
        if (value instanceof Map<?, ?> object) {
            Map<?, ?> kept = filter(path + ".", object, isIncluded);
            if (isIncluded || !kept.isEmpty()) into.accept(kept);
        } else if (value instanceof List<?> items) {
            List<@Nullable Object> kept = new ArrayList<>();
            for (Object item : items) keep(path, item, isIncluded, kept::add);
            if (isIncluded || !kept.isEmpty()) into.accept(kept);
        } else if (isIncluded) {
            into.accept(value);
        }
    }

    private static boolean selects(List<Glob> patterns, String path) {
        return patterns.stream().anyMatch(pattern -> pattern.matches(path));
    }
}
