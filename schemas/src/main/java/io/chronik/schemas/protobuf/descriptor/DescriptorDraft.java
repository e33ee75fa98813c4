package io.chronik.schemas.protobuf.descriptor;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Message;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.GroupElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import io.chronik.schemas.InvalidSchemaException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import kotlin.ranges.IntRange;
import org.jspecify.annotations.Nullable;

/// The descriptor of one file before it is linked: type names are as written, and options are not yet interpreted.
///
/// Fields and nested types keep their order in the source, with a map's entry type at the place of its field. That is
/// protoc's order, on which message indexes depend. Wire's own encoder uses another.
final class DescriptorDraft {
    static final int MAX_FIELD_NUMBER = (1 << 29) - 1;

    private static final Map<String, FieldDescriptorProto.Type> SCALARS = Arrays.stream(
                    FieldDescriptorProto.Type.values())
            .filter(type -> type != FieldDescriptorProto.Type.TYPE_MESSAGE
                    && type != FieldDescriptorProto.Type.TYPE_ENUM
                    && type != FieldDescriptorProto.Type.TYPE_GROUP)
            .collect(Collectors.toUnmodifiableMap(Literals::keyword, type -> type));

    /// The options of one declaration.
    ///
    /// @param scope where the lookup of extension names starts
    record DeclaredOptions(Message.Builder owner, String scope, List<RawOption> options) {}

    private interface Step {
        void run() throws InvalidSchemaException;
    }

    private final WireSource source;
    private final FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder();
    private final Positions positions = new Positions();
    private final List<DeclaredOptions> options = new ArrayList<>();

    DescriptorDraft(String text) throws InvalidSchemaException {
        source = new WireSource(text);
        ProtoFileElement element = source.parse();
        addHeader(element);
        String scope = file.getPackage();
        for (TypeElement type : element.getTypes()) {
            if (type instanceof MessageElement message) addMessage(file.addMessageTypeBuilder(), scope, message);
            if (type instanceof EnumElement enumType) addEnum(file.addEnumTypeBuilder(), scope, enumType);
        }
        for (ExtendElement extend : element.getExtendDeclarations())
            addExtend(file::addExtensionBuilder, scope, extend);
        for (ServiceElement service : element.getServices()) addService(scope, service);
    }

    FileDescriptorProto.Builder file() {
        return file;
    }

    Positions positions() {
        return positions;
    }

    List<DeclaredOptions> options() {
        return options;
    }

    /// Whether the text spells out map entry types, as Confluent's Java serializer does.
    boolean declaresMapEntries() {
        return options.stream()
                .flatMap(declared -> declared.options().stream())
                .anyMatch(option -> option.name().equals("map_entry"));
    }

    private void addHeader(ProtoFileElement element) throws InvalidSchemaException {
        if (element.getSyntax() == Syntax.PROTO_3) file.setSyntax("proto3");
        source.edition().ifPresent(edition -> file.setSyntax("editions").setEdition(edition));
        if (element.getPackageName() != null) file.setPackage(element.getPackageName());
        file.addAllDependency(element.getImports());
        for (String name : element.getPublicImports())
            file.addPublicDependency(file.getDependencyCount()).addDependency(name);
        for (String name : element.getWeakImports())
            file.addWeakDependency(file.getDependencyCount()).addDependency(name);
        for (Token name : source.importedFiles()) {
            positions.put(
                    Positions.importStatement(
                            name.text().substring(1, name.text().length() - 1)),
                    name);
        }
        addOptions(file, file.getPackage(), element.getOptions());
    }

    private void addMessage(DescriptorProto.Builder message, String scope, MessageElement element)
            throws InvalidSchemaException {
        String name = declare(scope, element.getName(), element.getLocation());
        message.setName(element.getName());
        addOptions(message, scope, element.getOptions());
        for (Step member : membersInSourceOrder(message, name, element).values()) member.run();
        addSyntheticOneofs(message);
        for (ExtendElement extend : element.getExtendDeclarations())
            addExtend(message::addExtensionBuilder, name, extend);
        for (var extensions : element.getExtensions()) {
            for (Object value : extensions.getValues()) {
                var range = message.addExtensionRangeBuilder()
                        .setStart(first(value))
                        .setEnd(last(value) + 1);
                addOptions(range, name, extensions.getOptions());
            }
        }
        for (var reserved : element.getReserveds()) {
            for (Object value : reserved.getValues()) {
                if (value instanceof String fieldName) message.addReservedName(fieldName);
                else message.addReservedRangeBuilder().setStart(first(value)).setEnd(last(value) + 1);
            }
        }
    }

