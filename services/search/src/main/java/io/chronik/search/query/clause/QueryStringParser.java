package io.chronik.search.query.clause;

import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.query.request.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.lucene.search.BooleanClause.Occur;

/// Parses the syntax of `query_string`, and that of `simple_query_string`, which has no errors.
///
/// ```
/// alternatives = conjunction { OR conjunction }
/// conjunction  = operand { AND operand }
/// operand      = [ "+" | "-" | NOT ] [ field ":" ] ( word | phrase | range | "(" alternatives ")" ) [ "^" boost ]
/// ```
///
/// Operands without an operator between them are joined by the default operator.
final class QueryStringParser {
    private static final int MAX_CHARS = 32_768;

    private final String text;
    private final boolean isSimple;
    private final boolean defaultsToAnd;
    private int at;
    private int depth;

    private QueryStringParser(String text, boolean isSimple, boolean defaultsToAnd) {
        if (text.length() > MAX_CHARS)
            throw SearchRefused.invalid("A query string may have at most " + MAX_CHARS + " characters.");
        this.text = text;
        this.isSimple = isSimple;
        this.defaultsToAnd = defaultsToAnd;
    }

    static Expression strict(String text, boolean defaultsToAnd) {
        return new QueryStringParser(text, false, defaultsToAnd).alternatives();
    }

    static Expression simple(String text, boolean defaultsToAnd) {
        return new QueryStringParser(text, true, defaultsToAnd).alternatives();
    }

    /// An operand without a sign has the occurrence `SHOULD` until it is joined.
    private Expression alternatives() {
        List<Expression.Part> alternatives = new ArrayList<>();
        List<Expression.Part> conjunction = new ArrayList<>();
        boolean followsOr = false;
        while (hasMore()) {
            boolean isAnd = isSimple ? take("+") : takeOperator("AND", "&&");
            boolean isOr = !isAnd && (isSimple ? take("|") : takeOperator("OR", "||"));
            if ((isAnd || isOr) && (conjunction.isEmpty() || !hasMore())) {
                if (isSimple) continue;
                throw error("AND and OR need a term on each side");
            }
            if (isOr || !(isAnd || defaultsToAnd)) {
                join(conjunction, followsOr || isOr, alternatives);
                followsOr = isOr;
            }
            conjunction.add(operand());
        }
        join(conjunction, followsOr, alternatives);
        return new Expression.Group(alternatives);
    }

    /// @param isBesideOr makes the difference between `a OR NOT b`, and `a NOT b`, which excludes all of `b`
    private static void join(
            List<Expression.Part> conjunction, boolean isBesideOr, List<Expression.Part> alternatives) {
        if (conjunction.size() == 1 && !(isBesideOr && conjunction.getFirst().occur() == Occur.MUST_NOT)) {
            alternatives.add(conjunction.getFirst());
        } else if (!conjunction.isEmpty()) {
            List<Expression.Part> required = conjunction.stream()
                    .map(part ->
                            part.occur() == Occur.SHOULD ? new Expression.Part(Occur.MUST, part.expression()) : part)
                    .toList();
            alternatives.add(new Expression.Part(Occur.SHOULD, new Expression.Group(required)));
        }
        conjunction.clear();
    }

    private Expression.Part operand() {
        Occur occur = Occur.SHOULD;
        if (take("-") || (!isSimple && takeOperator("NOT", "!"))) occur = Occur.MUST_NOT;
        else if (!isSimple && take("+")) occur = Occur.MUST;
        // A dash between two spaces is punctuation.
        if (occur != Occur.SHOULD && text.charAt(at - 1) != 'T' && (at == text.length() || isSpace(at)))
            return new Expression.Part(Occur.SHOULD, new Expression.Group(List.of()));
        if (isSimple) return new Expression.Part(occur, value(false));
        skipSpaces();
        int start = at;
        String field = isAt("\"[{(<>") ? "" : unescape(word(":"));
        boolean hasField = !field.isEmpty() && take(":");
        if (!hasField) at = start;
        skipSpaces();
        Expression value = value(hasField);
        if (hasField) value = new Expression.InField(field, value);
        if (take("^")) value = new Expression.Boosted(value, FieldSelection.boost(word("")));
        return new Expression.Part(occur, value);
    }

    private Expression value(boolean hasField) {
        if (take("(")) return group();
        if (take("\"")) {
            String phrase = quoted();
            return new Expression.Phrase(phrase, take("~") ? number(0, MatchClauses.MAX_SLOP) : 0);
        }
        if (!isSimple && isAt("[{")) return range();
        if (!isSimple && isAt("<>")) return comparison();
        int start = at;
        String word = word("");
        if (word.isEmpty()) {
            if (!isSimple) throw error("a term is missing");
            if (at < text.length() && !isAt(")")) at++;
            return new Expression.Group(List.of());
        }
        if (!isSimple && !hasField && List.of("AND", "OR", "NOT").contains(word)) {
            at = start;
            throw error("a term is missing before " + word);
        }
        if (!isSimple && word.length() > 2 && word.indexOf('/', 1) == word.length() - 1 && word.startsWith("/"))
            throw error("regular expressions are not supported; put " + word + " in quotes to search for it");
        return term(word);
    }

