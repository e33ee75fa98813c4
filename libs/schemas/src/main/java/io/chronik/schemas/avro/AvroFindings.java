package io.chronik.schemas.avro;

import io.chronik.schemas.CompatibilityCheck.Direction;
import io.chronik.schemas.CompatibilityReport;
import io.chronik.schemas.Incompatibility;
import java.util.ArrayList;
import java.util.List;
import org.apache.avro.Schema;

/// Words what [SchemaResolution] finds. It speaks of a reader and a writer, whereas users have an old schema and a
/// new one, and can only change the new one.
final class AvroFindings {
    private static final int MAX_FINDINGS = 100;
    private static final int MAX_LISTED_NAMES = 10;

    private final boolean newReads;
    private final String reader;
    private final String writer;
    private final List<Incompatibility> problems = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    AvroFindings(Direction direction) {
        newReads = direction == Direction.BACKWARD;
        reader = newReads ? "the new schema" : "the old schema";
        writer = newReads ? "the old schema" : "the new schema";
    }

    boolean isFull() {
        return problems.size() >= MAX_FINDINGS;
    }

    CompatibilityReport report() {
        return new CompatibilityReport(problems, warnings);
    }

    void missingDefault(FieldPath path) {
        if (newReads) {
            add(
                    path,
                    "the new schema adds this field without a default, so it cannot read old data",
                    "Give the field a default; if it was renamed, list its old name in \"aliases\"");
        } else {
            add(
                    path,
                    "the new schema removes this field, and the old schema has no default for it",
                    "Keep the field, or first register a version that gives it a default");
        }
    }

    void ambiguousField(FieldPath path, List<String> written) {
        add(
                path,
                "the name and aliases of this field in " + reader + " match several fields of " + writer + ": "
                        + list(written),
                newReads ? "Remove the aliases that name other fields" : "Keep only one of these fields");
    }

    void otherType(FieldPath path, Schema read, Schema written) {
        add(
                path,
                writer + " writes " + TypeNames.of(written) + ", which " + reader + " cannot read as "
                        + TypeNames.of(read),
                newReads
                        ? "Keep the old type, use a union that includes it, or add a field with another name"
                        : "Keep the old type, and add a field with another name for the new one");
    }

    void missingBranch(FieldPath path, Schema union, Schema written) {
        String type = TypeNames.of(written);
        add(
                path,
                writer + " writes " + type + ", which is not in the union " + TypeNames.of(union) + " of " + reader,
                newReads ? "Add " + type + " to the union" : "Use only the types of the old union");
    }

    void otherName(FieldPath path, Schema read, Schema written) {
        String oldName = (newReads ? written : read).getFullName();
        String newName = (newReads ? read : written).getFullName();
        String alias = oldName.contains(".") || !newName.contains(".") ? oldName : "." + oldName;
        add(
                path,
                "the new schema renames the " + read.getType().getName() + " " + oldName + " to " + newName,
                newReads ? "Keep the name, or add \"aliases\": [\"" + alias + "\"]" : "Keep the name");
    }

    void otherSize(FieldPath path, Schema read, Schema written) {
        add(
                path,
                "the fixed type has " + written.getFixedSize() + " bytes in " + writer + " and " + read.getFixedSize()
                        + " in " + reader,
                "Keep the size, or add a field with another name");
    }

    void missingSymbols(FieldPath path, List<String> symbols) {
        add(
                path,
                "the enum of " + reader + " has no default, and lacks symbols of " + writer + ": " + list(symbols),
                newReads
                        ? "Keep the symbols, or give the enum a \"default\" symbol"
                        : "Leave the symbols out, or first register a version that gives the enum a \"default\" symbol");
    }

    void tooComplex(FieldPath path) {
        add(
                path,
                "the schemas have too many combinations of types to compare",
                "Use smaller unions, or set the subject's compatibility level to NONE");
    }

    void otherMeaning(FieldPath path, String read, String written) {
        if (warnings.size() < MAX_FINDINGS) {
            warnings.add(path + ": " + writer + " writes " + written + ", and " + reader + " reads it as " + read
                    + ". Avro does not convert the values, so their meaning changes.");
        }
    }

    private void add(FieldPath path, String reason, String fix) {
        if (!isFull()) {
            problems.add(new Incompatibility(path.toString(), reason, fix));
        }
    }

    private static String list(List<String> names) {
        return TypeNames.list(names.stream(), MAX_LISTED_NAMES);
    }
}