    private SortedMap<Integer, Step> membersInSourceOrder(
            DescriptorProto.Builder message, String name, MessageElement element) {
        SortedMap<Integer, Step> members = new TreeMap<>();
        for (TypeElement type : element.getNestedTypes()) {
            members.put(type.getLocation().getLine(), () -> {
                if (type instanceof MessageElement nested) addMessage(message.addNestedTypeBuilder(), name, nested);
                if (type instanceof EnumElement nested) addEnum(message.addEnumTypeBuilder(), name, nested);
            });
        }
        for (FieldElement field : element.getFields()) {
            members.put(field.getLocation().getLine(), () -> addMember(message, name, field));
        }
        for (GroupElement group : element.getGroups()) {
            members.put(group.getLocation().getLine(), () -> addGroup(message, name, group));
        }
        for (OneOfElement oneof : element.getOneOfs()) {
            members.put(oneof.getLocation().getLine(), () -> addOneof(message, name, oneof));
        }
        return members;
    }

    private void addOneof(DescriptorProto.Builder message, String scope, OneOfElement element)
            throws InvalidSchemaException {
        String name = declare(scope, element.getName(), element.getLocation());
        int index = message.getOneofDeclCount();
        addOptions(message.addOneofDeclBuilder().setName(element.getName()), scope, element.getOptions());
        SortedMap<Integer, Step> members = new TreeMap<>();
        for (FieldElement field : element.getFields()) {
            members.put(
                    field.getLocation().getLine(),
                    () -> addField(message.addFieldBuilder().setOneofIndex(index), scope, field));
        }
        for (GroupElement group : element.getGroups()) {
            members.put(
                    group.getLocation().getLine(),
                    () -> addGroup(message, scope, group).setOneofIndex(index));
        }
        if (members.isEmpty()) throw positions.error(name, "a oneof needs at least one field");
        for (Step member : members.values()) member.run();
    }

    /// Each `optional` field of proto3 is the only member of a oneof, and these follow the declared ones.
    private static void addSyntheticOneofs(DescriptorProto.Builder message) {
        Set<String> taken = new HashSet<>();
        message.getFieldBuilderList().forEach(field -> taken.add(field.getName()));
        message.getOneofDeclBuilderList().forEach(oneof -> taken.add(oneof.getName()));
        for (var field : message.getFieldBuilderList()) {
            if (!field.getProto3Optional()) continue;
            String name = field.getName().startsWith("_") ? field.getName() : "_" + field.getName();
            while (!taken.add(name)) name = "X" + name;
            field.setOneofIndex(message.getOneofDeclCount());
            message.addOneofDeclBuilder().setName(name);
        }
    }

    private void addMember(DescriptorProto.Builder message, String scope, FieldElement element)
            throws InvalidSchemaException {
        String type = element.getType();
        if (!type.startsWith("map<")) {
            addField(message.addFieldBuilder(), scope, element);
            return;
        }
        var entry = message.addNestedTypeBuilder().setName(Names.mapEntryName(element.getName()));
        entry.getOptionsBuilder().setMapEntry(true);
        String entryName = declare(scope, entry.getName(), element.getLocation());
        String[] types = type.substring("map<".length(), type.length() - 1).split(",", 2);
        setType(
                entry.addFieldBuilder()
                        .setName("key")
                        .setJsonName("key")
                        .setNumber(1)
                        .setLabel(Label.LABEL_OPTIONAL),
                types[0].strip(),
                element);
        setType(
                entry.addFieldBuilder()
                        .setName("value")
                        .setJsonName("value")
                        .setNumber(2)
                        .setLabel(Label.LABEL_OPTIONAL),
                types[1].strip(),
                element);
        declare(entryName, "key", element.getLocation());
        declare(entryName, "value", element.getLocation());
        describe(message.addFieldBuilder().setLabel(Label.LABEL_REPEATED).setTypeName("." + entryName), scope, element);
    }

    private FieldDescriptorProto.Builder addGroup(DescriptorProto.Builder message, String scope, GroupElement element)
            throws InvalidSchemaException {
        String typeName = declare(scope, element.getName(), element.getLocation());
        if (file.hasSyntax()) throw positions.error(typeName, "only proto2 has groups; use a message field");
        var type = message.addNestedTypeBuilder().setName(element.getName());
        for (FieldElement field : element.getFields()) addMember(type, typeName, field);
        String name = element.getName().toLowerCase(Locale.ROOT);
        declare(scope, name, element.getLocation());
        return message.addFieldBuilder()
                .setName(name)
                .setJsonName(Names.jsonName(name))
                .setNumber(element.getTag())
                .setLabel(label(element.getLabel()))
                .setType(FieldDescriptorProto.Type.TYPE_GROUP)
                .setTypeName("." + typeName);
    }

