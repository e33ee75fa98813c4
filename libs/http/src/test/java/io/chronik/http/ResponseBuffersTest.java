package io.chronik.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.http.protocol.Response.Body;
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
        ResponseBuffers buffers = new ResponseBuffers(MIB, 2 * MIB, directory);
        for (int size : new int[] {0, 1, 16_384, 16_385, MIB, 3 * MIB, 3 * MIB - 7}) {
            byte[] response = new byte[size];
            new Random(size).nextBytes(response);
            ByteArrayOutputStream sent = new ByteArrayOutputStream();

            Body buffer = buffers.store(out -> out.write(response));
            buffer.writeTo(sent);
            buffer.release();

            assertThat(sent.toByteArray()).isEqualTo(response);
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void stalledResponsesAreLimitedAndLeaveRoomForSmallOnes(@TempDir Path directory) {
        ResponseBuffers buffers = new ResponseBuffers(MIB, 2 * MIB, directory);
        Body stalled = buffers.store(bytes(2 * MIB));

        assertThatThrownBy(() -> buffers.store(bytes(2 * MIB))).hasMessageContainingAll("busy", "2 MiB");
        buffers.store(bytes(1_000)).release();

        stalled.release();
        buffers.store(bytes(3 * MIB)).release();
    }

    @Test
    void aTemporaryDirectoryIsNeededOnlyWhenTheHeapShareIsUsedUp(@TempDir Path directory) {
        ResponseBuffers buffers = new ResponseBuffers(MIB, 2 * MIB, directory.resolve("missing"));

        assertThatThrownBy(() -> buffers.store(bytes(2 * MIB))).hasMessageContaining("java.io.tmpdir");
        buffers.store(bytes(MIB)).release();
    }
}
