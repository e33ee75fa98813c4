package io.chronik.schemas.protobuf;

import io.chronik.schemas.CompatibilityCheck.Direction;
import io.chronik.schemas.CompatibilityReport;
import io.chronik.schemas.Incompatibility;
import java.util.ArrayList;
import java.util.List;

/// Collects the result of one comparison. The rules are about a reader and a writer, and their messages are about the
/// old and the new schema: this class translates.
final class ProtobufFindings {
    private static final int MAX_REPORTED = 100;

    private final Direction direction;
    private final List<Incompatibility> problems = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    ProtobufFindings(Direction direction) {
        this.direction = direction;
    }

    <T> T ofNew(T reader, T writer) {
        return direction == Direction.BACKWARD ? reader : writer;
    }

    <T> T ofOld(T reader, T writer) {
        return direction == Direction.BACKWARD ? writer : reader;
    }

    String reader() {
        return ofNew("the new schema", "the old schema");
    }

    String writer() {
        return ofOld("the new schema", "the old schema");
    }

    /// "is A in the old schema and B in the new schema"
    String change(String inReader, String inWriter) {
        return "is " + ofOld(inReader, inWriter) + " in the old schema and " + ofNew(inReader, inWriter)
                + " in the new schema";
    }

    void problem(String path, String reason, String fix) {
        if (problems.size() < MAX_REPORTED) problems.add(new Incompatibility(path, reason, fix));
    }

    void warning(String path, String text) {
        if (warnings.size() < MAX_REPORTED) warnings.add(path + ": " + text + ".");
    }

    CompatibilityReport report() {
        return new CompatibilityReport(problems, warnings);
    }
}
