package io.chronik.search.query.request;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/// Numbers in requests. They are decimals, so that integers above 2^53 stay exact.
public final class Numbers {
    private static final Pattern NUMBER = Pattern.compile("[-+]?([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][-+]?[0-9]{1,3})?");
    private static final int MAX_CHARS = 100;
    private static final BigDecimal MIN_LONG = BigDecimal.valueOf(Long.MIN_VALUE);
    private static final BigDecimal MAX_LONG = BigDecimal.valueOf(Long.MAX_VALUE);

    private Numbers() {}

    /// The length and the exponent are limited, which keeps rounding cheap.
    public static Optional<BigDecimal> parse(String text) {
        return text.length() <= MAX_CHARS && NUMBER.matcher(text).matches()
                ? Optional.of(new BigDecimal(text))
                : Optional.empty();
    }

    public static OptionalLong exactLong(BigDecimal number) {
        long nearest = saturated(number);
        return BigDecimal.valueOf(nearest).compareTo(number) == 0 ? OptionalLong.of(nearest) : OptionalLong.empty();
    }

    /// Drops the fraction, and limits the result to the range of `long`.
    public static long saturated(BigDecimal number) {
        return number.max(MIN_LONG).min(MAX_LONG).longValue();
    }
}