    private Expression term(String word) {
        String unescaped = word.replaceAll("(?s)\\\\.", "_");
        if (isSimple && unescaped.endsWith("*"))
            return new Expression.Wildcard(StringPattern.prefix(unescape(word.substring(0, word.length() - 1))));
        // A question mark at the end of a word without other wildcards usually ends a question.
        if (!isSimple
                && (unescaped.contains("*")
                        || unescaped.replaceFirst("\\?$", "").contains("?")))
            return new Expression.Wildcard(new StringPattern(word));
        Fuzziness fuzziness = take("~") ? new Fuzziness(number(Fuzziness.AUTO.edits(), 2), 0) : Fuzziness.EXACT;
        return new Expression.Words(unescape(word), fuzziness);
    }

    private Expression group() {
        if (depth == QueryCompiler.MAX_DEPTH) {
            if (isSimple) return new Expression.Group(List.of());
            throw error("parentheses may be nested at most " + QueryCompiler.MAX_DEPTH + " levels deep");
        }
        depth++;
        Expression group = alternatives();
        depth--;
        if (!take(")") && !isSimple) throw error("a closing parenthesis is missing");
        return group;
    }

    private Expression range() {
        boolean includesLower = text.charAt(at++) == '[';
        Optional<Element> lower = bound();
        skipSpaces();
        if (!takeOperator("TO", "TO ")) throw error("a range has the form [LOW TO HIGH]");
        Optional<Element> upper = bound();
        skipSpaces();
        if (!isAt("]}")) throw error("a range must end with ] or }");
        return new Expression.Range(new RangeEnds(lower, includesLower, upper, text.charAt(at++) == ']'));
    }

    private Expression comparison() {
        boolean isLower = text.charAt(at++) == '>';
        boolean isInclusive = take("=");
        Optional<Element> bound = bound();
        return new Expression.Range(
                isLower
                        ? new RangeEnds(bound, isInclusive, Optional.empty(), true)
                        : new RangeEnds(Optional.empty(), true, bound, isInclusive));
    }

    private Optional<Element> bound() {
        skipSpaces();
        if (take("\"")) return Optional.of(new Element("query", quoted()));
        String word = word("]}");
        if (word.isEmpty()) throw error("the end of a range is missing");
        return word.equals("*") ? Optional.empty() : Optional.of(new Element("query", unescape(word)));
    }

    private String quoted() {
        int start = at;
        while (at < text.length() && !isAt("\"")) advance();
        String phrase = unescape(text.substring(start, at));
        if (!take("\"") && !isSimple) throw error("a closing quote is missing");
        return phrase;
    }

    /// The word, with its escapes.
    private String word(String moreEnds) {
        int start = at;
        String ends = (isSimple ? "()\"~+|" : "()\"~^") + moreEnds;
        while (at < text.length() && !isSpace(at) && !isAt(ends)) advance();
        return text.substring(start, at);
    }

    private int number(int fallback, int max) {
        String digits = word("");
        if (digits.isEmpty()) return fallback;
        if (digits.matches("[0-9]{1,9}")) return Math.min(max, Integer.parseInt(digits));
        if (isSimple) return fallback;
        throw error("an integer must follow ~");
    }

    private static String unescape(String word) {
        return word.replaceAll("(?s)\\\\(.)", "$1");
    }

    /// Whether the current group has another operator or operand.
    private boolean hasMore() {
        skipSpaces();
        while (depth == 0 && isAt(")")) {
            if (!isSimple) throw error("an opening parenthesis is missing");
            at++;
            skipSpaces();
        }
        return at < text.length() && !isAt(")");
    }

    private boolean takeOperator(String name, String symbol) {
        int end = at + name.length();
        boolean isWord = text.startsWith(name, at)
                && (end == text.length() || isSpace(end) || "()\"".indexOf(text.charAt(end)) >= 0);
        return take(isWord ? name : symbol);
    }

    private boolean take(String expected) {
        boolean isThere = text.startsWith(expected, at);
        if (isThere) at += expected.length();
        return isThere;
    }

    private boolean isAt(String characters) {
        return at < text.length() && characters.indexOf(text.charAt(at)) >= 0;
    }

    private boolean isSpace(int index) {
        return Character.isWhitespace(text.charAt(index));
    }

    private void skipSpaces() {
        while (at < text.length() && isSpace(at)) at++;
    }

    private void advance() {
        at = Math.min(text.length(), at + (isAt("\\") ? 2 : 1));
    }

    private SearchRefused error(String problem) {
        return new SearchRefused(
                400,
                "query_shard_exception",
                "Failed to parse the query " + Element.quote(text) + " at character " + (at + 1) + ": " + problem
                        + ".");
    }
}
