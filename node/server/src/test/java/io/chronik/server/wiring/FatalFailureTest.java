package io.chronik.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Invariant;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class FatalFailureTest {
    @Test
    void theLastLogLineNamesAViolatedInvariant() {
        IOException wrapped = new IOException("sync failed", Invariant.violated("the rule"));

        assertThat(FatalFailure.describe("a step failed", wrapped))
                .isEqualTo("a step failed: invariant violated: the rule");
        assertThat(FatalFailure.describe("fsync failed", new IOException("EIO")))
                .isEqualTo("fsync failed");
    }
}
