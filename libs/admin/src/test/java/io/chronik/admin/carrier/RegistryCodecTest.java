package io.chronik.admin.carrier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RegistryCodecTest {
    private static final RegistryRequest REQUEST = RegistryRequest.of("POST", "subjects", "a/é😀", "versions")
            .withParameter("subjectPrefix", "a")
            .withParameter("subjectPrefix", "")
            .withBody("{\"schema\":\"\\\"int\\\"\"}");

    @Test
    void requestsAndResponsesSurviveARoundTrip() {
        RegistryResponse response = new RegistryResponse(404, "é".repeat(70_000));

        assertThat(RegistryCodec.readRequest(encodedRequest())).isEqualTo(REQUEST);
        assertThat(RegistryCodec.readResponse(
                        ByteBuffer.wrap(RegistryCodec.EXTENSION.responses().write(response))))
                .isEqualTo(response);
    }

    @Test
    void aRequestThatIsTruncatedAtAnyByteIsRejected() {
        ByteBuffer whole = encodedRequest();
        for (int length = 0; length < whole.limit(); length++) {
            ByteBuffer truncated = whole.slice(0, length);
            assertThatThrownBy(() -> RegistryCodec.readRequest(truncated)).isInstanceOf(BufferUnderflowException.class);
        }
    }

    @Test
    void aCorruptRequestIsReadOrRejected() {
        Random random = new Random(1);
        for (int run = 0; run < 2_000 * Integer.getInteger("test.scale", 1); run++) {
            ByteBuffer bytes = encodedRequest();
            bytes.put(random.nextInt(bytes.limit()), (byte) random.nextInt());

            Throwable failure = catchThrowable(() -> RegistryCodec.readRequest(bytes));

            if (failure != null) {
                assertThat(failure).isInstanceOf(BufferUnderflowException.class);
            }
        }
    }

    private static ByteBuffer encodedRequest() {
        return ByteBuffer.wrap(RegistryCodec.EXTENSION.requests().write(REQUEST));
    }
}
