package io.chronik.net.response;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.junit.jupiter.api.Test;

class ErrorMessagesTest {
    @Test
    void aLongMessageIsTruncatedInAResponseThatHasNullArrays() {
        // Given
        var response = new StreamsGroupHeartbeatResponseData()
                .setErrorMessage("g".repeat(40_000))
                .setActiveTasks(null);

        // When
        boolean truncated = ErrorMessages.cut(response);

        // Then
        assertThat(truncated).isTrue();
        assertThat(response.errorMessage()).hasSizeLessThan(2_000);
    }
}
