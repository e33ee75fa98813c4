package io.chronik.sql.cli;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.CompletionMatcher;
import org.jline.reader.EOFError;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;
import org.jspecify.annotations.Nullable;

/// Tells JLine when a statement is complete, and what to offer for Tab. [ShellCompletions] does the matching, because
/// `demo-o` must find `"demo-orders"`.
final class ShellInput implements Parser, Completer, CompletionMatcher {
    private record Line(String line, int cursor, String word) implements CompletingParsedLine {
        @Override
        public int wordCursor() {
            return word.length();
        }

        @Override
        public int wordIndex() {
            return 0;
        }

        @Override
        public List<String> words() {
            return List.of(word);
        }

        @Override
        public CharSequence escape(CharSequence candidate, boolean isComplete) {
            return candidate;
        }

        @Override
        public int rawWordCursor() {
            return word.length();
        }

        @Override
        public int rawWordLength() {
            return word.length();
        }
    }

    private final ShellCompletions completions;
    private ShellCompletions.Offer offer = new ShellCompletions.Offer("", List.of());

    ShellInput(ShellCompletions completions) {
        this.completions = completions;
    }

    /// Whether the line is a command of the shell, which needs no semicolon.
    static boolean isCommand(String line) {
        return line.strip().matches("(?is)\\\\.*|(help|quit|exit)\\s*;?");
    }

    @Override
    public ParsedLine parse(String line, int cursor, ParseContext context) {
        if (context == ParseContext.ACCEPT_LINE
                && !isCommand(line)
                && !SqlScript.of(line).isComplete()) throw new EOFError(-1, -1, "the statement has no semicolon yet");
        if (context != ParseContext.COMPLETE) return new Line(line, cursor, "");
        offer = completions.at(line, cursor);
        return new Line(line, cursor, offer.typed());
    }

    /// A backslash means nothing to the editor.
    @Override
    public boolean isEscapeChar(char c) {
        return false;
    }

    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        for (String text : offer.texts())
            candidates.add(new Candidate(text, text, null, null, null, null, !text.endsWith("(")));
    }

    @Override
    public void compile(
            Map<LineReader.Option, Boolean> options,
            boolean isPrefix,
            CompletingParsedLine line,
            boolean ignoresCase,
            int errors,
            String groupName) {}

    @Override
    public List<Candidate> matches(List<Candidate> candidates) {
        return candidates;
    }

    @Override
    public @Nullable Candidate exactMatch() {
        return null;
    }

    @Override
    public String getCommonPrefix() {
        String common = offer.texts().stream().reduce(ShellInput::commonPrefix).orElse("");
        return common.length() > offer.typed().length() ? common : offer.typed();
    }

    private static String commonPrefix(String one, String other) {
        int end = Arrays.mismatch(one.toCharArray(), other.toCharArray());
        return end < 0 ? one : one.substring(0, end);
    }
}
