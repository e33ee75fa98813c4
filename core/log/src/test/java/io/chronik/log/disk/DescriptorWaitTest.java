package io.chronik.log.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DescriptorWaitTest {
    private final AtomicInteger attempts = new AtomicInteger();

    private String open(String error) throws IOException {
        if (attempts.incrementAndGet() < 3) throw new IOException("/data/x: " + error);
        return "open";
    }

    @Test
    void aMissingDescriptorIsWaitedFor() throws IOException {
        assertThat(DescriptorWait.around(() -> open("Too many open files"))).isEqualTo("open");
    }

    @Test
    void noOtherFailureIsRetried() {
        assertThatThrownBy(() -> DescriptorWait.around(() -> open("Input/output error")))
                .isInstanceOf(IOException.class);
        assertThat(attempts).hasValue(1);
    }
}
