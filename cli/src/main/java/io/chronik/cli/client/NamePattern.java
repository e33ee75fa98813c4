package io.chronik.cli.client;

import io.chronik.admin.Failure;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// The expressions that commands take for whole names.
public final class NamePattern {
    private NamePattern() {}

    /// A `Failure` when it is none.
    public static Pattern of(String expression) {
        try {
            return Pattern.compile(expression);
        } catch (PatternSyntaxException e) {
            throw new Failure("invalid regular expression " + e.getPattern() + ": " + e.getDescription(), e);
        }
    }
}
