package io.chronik.admin.redrive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FingerprintSetTest {
    @Test
    void keepsItsTextsWhenItMovesFromTheHeapToAFile() {
        FingerprintSet set = new FingerprintSet();
        for (int i = 0; i < 1_000; i++) set.add("letter " + i);

        set.reserve(300_000);
        set.add("letter 1000");

        assertThat(IntStream.range(0, 2_000)).allMatch(i -> set.contains("letter " + i) == (i <= 1_000));
    }
}
