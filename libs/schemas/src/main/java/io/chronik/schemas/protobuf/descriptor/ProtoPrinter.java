package io.chronik.schemas.protobuf.descriptor;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Prints a linked descriptor as `.proto` text.
///
/// The output identifies stored schemas: a change to it gives schemas that are registered again a new id.
///
/// Normalizing makes type names absolute and sorts what has no meaningful order. It never moves a message, since
/// payloads refer to messages by index, nor an enum's first constant, which is its default.
final class ProtoPrinter {
    private record Range(int first, int last, List<String> options) {}

    private final FileDescriptorProto file;
    private final OptionPrinter options;
    private final boolean normalize;
    private final boolean keepMapEntries;
    private final IndentedText out = new IndentedText();

    ProtoPrinter(FileDescriptorProto file, OptionPrinter options, boolean keepMapEntries) {
        this.file = file;
        this.options = options;
        this.normalize = options.normalize();
        this.keepMapEntries = keepMapEntries;
    }

    String print() {
        String scope = file.getPackage();
        if (isEditions()) out.line("edition = \"" + file.getEdition().name().replace("EDITION_", "") + "\";");
        else out.line("syntax = " + Literals.quote(isProto2() ? "proto2" : file.getSyntax()) + ";");
        if (!scope.isEmpty()) out.line("package " + scope + ";");
        out.gap();
        printImports();
        out.gap();
        printOptions(scope, file.getOptions());
        for (DescriptorProto message : file.getMessageTypeList()) printMessage(scope, message);
        printEnums(scope, file.getEnumTypeList());
        printExtensions(scope, file.getExtensionList());
        for (var service : sorted(file.getServiceList(), Comparator.comparing(ServiceDescriptorProto::getName))) {
            printService(scope, service);
        }
        return out.toString();
    }

