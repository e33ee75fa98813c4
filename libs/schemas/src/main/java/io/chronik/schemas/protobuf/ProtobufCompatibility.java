package io.chronik.schemas.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.chronik.schemas.CompatibilityCheck.Direction;
import io.chronik.schemas.CompatibilityReport;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Decides whether one version of a file reads what another wrote. Messages are matched by name and fields by number.
/// Imported messages are compared where a field leads to them.
final class ProtobufCompatibility {
    private record Pair(Descriptor reader, Descriptor writer) {}

    private final ProtobufFindings findings;
    private final FieldCompatibility fields;
    private final Set<Pair> seen = new HashSet<>();

    /// A queue rather than recursion: a chain of fields can lead through every message of a schema.
    private final Deque<Pair> pending = new ArrayDeque<>();

    private ProtobufCompatibility(ProtobufFindings findings) {
        this.findings = findings;
        this.fields = new FieldCompatibility(findings, this::enqueue);
    }

    static CompatibilityReport check(FileDescriptor newFile, FileDescriptor oldFile, Direction direction) {
        var findings = new ProtobufFindings(direction);
        boolean backward = direction == Direction.BACKWARD;
        new ProtobufCompatibility(findings).compareFiles(backward ? newFile : oldFile, backward ? oldFile : newFile);
        return findings.report();
    }

    private void compareFiles(FileDescriptor reader, FileDescriptor writer) {
        if (!reader.getPackage().equals(writer.getPackage())) {
            findings.problem(
                    "package",
                    "the package " + findings.change("'" + reader.getPackage() + "'", "'" + writer.getPackage() + "'"),
                    "Keep the old package, or register the schema under another subject");
            return;
        }
        Map<String, Descriptor> readable = new HashMap<>();
        for (Descriptor message : MessagePaths.declaredMessages(reader)) readable.put(message.getFullName(), message);
        for (Descriptor written : MessagePaths.declaredMessages(writer)) {
            Descriptor message = readable.get(written.getFullName());
            if (message != null) enqueue(message, written);
            else reportMissing(written);
        }
        while (!pending.isEmpty()) {
            Pair pair = pending.poll();
            compareFields(pair.reader(), pair.writer());
            compareOneofs(pair.reader(), pair.writer());
        }
    }

    private void enqueue(Descriptor reader, Descriptor writer) {
        var pair = new Pair(reader, writer);
        if (seen.add(pair)) pending.add(pair);
    }

    private void reportMissing(Descriptor written) {
        findings.problem(
                written.getFullName(),
                findings.ofNew(
                        "the message was removed from the new schema", "the old schema does not have this message"),
                findings.ofNew(
                        "Keep the message under its old name; it can be marked as deprecated",
                        "Define the message in an imported file, or use BACKWARD compatibility"));
    }

    private void compareFields(Descriptor reader, Descriptor writer) {
        for (FieldDescriptor field : reader.getFields()) {
            FieldDescriptor written = writer.findFieldByNumber(field.getNumber());
            if (written != null) fields.compare(field, written);
            else if (field.isRequired()) reportRequired(field, findings.ofNew(true, false));
        }
        for (FieldDescriptor written : writer.getFields()) {
            boolean unknown = reader.findFieldByNumber(written.getNumber()) == null;
            if (unknown && written.isRequired()) reportRequired(written, findings.ofNew(false, true));
        }
    }

    private void reportRequired(FieldDescriptor field, boolean added) {
        findings.problem(
                field.getFullName(),
                "the new schema " + (added ? "adds" : "removes") + " the required field " + field.getNumber(),
                added ? "Make the field optional" : "Keep the field");
    }

    private void compareOneofs(Descriptor reader, Descriptor writer) {
        Map<String, OneofDescriptor> byName = new HashMap<>();
        for (OneofDescriptor oneof : reader.getRealOneofs()) {
            byName.put(oneof.getName(), oneof);
            checkMembersWereExclusive(oneof, writer);
        }
        for (OneofDescriptor written : writer.getRealOneofs()) {
            OneofDescriptor oneof = byName.get(written.getName());
            if (oneof != null) checkMembersRemain(oneof, written);
            else renamedOneof(reader, written).ifPresent(renamed -> checkMembersRemain(renamed, written));
        }
    }

    private static Optional<OneofDescriptor> renamedOneof(Descriptor reader, OneofDescriptor written) {
        return written.getFields().stream()
                .map(member -> reader.findFieldByNumber(member.getNumber()))
                .filter(Objects::nonNull)
                .map(FieldDescriptor::getRealContainingOneof)
                .filter(Objects::nonNull)
                .findFirst();
    }

    /// A reader keeps only the last member of a oneof, so the writer must not be able to set two.
    private void checkMembersWereExclusive(OneofDescriptor oneof, Descriptor writer) {
        Map<Object, FieldDescriptor> independent = new LinkedHashMap<>();
        for (FieldDescriptor member : oneof.getFields()) {
            FieldDescriptor written = writer.findFieldByNumber(member.getNumber());
            if (written == null) continue;
            independent.putIfAbsent(Objects.requireNonNullElse(written.getRealContainingOneof(), written), member);
        }
        if (independent.size() < 2) return;
        String names = independent.values().stream()
                .limit(10)
                .map(FieldDescriptor::getName)
                .collect(Collectors.joining(", "));
        findings.problem(
                oneof.getFullName(),
                findings.writer() + " can set the fields " + names + " together, but " + findings.reader()
                        + " has them in one oneof and keeps only one",
                findings.ofNew(
                        "Leave existing fields where they are, and give the oneof fields with new numbers",
                        "Keep the fields in the oneof"));
    }

    private void checkMembersRemain(OneofDescriptor oneof, OneofDescriptor written) {
        for (FieldDescriptor member : written.getFields()) {
            FieldDescriptor field = oneof.getContainingType().findFieldByNumber(member.getNumber());
            if (field != null && oneof.equals(field.getRealContainingOneof())) continue;
            if (field != null) {
                findings.warning(
                        member.getFullName(),
                        findings.reader() + " reads field " + member.getNumber() + " outside the oneof "
                                + oneof.getName() + ", which is then not set");
                continue;
            }
            findings.problem(
                    member.getFullName(),
                    "field " + member.getNumber() + " is missing from the oneof " + oneof.getName() + " of "
                            + findings.reader() + ", which would read that oneof as not set",
                    findings.ofNew(
                            "Keep the field in the oneof; it can be marked as deprecated",
                            "Put the field outside the oneof"));
        }
    }
}
