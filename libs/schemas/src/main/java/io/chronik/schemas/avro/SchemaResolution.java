package io.chronik.schemas.avro;

import io.chronik.schemas.CompatibilityCheck.Direction;
import io.chronik.schemas.CompatibilityReport;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.jspecify.annotations.Nullable;

/// Applies the specification's rules of schema resolution to find all that a reader schema cannot read.
///
/// Avro's `SchemaCompatibility` applies the same rules, but reports anything inside an optional record as a missing
/// branch of the union, and repeats a problem for every path to it, of which a small schema can have billions. Here,
/// each pair of types is compared once, at the shortest path to it.
final class SchemaResolution {
    private record Pair(Schema reader, Schema writer, FieldPath path) {}

    private static final int MAX_STEPS = 2_000_000;

    private final IdentityHashMap<Schema, Set<Schema>> writersByReader = new IdentityHashMap<>();
    private final Deque<Pair> pending = new ArrayDeque<>();
    private final AvroFindings findings;
    private long steps;

    private SchemaResolution(Direction direction) {
        findings = new AvroFindings(direction);
    }

    static CompatibilityReport compare(Schema newSchema, Schema oldSchema, Direction direction) {
        SchemaResolution resolution = new SchemaResolution(direction);
        return direction == Direction.BACKWARD
                ? resolution.run(newSchema, oldSchema)
                : resolution.run(oldSchema, newSchema);
    }

    private CompatibilityReport run(Schema reader, Schema writer) {
        FieldPath root = FieldPath.root(null);
        pending.add(new Pair(reader, writer, root));
        while (!pending.isEmpty() && !findings.isFull()) {
            if (++steps > MAX_STEPS) {
                findings.tooComplex(root);
                break;
            }
            Pair pair = pending.remove();
            compare(pair.reader(), pair.writer(), pair.path());
        }
        return findings.report();
    }

    private void compare(Schema reader, Schema writer, FieldPath path) {
        if (writer.isUnion()) {
            steps += writer.getTypes().size();
            writer.getTypes().forEach(branch -> pending.add(new Pair(reader, branch, path)));
        } else if (reader.isUnion()) {
            Schema branch = branchFor(reader, writer);
            if (branch == null) {
                findings.missingBranch(path, reader, writer);
            } else {
                compare(branch, writer, path);
            }
        } else if (reader.getType() != writer.getType() && !isPromotion(writer.getType(), reader.getType())) {
            findings.otherType(path, reader, writer);
        } else if (!TypeNames.isNamed(reader)) {
            compareUnnamed(reader, writer, path);
        } else if (isFirstComparison(reader, writer)) {
            compareNamed(reader, writer, path.named(reader.getName()));
        }
    }

    private void compareUnnamed(Schema reader, Schema writer, FieldPath path) {
        switch (reader.getType()) {
            case ARRAY -> pending.add(new Pair(reader.getElementType(), writer.getElementType(), path.items()));
            case MAP -> pending.add(new Pair(reader.getValueType(), writer.getValueType(), path.values()));
            default -> compareLogicalTypes(reader, writer, path);
        }
    }

    private void compareNamed(Schema reader, Schema writer, FieldPath path) {
        if (!namesMatch(reader, writer)) {
            findings.otherName(path, reader, writer);
        }
        switch (reader.getType()) {
            case RECORD -> reader.getFields().forEach(field -> compareField(field, writer, path.field(field.name())));
            case ENUM -> compareSymbols(reader, writer, path);
            default -> {
                if (reader.getFixedSize() != writer.getFixedSize()) {
                    findings.otherSize(path, reader, writer);
                }
                compareLogicalTypes(reader, writer, path);
            }
        }
    }

    private void compareField(Schema.Field field, Schema writer, FieldPath path) {
        steps += 1 + field.aliases().size();
        List<String> written = Stream.concat(Stream.of(field.name()), field.aliases().stream())
                .distinct()
                .filter(name -> writer.getField(name) != null)
                .toList();
        if (written.size() == 1) {
            pending.add(
                    new Pair(field.schema(), writer.getField(written.getFirst()).schema(), path));
        } else if (written.size() > 1) {
            findings.ambiguousField(path, written);
        } else if (!field.hasDefaultValue()) {
            findings.missingDefault(path);
        }
    }

    private void compareSymbols(Schema reader, Schema writer, FieldPath path) {
        steps += writer.getEnumSymbols().size();
        List<String> missing = writer.getEnumSymbols().stream()
                .filter(symbol -> !reader.hasEnumSymbol(symbol))
                .toList();
        if (!missing.isEmpty() && reader.getEnumDefault() == null) {
            findings.missingSymbols(path, missing);
        }
    }

    private void compareLogicalTypes(Schema reader, Schema writer, FieldPath path) {
        LogicalType read = reader.getLogicalType();
        LogicalType written = writer.getLogicalType();
        if (read != null && written != null && !meaning(read).equals(meaning(written))) {
            findings.otherMeaning(path, meaning(read), meaning(written));
        }
    }

    /// The branch of the same type and name, or else the first one that the writer's type resolves to.
    private @Nullable Schema branchFor(Schema union, Schema writer) {
        Integer index = union.getIndexNamed(writer.getFullName());
        if (index != null && union.getTypes().get(index).getType() == writer.getType()) {
            return union.getTypes().get(index);
        }
        steps += union.getTypes().size();
        for (Schema branch : union.getTypes()) {
            if (branch.getType() == writer.getType()
                    ? namesMatch(branch, writer)
                    : isPromotion(writer.getType(), branch.getType())) {
                return branch;
            }
        }
        return null;
    }

    private boolean namesMatch(Schema reader, Schema writer) {
        if (!TypeNames.isNamed(reader)) {
            return true;
        }
        Set<String> aliases = reader.getAliases();
        steps += aliases.size();
        // Avro writes an alias without a namespace as ".Name", and does not match that form itself.
        return SchemaCompatibility.schemaNameEquals(reader, writer) || aliases.contains("." + writer.getFullName());
    }

    private boolean isFirstComparison(Schema reader, Schema writer) {
        return writersByReader
                .computeIfAbsent(reader, _ -> Collections.newSetFromMap(new IdentityHashMap<>(2)))
                .add(writer);
    }

    private static boolean isPromotion(Schema.Type from, Schema.Type to) {
        return switch (from) {
            case INT -> to == Schema.Type.LONG || to == Schema.Type.FLOAT || to == Schema.Type.DOUBLE;
            case LONG -> to == Schema.Type.FLOAT || to == Schema.Type.DOUBLE;
            case FLOAT -> to == Schema.Type.DOUBLE;
            case STRING -> to == Schema.Type.BYTES;
            case BYTES -> to == Schema.Type.STRING;
            default -> false;
        };
    }

    private static String meaning(LogicalType type) {
        return type instanceof LogicalTypes.Decimal decimal
                ? "decimal with scale " + decimal.getScale()
                : type.getName();
    }
}
