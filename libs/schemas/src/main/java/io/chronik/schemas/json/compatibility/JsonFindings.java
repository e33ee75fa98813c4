package io.chronik.schemas.json.compatibility;

import io.chronik.schemas.CompatibilityCheck.Direction;
import io.chronik.schemas.CompatibilityReport;
import io.chronik.schemas.Incompatibility;
import io.chronik.schemas.json.graph.Pointer;
import java.util.LinkedHashSet;
import java.util.Set;

/// The problems and warnings of one comparison. The rules speak of a reader and a writer; a report speaks of the new
/// and the old schema, and its fix is always a change to the new one.
final class JsonFindings {
    private static final int MAX_FINDINGS = 50;

    /// @param reason with `{reader}` and `{writer}` for the two schemas
    /// @param readerFix applies if the new schema is the reader
    /// @param writerFix applies if the new schema is the writer
    private record Problem(Pointer at, String reason, String readerFix, String writerFix) {}

    private record Warning(Pointer at, String text) {}

    private final Set<Problem> problems = new LinkedHashSet<>();
    private final Set<Warning> warnings = new LinkedHashSet<>();

    boolean isCompatible() {
        return problems.isEmpty();
    }

    /// Compatible, without any of the exceptions that a warning marks.
    boolean isProven() {
        return problems.isEmpty() && warnings.isEmpty();
    }

    void problem(Pointer at, String reason, String readerFix, String writerFix) {
        if (problems.size() < MAX_FINDINGS) problems.add(new Problem(at, reason, readerFix, writerFix));
    }

    /// The reader has a constraint that the writer does not imply.
    void stricter(Pointer at, String keyword, String value) {
        String constraint = value.isEmpty() ? keyword : keyword + " " + value;
        problem(
                at.child(keyword),
                "{reader} has " + constraint + ", and {writer} allows values that violate it",
                "Remove " + keyword + ", or make it no stricter than in the old schema",
                "Keep " + constraint + " as in the old schema");
    }

    void warning(Pointer at, String text) {
        if (warnings.size() < MAX_FINDINGS) warnings.add(new Warning(at, text));
    }

    void addAll(JsonFindings other) {
        for (Problem problem : other.problems) {
            if (problems.size() < MAX_FINDINGS) problems.add(problem);
        }
        for (Warning warning : other.warnings) warning(warning.at(), warning.text());
    }

    CompatibilityReport report(Direction direction) {
        boolean newReads = direction == Direction.BACKWARD;
        return new CompatibilityReport(
                problems.stream()
                        .map(problem -> new Incompatibility(
                                problem.at().toString(),
                                withNames(problem.reason(), newReads),
                                newReads ? problem.readerFix() : problem.writerFix()))
                        .distinct()
                        .toList(),
                warnings.stream()
                        .map(warning -> warning.at() + ": " + withNames(warning.text(), newReads) + ".")
                        .distinct()
                        .toList());
    }

    private static String withNames(String text, boolean newReads) {
        return text.replace("{reader}", newReads ? "the new schema" : "the old schema")
                .replace("{writer}", newReads ? "the old schema" : "the new schema");
    }
}
