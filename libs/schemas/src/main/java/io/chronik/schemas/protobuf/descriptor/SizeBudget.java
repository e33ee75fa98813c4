package io.chronik.schemas.protobuf.descriptor;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.chronik.schemas.InvalidSchemaException;
import java.util.List;

/// Bounds what a schema and its imports expand to. Each declaration and each use of a type holds a full name, so a few
/// bytes of text can take a kilobyte.
final class SizeBudget {
    private static final int MAX_TOKENS = 1_000_000;
    private static final int MAX_TOP_LEVEL_BLOCKS = 20_000;
    private static final int MAX_NAMES = 200_000;
    private static final int MAX_NAME_CHARS = 8_000_000;

    private long tokens;
    private long topLevelBlocks;
    private long names;
    private long nameChars;

    void addText(int tokenCount, int topLevelBlockCount) throws InvalidSchemaException {
        tokens += tokenCount;
        topLevelBlocks += topLevelBlockCount;
        require(tokens, MAX_TOKENS, "tokens");
        require(topLevelBlocks, MAX_TOP_LEVEL_BLOCKS, "top-level definitions");
    }

    void addName(String fullName) throws InvalidSchemaException {
        addNames(1, fullName.length());
    }

    /// protobuf-java declares a package, and each one around it, again in every file that sees it.
    void addPackage(String name) throws InvalidSchemaException {
        for (int end = name.length(); end > 0; end = name.lastIndexOf('.', end - 1)) addNames(1, end);
    }

    /// The declarations of a file that has no text to count them in.
    void addDeclarations(FileDescriptorProto file) throws InvalidSchemaException {
        int scopeChars = file.getPackage().length();
        addNames(file.getExtensionCount(), scopeChars);
        addTypes(scopeChars, file.getMessageTypeList(), file.getEnumTypeList());
        for (var service : file.getServiceList()) {
            addNames(
                    1 + service.getMethodCount(), scopeChars + service.getName().length());
        }
    }

    private void addTypes(int scopeChars, List<DescriptorProto> messages, List<EnumDescriptorProto> enums)
            throws InvalidSchemaException {
        for (var type : enums)
            addNames(1 + type.getValueCount(), scopeChars + type.getName().length());
        for (var message : messages) {
            int chars = scopeChars + message.getName().length();
            addNames(1 + message.getFieldCount() + message.getOneofDeclCount() + message.getExtensionCount(), chars);
            addTypes(chars, message.getNestedTypeList(), message.getEnumTypeList());
        }
    }

    private void addNames(int count, long charsEach) throws InvalidSchemaException {
        names += count;
        nameChars += count * charsEach;
        require(names, MAX_NAMES, "declarations and uses of names");
        require(nameChars, MAX_NAME_CHARS, "characters in full names");
    }

    private static void require(long count, int limit, String what) throws InvalidSchemaException {
        if (count <= limit) return;
        throw new InvalidSchemaException("the schema and its imports have more than the limit of " + limit + " " + what
                + "; remove the definitions and imports that are not needed");
    }
}
