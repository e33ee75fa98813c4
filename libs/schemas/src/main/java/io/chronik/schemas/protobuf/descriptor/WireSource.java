package io.chronik.schemas.protobuf.descriptor;

import com.google.protobuf.DescriptorProtos.Edition;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import io.chronik.schemas.InvalidSchemaException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Runs Wire's parser on a file, and hides from it what it cannot read faithfully.
///
/// - Options: Wire decodes the escapes of a string to characters rather than bytes, and rejects numbers such as
///   `1e+9`. Wire sees `o = N` instead, where N is the index of a [RawOption].
/// - Numbers: Wire reads an octal field number as a decimal one.
/// - Editions: their grammar is that of proto3, except that reserved names have no quotes.
///
/// Wire gets one token on each line, so its line numbers identify the original tokens.
final class WireSource {
    private static final Pattern OCTAL_OR_HEX = Pattern.compile("-?0([0-7]{1,15}|[xX]\\p{XDigit}{1,15})");
    private static final Pattern SYNTAX_ERROR = Pattern.compile("Syntax error in \\D*(\\d+):\\d+: (.*)");
    private static final Pattern DUPLICATE = Pattern.compile("(\\S+) \\(\\D*(\\d+):\\d+\\) is already defined.*");

    private final List<ProtoToken> input;
    private final List<ProtoToken> output = new ArrayList<>();
    private final List<RawOption> options = new ArrayList<>();
    private final Deque<String> openBlocks = new ArrayDeque<>();
    private final List<ProtoToken> importedFiles = new ArrayList<>();
    private int position;
    private @Nullable Edition edition;

    WireSource(String text, SizeBudget budget) throws InvalidSchemaException {
        input = Tokenizer.split(text, budget);
        if (input.size() == 1) throw peek().error("the schema is empty");
        if (peek().is("edition")) replaceEdition();
        while (!peek().is("")) copyStatement();
        output.add(peek());
    }

    ProtoFileElement parse() throws InvalidSchemaException {
        String lines = String.join("\n", output.stream().map(ProtoToken::text).toList());
        try {
            return ProtoParser.Companion.parse(Location.get("schema"), lines);
        } catch (RuntimeException e) {
            throw located(String.valueOf(e.getMessage()));
        }
    }

    Optional<Edition> edition() {
        return Optional.ofNullable(edition);
    }

    /// The quoted file names of the import statements.
    List<ProtoToken> importedFiles() {
        return importedFiles;
    }

    ProtoToken tokenAt(Location location) {
        return tokenOnLine(location.getLine());
    }

    List<RawOption> options(List<OptionElement> placeholders) {
        return placeholders.stream()
                .map(option -> options.get(Integer.parseInt(option.getValue().toString())))
                .toList();
    }

    private void replaceEdition() throws InvalidSchemaException {
        output.add(next().withText("syntax"));
        output.add(expect("="));
        ProtoToken year = next();
        edition = switch (year.text().replace('\'', '"')) {
            case "\"2023\"" -> Edition.EDITION_2023;
            case "\"2024\"" -> Edition.EDITION_2024;
            default -> throw year.error("this edition is not supported; use \"2023\", \"2024\", proto2 or proto3");
        };
        output.add(year.withText("\"proto3\""));
    }

    /// Copies up to the next `;`, `{` or `}`.
    private void copyStatement() throws InvalidSchemaException {
        ProtoToken first = peek();
        rejectUnsupported();
        String keyword = isGroup() ? "group" : first.text();
        if (first.is("option")) {
            output.add(next());
            replaceOption();
        }
        while (!peek().is("")) {
            ProtoToken token = next();
            boolean bareName = edition != null && first.is("reserved") && isReservedName(token);
            output.add(bareName ? token.withText('"' + token.text() + '"') : inDecimal(token));
            if (first.is("import") && token.isString()) importedFiles.add(token);
            if (token.is("[")) replaceOptionList();
            if (token.is("{")) openBlocks.push(keyword);
            if (token.is("}")) openBlocks.poll();
            if (token.is(";") || token.is("{") || token.is("}")) return;
        }
    }

