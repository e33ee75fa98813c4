package io.chronik.search.query.aggregation;

import io.chronik.search.query.request.CalendarUnit;
import io.chronik.search.query.request.Durations;
import io.chronik.search.query.request.Element;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Divides time into calendar units or fixed intervals of a time zone's local time. Not thread-safe.
final class TimeBuckets {
    /// About 30,000 years. Times beyond it are put into the bucket at this limit, so no arithmetic overflows.
    private static final long MAX_MS = 1_000_000_000_000_000L;

    private final @Nullable CalendarUnit unit;
    private final long intervalMs;
    private final long offsetMs;
    private final ZoneId zone;
    /// The bucket of the last lookup. Neighbouring documents tend to share one.
    private long cachedStart;
    private long cachedEnd;

    TimeBuckets(Element body, ZoneId zone) {
        this.zone = zone;
        List<Element> options = Stream.of("calendar_interval", "fixed_interval", "interval")
                .flatMap(key -> body.find(key).stream())
                .toList();
        if (options.size() != 1) throw body.invalid("requires either [calendar_interval] or [fixed_interval]");
        Element option = options.getFirst();
        unit = option.name().equals("fixed_interval")
                ? null
                : CalendarUnit.named(option.text()).orElse(null);
        if (unit == null && option.name().equals("calendar_interval")) {
            throw option.invalid("does not support " + Element.quote(option.text())
                    + ". It supports: second, minute, hour, day, week, month, quarter, year. Use [fixed_interval] for"
                    + " multiples");
        }
        intervalMs = unit == null ? Durations.parseMs(option) : 1;
        if (intervalMs < 1) throw option.invalid("must be positive");
        offsetMs = body.find("offset").map(Durations::parseMs).orElse(0L);
    }

    /// The start of the bucket that has this time.
    long start(long epochMs) {
        long time = Math.clamp(epochMs, -MAX_MS, MAX_MS) - offsetMs;
        if (time < cachedStart || time >= cachedEnd) {
            cachedStart = floor(time);
            cachedEnd = following(cachedStart);
        }
        return cachedStart + offsetMs;
    }

    long next(long start) {
        return following(start - offsetMs) + offsetMs;
    }

    private long following(long start) {
        long guess = unit == null
                ? start + intervalMs
                : unit.plus(at(start), 1).toInstant().toEpochMilli();
        // When the clocks go back, a bucket is longer than its interval.
        long stepMs = Math.min(guess - start, 1_800_000);
        while (floor(guess) <= start) guess += stepMs;
        long next = floor(guess);
        // When they go forward, another bucket may start earlier.
        for (long earlier = floor(next - 1); earlier > start; earlier = floor(next - 1)) next = earlier;
        return next;
    }

    /// The last instant, up to `time`, at which the local time reached or skipped the start of a bucket.
    private long floor(long time) {
        ZoneRules rules = zone.getRules();
        for (long at = time; ; ) {
            long zoneMs = rules.getOffset(Instant.ofEpochMilli(at)).getTotalSeconds() * 1_000L;
            long localStart = localFloor(at + zoneMs);
            ZoneOffsetTransition change = rules.previousTransition(Instant.ofEpochMilli(at + 1));
            long changeMs = change == null ? Long.MIN_VALUE : change.toEpochSecond() * 1_000;
            if (localStart - zoneMs >= changeMs || change == null) return localStart - zoneMs;
            if (localStart >= changeMs + change.getOffsetBefore().getTotalSeconds() * 1_000L) return changeMs;
            at = changeMs - 1;
        }
    }

    private long localFloor(long localMs) {
        if (unit == null) return Math.floorDiv(localMs, intervalMs) * intervalMs;
        return unit.floor(Instant.ofEpochMilli(localMs).atZone(ZoneOffset.UTC))
                .toInstant()
                .toEpochMilli();
    }

    private ZonedDateTime at(long epochMs) {
        return Instant.ofEpochMilli(epochMs).atZone(zone);
    }
}
