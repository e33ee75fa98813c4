package io.chronik.commands.client;

import io.chronik.protocol.Failure;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// Compiles the regular expressions that commands match against whole names.
public final class NamePattern {
    private NamePattern() {}

    /// Throws a `Failure` if the expression is invalid.
    public static Pattern of(String expression) {
        try {
            return Pattern.compile(expression);
        } catch (PatternSyntaxException e) {
            throw new Failure("invalid regular expression " + e.getPattern() + ": " + e.getDescription(), e);
        }
    }
}
