package io.chronik.protocol.balancing;

import java.util.List;
import java.util.Locale;

/// Formats a number of bytes for people.
public final class ByteSize {
    private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB", "PiB", "EiB");

    private ByteSize() {}

    /// Such as `512 B` or `1.5 GiB`.
    public static String text(long bytes) {
        if (bytes < 1_024) return bytes + " B";
        int power = (Long.SIZE - 1 - Long.numberOfLeadingZeros(bytes)) / 10;
        return String.format(Locale.ROOT, "%.1f %s", bytes / (double) (1L << (10 * power)), UNITS.get(power - 1));
    }
}