    private void rejectUnsupported() throws InvalidSchemaException {
        ProtoToken first = peek();
        if (isGroup() && ("extend".equals(openBlocks.peek()) || "group".equals(openBlocks.peek()))) {
            throw first.error("a group inside a group or an extend block is not supported; use a message field");
        }
        if ((first.is("export") || first.is("local")) && ahead(3).is("{")) {
            throw first.error("'" + first.text() + "' is not supported; remove it");
        }
        if (first.is("import") && ahead(1).is("option")) {
            throw first.error("'import option' is not supported; use a plain import");
        }
    }

    private boolean isGroup() {
        return (peek().is("group") && ahead(2).is("=")) || (ahead(1).is("group") && ahead(3).is("="));
    }

    private boolean isReservedName(ProtoToken token) {
        ProtoToken previous = output.getLast();
        return (previous.is("reserved") || previous.is(","))
                && Character.isJavaIdentifierStart(token.text().charAt(0));
    }

    private static ProtoToken inDecimal(ProtoToken token) {
        if (!OCTAL_OR_HEX.matcher(token.text()).matches()) return token;
        return token.withText(Long.decode(token.text()).toString());
    }

    private void replaceOptionList() throws InvalidSchemaException {
        replaceOption();
        while (peek().is(",")) {
            output.add(next());
            replaceOption();
        }
    }

    private void replaceOption() throws InvalidSchemaException {
        ProtoToken start = peek();
        List<String> path = optionPath();
        expect("=");
        output.add(start.withText("o = " + options.size()));
        options.add(new RawOption(start, path, optionValue()));
    }

    private List<String> optionPath() throws InvalidSchemaException {
        List<String> path = new ArrayList<>();
        boolean more = true;
        while (more) {
            if (peek().is("(")) {
                next();
                path.add("(" + word("an option name") + ")");
                expect(")");
                more = peek().text().startsWith(".");
            } else {
                String names = word("an option name");
                for (String name : names.split("\\.", -1)) if (!name.isEmpty()) path.add(name);
                more = names.endsWith(".");
            }
        }
        return path;
    }

    private String optionValue() throws InvalidSchemaException {
        ProtoToken start = peek();
        if (!start.isString() && !start.is("{") && !start.is("[")) return word("an option value");
        var value = new StringBuilder();
        int depth = 0;
        do {
            ProtoToken token = next();
            if (token.is("")) throw start.error("the option's value is not closed");
            boolean attached =
                    value.isEmpty() || value.charAt(value.length() - 1) == '[' || ":,;]".contains(token.text());
            value.append(attached ? "" : " ").append(token.text());
            depth += token.depthChange();
        } while (depth > 0 || (start.isString() && peek().isString()));
        return value.toString();
    }

    private String word(String description) throws InvalidSchemaException {
        if (!peek().isWord()) throw peek().error("expected " + description);
        return next().text();
    }

    private ProtoToken expect(String text) throws InvalidSchemaException {
        if (!peek().is(text)) throw peek().error("expected '" + text + "'");
        return next();
    }

    private ProtoToken next() {
        ProtoToken token = peek();
        position++;
        return token;
    }

    private ProtoToken peek() {
        return ahead(0);
    }

    private ProtoToken ahead(int count) {
        return input.get(Math.min(position + count, input.size() - 1));
    }

    private InvalidSchemaException located(String wireMessage) {
        Matcher duplicate = DUPLICATE.matcher(wireMessage);
        if (duplicate.matches()) {
            return tokenOnLine(Integer.parseInt(duplicate.group(2))).error(duplicate.group(1) + " is already defined");
        }
        Matcher syntax = SYNTAX_ERROR.matcher(wireMessage);
        if (!syntax.lookingAt()) return new InvalidSchemaException("the text is not a valid .proto file");
        ProtoToken token = tokenOnLine(Integer.parseInt(syntax.group(1)));
        if (!syntax.group(2).startsWith("unexpected label")) return token.error(syntax.group(2));
        return token.error("unexpected '" + token.text() + "'; expected a declaration such as 'message', or a field"
                + " (without syntax = \"proto3\", a field starts with optional, required or repeated)");
    }

    private ProtoToken tokenOnLine(int line) {
        return output.get(Math.clamp(line - 1L, 0, output.size() - 1));
    }
}
