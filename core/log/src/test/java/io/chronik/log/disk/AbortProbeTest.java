package io.chronik.log.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AbortProbeTest {
    @ParameterizedTest
    @CsvSource({
        "Operation not permitted, 1",
        "Function not implemented, 1",
        "Read-only file system, 2",
        "Input/output error, 2"
    })
    void anFsyncIsRepeatedOnlyIfTheProbeMayHaveMetAnAbort(String error, int expectedSyncs) throws IOException {
        AtomicInteger syncs = new AtomicInteger();
        Ext4Abort.syncAndProbe(syncs::incrementAndGet, () -> {
            throw new FileSystemException("/data", null, error);
        });
        assertThat(syncs).hasValue(expectedSyncs);
    }
}
