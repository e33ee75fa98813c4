package io.chronik.telemetry.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.server.security.Corruption;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Random;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.TelemetryTooLargeException;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class DecompressionTest {
    private static final int LIMIT = 100_000;

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void theLimitIsExact(CompressionType type) {
        assertThat(Decompression.of(Otlp.compressed(type, new byte[LIMIT]), type, LIMIT))
                .hasSize(LIMIT);
        assertThatThrownBy(() -> Decompression.of(Otlp.compressed(type, new byte[LIMIT + 1]), type, LIMIT))
                .isInstanceOf(TelemetryTooLargeException.class);
    }

    @Test
    void aPayloadOfGigabytesIsNotDecompressedBeyondTheLimit() {
        // Given a zstd frame with 24,000 run-length blocks of 128 KiB, which is 3 GB
        ByteBuffer bomb =
                ByteBuffer.wrap(HexFormat.of().parseHex("28b52ffd0058" + "02001000".repeat(24_000) + "010000"));

        // Then
        assertThatThrownBy(() -> Decompression.of(bomb, CompressionType.ZSTD, LIMIT))
                .isInstanceOf(TelemetryTooLargeException.class);
    }

    /// The zstd frames are valid and empty, so only their headers can be the reason.
    @ParameterizedTest
    @CsvSource({
        "ZSTD, 28b52ffd0088010000, a window of 128 MiB",
        "ZSTD, 28b52ffd000001000028b52ffd0088010000, the same in a second frame",
        "ZSTD, 28b52ffda000000004010000, a single segment of 64 MiB",
        "ZSTD, 28b52ffde0ffffffffffffffff010000, a size beyond a long"
    })
    void aHeaderCannotAskForAHugeBuffer(CompressionType type, String hex, String claim) {
        ByteBuffer payload = ByteBuffer.wrap(HexFormat.of().parseHex(hex));

        assertThatThrownBy(() -> Decompression.of(payload, type, LIMIT), claim)
                .isInstanceOf(TelemetryTooLargeException.class);
    }

    @Test
    void aSnappyBlockThatClaimsTwoGigabytesIsNotAllocated() {
        ByteBuffer payload = ByteBuffer.wrap(HexFormat.of().parseHex("f0ffffff070061"));

        assertThatThrownBy(() -> Decompression.of(payload, CompressionType.SNAPPY, LIMIT))
                .isInstanceOf(InvalidRecordException.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"GZIP", "SNAPPY", "LZ4", "ZSTD"})
    void damagedPayloadsFailWithAnErrorCode(CompressionType type) {
        Random random = new Random(type.id);
        byte[] intact = Utils.toArray(Otlp.compressed(type, Otlp.of(Otlp.gauge("a.b".repeat(20), 1, "c", "d"))));
        int rejected = 0;
        for (long i = 0; i < Corruption.count(300); i++) {
            try {
                assertThat(Decompression.of(ByteBuffer.wrap(Corruption.of(intact, random)), type, LIMIT))
                        .hasSizeLessThanOrEqualTo(LIMIT);
            } catch (InvalidRecordException | TelemetryTooLargeException expected) {
                rejected++;
            }
        }
        assertThat(rejected).isPositive();
    }
}
