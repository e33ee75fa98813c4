package io.chronik.admin.security;

import java.text.Normalizer;
import java.util.regex.Pattern;

/// PostgreSQL's clients normalize a password with SASLprep (RFC 4013) before they hash it, and Kafka's do not.
final class SaslPrep {
    /// The spaces that become U+0020, and the characters that are dropped (RFC 3454, tables C.1.2 and B.1).
    private static final Pattern MAPPED =
            Pattern.compile("[\\x{A0}\\x{1680}\\x{2000}-\\x{200D}\\x{202F}\\x{205F}\\x{3000}"
                    + "\\x{AD}\\x{34F}\\x{1806}\\x{180B}-\\x{180D}\\x{2060}\\x{FE00}-\\x{FE0F}\\x{FEFF}]");

    private SaslPrep() {}

    static boolean mayChange(String password) {
        return MAPPED.matcher(password).find() || !Normalizer.isNormalized(password, Normalizer.Form.NFKC);
    }
}
