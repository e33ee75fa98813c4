package io.chronik.schemas.protobuf.descriptor;

import io.chronik.schemas.InvalidSchemaException;

/// A word, a string literal with its quotes, or one other character. Lines and columns start at 1.
record ProtoToken(String text, int line, int column) {
    boolean is(String expected) {
        return text.equals(expected);
    }

    boolean isWord() {
        return !text.isEmpty() && isWordCharacter(text.charAt(0));
    }

    boolean isString() {
        return text.startsWith("\"") || text.startsWith("'");
    }

    /// +1 for an opening bracket of any kind, -1 for a closing one, otherwise 0.
    int depthChange() {
        return switch (text) {
            case "{", "[", "(", "<" -> 1;
            case "}", "]", ")", ">" -> -1;
            default -> 0;
        };
    }

    ProtoToken withText(String replacement) {
        return new ProtoToken(replacement, line, column);
    }

    InvalidSchemaException error(String reason) {
        return new InvalidSchemaException("line " + line + ", column " + column + ": " + reason);
    }

    /// Qualified names and numbers are single words.
    static boolean isWordCharacter(char c) {
        return (c < 128 && Character.isLetterOrDigit(c)) || c == '_' || c == '.' || c == '-' || c == '+';
    }
}
