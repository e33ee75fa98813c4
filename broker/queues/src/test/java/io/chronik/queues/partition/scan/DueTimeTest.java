package io.chronik.queues.partition.scan;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `-Dtest.scale=N` fuzzes N times as long.
class DueTimeTest {
    private static final long DUE_MS = Instant.parse("2027-01-15T08:00:00Z").toEpochMilli();

    @Test
    void allThreeFormsGiveTheSameTime() {
        assertThat(parse(" " + DUE_MS + "\n")).isEqualTo(DUE_MS);
        assertThat(strict(ByteBuffer.allocate(8).putLong(0, DUE_MS))).isEqualTo(DUE_MS);
        assertThat(parse("2027-01-15T08:00:00Z")).isEqualTo(DUE_MS);
        assertThat(parse("2027-01-15T09:00+01:00")).isEqualTo(DUE_MS);
    }

    @Test
    void eightDigitsAreTextAndFractionsAreRoundedUp() {
        assertThat(parse("12345678")).isEqualTo(12_345_678);
        assertThat(parse("2027-01-15T08:00:00.000001Z")).isEqualTo(DUE_MS + 1);
        assertThat(parse("1901-01-01T00:00:00Z")).isZero();
    }

    @Test
    void anythingElseIsMalformed() {
        for (String text : List.of("", " ", "-5", "1.8e12", "tomorrow", "2027-01-15T08:00:00", "2027-02-30T08:00Z")) {
            assertThat(parse(text)).as(text).isEqualTo(DueTime.MALFORMED);
        }
        assertThat(strict(ByteBuffer.allocate(8).putLong(0, -1))).isEqualTo(DueTime.MALFORMED);
        assertThat(strict(UTF_16.encode("123"))).isEqualTo(DueTime.MALFORMED);
        assertThat(strict(null)).isEqualTo(DueTime.NONE);
    }

    @Test
    void aTimeBeyondRetentionOrInTheWrongUnitIsTooDistant() {
        assertThat(DueTime.limit(DUE_MS, DUE_MS - 10, 10)).isEqualTo(DUE_MS);
        assertThat(DueTime.limit(DUE_MS, DUE_MS - 11, 10)).isEqualTo(DueTime.TOO_DISTANT);
        assertThat(DueTime.limit(DUE_MS, -1, 10)).isEqualTo(DUE_MS);
        for (String text : List.of(DUE_MS + "000", "9".repeat(40), "+999999999-01-01T00:00Z")) {
            assertThat(DueTime.limit(parse(text), DUE_MS, -1)).as(text).isEqualTo(DueTime.TOO_DISTANT);
        }
    }

    @Test
    void mutatedHeadersGiveATimeOrMalformed() {
        Random random = new Random(1);
        List<byte[]> seeds = List.of(
                Long.toString(DUE_MS).getBytes(UTF_8),
                "2027-01-15T09:00:00.123456789+01:00".getBytes(UTF_8),
                ByteBuffer.allocate(8).putLong(DUE_MS).array());
        for (int i = 0; i < 5_000 * Integer.getInteger("test.scale", 1); i++) {
            byte[] seed = seeds.get(i % seeds.size());
            byte[] bytes = Arrays.copyOf(seed, random.nextBoolean() ? seed.length : 1 + random.nextInt(70));
            for (int edits = random.nextInt(4); edits > 0; edits--) {
                int value = random.nextBoolean() ? random.nextInt(256) : "0159+-:.TZ".charAt(random.nextInt(10));
                bytes[random.nextInt(bytes.length)] = (byte) value;
            }
            ByteBuffer header = ByteBuffer.wrap(bytes);

            long dueMs = DueTime.parse(header, i % 2 == 0 ? DueForms.STRICT : DueForms.COMMON);

            assertThat(dueMs >= 0 || dueMs == DueTime.MALFORMED)
                    .as(Arrays.toString(bytes))
                    .isTrue();
            assertThat(header.position()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2027-01-15 08:00:00Z",
                "2027-01-15T08:00:00+0000",
                "2027-01-15 09:00:00+01",
                "2027-01-15 07:59:59.999001+00:00",
                "2027-01-15T07:59:59,9995Z",
                "2027-01-15 08:00:00 UTC",
                "2027-01-15 02:30:00 -0530",
                "2027-01-15 09:00:00.000000000 +0100 CET m=+3600.000012345",
                "2027-01-15T09:00+01:00[Europe/Paris]",
                "1799999999999.25",
                "1800000000000.0",
                "2027-01-15 03:00:00 GMT -0500",
                "2027-01-15 03:00:00 UTC-05",
                "2027-01-15T08:00Z[UTC]",
                "1.8E12",
                "1.8e+12"
            })
    void commonNotationsAreReadAndNeverEarly(String text) {
        assertThat(DueTime.parse(UTF_8.encode(text), DueForms.COMMON)).isEqualTo(DUE_MS);
        assertThat(parse(text)).as("a schedule of an earlier release").isEqualTo(DueTime.MALFORMED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2027-01-15 08:00:00",
                "2027-01-15 08:00:00 CST",
                "2027-01-15 08:00+2500",
                "2027-01-15 03:00:00Z -0500",
                "1,800",
                "1e999"
            })
    void aTimeThatNeedsAGuessIsMalformed(String text) {
        assertThat(DueTime.parse(UTF_8.encode(text), DueForms.COMMON)).isEqualTo(DueTime.MALFORMED);
    }

    private static long strict(@Nullable ByteBuffer header) {
        return DueTime.parse(header, DueForms.STRICT);
    }

    private static long parse(String text) {
        return strict(UTF_8.encode(text));
    }
}
