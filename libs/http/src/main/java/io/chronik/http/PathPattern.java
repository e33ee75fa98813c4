package io.chronik.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A path such as `/v1/topics/{topic}`, in which each `{name}` matches exactly one segment.
public final class PathPattern {
    private final String text;
    private final List<String> segments;

    PathPattern(String text) {
        if (!text.startsWith("/")) throw new IllegalArgumentException("a path must start with a slash: " + text);
        this.text = text;
        this.segments = List.of(text.split("/", -1));
    }

    public List<String> parameterNames() {
        return segments.stream()
                .filter(PathPattern::isParameter)
                .map(PathPattern::nameOf)
                .toList();
    }

    /// The decoded value of each parameter, if the still percent-encoded `path` matches.
    Optional<Map<String, String>> match(String path) {
        String[] actual = path.split("/", -1);
        if (actual.length != segments.size()) return Optional.empty();
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < actual.length; i++) {
            String segment = segments.get(i);
            // In a path, unlike in a query, a plus sign is not a space.
            if (isParameter(segment))
                values.put(nameOf(segment), URLDecoder.decode(actual[i].replace("+", "%2B"), UTF_8));
            else if (!segment.equals(actual[i])) return Optional.empty();
        }
        return Optional.of(values);
    }

    /// Whether some path matches both patterns.
    boolean overlaps(PathPattern other) {
        return segments.size() == other.segments.size() && mayStartWith(other);
    }

    /// Whether some path that matches this pattern is `prefix` or lies below it.
    boolean mayStartWith(PathPattern prefix) {
        if (segments.size() < prefix.segments.size()) return false;
        for (int i = 0; i < prefix.segments.size(); i++) {
            String own = segments.get(i);
            String other = prefix.segments.get(i);
            if (!own.equals(other) && !isParameter(own) && !isParameter(other)) return false;
        }
        return true;
    }

    private static boolean isParameter(String segment) {
        return segment.startsWith("{");
    }

    private static String nameOf(String segment) {
        return segment.substring(1, segment.length() - 1);
    }

    @Override
    public String toString() {
        return text;
    }
}
