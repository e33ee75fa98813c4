package io.chronik.it.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Soak;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A short run of the generator with a fixed seed. The nightly run uses a new seed and prints it. For long runs,
/// use `testing/integration-tests/requests.sh`.
@Tag("node")
class RequestsTest {
    private static final long KNOWN_SEED = 0x14;
    private static final int REQUESTS = 8_000;
    private static final int CONNECTIONS = 12;

    @Test
    void aNodeAnswersWhateverClientsSendAndOpensItsDataAfterwards() {
        long seed = Soak.NIGHTLY ? System.nanoTime() : KNOWN_SEED;
        try (FuzzedNode trial = new FuzzedNode()) {
            assertThat(trial.send(seed, REQUESTS, CONNECTIONS))
                    .as("seed %s", Long.toUnsignedString(seed, 16))
                    .isEmpty();
            trial.restart();
        }
    }
}
