package io.chronik.http.protocol;

import io.netty.handler.codec.http.HttpHeaders;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads `Accept-Encoding` (RFC 9110, section 12.5.3).
final class AcceptedCoding {
    private static final Pattern CODING =
            Pattern.compile("(?:x-)?([^\\s;]+)(?:\\s*;\\s*q\\s*=\\s*([01](?:\\.[0-9]*)?))?");

    private AcceptedCoding() {}

    /// Whether to send gzip: the client prefers it for a body that `isWorthCompressing`, or accepts nothing else.
    static boolean gzip(HttpHeaders headers, boolean isWorthCompressing) {
        Map<String, Double> weights = new HashMap<>();
        RequestHead.elements(headers, "Accept-Encoding")
                .map(CODING::matcher)
                .filter(Matcher::matches)
                .forEach(coding -> weights.put(
                        coding.group(1), coding.group(2) == null ? 1 : Double.parseDouble(coding.group(2))));
        double gzip = weights.getOrDefault("gzip", weights.getOrDefault("*", 0.0));
        double identity = weights.getOrDefault("identity", weights.getOrDefault("*", Double.MIN_VALUE));
        return gzip > 0 && (identity == 0 || (isWorthCompressing && gzip >= identity));
    }
}
