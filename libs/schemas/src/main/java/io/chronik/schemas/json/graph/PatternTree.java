package io.chronik.schemas.json.graph;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;

/// Parses a [translated][PatternSyntax] pattern for [PatternSearch].
final class PatternTree {
    sealed interface Node {}

    /// One code point.
    record Single(Predicate<String> matches) implements Node {}

    record Sequence(List<Node> parts) implements Node {}

    record Choice(List<Node> branches) implements Node {}

    record Repeat(Node body, int min, int max) implements Node {}

    record Look(Node body, boolean ahead, boolean expected) implements Node {}

    enum Anchor implements Node {
        START,
        END,
        WORD_BOUNDARY,
        NO_WORD_BOUNDARY
    }

    private static final int MAX_DEPTH = 50;
    private static final java.util.regex.Pattern COUNT =
            java.util.regex.Pattern.compile("\\{(\\d{1,9})(,(\\d{1,9})?)?}");
    private static final java.util.regex.Pattern GROUP =
            java.util.regex.Pattern.compile("\\((\\?(<?[=!]|:|P?<\\w+>))?");
    private static final java.util.regex.Pattern SINGLE =
            java.util.regex.Pattern.compile("(?s)\\\\[xpP]\\{[^}]*+}|\\\\x..|\\\\[pP].|\\\\[^\\dkQECZ]|[^\\\\*+?)]");

    private static final class Unsupported extends Exception {
        private static final long serialVersionUID = 1;
    }

    private final String regex;
    private final Map<String, Single> singles = new HashMap<>();
    private int at;

    private PatternTree(String regex) {
        this.regex = regex;
    }

    /// Empty for an invalid pattern, and for one with backreferences or flags.
    static Optional<Node> parse(String regex) {
        PatternTree parser = new PatternTree(regex);
        try {
            Node root = parser.choice(0);
            return parser.at == regex.length() ? Optional.of(root) : Optional.empty();
        } catch (Unsupported e) {
            return Optional.empty();
        }
    }

    private Node choice(int depth) throws Unsupported {
        if (depth > MAX_DEPTH) throw new Unsupported();
        List<Node> branches = new ArrayList<>();
        do {
            List<Node> parts = new ArrayList<>();
            while (at < regex.length() && "|)".indexOf(regex.charAt(at)) < 0) parts.add(repeated(element(depth)));
            branches.add(parts.size() == 1 ? parts.getFirst() : new Sequence(parts));
        } while (skip("|"));
        return branches.size() == 1 ? branches.getFirst() : new Choice(branches);
    }

    private Node repeated(Node body) throws Unsupported {
        Repeat repeat;
        Matcher count = here(COUNT);
        if (skip("*")) repeat = new Repeat(body, 0, Integer.MAX_VALUE);
        else if (skip("+")) repeat = new Repeat(body, 1, Integer.MAX_VALUE);
        else if (skip("?")) repeat = new Repeat(body, 0, 1);
        else if (count.lookingAt()) {
            at = count.end();
            int min = Integer.parseInt(count.group(1));
            int max = count.group(3) == null ? Integer.MAX_VALUE : Integer.parseInt(count.group(3));
            repeat = new Repeat(body, min, count.group(2) == null ? min : max);
        } else return body;
        if (repeat.min() > repeat.max()) throw new Unsupported();
        // Laziness changes which match is found, but not whether there is one.
        var _ = skip("?");
        return repeat;
    }

    private Node element(int depth) throws Unsupported {
        if (skip("^") || skip("\\A")) return Anchor.START;
        if (skip("$") || skip("\\z")) return Anchor.END;
        if (skip("\\b")) return Anchor.WORD_BOUNDARY;
        if (skip("\\B")) return Anchor.NO_WORD_BOUNDARY;
        Matcher group = here(GROUP);
        if (group.lookingAt()) {
            at = group.end();
            Node body = choice(depth + 1);
            if (!skip(")")) throw new Unsupported();
            String kind = group.group();
            boolean looks = kind.endsWith("=") || kind.endsWith("!");
            return looks ? new Look(body, !kind.contains("<"), kind.endsWith("=")) : body;
        }
        int start = at;
        Matcher single = here(SINGLE);
        if (here(COUNT).lookingAt() || !single.lookingAt()) throw new Unsupported();
        if (skip("[")) {
            while (at < regex.length() && regex.charAt(at) != ']') at += regex.charAt(at) == '\\' ? 2 : 1;
            if (!skip("]")) throw new Unsupported();
        } else {
            at = single.end();
        }
        String text = regex.substring(start, at);
        Single known = singles.get(text);
        if (known != null) return known;
        Single compiled = new Single(compile(text));
        singles.put(text, compiled);
        return compiled;
    }

    /// The JDK's matcher is safe here: one character class cannot backtrack.
    private static Predicate<String> compile(String single) throws Unsupported {
        try {
            return Pattern.compile(single)::matches;
        } catch (PatternSyntaxException unknown) {
            if (single.length() > 200 || !(single.contains("\\p{") || single.contains("\\P{"))) throw new Unsupported();
            try {
                return java.util.regex.Pattern.compile(PatternSyntax.forJdk(single))
                        .asMatchPredicate();
            } catch (java.util.regex.PatternSyntaxException invalid) {
                throw new Unsupported();
            }
        }
    }

    private Matcher here(java.util.regex.Pattern token) {
        return token.matcher(regex).region(at, regex.length());
    }

    private boolean skip(String text) {
        boolean found = regex.startsWith(text, at);
        if (found) at += text.length();
        return found;
    }
}
