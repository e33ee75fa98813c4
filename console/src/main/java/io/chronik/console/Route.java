package io.chronik.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// One line of the table in docs/console.md. `work` gives what is answered as JSON, or the content itself.
record Route(String method, List<String> segments, Kind kind, Function<Call, Object> work) {
    enum Kind {
        /// Needs no login.
        OPEN,
        /// Reads, and is served also while the node is not ready.
        STATUS,
        READS,
        /// Refused where the console is read-only.
        CHANGES
    }

    /// `line` is as in `GET /v1/topics/{topic}`.
    static Route of(String line, Kind kind, Function<Call, Object> work) {
        int space = line.indexOf(' ');
        return new Route(line.substring(0, space), split(line.substring(space + 1)), kind, work);
    }

    static List<String> split(String path) {
        return List.of(path.split("/", -1));
    }

    /// What stands in the places of its names, when the path is its own.
    Optional<Map<String, String>> match(List<String> path) {
        if (path.size() != segments.size()) return Optional.empty();
        Map<String, String> names = new HashMap<>();
        for (int i = 0; i < path.size(); i++) {
            String own = segments.get(i);
            if (own.startsWith("{"))
                names.put(
                        own.substring(1, own.length() - 1),
                        URLDecoder.decode(path.get(i).replace("+", "%2B"), UTF_8));
            else if (!own.equals(path.get(i))) return Optional.empty();
        }
        return Optional.of(names);
    }
}
