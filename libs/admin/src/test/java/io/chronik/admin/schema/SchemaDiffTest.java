package io.chronik.admin.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SchemaDiffTest {
    @Test
    void aChangedLineIsRemovedAndThenAdded() {
        assertThat(SchemaDiff.of("a\nb\nc\nd", "a\r\nx\r\nc\r\ne\r\nd\r\n"))
                .containsExactly(
                        new SchemaDiff.Line(SchemaDiff.Kind.SAME, 1, 1, "a"),
                        new SchemaDiff.Line(SchemaDiff.Kind.REMOVED, 2, 0, "b"),
                        new SchemaDiff.Line(SchemaDiff.Kind.ADDED, 0, 2, "x"),
                        new SchemaDiff.Line(SchemaDiff.Kind.SAME, 3, 3, "c"),
                        new SchemaDiff.Line(SchemaDiff.Kind.ADDED, 0, 4, "e"),
                        new SchemaDiff.Line(SchemaDiff.Kind.SAME, 4, 5, "d"));
    }

    @Test
    void everyDiffHoldsBothTextsAlsoIfTheyAreTooLargeToAlign() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            int maxLines = round == 0 ? 100_000 : 12;
            List<String> before = lines(random, maxLines);
            List<String> after = lines(random, maxLines);

            List<SchemaDiff.Line> diff = SchemaDiff.of(String.join("\n", before), String.join("\n", after));

            assertThat(without(SchemaDiff.Kind.ADDED, diff)).isEqualTo(before);
            assertThat(without(SchemaDiff.Kind.REMOVED, diff)).isEqualTo(after);
        }
    }

    private static List<String> lines(Random random, int maxLines) {
        return random.ints(random.nextInt(maxLines), 0, 4)
                .mapToObj(Integer::toString)
                .toList();
    }

    private static List<String> without(SchemaDiff.Kind kind, List<SchemaDiff.Line> diff) {
        return diff.stream()
                .filter(line -> line.kind() != kind)
                .map(SchemaDiff.Line::text)
                .toList();
    }
}
