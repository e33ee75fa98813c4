package io.chronik.protocol.extension;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExtensionTest {
    private static final int TAG = 1;
    private static final Extension<Request, Login> EXTENSION =
            new Extension<>(TAG, "samples", Request.class, Login.class);

    sealed interface Request {}

    record Login(String password, Optional<Long> expiry) implements Request {}

    record Everything(
            boolean flag,
            short small,
            int number,
            double ratio,
            Uuid id,
            Set<TimeUnit> units,
            Map<Integer, List<Login>> nested,
            Optional<Request> next)
            implements Request {}

    private static final Request SAMPLE = new Everything(
            true,
            (short) -3,
            7,
            0.25,
            new Uuid(1, 2),
            Set.of(TimeUnit.DAYS),
            Map.of(2, List.of(new Login("é\"😀\n", Optional.of(Long.MAX_VALUE))), 10, List.of()),
            Optional.of(new Login("", Optional.empty())));

    @Test
    void aRequestComesBackAsItWas() {
        assertThat(EXTENSION.requestIn(EXTENSION.request(SAMPLE))).isEqualTo(SAMPLE);
    }

    @Test
    void aResponseMayHaveFieldsOfALaterRelease() {
        // Given
        var carrier = new DescribeClusterResponseData();
        byte[] json = "{\"later\":{\"a\":[1]},\"password\":\"p\"}".getBytes(UTF_8);
        carrier.unknownTaggedFields().add(new RawTaggedField(TAG, json));

        // When, then
        assertThat(EXTENSION.responseIn(carrier)).contains(new Login("p", Optional.empty()));
        assertThat(EXTENSION.responseIn(new DescribeClusterResponseData())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'@type':'Login','password':'hunter2','hunter2':1}",
                "{'@type':'Login','password':hunter2}",
                "{'@type':'Login','password':'x','expiry':'hunter2'}",
                "{'@type':'Login','password':'hunter2','password':'x'}",
                "{'@type':'Login','password':null}",
                "{'@type':'Login'}",
                "{'@type':'hunter2'}",
                "{'@type':'Everything','id':'hunter2'}",
                "{'password':'hunter2'}",
                "{'@type':'Login','password':'x'} 1",
                ""
            })
    void aMalformedRequestIsRejectedWithoutQuotingIt(String json) {
        assertThatThrownBy(() -> read(json.replace('\'', '"').getBytes(UTF_8)))
                .isInstanceOf(MalformedMessage.class)
                .hasMessageNotContaining("hunter2")
                .hasNoCause();
    }

    @Test
    void corruptBytesAreReadOrRejected() {
        byte[] valid =
                EXTENSION.request(SAMPLE).unknownTaggedFields().getFirst().data();
        Random random = new Random(1);
        for (int round = 0; round < 3_000 * Integer.getInteger("test.scale", 1); round++) {
            // Given
            byte[] bytes = Arrays.copyOf(valid, round % 4 == 0 ? 1 + random.nextInt(valid.length) : valid.length);
            for (int i = 0; i <= round % 3; i++) {
                bytes[random.nextInt(bytes.length)] =
                        random.nextBoolean() ? valid[random.nextInt(valid.length)] : (byte) random.nextInt();
            }

            // When
            Throwable failure = catchThrowable(() -> read(bytes));

            // Then
            if (failure != null) assertThat(failure).isInstanceOf(MalformedMessage.class);
        }
    }

    private static Request read(byte[] json) {
        var carrier = new DescribeClusterRequestData();
        carrier.unknownTaggedFields().add(new RawTaggedField(TAG, json));
        return EXTENSION.requestIn(carrier);
    }
}
