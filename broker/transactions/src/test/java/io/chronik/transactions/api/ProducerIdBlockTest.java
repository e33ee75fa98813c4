package io.chronik.transactions.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.lane.Lanes;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.source.ImageListener;
import io.chronik.quorum.controller.ControllerRequest;
import io.chronik.quorum.controller.MetadataService;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProducerIdBlockTest {
    private final Lanes lanes = new Lanes((lane, failure) -> {
        throw new AssertionError(lane, failure);
    });

    @AfterEach
    void close() {
        lanes.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void everyProducerIsToldToRetryWhileTheControllerFails(boolean throwsAtOnce) {
        ProducerIdBlock ids = new ProducerIdBlock(1, new FailingController(throwsAtOnce), lanes.lane("producer ids"));

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(ids.next())
                    .failsWithin(Duration.ofSeconds(30))
                    .withThrowableThat()
                    .withCauseInstanceOf(CoordinatorLoadInProgressException.class);
        }
    }

    private record FailingController(boolean throwsAtOnce) implements MetadataService {
        @Override
        public ClusterImage image() {
            return ClusterImage.EMPTY;
        }

        @Override
        public int controllerId() {
            return 1;
        }

        @Override
        public String clusterId() {
            return "cluster";
        }

        @Override
        public void addListener(ImageListener listener) {}

        @Override
        public <Q extends ApiMessage, A extends ApiMessage> CompletableFuture<A> submit(
                ControllerRequest<Q, A> what, Q request) {
            if (throwsAtOnce) throw new IllegalStateException("a bug");
            return CompletableFuture.failedFuture(new IllegalStateException("a bug"));
        }
    }
}
