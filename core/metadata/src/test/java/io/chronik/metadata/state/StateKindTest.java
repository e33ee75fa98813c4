package io.chronik.metadata.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.InternalTopics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class StateKindTest {
    @Test
    void eachInternalTopicHoldsAKindOfItsOwn() {
        assertThat(InternalTopics.NAMES).extracting(StateKind::ofTopic).doesNotContain(StateKind.RECORDS);
    }

    @Test
    void theManualSaysWhatCarriesEachKind() throws IOException {
        String manual = Files.readString(Path.of("../../docs/operations/disaster-recovery.md"))
                .toLowerCase(Locale.ROOT);

        assertThat(StateKind.values())
                .allSatisfy(kind -> assertThat(manual)
                        .contains(("| " + kind.text() + " | " + word(kind.byBackup()) + " | " + word(kind.byLink())
                                        + " |")
                                .toLowerCase(Locale.ROOT)));
    }

    private static String word(StateKind.Carried carried) {
        return carried == StateKind.Carried.WITH_KEY ? "with a key" : carried.name();
    }
}