    private void addExtend(Supplier<FieldDescriptorProto.Builder> newField, String scope, ExtendElement element)
            throws InvalidSchemaException {
        for (FieldElement field : element.getFields())
            addField(newField.get().setExtendee(element.getName()), scope, field);
    }

    private void addField(FieldDescriptorProto.Builder field, String scope, FieldElement element)
            throws InvalidSchemaException {
        field.setLabel(label(element.getLabel()));
        if (element.getLabel() == Field.Label.OPTIONAL && file.hasSyntax()) {
            if (file.hasEdition())
                throw source.tokenAt(element.getLocation()).error("editions have no 'optional'; remove it");
            field.setProto3Optional(true);
        }
        setType(field, element.getType(), element);
        describe(field, scope, element);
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
        declare(scope, element.getName(), element.getLocation());
        field.setName(element.getName()).setNumber(element.getTag()).setJsonName(Names.jsonName(element.getName()));
        List<RawOption> others = new ArrayList<>();
        for (RawOption option : source.options(element.getOptions())) {
            switch (option.name()) {
                case "json_name" -> field.setJsonName(Literals.parse(option, FieldDescriptorProto.Type.TYPE_STRING));
                case "default" ->
                    field.setDefaultValue(field.hasType() ? Literals.parse(option, field.getType()) : option.value());
                default -> others.add(option);
            }
        }
        if (!others.isEmpty()) options.add(new DeclaredOptions(field, scope, others));
    }

    private void addEnum(EnumDescriptorProto.Builder type, String scope, EnumElement element)
            throws InvalidSchemaException {
        String name = declare(scope, element.getName(), element.getLocation());
        addOptions(type.setName(element.getName()), scope, element.getOptions());
        for (var constant : element.getConstants()) {
            declare(name, constant.getName(), constant.getLocation());
            addOptions(
                    type.addValueBuilder().setName(constant.getName()).setNumber(constant.getTag()),
                    scope,
                    constant.getOptions());
        }
        for (var reserved : element.getReserveds()) {
            for (Object value : reserved.getValues()) {
                if (value instanceof String constantName) {
                    type.addReservedName(constantName);
                } else {
                    // Wire reads `max` as the highest field number, in enums too.
                    boolean toMax = value instanceof IntRange && last(value) == MAX_FIELD_NUMBER;
                    type.addReservedRangeBuilder()
                            .setStart(first(value))
                            .setEnd(toMax ? Integer.MAX_VALUE : last(value));
                }
            }
        }
    }

    private void addService(String scope, ServiceElement element) throws InvalidSchemaException {
        String name = declare(scope, element.getName(), element.getLocation());
        var service = file.addServiceBuilder().setName(element.getName());
        addOptions(service, scope, element.getOptions());
        for (var rpc : element.getRpcs()) {
            declare(name, rpc.getName(), rpc.getLocation());
            var method = service.addMethodBuilder()
                    .setName(rpc.getName())
                    .setInputType(rpc.getRequestType())
                    .setOutputType(rpc.getResponseType());
            if (rpc.getRequestStreaming()) method.setClientStreaming(true);
            if (rpc.getResponseStreaming()) method.setServerStreaming(true);
            addOptions(method, scope, rpc.getOptions());
        }
    }

    private String declare(String scope, String name, Location location) throws InvalidSchemaException {
        String fullName = Names.qualify(scope, name);
        positions.put(fullName, source.tokenAt(location));
        return fullName;
    }

    private void addOptions(Message.Builder owner, String scope, List<OptionElement> elements) {
        if (!elements.isEmpty()) options.add(new DeclaredOptions(owner, scope, source.options(elements)));
    }

    private static Label label(Field.@Nullable Label label) {
        if (label == Field.Label.REPEATED) return Label.LABEL_REPEATED;
        return label == Field.Label.REQUIRED ? Label.LABEL_REQUIRED : Label.LABEL_OPTIONAL;
    }

    private static int first(Object numberOrRange) {
        return numberOrRange instanceof IntRange range ? range.getFirst() : (Integer) numberOrRange;
    }

    private static int last(Object numberOrRange) {
        return numberOrRange instanceof IntRange range ? range.getLast() : (Integer) numberOrRange;
    }
}