    private void printImports() {
        Set<Integer> publicImports = new HashSet<>(file.getPublicDependencyList());
        Set<Integer> weakImports = new HashSet<>(file.getWeakDependencyList());
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < file.getDependencyCount(); i++) {
            String modifier = publicImports.contains(i) ? "public " : weakImports.contains(i) ? "weak " : "";
            lines.add("import " + modifier + Literals.quote(file.getDependency(i)) + ";");
        }
        sorted(lines, Comparator.naturalOrder()).forEach(out::line);
    }

    private void printMessage(String scope, DescriptorProto message) {
        out.gap();
        out.open("message " + message.getName());
        printBody(scope, message);
        out.close();
        out.gap();
    }

    private void printBody(String parent, DescriptorProto message) {
        String scope = DerivedNames.qualify(parent, message.getName());
        printOptions(parent, message.getOptions());
        var reserved = message.getReservedRangeList().stream()
                .map(range -> new Range(range.getStart(), range.getEnd() - 1, List.of()));
        printRanges("reserved", reserved.toList(), DescriptorDraft.MAX_FIELD_NUMBER);
        printReservedNames(message.getReservedNameList());
        out.gap();
        var nested = new NestedTypes(scope, message, keepMapEntries);
        for (List<FieldDescriptorProto> fields : fieldsByOneof(message)) {
            for (FieldDescriptorProto field : fields) {
                nested.takeBefore(field).forEach(type -> printMessage(scope, type));
            }
            if (isInOneof(fields.getFirst())) printOneof(scope, message, fields, nested);
            else printField(scope, fields.getFirst(), nested.inlineType(fields.getFirst()));
        }
        out.gap();
        var extensions = message.getExtensionRangeList().stream()
                .map(range ->
                        new Range(range.getStart(), range.getEnd() - 1, options.print(scope, range.getOptions())));
        printRanges("extensions", extensions.toList(), DescriptorDraft.MAX_FIELD_NUMBER);
        nested.remaining().forEach(type -> printMessage(scope, type));
        printEnums(scope, message.getEnumTypeList());
        printExtensions(scope, message.getExtensionList());
    }

    /// The members of each oneof together, and every other field alone.
    private List<List<FieldDescriptorProto>> fieldsByOneof(DescriptorProto message) {
        Map<Integer, List<FieldDescriptorProto>> groups = new LinkedHashMap<>();
        for (var field : sorted(message.getFieldList(), Comparator.comparingInt(FieldDescriptorProto::getNumber))) {
            int key = isInOneof(field) ? -field.getOneofIndex() : field.getNumber();
            groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(field);
        }
        return List.copyOf(groups.values());
    }

    private void printOneof(
            String scope, DescriptorProto message, List<FieldDescriptorProto> fields, NestedTypes nested) {
        var oneof = message.getOneofDecl(fields.getFirst().getOneofIndex());
        out.gap();
        out.open("oneof " + oneof.getName());
        printOptions(scope, oneof.getOptions());
        for (FieldDescriptorProto field : fields) printField(scope, field, nested.inlineType(field));
        out.close();
        out.gap();
    }

    private void printField(String scope, FieldDescriptorProto field, Optional<DescriptorProto> inlineType) {
        String assignment = " = " + field.getNumber() + bracketed(fieldOptions(scope, field));
        if (field.getType() == FieldDescriptorProto.Type.TYPE_GROUP) {
            DescriptorProto group = inlineType.orElseThrow(() -> new IllegalArgumentException(
                    "the group " + field.getName() + " is not supported here; use a message field"));
            out.open(label(field) + "group " + group.getName() + assignment);
            printBody(scope, group);
            out.close();
            return;
        }
        String type = inlineType
                .map(entry -> "map<" + type(scope, entry.getField(0)) + ", " + type(scope, entry.getField(1)) + ">")
                .orElseGet(() -> label(field) + type(scope, field));
        out.line(type + " " + field.getName() + assignment + ";");
    }

    private List<String> fieldOptions(String scope, FieldDescriptorProto field) {
        List<String> all = new ArrayList<>();
        if (field.hasDefaultValue()) all.add("default = " + Literals.printDefault(field));
        if (field.hasJsonName() && !field.getJsonName().equals(DerivedNames.jsonName(field.getName()))) {
            all.add("json_name = " + Literals.quote(field.getJsonName()));
        }
        all.addAll(options.print(scope, field.getOptions()));
        return all;
    }

    private String label(FieldDescriptorProto field) {
        if (field.getLabel() == Label.LABEL_REPEATED) return "repeated ";
        if (field.getLabel() == Label.LABEL_REQUIRED) return "required ";
        return field.getProto3Optional() || (isProto2() && !isInOneof(field)) ? "optional " : "";
    }

    private String type(String scope, FieldDescriptorProto field) {
        return field.hasTypeName() ? typeName(scope, field.getTypeName()) : Literals.keyword(field.getType());
    }

    private String typeName(String scope, String absoluteName) {
        return normalize ? absoluteName : options.names().shortName(file.getPackage(), scope, absoluteName);
    }

    private void printEnums(String scope, List<EnumDescriptorProto> types) {
        for (EnumDescriptorProto type : sorted(types, Comparator.comparing(EnumDescriptorProto::getName))) {
            out.gap();
            out.open("enum " + type.getName());
            printOptions(scope, type.getOptions());
            var reserved = type.getReservedRangeList().stream()
                    .map(range -> new Range(range.getStart(), range.getEnd(), List.of()));
            printRanges("reserved", reserved.toList(), Integer.MAX_VALUE);
            printReservedNames(type.getReservedNameList());
            out.gap();
            printConstant(scope, type.getValue(0));
            var others = type.getValueList().subList(1, type.getValueCount());
            for (var value : sorted(others, Comparator.comparingInt(EnumValueDescriptorProto::getNumber))) {
                printConstant(scope, value);
            }
            out.close();
        }
    }

    private void printConstant(String scope, EnumValueDescriptorProto value) {
        out.line(value.getName() + " = " + value.getNumber() + bracketed(options.print(scope, value.getOptions()))
                + ";");
    }

    private void printExtensions(String scope, List<FieldDescriptorProto> fields) {
        var order = Comparator.comparing(FieldDescriptorProto::getExtendee)
                .thenComparingInt(FieldDescriptorProto::getNumber);
        Map<String, List<FieldDescriptorProto>> byExtendee = new LinkedHashMap<>();
        for (var field : sorted(fields, order)) {
            byExtendee
                    .computeIfAbsent(field.getExtendee(), _ -> new ArrayList<>())
                    .add(field);
        }
        byExtendee.forEach((extendee, extensions) -> {
            out.gap();
            out.open("extend " + typeName(scope, extendee));
            for (FieldDescriptorProto field : extensions) printField(scope, field, Optional.empty());
            out.close();
        });
    }

    private void printService(String scope, ServiceDescriptorProto service) {
        out.gap();
        out.open("service " + service.getName());
        printOptions(scope, service.getOptions());
        for (var method : sorted(service.getMethodList(), Comparator.comparing(MethodDescriptorProto::getName))) {
            String request = (method.getClientStreaming() ? "stream " : "") + typeName(scope, method.getInputType());
            String response = (method.getServerStreaming() ? "stream " : "") + typeName(scope, method.getOutputType());
            String signature = "rpc " + method.getName() + " (" + request + ") returns (" + response + ")";
            if (options.print(scope, method.getOptions()).isEmpty()) {
                out.line(signature + ";");
            } else {
                out.open(signature);
                printOptions(scope, method.getOptions());
                out.close();
            }
        }
        out.close();
    }

    private void printRanges(String keyword, List<Range> ranges, int max) {
        for (Range range : sorted(ranges, Comparator.comparingInt(Range::first))) {
            String end = range.last() == range.first() ? "" : " to " + (range.last() == max ? "max" : range.last());
            out.line(keyword + " " + range.first() + end + bracketed(range.options()) + ";");
        }
    }

    private void printReservedNames(List<String> names) {
        for (String name : sorted(names, Comparator.naturalOrder())) {
            boolean bare = isEditions() && name.matches("[A-Za-z_]\\w*");
            out.line("reserved " + (bare ? name : Literals.quote(name)) + ";");
        }
    }

    private void printOptions(String scope, Message declared) {
        for (String option : options.print(scope, declared)) out.line("option " + option + ";");
        out.gap();
    }

    private <T> List<T> sorted(List<T> items, Comparator<? super T> order) {
        return normalize ? items.stream().sorted(order).toList() : items;
    }

    private boolean isProto2() {
        return file.getSyntax().isEmpty() || file.getSyntax().equals("proto2");
    }

    private boolean isEditions() {
        return file.getSyntax().equals("editions");
    }

    private static boolean isInOneof(FieldDescriptorProto field) {
        return field.hasOneofIndex() && !field.getProto3Optional();
    }

    private static String bracketed(List<String> options) {
        return options.isEmpty() ? "" : " [" + String.join(", ", options) + "]";
    }
}
