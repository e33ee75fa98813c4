package io.chronik.partitions.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.request.ErrorMapping;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ErrorMappingTest {
    @Test
    void aNodeThatIsAwayIsNoUnknownError() {
        assertThat(ErrorMapping.of(new CompletionException(new DisconnectException("node 2"))))
                .isEqualTo(Errors.NETWORK_EXCEPTION);
    }
}
