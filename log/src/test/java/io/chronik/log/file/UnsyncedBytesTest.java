package io.chronik.log.file;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class UnsyncedBytesTest {
    private final UnsyncedBytes kept = append(append(null, "abc", 100), "def", 103);

    private static UnsyncedBytes append(@Nullable UnsyncedBytes before, String written, int position) {
        return requireNonNull(UnsyncedBytes.append(before, US_ASCII.encode(written), position));
    }

    private static String copy(UnsyncedBytes bytes, int from, int to) {
        ByteBuffer target = ByteBuffer.allocate(16);
        boolean copied = bytes.copy(from, to, target);
        assertThat(target.position()).isEqualTo(copied ? to - from : 0);
        return US_ASCII.decode(target.flip()).toString();
    }

    @Test
    void givesAnyPartOfWhatItHas() {
        assertThat(copy(kept, 100, 106)).isEqualTo("abcdef");
        assertThat(copy(kept, 102, 105)).isEqualTo("cde");
    }

    @Test
    void givesNothingUnlessItHasAll() {
        assertThat(copy(kept, 99, 103)).isEmpty();
        assertThat(copy(kept, 103, 107)).isEmpty();
    }

    @Test
    void forgetsWhatAWriteDoesNotContinue() {
        UnsyncedBytes rewritten = append(kept, "xy", 103);

        assertThat(copy(rewritten, 103, 105)).isEqualTo("xy");
        assertThat(copy(rewritten, 100, 103)).isEmpty();
    }
}
