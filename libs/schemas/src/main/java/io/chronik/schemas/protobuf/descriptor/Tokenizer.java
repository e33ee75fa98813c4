package io.chronik.schemas.protobuf.descriptor;

import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.SchemaLimits;
import java.util.ArrayList;
import java.util.List;

/// Splits `.proto` text into tokens, drops comments, and enforces the limits that the parsers after it rely on.
final class Tokenizer {
    /// Wire compares each top-level type with all earlier ones.
    private static final int MAX_TOP_LEVEL_BLOCKS = 5_000;

    private final String text;
    private final List<ProtoToken> tokens = new ArrayList<>();
    private int position;
    private int line = 1;
    private int lineStart;
    private int depth;
    private int topLevelBlocks;

    private Tokenizer(String text) {
        this.text = text;
    }

    /// The last token is empty, and marks the end of the text.
    static List<ProtoToken> split(String text, SizeBudget budget) throws InvalidSchemaException {
        var tokenizer = new Tokenizer(text);
        List<ProtoToken> tokens = tokenizer.run();
        budget.addText(tokens.size(), tokenizer.topLevelBlocks);
        return tokens;
    }

    private List<ProtoToken> run() throws InvalidSchemaException {
        while (position < text.length()) {
            char c = text.charAt(position);
            if (Character.isWhitespace(c)) skipTo(position + 1);
            else if (text.startsWith("//", position)) skipLineComment();
            else if (text.startsWith("/*", position)) skipBlockComment();
            else if (c == '"' || c == '\'') add(stringEnd(c));
            else if (ProtoToken.isWordCharacter(c)) add(wordEnd());
            else if (c > ' ' && c < 127) add(position + 1);
            else throw here().error("unexpected character U+%04X".formatted(text.codePointAt(position)));
        }
        tokens.add(here());
        return tokens;
    }

    private void skipLineComment() {
        int end = text.indexOf('\n', position);
        skipTo(end < 0 ? text.length() : end);
    }

    private void skipBlockComment() throws InvalidSchemaException {
        int end = text.indexOf("*/", position + 2);
        if (end < 0) throw here().error("the comment is not closed with */");
        skipTo(end + 2);
    }

    private void skipTo(int end) {
        for (; position < end; position++) {
            if (text.charAt(position) != '\n') continue;
            line++;
            lineStart = position + 1;
        }
    }

    private int stringEnd(char quote) throws InvalidSchemaException {
        boolean escaped = false;
        for (int i = position + 1; i < text.length() && text.charAt(i) != '\n'; i++) {
            if (!escaped && text.charAt(i) == quote) return i + 1;
            escaped = !escaped && text.charAt(i) == '\\';
        }
        throw here().error("the string is not closed on its line");
    }

    private int wordEnd() throws InvalidSchemaException {
        int end = position;
        while (end < text.length() && ProtoToken.isWordCharacter(text.charAt(end))) end++;
        // The longest full name may be written with a leading dot.
        if (end - position > DerivedNames.MAX_CHARS + 1) {
            throw here().error(
                            "a name or number is longer than the limit of " + DerivedNames.MAX_CHARS + " characters");
        }
        return end;
    }

    private void add(int end) throws InvalidSchemaException {
        String word = text.substring(position, end);
        ProtoToken token = here().withText(word.length() == 1 ? word.intern() : word);
        if (depth == 0 && token.is("{") && ++topLevelBlocks > MAX_TOP_LEVEL_BLOCKS) {
            throw token.error("the file has more than the limit of " + MAX_TOP_LEVEL_BLOCKS
                    + " top-level definitions; split it and use references");
        }
        depth = Math.max(0, depth + token.depthChange());
        if (depth > SchemaLimits.MAX_DEPTH) {
            throw token.error("the schema is nested deeper than the limit of " + SchemaLimits.MAX_DEPTH + " levels");
        }
        tokens.add(token);
        position = end;
    }

    private ProtoToken here() {
        return new ProtoToken("", line, position - lineStart + 1);
    }
}
