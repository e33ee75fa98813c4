package io.chronik.admin.redrive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.protocol.Failure;
import io.chronik.protocol.StartPoint;
import io.chronik.protocol.deadletter.DeadLetter;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.common.record.internal.Record;

/// Selects dead letters. All conditions that are present must hold.
///
/// @param topic the source topic
/// @param partition the source partition
/// @param sinceMs the earliest time of the failure, inclusive
/// @param untilMs the latest, exclusive
/// @param headers `NAME=VALUE`, or only `NAME`
/// @param error text that the error message contains, in any case
public record RedriveFilter(
        Optional<String> topic,
        Optional<Integer> partition,
        Optional<Long> sinceMs,
        Optional<Long> untilMs,
        Optional<String> key,
        List<String> headers,
        Optional<String> error) {
    public static final RedriveFilter ALL = new RedriveFilter(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Optional.empty());

    /// @throws Failure for conditions that no dead letter can meet
    public RedriveFilter {
        if (partition.filter(index -> index < 0).isPresent()) throw new Failure("a partition cannot be negative");
        if (sinceMs.orElse(Long.MIN_VALUE) >= untilMs.orElse(Long.MAX_VALUE))
            throw new Failure("the time range is empty: since must be before until");
        if (headers.stream().anyMatch(header -> header.isEmpty() || header.startsWith("=")))
            throw new Failure("a header needs a name; write NAME=VALUE, or NAME");
    }

    /// Parses a date, milliseconds since the epoch, or a duration before `now` such as `2h` or `-2h`.
    ///
    /// @throws Failure if `text` is none of them
    public static long timeMs(String text, Instant now) {
        String time = text.strip().replaceFirst("^@", "");
        try {
            return ((StartPoint.Since) StartPoint.parse((time.matches("[0-9]+[a-z]+") ? "@-" : "@") + time, now))
                    .timestampMs();
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new Failure(String.valueOf(e.getMessage()), e);
        }
    }

    boolean matches(DeadLetter letter, Record record) {
        return topic.map(letter.source().topic()::equals).orElse(true)
                && partition.map(index -> index == letter.source().partition()).orElse(true)
                && letter.failedMs() >= sinceMs.orElse(Long.MIN_VALUE)
                && letter.failedMs() < untilMs.orElse(Long.MAX_VALUE)
                && key.map(text -> ByteBuffer.wrap(text.getBytes(UTF_8)).equals(record.key()))
                        .orElse(true)
                && headers.stream().allMatch(header -> hasHeader(record, header))
                && lowerCase(letter.message()).contains(lowerCase(error.orElse("")));
    }

    private static boolean hasHeader(Record record, String condition) {
        String[] parts = condition.split("=", 2);
        return Arrays.stream(record.headers())
                .anyMatch(header -> header.key().equals(parts[0])
                        && (parts.length == 1 || Arrays.equals(header.value(), parts[1].getBytes(UTF_8))));
    }

    private static String lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
