package io.chronik.schemas.protobuf.descriptor;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.DescriptorProtoOrBuilder;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProtoOrBuilder;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.protobuf.descriptor.Symbol.Kind;
import io.chronik.schemas.protobuf.descriptor.VisibleNames.Resolved;
import java.util.List;

/// Makes every type name of a file absolute, as the clients' descriptor pools need them, and builds the descriptor.
record Linker(VisibleNames names, Positions positions, SizeBudget budget) {
    /// Adds the file's packages, types and extensions to the tree.
    static void define(Symbol root, FileDescriptorProtoOrBuilder file) throws InvalidSchemaException {
        String fileName = file.getName();
        requireShort(file.getPackage(), "");
        Symbol scope = root;
        if (!file.getPackage().isEmpty()) {
            for (String part : file.getPackage().split("\\.", -1)) scope = scope.define(part, Kind.PACKAGE, fileName);
        }
        for (var message : file.getMessageTypeOrBuilderList()) define(scope, message, fileName);
        for (var type : file.getEnumTypeOrBuilderList()) define(scope, type.getName(), Kind.ENUM, fileName);
        for (var field : file.getExtensionOrBuilderList()) define(scope, field.getName(), Kind.EXTENSION, fileName);
        for (var service : file.getServiceOrBuilderList()) requireShort(scope.fullName(), service.getName());
    }

    private static void define(Symbol parent, DescriptorProtoOrBuilder message, String fileName)
            throws InvalidSchemaException {
        Symbol scope = define(parent, message.getName(), Kind.MESSAGE, fileName);
        for (var nested : message.getNestedTypeOrBuilderList()) define(scope, nested, fileName);
        for (var type : message.getEnumTypeOrBuilderList()) define(scope, type.getName(), Kind.ENUM, fileName);
        for (var field : message.getExtensionOrBuilderList()) define(scope, field.getName(), Kind.EXTENSION, fileName);
    }

    private static Symbol define(Symbol scope, String name, Kind kind, String fileName) throws InvalidSchemaException {
        requireShort(scope.fullName(), name);
        return scope.define(name, kind, fileName);
    }

    private static void requireShort(String scope, String name) throws InvalidSchemaException {
        String fullName = DerivedNames.qualify(scope, name);
        if (fullName.length() <= DerivedNames.MAX_CHARS + 1) return;
        throw new InvalidSchemaException(fullName.substring(0, 40) + "...: the full name is longer than the limit of "
                + DerivedNames.MAX_CHARS + " characters");
    }

    FileDescriptor link(FileDescriptorProto.Builder file, List<FileDescriptor> imports) throws InvalidSchemaException {
        String scope = file.getPackage();
        for (var message : file.getMessageTypeBuilderList()) resolve(scope, message);
        for (var field : file.getExtensionBuilderList()) resolve(scope, field);
        for (var service : file.getServiceBuilderList()) {
            for (var method : service.getMethodBuilderList()) {
                String name = DerivedNames.qualify(scope, service.getName()) + "." + method.getName();
                method.setInputType(
                        "." + type(scope, method.getInputType(), name).fullName());
                method.setOutputType(
                        "." + type(scope, method.getOutputType(), name).fullName());
            }
        }
        try {
            boolean lacksImports = imports.size() < file.getDependencyCount();
            return FileDescriptor.buildFrom(file.build(), imports.toArray(FileDescriptor[]::new), lacksImports);
        } catch (DescriptorValidationException e) {
            throw positions.error(e.getProblemSymbolName(), e.getDescription());
        } catch (RuntimeException e) {
            // protobuf-java trusts parts of a descriptor, such as its indexes and features, to come from protoc.
            throw new InvalidSchemaException("the descriptor is not valid: " + e.getMessage());
        }
    }

    private void resolve(String parent, DescriptorProto.Builder message) throws InvalidSchemaException {
        String scope = DerivedNames.qualify(parent, message.getName());
        for (var nested : message.getNestedTypeBuilderList()) resolve(scope, nested);
        for (var field : message.getFieldBuilderList()) resolve(scope, field);
        for (var field : message.getExtensionBuilderList()) resolve(scope, field);
    }

    private void resolve(String scope, FieldDescriptorProto.Builder field) throws InvalidSchemaException {
        String name = DerivedNames.qualify(scope, field.getName());
        if (field.hasExtendee()) {
            field.setExtendee("." + type(scope, field.getExtendee(), name).fullName());
        }
        if (field.hasTypeName()) {
            Resolved type = type(scope, field.getTypeName(), name);
            field.setTypeName("." + type.fullName());
            if (!field.hasType()) {
                field.setType(
                        type.kind() == Kind.ENUM
                                ? FieldDescriptorProto.Type.TYPE_ENUM
                                : FieldDescriptorProto.Type.TYPE_MESSAGE);
            }
        }
        boolean text = field.getType() == FieldDescriptorProto.Type.TYPE_STRING
                || field.getType() == FieldDescriptorProto.Type.TYPE_BYTES;
        if (!text && field.getDefaultValue().length() > DerivedNames.MAX_CHARS) {
            throw positions.error(
                    name, "the default is longer than the limit of " + DerivedNames.MAX_CHARS + " characters");
        }
    }

    private Resolved type(String scope, String typeName, String user) throws InvalidSchemaException {
        Resolved type = names.type(scope, typeName)
                .orElseThrow(() -> positions.error(
                        user,
                        "the type " + typeName
                                + " is not defined; define it, or import its file and add that as a reference"));
        budget.addName(type.fullName());
        return type;
    }
}
