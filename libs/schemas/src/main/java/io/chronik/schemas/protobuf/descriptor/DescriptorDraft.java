package io.chronik.schemas.protobuf.descriptor;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.ExtensionsElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.GroupElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import io.chronik.schemas.InvalidSchemaException;
import java.util.SortedMap;
import java.util.TreeMap;
import kotlin.ranges.IntRange;

/// The descriptor of one file before it is linked: type names are as written, and options are not yet interpreted.
///
/// Fields and nested types keep their order in the source, with a map's entry type at the place of its field. That is
/// protoc's order, on which message indexes depend. Wire's own encoder uses another.
final class DescriptorDraft {
    static final int MAX_FIELD_NUMBER = (1 << 29) - 1;

    /// Each range of an `extensions` statement gets a copy of its options.
    private static final int MAX_RANGES_WITH_OPTIONS = 10;

    private interface Step {
        void run() throws InvalidSchemaException;
    }

    private final WireSource source;
    private final FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder();
    private final Declarations declarations;
    private final FieldDrafts fields;

    DescriptorDraft(String text, SizeBudget budget) throws InvalidSchemaException {
        source = new WireSource(text, budget);
        declarations = new Declarations(source, budget);
        fields = new FieldDrafts(source, file, declarations);
        ProtoFileElement element = source.parse();
        addHeader(element);
        String scope = file.getPackage();
        for (TypeElement type : element.getTypes()) {
            if (type instanceof MessageElement message) addMessage(file.addMessageTypeBuilder(), scope, message);
            if (type instanceof EnumElement enumType) addEnum(file.addEnumTypeBuilder(), scope, enumType);
        }
        for (ExtendElement extend : element.getExtendDeclarations()) {
            fields.addExtend(file::addExtensionBuilder, scope, extend);
        }
        for (ServiceElement service : element.getServices()) addService(scope, service);
    }

    FileDescriptorProto.Builder file() {
        return file;
    }

    Declarations declarations() {
        return declarations;
    }

    private void addHeader(ProtoFileElement element) throws InvalidSchemaException {
        if (element.getSyntax() == Syntax.PROTO_3) file.setSyntax("proto3");
        source.edition().ifPresent(edition -> file.setSyntax("editions").setEdition(edition));
        if (element.getPackageName() != null) file.setPackage(element.getPackageName());
        file.addAllDependency(element.getImports());
        for (String name : element.getPublicImports()) {
            file.addPublicDependency(file.getDependencyCount()).addDependency(name);
        }
        for (String name : element.getWeakImports()) {
            file.addWeakDependency(file.getDependencyCount()).addDependency(name);
        }
        for (ProtoToken name : source.importedFiles()) {
            declarations
                    .positions()
                    .put(
                            Positions.importStatement(
                                    name.text().substring(1, name.text().length() - 1)),
                            name);
        }
        declarations.addOptions(file, file.getPackage(), element.getOptions());
    }

    private void addMessage(DescriptorProto.Builder message, String scope, MessageElement element)
            throws InvalidSchemaException {
        String name = declarations.declare(scope, element.getName(), element.getLocation());
        message.setName(element.getName());
        declarations.addOptions(message, scope, element.getOptions());
        for (Step member : membersInSourceOrder(message, name, element).values()) member.run();
        FieldDrafts.addSyntheticOneofs(message);
        for (ExtendElement extend : element.getExtendDeclarations()) {
            fields.addExtend(message::addExtensionBuilder, name, extend);
        }
        for (ExtensionsElement ranges : element.getExtensions()) addExtensionRanges(message, name, ranges);
        for (var reserved : element.getReserveds()) {
            for (Object value : reserved.getValues()) {
                if (value instanceof String fieldName) message.addReservedName(fieldName);
                else message.addReservedRangeBuilder().setStart(first(value)).setEnd(last(value) + 1);
            }
        }
    }

    private void addExtensionRanges(DescriptorProto.Builder message, String scope, ExtensionsElement element)
            throws InvalidSchemaException {
        if (!element.getOptions().isEmpty() && element.getValues().size() > MAX_RANGES_WITH_OPTIONS) {
            throw source.tokenAt(element.getLocation())
                    .error("options apply to more than the limit of " + MAX_RANGES_WITH_OPTIONS
                            + " ranges; split the statement");
        }
        for (Object value : element.getValues()) {
            var range =
                    message.addExtensionRangeBuilder().setStart(first(value)).setEnd(last(value) + 1);
            declarations.addOptions(range, scope, element.getOptions());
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
            members.put(field.getLocation().getLine(), () -> fields.addMember(message, name, field));
        }
        for (GroupElement group : element.getGroups()) {
            members.put(group.getLocation().getLine(), () -> fields.addGroup(message, name, group));
        }
        for (OneOfElement oneof : element.getOneOfs()) {
            members.put(oneof.getLocation().getLine(), () -> addOneof(message, name, oneof));
        }
        return members;
    }

    private void addOneof(DescriptorProto.Builder message, String scope, OneOfElement element)
            throws InvalidSchemaException {
        String name = declarations.declare(scope, element.getName(), element.getLocation());
        int index = message.getOneofDeclCount();
        declarations.addOptions(message.addOneofDeclBuilder().setName(element.getName()), scope, element.getOptions());
        SortedMap<Integer, Step> members = new TreeMap<>();
        for (FieldElement field : element.getFields()) {
            members.put(
                    field.getLocation().getLine(),
                    () -> fields.addField(message.addFieldBuilder().setOneofIndex(index), scope, field));
        }
        for (GroupElement group : element.getGroups()) {
            members.put(
                    group.getLocation().getLine(),
                    () -> fields.addGroup(message, scope, group).setOneofIndex(index));
        }
        if (members.isEmpty()) throw declarations.positions().error(name, "a oneof needs at least one field");
        for (Step member : members.values()) member.run();
    }

    private void addEnum(EnumDescriptorProto.Builder type, String scope, EnumElement element)
            throws InvalidSchemaException {
        String name = declarations.declare(scope, element.getName(), element.getLocation());
        declarations.addOptions(type.setName(element.getName()), scope, element.getOptions());
        for (var constant : element.getConstants()) {
            declarations.declare(name, constant.getName(), constant.getLocation());
            declarations.addOptions(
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
        String name = declarations.declare(scope, element.getName(), element.getLocation());
        var service = file.addServiceBuilder().setName(element.getName());
        declarations.addOptions(service, scope, element.getOptions());
        for (var rpc : element.getRpcs()) {
            declarations.declare(name, rpc.getName(), rpc.getLocation());
            var method = service.addMethodBuilder()
                    .setName(rpc.getName())
                    .setInputType(rpc.getRequestType())
                    .setOutputType(rpc.getResponseType());
            if (rpc.getRequestStreaming()) method.setClientStreaming(true);
            if (rpc.getResponseStreaming()) method.setServerStreaming(true);
            declarations.addOptions(method, scope, rpc.getOptions());
        }
    }

    private static int first(Object numberOrRange) {
        return numberOrRange instanceof IntRange range ? range.getFirst() : (Integer) numberOrRange;
    }

    private static int last(Object numberOrRange) {
        return numberOrRange instanceof IntRange range ? range.getLast() : (Integer) numberOrRange;
    }
}
