package io.chronik.schemas.avro;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.avro.Schema;

/// Decides which branches of a union a JSON value may be meant for.
final class UnionBranches {
    /// @param value the JSON to encode with the branch, without an object around it that names the branch
    record Candidate(int index, JsonNode value, Fit fit) {}

    /// How well a value suits a branch, best first.
    enum Fit {
        /// The value is an object whose only key is the branch's name, as in Avro's JSON encoding.
        NAMED,
        EXACT,
        /// The value would be completed, or shown in another notation.
        CONVERTED,
        /// The value may lose digits.
        ROUNDED,
        NONE
    }

    private UnionBranches() {}

    /// The branches to try, likeliest first. A default never names its branch, and takes the first that it fits.
    static List<Candidate> candidates(AvroType union, JsonNode value, boolean isDefault) {
        String key = !isDefault && value.isObject() && value.size() == 1
                ? value.fieldNames().next()
                : null;
        List<Candidate> candidates = new ArrayList<>();
        for (int i = 0; i < union.branches().size(); i++) {
            AvroType branch = union.branches().get(i);
            Schema schema = branch.schema();
            if (key != null && (key.equals(schema.getFullName()) || isSimpleName(key, schema, union))) {
                candidates.add(new Candidate(i, value.get(key), Fit.NAMED));
            }
            boolean isConnect = !isDefault && ConnectValues.typeFor(branch, value) != null;
            Fit fit = isConnect ? Fit.CONVERTED : fit(branch, value);
            if (fit != Fit.NONE) {
                candidates.add(new Candidate(i, value, fit));
            }
        }
        if (!isDefault) {
            candidates.sort(Comparator.comparing(Candidate::fit));
        }
        return candidates;
    }

    private static boolean isSimpleName(String key, Schema branch, AvroType union) {
        return key.equals(branch.getName()) && union.schema().getIndexNamed(key) == null;
    }

    private static Fit fit(AvroType branch, JsonNode value) {
        LogicalForm form = branch.logicalForm();
        return switch (branch.kind()) {
            case NULL -> when(value.isNull(), Fit.EXACT);
            case BOOLEAN -> when(value.isBoolean(), Fit.EXACT);
            case INT, LONG ->
                value.isIntegralNumber()
                        ? (form == null ? Fit.EXACT : Fit.CONVERTED)
                        : when(value.isTextual() && form != null, Fit.EXACT);
            case DOUBLE -> when(isReal(value), value.isFloatingPointNumber() ? Fit.EXACT : Fit.CONVERTED);
            case FLOAT -> when(isReal(value), Fit.ROUNDED);
            case STRING, ENUM -> when(value.isTextual(), Fit.EXACT);
            case BYTES, FIXED ->
                value.isTextual() ? Fit.CONVERTED : when(value.isNumber() && form instanceof DecimalForm, Fit.EXACT);
            case ARRAY -> when(value.isArray(), Fit.EXACT);
            case MAP -> when(value.isObject(), Fit.CONVERTED);
            case RECORD -> when(value.isObject(), hasFieldsOf(branch, value) ? Fit.EXACT : Fit.CONVERTED);
            case UNION -> Fit.NONE;
        };
    }

    private static boolean isReal(JsonNode value) {
        return value.isNumber() || AvroScalars.isNonFinite(value);
    }

    private static boolean hasFieldsOf(AvroType record, JsonNode value) {
        return record.fields().size() == value.size()
                && record.fields().stream().allMatch(field -> value.has(field.name()));
    }

    private static Fit when(boolean possible, Fit fit) {
        return possible ? fit : Fit.NONE;
    }
}
