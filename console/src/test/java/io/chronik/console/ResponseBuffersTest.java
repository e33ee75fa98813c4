package io.chronik.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.server.http.HttpServer.Body;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResponseBuffersTest {
    private static final int MIB = 1 << 20;

    private static Body bytes(int size) {
        return out -> out.write(new byte[size]);
    }

    @Test
    void aResponseComesBackUnchangedFromTheHeapAndFromAFile(@TempDir Path directory) throws IOException {
        ResponseBuffers spools = new ResponseBuffers(MIB, 2 * MIB, directory);
        for (int size : new int[] {0, 1, 16_384, 16_385, MIB, 3 * MIB, 3 * MIB - 7}) {
            byte[] response = new byte[size];
            new Random(size).nextBytes(response);
            ByteArrayOutputStream sent = new ByteArrayOutputStream();

            Body spool = spools.store(out -> out.write(response));
            spool.writeTo(sent);
            spool.release();

            assertThat(sent.toByteArray()).isEqualTo(response);
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void stalledResponsesAreLimitedAndLeaveRoomForSmallOnes(@TempDir Path directory) {
        ResponseBuffers spools = new ResponseBuffers(MIB, 2 * MIB, directory);
        Body stalled = spools.store(bytes(2 * MIB));

        assertThatThrownBy(() -> spools.store(bytes(2 * MIB))).hasMessageContainingAll("busy", "2 MiB");
        spools.store(bytes(1_000)).release();

        stalled.release();
        spools.store(bytes(3 * MIB)).release();
    }

    @Test
    void aTemporaryDirectoryIsNeededOnlyWhenTheHeapShareIsUsedUp(@TempDir Path directory) {
        ResponseBuffers spools = new ResponseBuffers(MIB, 2 * MIB, directory.resolve("missing"));

        assertThatThrownBy(() -> spools.store(bytes(2 * MIB))).hasMessageContaining("java.io.tmpdir");
        spools.store(bytes(MIB)).release();
    }
}
