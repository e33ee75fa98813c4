package io.chronik.schemas.protobuf.descriptor;

import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;

/// Prints options as `name = value`, in the order of their field numbers. A number that neither protobuf-java nor an
/// import defines has no name to print, and is left out.
final class OptionPrinter {
    private static final int UNINTERPRETED_OPTION = 999;

    private final VisibleNames names;
    private final ExtensionRegistry extensions;
    private final boolean normalize;

    /// Each element of a list repeats the name of its field, so a short list can print as a very long one.
    private int nameChars;

    OptionPrinter(VisibleNames names, ExtensionRegistry extensions, boolean normalize) {
        this.names = names;
        this.extensions = extensions;
        this.normalize = normalize;
    }

    VisibleNames names() {
        return names;
    }

    boolean normalize() {
        return normalize;
    }

    List<String> print(String scope, Message options) {
        if (options.getSerializedSize() == 0) return new ArrayList<>();
        List<String> lines = new ArrayList<>();
        withExtensions(options).getAllFields().forEach((field, value) -> {
            if (field.getNumber() == UNINTERPRETED_OPTION) return;
            for (Object element : elements(field, value)) add(lines, name(scope, field), field, element);
        });
        lines.addAll(undefined(options));
        return lines;
    }

    private void add(List<String> lines, String name, FieldDescriptor field, Object value) {
        if (name.equals("features") && value instanceof Message features) {
            features.getAllFields().forEach((feature, setting) -> {
                String part = feature.isExtension() ? "(" + feature.getFullName() + ")" : feature.getName();
                for (Object element : elements(feature, setting)) {
                    lines.add("features." + counted(part) + " = " + value(feature, element));
                }
            });
        } else {
            lines.add(counted(name) + " = " + value(field, value));
        }
    }

    private List<String> undefined(Message options) {
        FieldDescriptor field = options.getDescriptorForType().findFieldByNumber(UNINTERPRETED_OPTION);
        List<UninterpretedOption> undefined = new ArrayList<>();
        for (Object option : (List<?>) options.getField(field)) undefined.add((UninterpretedOption) option);
        if (normalize) undefined.sort(Comparator.comparing(OptionPrinter::name));
        return undefined.stream()
                .map(option -> name(option) + " = " + option.getAggregateValue())
                .toList();
    }

    private static String name(UninterpretedOption option) {
        return option.getNameCount() == 0 ? "" : option.getName(0).getNamePart();
    }

    private String name(String scope, FieldDescriptor field) {
        if (!field.isExtension()) return field.getName();
        String name = field.getFullName();
        boolean resolves = names.extension(scope, name)
                .filter(found -> found.fullName().equals(name))
                .isPresent();
        return (resolves ? "(" : "(.") + name + ")";
    }

    private Message withExtensions(Message options) {
        try {
            return DynamicMessage.newBuilder(options.getDescriptorForType())
                    .mergeFrom(options.toByteString(), extensions)
                    .buildPartial();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("an option does not match its definition: " + e.getMessage(), e);
        }
    }

    private String value(FieldDescriptor field, Object value) {
        if (value instanceof EnumValueDescriptor constant) {
            boolean named = constant.getType().findValueByNumber(constant.getNumber()) != null;
            return named ? counted(constant.getName()) : Integer.toString(constant.getNumber());
        }
        if (!(value instanceof Message message)) {
            return Literals.print(field.getType().toProto(), value);
        }
        var members = new StringJoiner(", ", "{ ", " }").setEmptyValue("{}");
        message.getAllFields().forEach((member, content) -> {
            String name = member.isExtension() ? "[" + member.getFullName() + "]" : textFormatName(member);
            for (Object element : elements(member, content)) members.add(counted(name) + ": " + value(member, element));
        });
        return members.toString();
    }

    private String counted(String name) {
        nameChars += name.length();
        IndentedText.requireRoom(nameChars);
        return name;
    }

    /// The text format calls a group by the name of its type.
    private static String textFormatName(FieldDescriptor field) {
        boolean group = field.toProto().getType() == FieldDescriptor.Type.GROUP.toProto();
        return group ? field.getMessageType().getName() : field.getName();
    }

    private static List<?> elements(FieldDescriptor field, Object value) {
        return field.isRepeated() ? (List<?>) value : List.of(value);
    }
}
