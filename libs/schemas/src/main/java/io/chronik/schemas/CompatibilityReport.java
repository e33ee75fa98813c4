package io.chronik.schemas;

import java.util.List;

/// The result of comparing a new schema with an old one.
///
/// @param warnings changes that are accepted but alter the meaning of data, such as another decimal scale
public record CompatibilityReport(List<Incompatibility> problems, List<String> warnings) {
    public CompatibilityReport {
        problems = List.copyOf(problems);
        warnings = List.copyOf(warnings);
    }

    public boolean isCompatible() {
        return problems.isEmpty();
    }
}
