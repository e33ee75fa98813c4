package io.chronik.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class QuorumIdTest {
    private static final QuorumId ORIGINAL = QuorumId.original("cluster");
    private static final QuorumId RECOVERED = ORIGINAL.recovered(new Uuid(-1, -7));

    @Test
    void aClusterThatWasNeverRecoveredSendsItsClusterId() {
        assertThat(ORIGINAL).hasToString("cluster");
    }

    @Test
    void onlyALaterRecoveryOfTheSameClusterSupersedes() {
        assertThat(RECOVERED.supersedes(ORIGINAL)).isTrue();
        assertThat(ORIGINAL.supersedes(RECOVERED)).isFalse();
        assertThat(RECOVERED.supersedes(QuorumId.original("another"))).isFalse();
        assertThat(RECOVERED.supersedes(ORIGINAL.recovered(new Uuid(2, 2)))).isFalse();
        assertThat(RECOVERED.rivals(ORIGINAL.recovered(new Uuid(2, 2)))).isTrue();
        assertThat(QuorumId.parse(RECOVERED.toString())).isEqualTo(RECOVERED);
    }

    @Test
    void anyTextIsParsedToAnIdWithThatText() {
        Random random = new Random(1);
        String alphabet = "09Az-_+ é";
        for (int i = 0; i < 5_000 * Integer.getInteger("test.scale", 1); i++) {
            StringBuilder text = new StringBuilder(RECOVERED.toString());
            for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                int at = random.nextInt(text.length());
                text.replace(at, at + random.nextInt(2), alphabet.substring(i % 9, i % 9 + random.nextInt(2)));
            }

            assertThat(QuorumId.parse(text.toString())).hasToString(text.toString());
        }
    }
}
