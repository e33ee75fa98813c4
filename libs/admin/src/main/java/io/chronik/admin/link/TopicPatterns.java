package io.chronik.admin.link;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.errors.InvalidRequestException;

/// Selects topics by name. A pattern must match the whole name, and is one of:
///
/// - a name, such as `orders.eu`
/// - a name with the wildcards `*` and `?`, such as `orders-*`
/// - a regular expression, such as `orders.*` or `(orders|payments)-\d+`. Anything with `.*` is one.
///
/// Matching takes linear time.
public final class TopicPatterns {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9._-]+");
    private static final Pattern WITH_WILDCARDS = Pattern.compile("[a-zA-Z0-9._*?-]+");
    private static final Pattern REPETITION = Pattern.compile("\\{(\\d*),?(\\d*)\\}");
    /// The end of a group, a repetition, or a quotation, which can be empty and follow either.
    private static final List<String> COMPOUND_ENDS = List.of(")", "}", "*", "+", "?", "\\E");

    private static final int MAX_PATTERNS = 5_000;
    private static final int MAX_EXPRESSIONS = 100;
    private static final int MAX_PATTERN_CHARS = 10_000;
    /// Counted repetitions are compiled by copying, so nested ones multiply.
    private static final double MAX_EXPANDED_CHARS = 100_000;

    private final Set<String> names = new HashSet<>();
    private final List<Pattern> expressions = new ArrayList<>();

    /// @throws InvalidRequestException if a pattern is invalid
    public TopicPatterns(List<String> patterns) {
        for (String pattern : patterns) {
            if (NAME.matches(pattern)) names.add(pattern);
            else expressions.add(compile(pattern));
            if (expressions.size() > MAX_EXPRESSIONS || names.size() > MAX_PATTERNS) {
                throw new InvalidRequestException("There are too many topic patterns: the limit is " + MAX_PATTERNS
                        + " names and " + MAX_EXPRESSIONS + " patterns with wildcards.");
            }
        }
    }

    /// Splits a list of patterns at its commas, except those inside brackets, as in `a{1,3}`.
    public static List<String> split(String text) {
        List<String> patterns = new ArrayList<>();
        int depth = 0;
        int start = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '{' || c == '[' || c == '(') depth++;
            if (c == '}' || c == ']' || c == ')') depth--;
            if (c == ',' && depth <= 0) {
                patterns.add(text.substring(start, i).strip());
                start = i + 1;
            }
        }
        patterns.add(text.substring(start).strip());
        return patterns;
    }

    /// Whether one of the patterns matches. False if there are none.
    public boolean matches(String topic) {
        return names.contains(topic) || expressions.stream().anyMatch(expression -> expression.matches(topic));
    }

    /// Like [#matches], but true if there are no patterns.
    public boolean selects(String topic) {
        return (names.isEmpty() && expressions.isEmpty()) || matches(topic);
    }

    private static Pattern compile(String pattern) {
        if (pattern.isEmpty()) throw new InvalidRequestException("A topic pattern is empty.");
        if (pattern.length() > MAX_PATTERN_CHARS || expandedChars(pattern) > MAX_EXPANDED_CHARS)
            throw new InvalidRequestException("A topic pattern is too long, or has too many counted repetitions.");
        boolean hasWildcards = WITH_WILDCARDS.matches(pattern) && !pattern.contains(".*");
        try {
            return Pattern.compile(
                    hasWildcards
                            ? pattern.replace(".", "\\.").replace("*", ".*").replace('?', '.')
                            : pattern);
        } catch (PatternSyntaxException e) {
            throw new InvalidRequestException("The topic pattern '" + pattern + "' is not a valid regular expression: "
                    + e.getDescription() + ".");
        } catch (StackOverflowError _) {
            throw new InvalidRequestException("A topic pattern is nested too deeply.");
        }
    }

    /// An upper bound. Repeating one character or class adds to the size. Any other repetition is taken to enclose
    /// the whole pattern.
    private static double expandedChars(String pattern) {
        double chars = pattern.length();
        double copies = 1;
        for (var repetition = REPETITION.matcher(pattern); repetition.find(); ) {
            double count = Math.max(
                    Double.parseDouble("0" + repetition.group(1)), Double.parseDouble("0" + repetition.group(2)));
            int at = repetition.start();
            if (COMPOUND_ENDS.stream().anyMatch(end -> pattern.startsWith(end, at - end.length())))
                copies *= Math.max(1, count);
            else chars += count;
        }
        return chars * copies;
    }
}
