package io.chronik.search.query.request;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// The units of date math and of `calendar_interval`. A week starts on Monday.
public enum CalendarUnit {
    SECOND('s', ChronoUnit.SECONDS),
    MINUTE('m', ChronoUnit.MINUTES),
    HOUR('h', ChronoUnit.HOURS),
    DAY('d', ChronoUnit.DAYS),
    WEEK('w', ChronoUnit.WEEKS),
    MONTH('M', ChronoUnit.MONTHS),
    QUARTER('q', ChronoUnit.MONTHS),
    YEAR('y', ChronoUnit.YEARS);

    private final char symbol;
    private final ChronoUnit unit;

    CalendarUnit(char symbol, ChronoUnit unit) {
        this.symbol = symbol;
        this.unit = unit;
    }

    /// Accepts `day` as well as `1d`.
    public static Optional<CalendarUnit> named(String name) {
        String symbol = name.equals("1H") ? "1h" : name;
        return Arrays.stream(values())
                .filter(unit -> name.equals(unit.name().toLowerCase(Locale.ROOT)) || symbol.equals("1" + unit.symbol))
                .findFirst();
    }

    public ZonedDateTime plus(ZonedDateTime time, long amount) {
        return time.plus(this == QUARTER ? 3 * amount : amount, unit);
    }

    public ZonedDateTime floor(ZonedDateTime time) {
        LocalDate day = time.toLocalDate();
        ZoneId zone = time.getZone();
        return switch (this) {
            case SECOND, MINUTE, HOUR -> time.truncatedTo(unit);
            case DAY -> day.atStartOfDay(zone);
            case WEEK -> day.with(DayOfWeek.MONDAY).atStartOfDay(zone);
            case MONTH -> day.withDayOfMonth(1).atStartOfDay(zone);
            case QUARTER -> day.with(IsoFields.DAY_OF_QUARTER, 1).atStartOfDay(zone);
            case YEAR -> day.withDayOfYear(1).atStartOfDay(zone);
        };
    }
}
