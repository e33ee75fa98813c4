package io.chronik.schemas.protobuf.descriptor;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.GroupElement;
import io.chronik.schemas.InvalidSchemaException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Adds fields to a [DescriptorDraft], together with the types and oneofs that protoc generates for them.
final class FieldDrafts {
    private static final Map<String, FieldDescriptorProto.Type> SCALARS = Arrays.stream(
                    FieldDescriptorProto.Type.values())
            .filter(type -> type != FieldDescriptorProto.Type.TYPE_MESSAGE
                    && type != FieldDescriptorProto.Type.TYPE_ENUM
                    && type != FieldDescriptorProto.Type.TYPE_GROUP)
            .collect(Collectors.toUnmodifiableMap(Literals::keyword, type -> type));

    private final WireSource source;
    private final FileDescriptorProto.Builder file;
    private final Declarations declarations;

    FieldDrafts(WireSource source, FileDescriptorProto.Builder file, Declarations declarations) {
        this.source = source;
        this.file = file;
        this.declarations = declarations;
    }

    void addMember(DescriptorProto.Builder message, String scope, FieldElement element) throws InvalidSchemaException {
        if (element.getType().startsWith("map<")) addMap(message, scope, element);
        else addField(message.addFieldBuilder(), scope, element);
    }

    FieldDescriptorProto.Builder addGroup(DescriptorProto.Builder message, String scope, GroupElement element)
            throws InvalidSchemaException {
        String typeName = declarations.declare(scope, element.getName(), element.getLocation());
        if (file.hasSyntax()) {
            throw declarations.positions().error(typeName, "only proto2 has groups; use a message field");
        }
        var type = message.addNestedTypeBuilder().setName(element.getName());
        for (FieldElement field : element.getFields()) addMember(type, typeName, field);
        String name = element.getName().toLowerCase(Locale.ROOT);
        declarations.declare(scope, name, element.getLocation());
        return message.addFieldBuilder()
                .setName(name)
                .setJsonName(DerivedNames.jsonName(name))
                .setNumber(element.getTag())
                .setLabel(label(element.getLabel()))
                .setType(FieldDescriptorProto.Type.TYPE_GROUP)
                .setTypeName("." + typeName);
    }

    void addExtend(Supplier<FieldDescriptorProto.Builder> newField, String scope, ExtendElement element)
            throws InvalidSchemaException {
        for (FieldElement field : element.getFields()) {
            addField(newField.get().setExtendee(element.getName()), scope, field);
        }
    }

    void addField(FieldDescriptorProto.Builder field, String scope, FieldElement element)
            throws InvalidSchemaException {
        field.setLabel(label(element.getLabel()));
        if (element.getLabel() == Field.Label.OPTIONAL && file.hasSyntax()) {
            if (file.hasEdition()) {
                throw source.tokenAt(element.getLocation()).error("editions have no 'optional'; remove it");
            }
            field.setProto3Optional(true);
        }
        setType(field, element.getType(), element);
        describe(field, scope, element);
    }

    /// Each `optional` field of proto3 is the only member of a oneof, and these follow the declared ones.
    static void addSyntheticOneofs(DescriptorProto.Builder message) {
        Set<String> taken = new HashSet<>();
        message.getFieldBuilderList().forEach(field -> taken.add(field.getName()));
        message.getOneofDeclBuilderList().forEach(oneof -> taken.add(oneof.getName()));
        Set<String> seen = new HashSet<>();
        for (var field : message.getFieldBuilderList()) {
            // Linking rejects a repeated name. Here, each repetition would get a longer name than the last.
            if (!field.getProto3Optional() || !seen.add(field.getName())) continue;
            String name = field.getName().startsWith("_") ? field.getName() : "_" + field.getName();
            while (!taken.add(name)) name = "X" + name;
            field.setOneofIndex(message.getOneofDeclCount());
            message.addOneofDeclBuilder().setName(name);
        }
    }

    private void addMap(DescriptorProto.Builder message, String scope, FieldElement element)
            throws InvalidSchemaException {
        var entry = message.addNestedTypeBuilder().setName(DerivedNames.mapEntryName(element.getName()));
        entry.getOptionsBuilder().setMapEntry(true);
        String entryName = declarations.declare(scope, entry.getName(), element.getLocation());
        String[] types = element.getType()
                .substring("map<".length(), element.getType().length() - 1)
                .split(",", 2);
        // The features of a map apply to its keys and values.
        List<RawOption> features = source.options(element.getOptions()).stream()
                .filter(option -> option.path().getFirst().equals("features"))
                .toList();
        for (int i = 0; i < types.length; i++) {
            String name = i == 0 ? "key" : "value";
            var field = entry.addFieldBuilder().setName(name).setJsonName(name).setNumber(i + 1);
            declarations.declare(entryName, name, element.getLocation());
            setType(field.setLabel(Label.LABEL_OPTIONAL), types[i].strip(), element);
            declarations.addRawOptions(field, scope, features);
        }
        describe(message.addFieldBuilder().setLabel(Label.LABEL_REPEATED).setTypeName("." + entryName), scope, element);
    }

    private void setType(FieldDescriptorProto.Builder field, String type, FieldElement element)
            throws InvalidSchemaException {
        if (type.startsWith("map<")) {
            throw source.tokenAt(element.getLocation())
                    .error("a map cannot be inside a map, a oneof or an extend block; wrap it in a message");
        }
        FieldDescriptorProto.Type scalar = SCALARS.get(type);
        if (scalar != null) field.setType(scalar);
        else field.setTypeName(type);
    }

    /// `default` and `json_name` are written like options, but are part of the field itself.
    private void describe(FieldDescriptorProto.Builder field, String scope, FieldElement element)
            throws InvalidSchemaException {
        declarations.declare(scope, element.getName(), element.getLocation());
        field.setName(element.getName())
                .setNumber(element.getTag())
                .setJsonName(DerivedNames.jsonName(element.getName()));
        List<RawOption> others = new ArrayList<>();
        for (RawOption option : source.options(element.getOptions())) {
            switch (option.name()) {
                case "json_name" -> field.setJsonName(Literals.parse(option, FieldDescriptorProto.Type.TYPE_STRING));
                case "default" ->
                    field.setDefaultValue(field.hasType() ? Literals.parse(option, field.getType()) : option.value());
                default -> others.add(option);
            }
        }
        declarations.addRawOptions(field, scope, others);
    }

    private static Label label(Field.@Nullable Label label) {
        if (label == Field.Label.REPEATED) return Label.LABEL_REPEATED;
        return label == Field.Label.REQUIRED ? Label.LABEL_REQUIRED : Label.LABEL_OPTIONAL;
    }
}
