package io.chronik.host.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunQueueTest {
    private static final String LOADAVG = "39.20 20.18 9.12 43/811 11206\n";

    @TempDir
    Path proc;

    @Test
    void runnableThreadsAreDividedByTheHostsCpus() throws IOException {
        write(LOADAVG);

        assertThat(new RunQueue(proc).getAsDouble()).isEqualTo(21.5);
    }

    @Test
    void withoutProcTheQueueIsEmpty() {
        assertThat(new RunQueue(proc).getAsDouble()).isZero();
    }

    @Test
    void aTruncatedOrGarbledLineNeverFails() throws IOException {
        for (int at = 0; at < LOADAVG.length(); at++) {
            for (String damage : new String[] {"", "/", " /", "x" + LOADAVG.substring(at + 1)}) {
                write(LOADAVG.substring(0, at) + damage);

                assertThat(new RunQueue(proc).getAsDouble()).isBetween(0.0, 1e6);
            }
        }
    }

    private void write(String loadavg) throws IOException {
        Files.writeString(proc.resolve("stat"), "cpu  4 0 2\ncpu0 2 0 1\ncpu1 2 0 1\nintr 7\n");
        Files.writeString(proc.resolve("loadavg"), loadavg);
    }
}
