package io.chronik.base;

import java.util.Optional;

/// The units in which people write durations. Each syntax decides which of them it accepts.
public final class TimeUnits {

    private TimeUnits() {}

    /// The length of `unit`, which is in lower case and singular.
    public static Optional<Long> lengthMs(String unit) {
        return switch (unit) {
            case "ms" -> Optional.of(1L);
            case "s", "sec", "second" -> Optional.of(1_000L);
            case "m", "min", "minute" -> Optional.of(60_000L);
            case "h", "hour" -> Optional.of(3_600_000L);
            case "d", "day" -> Optional.of(86_400_000L);
            case "w", "week" -> Optional.of(7 * 86_400_000L);
            default -> Optional.empty();
        };
    }
}
