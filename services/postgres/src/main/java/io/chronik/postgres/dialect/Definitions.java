package io.chronik.postgres.dialect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;

/// Reads a resource whose lines have a name, a tab and SQL. A line that starts with a tab continues the one before.
public final class Definitions {
    private Definitions() {}

    /// A line can have several names, with commas between them.
    public static Map<String, String> read(Class<?> neighbour, String resource) {
        try (InputStream in = requireNonNull(neighbour.getResourceAsStream(resource))) {
            Map<String, String> definitions = new HashMap<>();
            for (String line : new String(in.readAllBytes(), UTF_8)
                    .replace("\n\t", " ")
                    .lines()
                    .toList()) {
                if (line.startsWith("#")) continue;
                String[] fields = line.split("\t", 2);
                for (String name : fields[0].split(",", -1)) definitions.put(name, fields[1]);
            }
            return Map.copyOf(definitions);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
