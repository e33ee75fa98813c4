package io.chronik.admin.record;

import io.chronik.admin.record.FilterLexer.Symbol;
import io.chronik.admin.record.FilterLexer.Term;
import io.chronik.admin.record.FilterLexer.Token;
import io.chronik.protocol.Failure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Parses a [Filter].
///
///     alternatives = conjunction { OR conjunction }
///     conjunction  = operand { [ AND ] operand }
///     operand      = term | "(" alternatives ")"
final class FilterParser {
    /// Parentheses group only in a filter that has an operator, or a group that starts with `key`, `value` or `header`.
    /// Elsewhere, as in `(null)`, they are text to find.
    private static final Pattern USES_GROUPS =
            Pattern.compile("\\S\\s++(?i:or|and)(?:\\s++\\S|\\()|&&|\\|\\||(?<!\\S)\\(++\\s*+(?:key|value|header)[.:]");

    private final ArrayDeque<Token> tokens;

    private FilterParser(List<Token> tokens) {
        this.tokens = new ArrayDeque<>(tokens);
    }

    static Condition parse(String text) {
        List<Token> tokens = FilterLexer.tokens(text, usesGroups(text));
        return tokens.isEmpty() ? new Condition.And(List.of()) : new FilterParser(tokens).alternatives();
    }

    /// What is in quotes or in a regular expression is not looked at.
    static boolean usesGroups(String text) {
        return USES_GROUPS.matcher(text.replaceAll(FilterAdvice.LITERAL, "x")).find();
    }

    private Condition alternatives() {
        List<Condition> operands = new ArrayList<>();
        do {
            operands.add(conjunction());
        } while (take(Symbol.OR));
        return operands.size() == 1 ? operands.getFirst() : new Condition.Or(operands);
    }

    private Condition conjunction() {
        List<Condition> operands = new ArrayList<>();
        do {
            operands.add(operand());
        } while (take(Symbol.AND) || tokens.peek() instanceof Term || tokens.peek() == Symbol.OPEN);
        return operands.size() == 1 ? operands.getFirst() : new Condition.And(operands);
    }

    private Condition operand() {
        Token token = tokens.poll();
        if (token instanceof Term term) return term.condition();
        if (token != Symbol.OPEN)
            throw new Failure("the filter has a ( with no term after it; write \"(\" to find one");
        Condition group = alternatives();
        if (!take(Symbol.CLOSE))
            throw new Failure("the filter has a ( that is not closed; add a ), or put the text in double quotes");
        return group;
    }

    private boolean take(Symbol symbol) {
        if (tokens.peek() != symbol) return false;
        tokens.remove();
        return true;
    }
}
