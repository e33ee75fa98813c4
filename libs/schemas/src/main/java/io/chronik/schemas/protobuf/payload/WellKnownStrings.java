package io.chronik.schemas.protobuf.payload;

import io.chronik.schemas.TimeText;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// The strings that stand for `Timestamp`, `Duration` and `FieldMask` in JSON. Printing gives an empty result for a
/// value that has no such string.
final class WellKnownStrings {
    record SecondsAndNanos(long seconds, int nanos) {}

    private static final long FIRST_SECOND =
            Instant.parse("0001-01-01T00:00:00Z").getEpochSecond();
    private static final long LAST_SECOND =
            Instant.parse("9999-12-31T23:59:59Z").getEpochSecond();
    private static final long MAX_DURATION_SECONDS = 315_576_000_000L;
    private static final int MAX_NANOS = 999_999_999;

    private static final Pattern DURATION = Pattern.compile("-?\\d{1,12}(\\.\\d{1,9})?s");
    private static final Pattern SNAKE_CASE_PATH = Pattern.compile("[a-z0-9._]+");
    private static final Pattern WORD_START = Pattern.compile("_([a-z])");
    private static final Pattern CAPITAL = Pattern.compile("[A-Z]");

    private WellKnownStrings() {}

    static Optional<String> printTimestamp(long seconds, int nanos) {
        if (seconds < FIRST_SECOND || seconds > LAST_SECOND || nanos < 0 || nanos > MAX_NANOS) return Optional.empty();
        return Optional.of(Instant.ofEpochSecond(seconds, nanos).toString());
    }

    static SecondsAndNanos parseTimestamp(String text) throws Mismatch {
        Instant instant;
        try {
            instant = TimeText.timestamp(text).toInstant();
        } catch (DateTimeException e) {
            throw new Mismatch("expected a timestamp such as \"2026-01-31T12:00:00Z\"");
        }
        if (instant.getEpochSecond() < FIRST_SECOND || instant.getEpochSecond() > LAST_SECOND) {
            throw new Mismatch("a timestamp must be in the years 1 to 9999");
        }
        return new SecondsAndNanos(instant.getEpochSecond(), instant.getNano());
    }

    static Optional<String> printDuration(long seconds, int nanos) {
        boolean inRange = seconds >= -MAX_DURATION_SECONDS
                && seconds <= MAX_DURATION_SECONDS
                && nanos >= -MAX_NANOS
                && nanos <= MAX_NANOS;
        if (!inRange || Long.signum(seconds) * Integer.signum(nanos) < 0) return Optional.empty();
        int digits = nanos == 0 ? 0 : nanos % 1_000_000 == 0 ? 3 : nanos % 1_000 == 0 ? 6 : 9;
        return Optional.of(
                BigDecimal.valueOf(seconds)
                                .add(BigDecimal.valueOf(nanos, 9))
                                .setScale(digits)
                                .toPlainString() + "s");
    }

    static SecondsAndNanos parseDuration(String text) throws Mismatch {
        if (!DURATION.matcher(text).matches()) throw new Mismatch("expected a duration in seconds, such as \"1.5s\"");
        var seconds = new BigDecimal(text.substring(0, text.length() - 1));
        if (seconds.abs().longValue() > MAX_DURATION_SECONDS) throw new Mismatch("a duration is at most 10,000 years");
        return new SecondsAndNanos(
                seconds.longValue(),
                seconds.remainder(BigDecimal.ONE).movePointRight(9).intValue());
    }

    static Optional<String> printFieldMask(List<String> paths) {
        if (!paths.stream().allMatch(path -> SNAKE_CASE_PATH.matcher(path).matches())) return Optional.empty();
        return Optional.of(WORD_START
                .matcher(String.join(",", paths))
                .replaceAll(match -> match.group(1).toUpperCase(Locale.ROOT)));
    }

    static List<String> parseFieldMask(String text) {
        String snakeCase =
                CAPITAL.matcher(text).replaceAll(match -> "_" + match.group().toLowerCase(Locale.ROOT));
        return Arrays.stream(snakeCase.split(",", -1))
                .filter(path -> !path.isEmpty())
                .toList();
    }
}
