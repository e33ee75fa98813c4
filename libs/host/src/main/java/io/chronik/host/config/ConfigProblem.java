package io.chronik.host.config;

import io.chronik.metadata.config.Printable;
import java.util.List;
import java.util.stream.Collectors;

/// The node cannot start with this configuration, and has written nothing to disk. Each problem is one line that
/// says how to fix it. Control characters in values are escaped.
public final class ConfigProblem extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<String> lines;

    public ConfigProblem(List<String> lines) {
        super(lines.stream().map(Printable::text).collect(Collectors.joining(System.lineSeparator())));
        this.lines = lines.stream().map(Printable::text).toList();
    }

    public ConfigProblem(String line) {
        this(List.of(line));
    }

    public List<String> lines() {
        return lines;
    }
}
