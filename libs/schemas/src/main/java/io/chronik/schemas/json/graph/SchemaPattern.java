package io.chronik.schemas.json.graph;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.chronik.base.PatternSize;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A regular expression of a schema. RE2/J matches it in linear time, or else [PatternSearch] does within the budget.
///
/// A valid pattern that neither can run, such as one with a backreference, does not keep its schema from being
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

    private final String text;
    private final @Nullable Pattern regex;
    private final PatternTree.@Nullable Node tree;

    /// The instructions that were compiled, also if they were too many to use.
    private final int instructions;

    private SchemaPattern(String text, @Nullable Pattern regex, PatternTree.@Nullable Node tree, int instructions) {
        this.text = text;
        this.regex = regex;
        this.tree = tree;
        this.instructions = instructions;
    }

    static SchemaPattern compile(String text) {
        if (text.length() > MAX_CHARS || foldsUnicode(text)) return new SchemaPattern(text, null, null, 0);
        String translated = PatternSyntax.translate(text);
        Pattern regex = PatternSize.isTooLarge(translated) ? null : linear(translated);
        int instructions = regex == null ? 0 : regex.programSize();
        if (regex != null && instructions <= MAX_INSTRUCTIONS)
            return new SchemaPattern(text, regex, null, instructions);
        return new SchemaPattern(text, null, PatternTree.parse(translated).orElse(null), instructions);
    }

    private static @Nullable Pattern linear(String translated) {
        try {
            return Pattern.compile(translated);
        } catch (PatternSyntaxException unsupported) {
            return null;
        }
    }

    /// RE2/J folds the case of a range one code point at a time, which is slow, and for some never ends.
    private static boolean foldsUnicode(String text) {
        return text.contains("(?")
                && IGNORES_CASE.matcher(text).find()
                && BEYOND_ASCII.matcher(text).find();
    }

    /// The JDK's parser tells a mistake from syntax that cannot be run here. Its backtracking matcher is never run.
    Optional<String> syntaxError() {
        if (regex != null || tree != null) return Optional.empty();
        if (text.length() > MAX_CHARS) return Optional.of("it is longer than " + MAX_CHARS + " characters");
        boolean isValidTranslated =
                jdkError(PatternSyntax.forJdk(PatternSyntax.translate(text))).isEmpty();
        return isValidTranslated ? Optional.empty() : jdkError(text);
    }

    private static Optional<String> jdkError(String pattern) {
        try {
            var _ = java.util.regex.Pattern.compile(pattern);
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
        if (tree != null) return PatternSearch.finds(tree, value, budget);
        if (regex == null) {
            throw new UndecidableException("the pattern " + JsonText.quoted(text)
                    + " has a backreference, or other syntax that is not supported");
        }
        budget.spendOnMatch(value.length(), instructions);
        return regex.matcher(value).find();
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
        return matcher.matches() ? Objects.requireNonNull(matcher.group(1)) : "";
    }
}
