package io.chronik.search.embedding;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;

/// The header `Retry-After` (RFC 9110, section 10.2.3).
final class RetryAfter {
    /// A wrong header must not stop indexing for good.
    private static final long MAX_SECONDS = 3_600;

    private RetryAfter() {}

    /// Zero if the value is neither a number of seconds nor a date in the future.
    static Duration parse(String value, Instant now) {
        String text = value.strip();
        try {
            double seconds = text.matches("[0-9]+(\\.[0-9]+)?")
                    ? Double.parseDouble(text)
                    : Duration.between(
                                            now,
                                            ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME)
                                                    .toInstant())
                                    .toMillis()
                            / 1e3;
            return Duration.ofMillis((long) (Math.clamp(seconds, 0, MAX_SECONDS) * 1_000));
        } catch (DateTimeException | ArithmeticException _) {
            return Duration.ZERO;
        }
    }
}
