package io.chronik.schemas.protobuf.descriptor;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import io.chronik.schemas.InvalidSchemaException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Collects the extensions that can occur in an option: custom options, and extensions of the types in their values.
final class OptionExtensions {
    /// Every message in an option's value takes memory for each `oneof` of its type, even if it is written as `{}`.
    private static final int MAX_ONEOFS = 64;

    private final ExtensionRegistry registry = ExtensionRegistry.newInstance();
    private final Set<Descriptor> valueTypes = new HashSet<>();
    /// Extensions of types that no option uses so far, by the type that they extend.
    private final Map<Descriptor, List<FieldDescriptor>> unused = new HashMap<>();

    /// The registry, which also has the extensions that are added later.
    ExtensionRegistry registry() {
        return registry;
    }

    void add(FileDescriptor file) throws InvalidSchemaException {
        add(file.getExtensions(), file.getMessageTypes());
    }

    private void add(List<FieldDescriptor> extensions, List<Descriptor> scopes) throws InvalidSchemaException {
        for (FieldDescriptor extension : extensions) {
            Descriptor extended = extension.getContainingType();
            if (isOptions(extended) || valueTypes.contains(extended)) register(extension);
            else unused.computeIfAbsent(extended, _ -> new ArrayList<>()).add(extension);
        }
        for (Descriptor scope : scopes) add(scope.getExtensions(), scope.getNestedTypes());
    }

    private static boolean isOptions(Descriptor type) {
        return type.getFile().getPackage().equals("google.protobuf");
    }

    private void register(FieldDescriptor extension) throws InvalidSchemaException {
        Deque<FieldDescriptor> pending = new ArrayDeque<>(List.of(extension));
        while (!pending.isEmpty()) {
            FieldDescriptor field = pending.pop();
            if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
                if (field.isExtension()) registry.add(field);
                continue;
            }
            Descriptor type = field.getMessageType();
            if (valueTypes.add(type)) {
                requireFewOneofs(type, extension);
                pending.addAll(type.getFields());
                pending.addAll(unused.getOrDefault(type, List.of()));
            }
            if (field.isExtension()) registry.add(field, DynamicMessage.getDefaultInstance(type));
        }
    }

    private static void requireFewOneofs(Descriptor type, FieldDescriptor extension) throws InvalidSchemaException {
        if (type.getOneofs().size() <= MAX_ONEOFS) return;
        throw new InvalidSchemaException("the option " + extension.getFullName() + " uses the type "
                + type.getFullName() + ", which has more than the limit of " + MAX_ONEOFS
                + " oneofs and proto3 optional fields; split the type");
    }
}
