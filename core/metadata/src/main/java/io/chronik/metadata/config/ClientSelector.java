package io.chronik.metadata.config;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.chronik.base.PatternSize;
import java.util.Arrays;
import java.util.Locale;
import org.apache.kafka.common.errors.InvalidConfigurationException;

/// One element of a subscription's `match`, such as `client_id=billing-.*`. The expression has RE2's syntax, so
/// matching takes linear time.
public record ClientSelector(Attribute attribute, String expression) {
    private static final int MAX_CHARS = 1_000;

    /// What a client can be selected by (KIP-714).
    public enum Attribute {
        CLIENT_INSTANCE_ID,
        CLIENT_ID,
        CLIENT_SOFTWARE_NAME,
        CLIENT_SOFTWARE_VERSION,
        CLIENT_SOURCE_ADDRESS,
        CLIENT_SOURCE_PORT;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Does not compile the expression; see [#check].
    static ClientSelector parse(String text) {
        String[] parts = text.split("=", -1);
        if (parts.length != 2 || parts[1].isEmpty())
            throw illegal(text, "write selector=regex, as in client_id=billing-.*");
        for (Attribute attribute : Attribute.values()) {
            if (attribute.toString().equals(parts[0].strip())) return new ClientSelector(attribute, parts[1].strip());
        }
        throw illegal(text, "the selectors are " + Arrays.toString(Attribute.values()));
    }

    /// @throws InvalidConfigurationException if the expression is invalid or too large
    void check() {
        String text = attribute + "=" + expression;
        if (expression.length() > MAX_CHARS || PatternSize.isTooLarge(expression))
            throw illegal(text, "it may have " + MAX_CHARS + " characters, and repetitions may add as many elements");
        try {
            var _ = Pattern.compile(expression);
        } catch (PatternSyntaxException e) {
            throw illegal(text, e.getDescription() + " (the syntax is RE2's, without lookaround and backreferences)");
        }
    }

    /// Whether all of `value` matches. A client is matched once, so no compiled expression is kept in memory.
    public boolean matches(String value) {
        return Pattern.matches(expression, value);
    }

    private static InvalidConfigurationException illegal(String text, String reason) {
        String shown = Printable.text(text.length() <= 100 ? text : text.substring(0, 100) + "…");
        return new InvalidConfigurationException("Illegal client matching pattern: " + shown + "; " + reason + ".");
    }
}
