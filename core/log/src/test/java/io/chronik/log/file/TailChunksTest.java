package io.chronik.log.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TailChunksTest {
    private static final int BLOCK = 512;

    @Test
    void everyRangeReadsBackWhatWasPut() {
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            byte[] file = new byte[40_000];
            random.nextBytes(file);
            TailMemory memory = TailMemoryTest.memory(64 << 10);
            int end = BLOCK * random.nextInt(4);
            TailChunks chunks = new TailChunks(memory, end);
            while (end < file.length - 3000) {
                int count = 1 + random.nextInt(3000);
                assertThat(chunks.growTo(end + count, BLOCK << random.nextInt(4)))
                        .isTrue();
                chunks.put(end, ByteBuffer.wrap(file, end, count));
                end += count;
                chunks.dropBelow(random.nextInt(end));

                int from = random.nextInt((int) chunks.begin(), end);
                int to = random.nextInt(from, end + 1);
                ByteBuffer copied = ByteBuffer.allocate(to - from);
                chunks.get(from, to, copied);
                assertThat(copied.flip()).as("seed %d", seed).isEqualTo(ByteBuffer.wrap(file, from, to - from));
                assertThat(joined(chunks.views(from, to))).as("seed %d", seed).isEqualTo(copied);
            }
            chunks.dropBelow(Long.MAX_VALUE);
            assertThat(memory.usedBytes()).isZero();
        }
    }

    @Test
    void loansHoldAtMostAQuarterOfTheMemory() {
        // Given
        TailChunks chunks = new TailChunks(TailMemoryTest.memory(8 * BLOCK), 0);
        chunks.growTo(4 * BLOCK, BLOCK);

        // When: two bytes hold two chunks.
        Tail.Loan loan = Objects.requireNonNull(chunks.lend(BLOCK - 1, BLOCK + 1));

        // Then
        assertThat(chunks.lend(3 * BLOCK, 3 * BLOCK + 1)).isNull();
        loan.onReturned().run();
        assertThat(chunks.lend(2 * BLOCK, 4 * BLOCK)).isNotNull();
    }

    private static ByteBuffer joined(List<ByteBuffer> views) {
        ByteBuffer all = ByteBuffer.allocate(
                views.stream().mapToInt(ByteBuffer::remaining).sum());
        views.forEach(all::put);
        return all.flip();
    }
}
