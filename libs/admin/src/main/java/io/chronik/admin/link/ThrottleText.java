package io.chronik.admin.link;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses and formats a link's throttle, such as `50MB/s`, `1.5GiB` or `off`.
public final class ThrottleText {
    private static final Pattern RATE =
            Pattern.compile("(?i)([0-9]{1,18}(?:\\.[0-9]{1,3})?) ?(?:([kmg])(i?))?B?(?:/s)?");
    private static final List<String> PREFIXES = List.of("k", "m", "g");

    private ThrottleText() {}

    /// Bytes per second; 0 for no limit.
    ///
    /// @throws IllegalArgumentException with a message that shows the correct form
    public static long parse(String text) {
        if (text.strip().equals("off")) return 0;
        Matcher rate = RATE.matcher(text.strip());
        if (!rate.matches())
            throw new IllegalArgumentException("'" + text + "' is not a rate in bytes; use 50MB/s, 1GiB/s or off");
        int power = rate.group(2) == null ? 0 : PREFIXES.indexOf(rate.group(2).toLowerCase(Locale.ROOT)) + 1;
        int base = "i".equalsIgnoreCase(rate.group(3)) ? 1024 : 1000;
        BigDecimal bytes =
                new BigDecimal(rate.group(1)).multiply(BigDecimal.valueOf(base).pow(power));
        if (bytes.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0 || (bytes.signum() > 0 && bytes.longValue() == 0))
            throw new IllegalArgumentException("the rate '" + text + "' is out of range; use off for no limit");
        return bytes.longValue();
    }

    /// The rate with the largest unit that keeps it exact.
    public static String text(long bytesPerSecond) {
        if (bytesPerSecond == 0) return "off";
        for (int power = PREFIXES.size(); power > 0; power--) {
            String prefix = PREFIXES.get(power - 1).toUpperCase(Locale.ROOT);
            long decimal = Math.powExact(1000L, power);
            long binary = Math.powExact(1024L, power);
            if (bytesPerSecond % decimal == 0) return bytesPerSecond / decimal + prefix + "B/s";
            if (bytesPerSecond % binary == 0) return bytesPerSecond / binary + prefix + "iB/s";
        }
        return bytesPerSecond + "B/s";
    }
}
