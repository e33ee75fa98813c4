package io.chronik.log.batch;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.junit.jupiter.api.Test;

/// The reference is the stream of Kafka's consumer. `-Dtest.scale=100` runs a hundred times as many seeds.
class ZstdInputTest {
    private static final int SCALE = Integer.getInteger("test.scale", 1);
    private static final int[] SIZES = {0, 1, 300, 16 * 1024, 16 * 1024 + 1, 70_000, 300_000};

    @Test
    void readsWhatAConsumerReadsWhateverTheContextHasSeenBefore() throws IOException {
        int seeds = 600 * SCALE;
        int readable = 0;
        for (int seed = 0; seed < seeds; seed++) {
            Random random = new Random(seed * 0x9e3779b97f4a7c15L);
            var frames = new ByteArrayOutputStream();
            for (int i = random.nextInt(3); i >= 0; i--) frames.writeBytes(frame(random));
            byte[] sent = damaged(frames.toByteArray(), random);

            Optional<ByteBuffer> read = content(ZstdInput.of(ByteBuffer.wrap(sent)));

            assertThat(read).as("seed %d", seed).isEqualTo(content(ofConsumer(sent)));
            if (read.isPresent()) readable++;
        }
        assertThat(readable).isBetween(seeds / 4, seeds * 3 / 4);
    }

    @Test
    void aBatchThatWasLeftHalfReadLeavesNothingToTheNext() throws IOException {
        try (InputStream abandoned = ZstdInput.of(ByteBuffer.wrap(Zstd.compress(new byte[1 << 20])))) {
            assertThat(abandoned.read()).isZero();
        }

        assertThat(content(ZstdInput.of(ByteBuffer.wrap(Zstd.compress(new byte[] {7})))))
                .contains(ByteBuffer.wrap(new byte[] {7}));
    }

    @Test
    void aBatchThatIsTooLargeToKeepItsContextIsReadAgainAndAgain() {
        byte[] large = new byte[5 << 20];
        byte[] frame = Zstd.compress(large);

        for (int i = 0; i < 3; i++)
            assertThat(content(ZstdInput.of(ByteBuffer.wrap(frame)))).contains(ByteBuffer.wrap(large));
    }

    @Test
    void aWindowThatNoConsumerAllocatesIsRejected() {
        // One raw block with the byte 7, in a window of 1 MiB and of 1 GiB.
        byte[] small = HexFormat.of().parseHex("28b52ffd005009000007");
        byte[] huge = HexFormat.of().parseHex("28b52ffd00a009000007");

        assertThat(content(ZstdInput.of(ByteBuffer.wrap(small)))).contains(ByteBuffer.wrap(new byte[] {7}));
        assertThat(content(ZstdInput.of(ByteBuffer.wrap(huge)))).isEmpty();
        assertThat(content(ofConsumer(huge))).isEmpty();
    }

    /// librdkafka states the content's size, and Java's producer does not.
    private static byte[] frame(Random random) throws IOException {
        if (random.nextInt(10) == 0) return HexFormat.of().parseHex("502a4d1802000000abcd"); // Skippable.
        byte[] content = new byte[SIZES[random.nextInt(SIZES.length)]];
        random.nextBytes(content);
        int mask = random.nextBoolean() ? 0xff : 3;
        for (int i = 0; i < content.length; i++) content[i] = (byte) (content[i] & mask);
        if (random.nextBoolean()) return Zstd.compress(content, 1);
        var frame = new ByteArrayOutputStream();
        try (var out = new ZstdOutputStream(frame, 1).setChecksum(random.nextBoolean())) {
            out.write(content);
        }
        return frame.toByteArray();
    }

    private static byte[] damaged(byte[] frames, Random random) {
        int at = random.nextInt(random.nextBoolean() ? Math.min(16, frames.length) : frames.length);
        return switch (random.nextInt(5)) {
            case 0 -> Arrays.copyOf(frames, at);
            case 1 -> Arrays.copyOf(frames, frames.length + random.nextInt(-4, 5));
            case 2 -> {
                frames[at] = (byte) (frames[at] ^ (1 << random.nextInt(8)));
                yield frames;
            }
            default -> frames;
        };
    }

    private static InputStream ofConsumer(byte[] frames) {
        return Compression.zstd()
                .build()
                .wrapForInput(ByteBuffer.wrap(frames), BatchHeader.CURRENT_MAGIC, BufferSupplier.NO_CACHING);
    }

    private static Optional<ByteBuffer> content(InputStream stream) {
        try (stream) {
            return Optional.of(ByteBuffer.wrap(stream.readAllBytes()));
        } catch (IOException | RuntimeException _) {
            return Optional.empty();
        }
    }
}
