package io.chronik.schemas.json.graph;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.chronik.base.PatternSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A regular expression of a schema, matched by RE2/J in linear time.
///
/// A valid pattern that RE2/J cannot run, such as one with a backreference, does not keep its schema from being
/// registered: clients can still use it. Matching it here is [undecidable][UndecidableException].
public final class SchemaPattern {
    static final int MAX_CHARS = 4_096;

    /// RE2/J recurses along a program's branches.
    private static final int MAX_INSTRUCTIONS = 4_000;

    /// A Unicode class is one instruction with a large table.
    private static final int UNICODE_CLASS_WEIGHT = 100;

    private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[a-zA-Z-]*i");
    private static final Pattern BEYOND_ASCII = Pattern.compile("[^\\x00-\\x7F]|\\\\[upP]|\\\\x\\{|\\[\\^?\\]");
    private static final Pattern LITERAL_PREFIX = Pattern.compile("\\^([\\w-]*)(?:[^*?{|\\w-][^|]*)?");

    private record Search(Pattern regex, boolean expected) {}

    private final String text;
    /// Empty if RE2/J cannot run the pattern.
    private final List<Search> searches;

    private final int instructions;

    private SchemaPattern(String text, List<Search> searches) {
        this.text = text;
        this.instructions =
                searches.stream().mapToInt(s -> s.regex().programSize()).sum();
        this.searches = instructions > MAX_INSTRUCTIONS ? List.of() : searches;
    }

    static SchemaPattern compile(String text) {
        if (text.length() > MAX_CHARS || foldsUnicode(text)) return new SchemaPattern(text, List.of());
        List<Search> searches = new ArrayList<>();
        int instructions = 0;
        for (PatternSyntax.Condition condition : PatternSyntax.translate(text)) {
            if (instructions > MAX_INSTRUCTIONS || PatternSize.isTooLarge(condition.regex())) {
                return new SchemaPattern(text, List.of());
            }
            try {
                Pattern regex = Pattern.compile(condition.regex());
                instructions += regex.programSize();
                searches.add(new Search(regex, condition.expected()));
            } catch (PatternSyntaxException unsupported) {
                return new SchemaPattern(text, List.of());
            }
        }
        return new SchemaPattern(text, searches);
    }

    /// RE2/J folds the case of a range one code point at a time, which is slow, and for some never ends.
    private static boolean foldsUnicode(String text) {
        return text.contains("(?")
                && IGNORES_CASE.matcher(text).find()
                && BEYOND_ASCII.matcher(text).find();
    }

    /// The JDK's parser tells a mistake from syntax that RE2/J lacks. Its backtracking matcher is never run.
    Optional<String> syntaxError() {
        if (!searches.isEmpty()) return Optional.empty();
        if (text.length() > MAX_CHARS) return Optional.of("it is longer than " + MAX_CHARS + " characters");
        try {
            var _ = java.util.regex.Pattern.compile(text);
            return Optional.empty();
        } catch (java.util.regex.PatternSyntaxException invalid) {
            return Optional.of(JsonText.quoted(invalid.getDescription()) + " near index " + invalid.getIndex());
        }
    }

    /// A measure of the time and memory that compiling took.
    int weight() {
        return text.length() + instructions + UNICODE_CLASS_WEIGHT * (text.split("\\\\[pP]", -1).length - 1);
    }

    /// Whether the pattern occurs anywhere in `value`.
    public boolean matches(String value, WorkBudget budget) {
        if (searches.isEmpty()) {
            throw new UndecidableException("the pattern " + JsonText.quoted(text) + " is too large, or has a"
                    + " backreference, a lookbehind, or a lookahead that does not follow the leading ^");
        }
        budget.spendOnMatch(value.length(), instructions);
        for (Search search : searches) {
            if (search.regex().matcher(value).find() != search.expected()) return false;
        }
        return true;
    }

    /// False if the patterns start with different literal text, so that no value matches both.
    public boolean mayOverlap(SchemaPattern other, WorkBudget budget) {
        budget.spend(20L * (text.length() + other.text.length()));
        String prefix = literalPrefix();
        String otherPrefix = other.literalPrefix();
        return prefix.startsWith(otherPrefix) || otherPrefix.startsWith(prefix);
    }

    private String literalPrefix() {
        var matcher = LITERAL_PREFIX.matcher(text);
        return matcher.matches() ? matcher.group(1) : "";
    }
}
