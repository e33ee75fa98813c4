package io.chronik.admin.record;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Recognizes the syntax of other query languages in a filter. Such a filter is valid, because any text can be searched
/// for, so it gets a hint and not an error. Pure.
final class FilterAdvice {
    private static final String START = "(?<![^\\s(])";
    private static final String END = "(?![^\\s)])";

    /// Quoted text or a regular expression, which is taken as written.
    static final String LITERAL = "[\"“„](?:\\\\.|[^\"”\\\\])*+[\"”]|" + START + "/(?:\\\\.|[^/\\\\])++/" + END;

    private static final String COMPARISON = "(?:[!=]==|<>|[!<>]=|==?|[<>])";
    private static final String FIELD = "(?:key|value)\\.[^\\s=!<>:]++";
    private static final String BARE_NAME =
            START + "(?!(?:key|value|header)[.:])(?:\\$?\\.)?([\\p{L}_][\\p{L}\\w.\\[\\]*-]*+)\\s*+";

    private static final String OPERATORS = "Fields are compared with = != < <= > >=.";
    private static final String PREFIX = "A JSON field is written value.NAME or key.NAME; other terms are plain text.";
    private static final String PARTS = "Text in one part is written key:TEXT, value:TEXT or header.NAME:TEXT.";
    private static final String JOINING = "Join terms with a space, AND or OR.";

    /// `replacement` corrects the mistake, where that is possible.
    private record Rule(Pattern pattern, @Nullable String replacement, String explanation) {
        Rule(String mistake, @Nullable String replacement, String explanation) {
            this(Pattern.compile("(?:" + mistake + ")|(?<literal>" + LITERAL + ")"), replacement, explanation);
        }
    }

    /// Each rule sees the corrections of the rules before it.
    private static final List<Rule> RULES = List.of(
            new Rule("[\\p{Z}&&[^ ]]", " ", "The filter has a space character that does not separate terms."),
            new Rule("(?<![^\\s(=<>:])['‘’`]([^'‘’`\"]*+)['‘’`]" + END, "\"$1\"", "Quote text with double quotes."),
            new Rule("≠", "!=", OPERATORS),
            new Rule("≥|=>", ">=", OPERATORS),
            new Rule("≤|=<", "<=", OPERATORS),
            new Rule(START + "(?:Key|KEY|keys)(?=[.:=])", "key", PARTS),
            new Rule(START + "(?:Value|VALUE|values)(?=[.:=])", "value", PARTS),
            new Rule(START + "(?:Headers?|HEADERS?|headers)(?=[.:=])", "header", PARTS),
            new Rule(START + "header:([^\\s=:]++)[=:]", "header.$1:", PARTS),
            new Rule(START + "(key|value|header\\.[^\\s:=!<>]++)(?:\\s*+=++|\\s++:)\\s*+", "$1:", PARTS),
            new Rule(START + "header(?::|\\.[^\\s:]++(?!:))", null, PARTS),
            new Rule(START + "(key|value)\\[[\"']([^\"'\\s]++)[\"']]", "$1.$2", PREFIX),
            new Rule("(?<=[^\\s|])\\|\\|(?=[^\\s|])(?!\\(*(?:key|value|header)[.:])|\\s\\|\\s", " OR ", JOINING),
            new Rule("(?<=[^\\s&])&&(?=[^\\s&])(?!\\(*(?:key|value|header)[.:])|\\s&\\s", " AND ", JOINING),
            new Rule("(?:[,;]\\s*+|(?<=[^\\s&])&)(?=(?:key|value|header)[.:])", " ", JOINING),
            new Rule(
                    START + "(?:partition|offset|timestamp)\\s*+[=<>:]",
                    null,
                    "Partitions, offsets and times are chosen outside the filter, with partition and from."),
            new Rule(START + "\\{?\"([\\w.-]++)\"\\s*+:\\s*+(\"[^\"]*+\"|[\\w.-]++)[,}]?", "value.$1=$2", PREFIX),
            new Rule(BARE_NAME + "(" + COMPARISON + ")\\s*+(?=\\S)", "value.$1$2", PREFIX),
            new Rule(BARE_NAME + ":(?!//)\\s*+(?=\\S)", "value.$1=", PREFIX),
            new Rule(
                    "(?<=\\w)\\[[0-9*]*+](?=[.=!<>:\\[]|\\s++[=!<>])",
                    "",
                    "A path has no array index: it matches any element."),
            new Rule(START + "/([^/\\s]++)/i" + END, "/(?i)$1/", "Flags are written inside a regular expression."),
            new Rule(
                    "=~|~=|\\s~\\s|(?<=[=:])/[^/\\s]++/" + END,
                    null,
                    "A regular expression is a term of its own, such as /pa.d/, and searches the key and the value."),
            new Rule(START + FIELD + "(?!\\s*+[=!<>:])", null, "A field needs an operator and a value. " + OPERATORS),
            new Rule(
                    START + "(?:NOT\\s|not\\s++(?=[(]|key|value|header)|![\\w(]|-\\p{L})",
                    null,
                    "There is no NOT; != excludes a value of a field."),
            new Rule(START + "(?:LIKE|IN|IS|CONTAINS|BETWEEN|WHERE)" + END, null, "A filter is not SQL. " + OPERATORS),
            new Rule("\\*", null, "There are no wildcards: text matches anywhere, and /a.*b/ is a regular expression."),
            new Rule(
                    "(?:^|\\()\\s*+(?:(?i:or|and)|&&|\\|\\|)\\s|\\s(?:(?i:or|and)|&&|\\|\\|)\\s*+(?:\\)|$|(?i:or|and)\\s)",
                    null,
                    "OR and AND need a term on each side; otherwise they are words to find."),
            new Rule("\\\\u\\p{XDigit}{4}", null, "Write the character itself: escaped text is found as well."));

    private FilterAdvice() {}

    static Optional<FilterHint> of(String filter) {
        Set<String> explanations = new LinkedHashSet<>();
        String corrected = filter;
        for (Rule rule : RULES) {
            corrected = rule.pattern.matcher(corrected).replaceAll(match -> {
                if (match.group("literal") != null) return Matcher.quoteReplacement(match.group());
                explanations.add(rule.explanation);
                return rule.replacement == null ? Matcher.quoteReplacement(match.group()) : rule.replacement;
            });
        }
        unbalanced(corrected).ifPresent(explanations::add);
        if (explanations.isEmpty()) return Optional.empty();
        return Optional.of(new FilterHint(
                String.join(" ", explanations), Optional.of(corrected).filter(text -> !text.equals(filter))));
    }

    private static Optional<String> unbalanced(String filter) {
        String syntax = filter.replaceAll(LITERAL, "x");
        if (syntax.contains("\"")) return Optional.of("A double quote is not closed, so it is searched for as text.");
        long open = syntax.chars().filter(each -> each == '(').count();
        long closed = syntax.chars().filter(each -> each == ')').count();
        boolean isText = FilterParser.usesGroups(filter) ? closed > open : syntax.matches("(?s)(.*\\s)?\\(.*");
        return isText
                ? Optional.of("Parentheses group terms only in pairs and beside OR or AND; otherwise they are text.")
                : Optional.empty();
    }
}
