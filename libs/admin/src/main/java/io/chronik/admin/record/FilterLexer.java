package io.chronik.admin.record;

import io.chronik.admin.record.Condition.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Splits the text of a [Filter] into terms, operators and parentheses.
///
/// People search for text that looks like syntax, so whatever cannot be syntax in its place is a word to find: `OR`
/// without a term on both sides, the parentheses of `f(x)`, the quotes of `"status":"paid"`.
final class FilterLexer {
    sealed interface Token {}

    record Term(Condition condition) implements Token {}

    enum Symbol implements Token {
        OR,
        AND,
        OPEN,
        CLOSE
    }

    private static final String PREFIXED_TERM = "\\(*+(?:key|value|header)[.:]";
    private static final Pattern SPACE = Pattern.compile("\\s*+");
    private static final Pattern OPERATOR = Pattern.compile("(?:(?<or>(?i:or)(?=[\\s(])|\\|\\|)|(?i:and)(?=[\\s(])|&&)"
            + "(?=\\s++[^\\s)]|[(\"/]|" + PREFIXED_TERM + ")");

    /// An operator without a space before it, as in `value.a=1&&value.b=2`.
    private static final Pattern ATTACHED_OPERATOR = Pattern.compile("(?:&&|\\|\\|)" + PREFIXED_TERM);

    private static final Pattern TERM = termPattern("");
    private static final Pattern TERM_IN_GROUP = termPattern("\\)*+");

    private final String text;
    private final boolean hasGroups;
    private final List<Token> tokens = new ArrayList<>();
    private int position;
    private int depth;

    private FilterLexer(String text, boolean hasGroups) {
        this.text = text;
        this.hasGroups = hasGroups;
    }

    private static Pattern termPattern(String closing) {
        String end = "(?=" + closing + "(?:(?!\\S)|&&|\\|\\|))";
        return Pattern.compile("/(?<expression>(?:\\\\.|[^/\\\\])++)/" + end
                + "|(?:(?<part>key|value):|header\\.(?<header>[^:\\s]+):"
                + "|(?<of>key|value)\\.(?:(?<path>[^\\s=!<>]+)\\s*(?<operator>[!=]==|<>|[!<>]=|==?|[<>])"
                + "|(?<colonPath>[^\\s=!<>:]+)\\s*:)\\s*)?"
                + "(?:\"(?<quoted>(?:\\\\.|[^\"\\\\])*+)\"" + end
                + "|[“„”](?<typographic>[^“”\"]*+)[”“\"]" + end
                + "|(?<word>\\S*))");
    }

    /// Without `hasGroups`, parentheses are ordinary characters.
    static List<Token> tokens(String text, boolean hasGroups) {
        FilterLexer lexer = new FilterLexer(text, hasGroups);
        while (lexer.skipSpace()) lexer.tokens.add(lexer.next());
        return lexer.tokens;
    }

    private boolean skipSpace() {
        Matcher space = here(SPACE);
        if (space.lookingAt()) position = space.end();
        return position < text.length();
    }

    private Token next() {
        char first = text.charAt(position);
        if (hasGroups && (first == '(' || (first == ')' && depth > 0))) {
            position++;
            depth += first == '(' ? 1 : -1;
            return first == '(' ? Symbol.OPEN : Symbol.CLOSE;
        }
        Matcher operator = here(OPERATOR);
        if (followsOperand() && operator.lookingAt()) {
            position = operator.end();
            return operator.group("or") == null ? Symbol.AND : Symbol.OR;
        }
        return new Term(term());
    }

    private boolean followsOperand() {
        return !tokens.isEmpty() && (tokens.getLast() instanceof Term || tokens.getLast() == Symbol.CLOSE);
    }

    private Condition term() {
        int start = position;
        Matcher term = here(depth > 0 ? TERM_IN_GROUP : TERM);
        if (!term.lookingAt()) throw new IllegalStateException("any text is at least a word");
        position = term.group("word") == null ? term.end() : wordEnd(term.start("word"), term.end());
        if (term.group("expression") != null) return new Condition.Regex(new BoundedRegex(term.group("expression")));
        String operand = operand(term);
        if (term.group("header") != null)
            return new Condition.HeaderText(term.group("header"), operand.isEmpty() ? null : new TextFinder(operand));
        if (term.group("of") == null)
            return new Condition.Text(
                    term.group("part") == null ? Part.ANY : part(term.group("part")), new TextFinder(operand));
        Part part = part(term.group("of"));
        if (term.group("path") != null)
            return new Condition.Field(part, new JsonField(term.group("path"), operator(term), operand));
        // `value.a:b` is a field in the syntax of Lucene, but may also be text, such as `key.serializer:json`.
        return new Condition.Or(List.of(
                new Condition.Field(part, new JsonField(term.group("colonPath"), "=", operand)),
                new Condition.Text(Part.ANY, new TextFinder(text.substring(start, position)))));
    }

    /// A word ends before an attached operator, and before parentheses that close groups.
    private int wordEnd(int start, int limit) {
        Matcher attached = ATTACHED_OPERATOR.matcher(text).region(Math.min(start + 1, limit), limit);
        int end = attached.find() ? attached.start() : limit;
        int unmatched = 0;
        for (int at = start; at < end; at++) {
            if (text.charAt(at) == ')') unmatched++;
            if (text.charAt(at) == '(') unmatched--;
        }
        for (int left = Math.min(depth, unmatched); left > 0 && text.charAt(end - 1) == ')'; left--) end--;
        return end;
    }

    private String operand(Matcher term) {
        if (term.group("quoted") != null) return term.group("quoted").replaceAll("\\\\([\"\\\\])", "$1");
        if (term.group("typographic") != null) return term.group("typographic");
        return text.substring(term.start("word"), position);
    }

    private static String operator(Matcher term) {
        return switch (term.group("operator")) {
            case "==", "===" -> "=";
            case "!==", "<>" -> "!=";
            default -> term.group("operator");
        };
    }

    private static Part part(String name) {
        return name.equals("key") ? Part.KEY : Part.VALUE;
    }

    private Matcher here(Pattern pattern) {
        return pattern.matcher(text).region(position, text.length());
    }
}
