package io.chronik.schemas.protobuf.descriptor;

/// The names that protoc derives from other names.
final class DerivedNames {
    /// The length of a full name. Every member repeats its parent's name, so long names multiply a schema's memory.
    static final int MAX_CHARS = 512;

    private DerivedNames() {}

    static String qualify(String scope, String name) {
        return scope.isEmpty() ? name : scope + "." + name;
    }

    static String jsonName(String fieldName) {
        return camelCase(fieldName, false);
    }

    static String mapEntryName(String fieldName) {
        return camelCase(fieldName, true) + "Entry";
    }

    private static String camelCase(String name, boolean capitalizeFirst) {
        var result = new StringBuilder();
        boolean capitalize = capitalizeFirst;
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c != '_') result.append(capitalize ? Character.toUpperCase(c) : c);
            capitalize = c == '_';
        }
        return result.toString();
    }
}
