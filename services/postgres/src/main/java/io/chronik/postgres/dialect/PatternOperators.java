package io.chronik.postgres.dialect;

import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import io.chronik.sql.syntax.SqlNames;
import java.util.Optional;

/// Rewrites LIKE, its operators, and SIMILAR TO.
final class PatternOperators {
    private PatternOperators() {}

    /// `~~`, `~~*`, `!~~` and `!~~*`, whose second `~` is at `at`.
    static void likeOperator(Pieces pieces, int at) {
        boolean ignoresCase = pieces.is(at + 1, "*");
        int pattern = ignoresCase ? at + 2 : at + 1;
        if (pattern >= pieces.size() || pieces.is(at - 2, "~")) return;
        if (pieces.is(at - 2, "!")) pieces.set(at - 2, " NOT ");
        pieces.set(at - 1, ignoresCase ? " ILIKE " : " LIKE ");
        for (int i = at; i < pattern; i++) pieces.set(i, "");
        like(pieces, pattern);
    }

    /// In PostgreSQL a backslash escapes by default. The engine is faster without ESCAPE.
    static void like(Pieces pieces, int first) {
        int last = lastOfPattern(pieces, first);
        Term pattern = pieces.get(last).term();
        boolean isPlain = last == first
                && pattern.constant().isPresent()
                && !pattern.value().orElse("").contains("\\");
        if (pattern.isOperand() && !isPlain && !pieces.is(last + 1, "escape"))
            pieces.set(last, pattern.text() + " ESCAPE '\\'");
    }

    /// The engine's SIMILAR TO takes a regular expression.
    static void similar(Pieces pieces, int at) {
        if (lastOfPattern(pieces, at) != at)
            throw new PgError(
                    SqlState.FEATURE_NOT_SUPPORTED, "the pattern of SIMILAR TO must be a literal or a parameter");
        Optional<String> escape = Optional.of("\\");
        if (pieces.is(at + 1, "escape") && at + 2 < pieces.size()) {
            escape = pieces.get(at + 2).term().required("the escape of SIMILAR TO");
            pieces.set(at + 1, "");
            pieces.set(at + 2, "");
        }
        Optional<String> pattern = pieces.get(at).term().required("the pattern of SIMILAR TO");
        pieces.set(
                at,
                pattern.isEmpty() || escape.isEmpty()
                        ? "NULL"
                        : SqlNames.literal(TextPatterns.similarToRegex(pattern.get(), escape.get())));
    }

    /// The last of the operands that `||` joins.
    private static int lastOfPattern(Pieces pieces, int first) {
        int last = first;
        while (pieces.is(last + 1, "|") && pieces.is(last + 2, "|") && last + 3 < pieces.size()) last += 3;
        return last;
    }
}
