package io.chronik.schemas.protobuf.descriptor;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Decides where the nested types of one message are printed.
///
/// A map or a group defines a nested type at the place of its field. The declared types are printed between those
/// fields so that each keeps its index, by which payloads refer to it.
final class NestedTypes {
    private final List<DescriptorProto> types;
    private final Map<Integer, DescriptorProto> inlineByFieldNumber = new HashMap<>();
    private final Set<String> inlineNames = new HashSet<>();
    private int next;

    /// @param keepMapEntries print the entry types of maps as messages if a declared type's index depends on them
    NestedTypes(String fullName, DescriptorProto message, boolean keepMapEntries) {
        types = message.getNestedTypeList();
        boolean foldMaps = !keepMapEntries || !hasDeclaredTypeAfterMapEntry();
        Map<String, DescriptorProto> byName = new HashMap<>();
        for (DescriptorProto type : types) byName.put("." + fullName + "." + type.getName(), type);
        for (FieldDescriptorProto field : message.getFieldList()) {
            DescriptorProto type = byName.get(field.getTypeName());
            if (type == null) continue;
            boolean inline =
                    field.getType() == FieldDescriptorProto.Type.TYPE_GROUP || (foldMaps && isMap(field, type));
            if (inline && inlineNames.add(type.getName())) inlineByFieldNumber.put(field.getNumber(), type);
        }
    }

    /// The type that this map or group defines.
    Optional<DescriptorProto> inlineType(FieldDescriptorProto field) {
        return Optional.ofNullable(inlineByFieldNumber.get(field.getNumber()));
    }

    /// The declared types that must be printed before this field. Call it for each field, in the printed order.
    List<DescriptorProto> takeBefore(FieldDescriptorProto field) {
        List<DescriptorProto> declared = new ArrayList<>();
        if (inlineType(field).isEmpty()) return declared;
        while (!inlineNames.contains(types.get(next).getName())) declared.add(types.get(next++));
        next++;
        return declared;
    }

    List<DescriptorProto> remaining() {
        return types.subList(next, types.size());
    }

    private boolean hasDeclaredTypeAfterMapEntry() {
        return types.stream()
                .dropWhile(type -> !type.getOptions().getMapEntry())
                .anyMatch(type -> !type.getOptions().getMapEntry());
    }

    private static boolean isMap(FieldDescriptorProto field, DescriptorProto type) {
        return type.getOptions().getMapEntry()
                && field.getLabel() == Label.LABEL_REPEATED
                && type.getName().equals(DerivedNames.mapEntryName(field.getName()))
                && type.getField(0).getNumber() == 1;
    }
}
