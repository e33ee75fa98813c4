package io.chronik.admin.carrier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.chronik.base.Tags;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Random;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.junit.jupiter.api.Test;

class RegistryCodecTest {
    private static final RegistryRequest REQUEST = RegistryRequest.of("POST", "subjects", "a/é😀", "versions")
            .withParameter("subjectPrefix", "a")
            .withParameter("subjectPrefix", "")
            .withBody("{\"schema\":\"\\\"int\\\"\"}");

    @Test
    void requestsAndResponsesSurviveARoundTrip() {
        RegistryResponse response = new RegistryResponse(404, "é".repeat(70_000));

        assertThat(RegistryCodec.readRequest(encoded(out -> RegistryCodec.write(out, REQUEST))))
                .isEqualTo(REQUEST);
        assertThat(RegistryCodec.readResponse(encoded(out -> RegistryCodec.write(out, response))))
                .isEqualTo(response);
    }

    @Test
    void aRequestThatIsTruncatedAtAnyByteIsRejected() {
        ByteBuffer whole = encoded(out -> RegistryCodec.write(out, REQUEST));
        for (int length = 0; length < whole.limit(); length++) {
            ByteBuffer truncated = whole.slice(0, length);
            assertThatThrownBy(() -> RegistryCodec.readRequest(truncated)).isInstanceOf(BufferUnderflowException.class);
        }
    }

    @Test
    void aCorruptRequestIsReadOrRejected() {
        Random random = new Random(1);
        for (int run = 0; run < 2_000 * Integer.getInteger("test.scale", 1); run++) {
            ByteBuffer bytes = encoded(out -> RegistryCodec.write(out, REQUEST));
            bytes.put(random.nextInt(bytes.limit()), (byte) random.nextInt());

            Throwable failure = catchThrowable(() -> RegistryCodec.readRequest(bytes));

            if (failure != null) {
                assertThat(failure).isInstanceOf(BufferUnderflowException.class);
            }
        }
    }

    private static ByteBuffer encoded(RegistryCodec.Content content) {
        var carrier = RegistryCodec.withField(new DescribeClusterRequestData(), Tags.REGISTRY, content);
        return RegistryCodec.field(carrier, Tags.REGISTRY).orElseThrow();
    }
}
