package io.chronik.search.query.request;

import io.chronik.search.mapping.SearchRefused;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads and prints dates as the options `format` and `time_zone` say, and evaluates date math such as `now-1d/d`.
public final class Dates {
    private static final String ISO_NAME = "strict_date_optional_time";
    private static final List<String> DEFAULT_FORMATS = List.of(ISO_NAME, "epoch_millis");
    private static final int MAX_CHARS = 100;
    private static final Pattern STEP = Pattern.compile("(?:/|([-+])([0-9]{0,9}))([yMwdhHms])");

    private static final DateTimeFormatter ISO_PARSER = new DateTimeFormatterBuilder()
            .appendValue(ChronoField.YEAR, 4)
            .appendPattern("[-MM[-dd['T'HH[:mm[:ss")
            .optionalStart()
            .appendFraction(ChronoField.NANO_OF_SECOND, 1, 9, true)
            .appendPattern("]]][XXX][XX][X]")
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);
    private static final DateTimeFormatter ISO_PRINTER =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT);

    private final List<String> formats;
    private final Map<String, DateTimeFormatter> patterns = new HashMap<>();
    private final ZoneId zone;
    private final long nowMs;

    /// ISO 8601 or milliseconds since the epoch, in UTC.
    public Dates(long nowMs) {
        this(new Element("", Map.of()), nowMs);
    }

    /// @param options an object that may have `format` and `time_zone`
    public Dates(Element options, long nowMs) {
        this.nowMs = nowMs;
        zone = options.find("time_zone").map(Dates::zone).orElse(ZoneOffset.UTC);
        formats = options.find("format").map(this::formats).orElse(DEFAULT_FORMATS);
    }

    public ZoneId zone() {
        return zone;
    }

    /// Milliseconds since the epoch, rounded down.
    public long require(Element date, boolean roundUp) {
        return requireInstant(date, roundUp).toEpochMilli();
    }

    public Instant requireInstant(Element date, boolean roundUp) {
        return parse(date, roundUp)
                .orElseThrow(() -> date.invalid("must be a date in the format "
                        + Element.quote(String.join("||", formats)) + ", but is " + Element.quote(date.text())));
    }

    /// Empty if the value is not a date.
    ///
    /// @param roundUp whether a rounded date, or one without a time, stands for its last nanosecond
    public Optional<Instant> parse(Element date, boolean roundUp) {
        String text = date.text();
        if (text.length() > MAX_CHARS) return Optional.empty();
        try {
            if (text.startsWith("now")) return calculate(Instant.ofEpochMilli(nowMs), text.substring(3), roundUp);
            int bars = text.indexOf("||");
            if (bars < 0) return parsePlain(text, date.isNumber(), roundUp);
            Optional<Instant> anchor = parsePlain(text.substring(0, bars), false, false);
            return anchor.isEmpty() ? anchor : calculate(anchor.get(), text.substring(bars + 2), roundUp);
        } catch (DateTimeException | ArithmeticException _) {
            return Optional.empty();
        }
    }

    public String print(long epochMs) {
        String format = formats.getFirst();
        if (format.equals("epoch_millis")) return Long.toString(epochMs);
        if (format.equals("epoch_second")) return Long.toString(Math.floorDiv(epochMs, 1_000));
        try {
            return patterns.getOrDefault(format, ISO_PRINTER)
                    .format(Instant.ofEpochMilli(epochMs).atZone(zone));
        } catch (DateTimeException e) {
            throw SearchRefused.invalid("[format] cannot print a date: " + e.getMessage());
        }
    }

    private Optional<Instant> parsePlain(String text, boolean isNumber, boolean roundUp) {
        for (String format : formats) {
            if (format.equals("epoch_millis") || format.equals("epoch_second")) {
                int digits = format.equals("epoch_second") ? 3 : 0;
                Optional<BigDecimal> number = Numbers.parse(text);
                if (number.isPresent())
                    return Optional.of(
                            Instant.ofEpochMilli(Numbers.saturated(number.get().movePointRight(digits))));
            } else if (!isNumber || patterns.containsKey(format)) {
                try {
                    DateTimeFormatter pattern = patterns.get(format);
                    return Optional.of(instant(
                            pattern == null ? ISO_PARSER.parse(text.replace(' ', 'T')) : pattern.parse(text), roundUp));
                } catch (DateTimeException _) {
                    // The next format may fit.
                }
            }
        }
        return Optional.empty();
    }

    private Instant instant(TemporalAccessor parsed, boolean roundUp) {
        LocalDate day = parsed.query(TemporalQueries.localDate());
        if (day == null) {
            day = LocalDate.of(
                    parsed.get(ChronoField.YEAR),
                    parsed.isSupported(ChronoField.MONTH_OF_YEAR) ? parsed.get(ChronoField.MONTH_OF_YEAR) : 1,
                    1);
        }
        LocalTime time = parsed.query(TemporalQueries.localTime());
        if (time == null) time = roundUp ? LocalTime.MAX : LocalTime.MIN;
        return inRange(
                ZonedDateTime.of(day, time, Objects.requireNonNullElse(parsed.query(TemporalQueries.zone()), zone))
                        .toInstant());
    }

    /// @throws ArithmeticException if the time has no 64-bit number of milliseconds
    private static Instant inRange(Instant time) {
        var _ = time.toEpochMilli();
        return time;
    }

    private Optional<Instant> calculate(Instant anchor, String steps, boolean roundUp) {
        ZonedDateTime time = anchor.atZone(zone);
        Matcher step = STEP.matcher(steps);
        for (int at = 0; at < steps.length(); at = step.end()) {
            if (!step.region(at, steps.length()).lookingAt()) return Optional.empty();
            CalendarUnit unit = CalendarUnit.named("1" + step.group(3)).orElseThrow();
            if (step.group(1) != null)
                time = unit.plus(
                        time, Long.parseLong(step.group(1) + (step.group(2).isEmpty() ? "1" : step.group(2))));
            else time = roundUp ? unit.floor(unit.plus(time, 1)).minusNanos(1) : unit.floor(time);
        }
        return Optional.of(inRange(time.toInstant()));
    }

    private List<String> formats(Element format) {
        if (format.text().length() > 2 * MAX_CHARS) throw format.invalid("is too long");
        List<String> names = List.of(format.text().split("\\|\\|", -1));
        for (String name : names) {
            String pattern = switch (name.replaceFirst("^strict_", "")) {
                case "date_optional_time", "date_optional_time_nanos", "date_time", "epoch_millis", "epoch_second" ->
                    null;
                case "date", "year_month_day" -> "yyyy-MM-dd";
                case "basic_date" -> "yyyyMMdd";
                case "year_month" -> "yyyy-MM";
                case "year" -> "yyyy";
                case "date_time_no_millis" -> "yyyy-MM-dd'T'HH:mm:ssXXX";
                default -> name;
            };
            try {
                if (pattern != null) patterns.put(name, DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH));
            } catch (IllegalArgumentException _) {
                throw format.invalid("does not support " + Element.quote(name));
            }
        }
        return names;
    }

    private static ZoneId zone(Element zone) {
        try {
            return ZoneId.of(zone.text());
        } catch (DateTimeException _) {
            throw zone.invalid("must be an offset or the name of a time zone, but is " + Element.quote(zone.text()));
        }
    }
}
