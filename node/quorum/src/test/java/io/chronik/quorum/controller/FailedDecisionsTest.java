package io.chronik.quorum.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.lane.VirtualTime;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.quorum.AppliedImage;
import io.chronik.quorum.NodeIdentity;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A decision that throws is its request's failure. The lane here throws what an event throws at the test.
class FailedDecisionsTest {
    /// Any topic setting fails in the way that the test says.
    private static final class Trap implements ConfigCatalog {
        private Supplier<Throwable> failure = AssertionError::new;

        @Override
        public Optional<ConfigKey> find(ConfigResource.Type type, String name) {
            return Optional.empty();
        }

        @Override
        public Collection<ConfigKey> keys(ConfigResource.Type type) {
            return List.of();
        }

        @Override
        public Optional<String> problem(ConfigResource.Type type, String name, String value) {
            switch (failure.get()) {
                case RuntimeException e -> throw e;
                case Error e -> throw e;
                case Throwable e -> throw new AssertionError(e);
            }
        }
    }

    private final Trap trap = new Trap();
    private final VirtualTime time = new VirtualTime();
    private final AppliedImage image = new AppliedImage(Runnable::run);
    private final ModelLog log = new ModelLog(image);
    private final ControllerService controller = new ControllerService(
            time.lane(),
            new NodeIdentity("cluster", 1, new Uuid(100, 1)),
            log,
            image,
            ControllerSettings.defaults(),
            trap);

    static Stream<Supplier<Throwable>> failures() {
        return Stream.of(NullPointerException::new, IllegalStateException::new, StackOverflowError::new);
    }

    private CompletableFuture<?> create(String name, boolean trapped) {
        CreatableTopic topic =
                new CreatableTopic().setName(name).setNumPartitions(1).setReplicationFactor((short) 1);
        if (trapped) topic.configs().add(new CreatableTopicConfig().setName("a").setValue("b"));
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics().add(topic);
        CompletableFuture<?> created = controller.submit(ControllerRequests.CREATE_TOPICS, request);
        time.settle();
        return created;
    }

    private void lead() {
        controller.onLeader(1, log.elect(1));
        time.settle();
        var registered = controller.registerBroker(new BrokerRegistrationRequestData()
                .setBrokerId(1)
                .setClusterId(controller.clusterId())
                .setIncarnationId(new Uuid(1, 1))
                .setLogDirs(List.of(new Uuid(100, 1))));
        time.settle();
        assertThat(registered).isCompleted();
        var heartbeat = controller.brokerHeartbeat(
                new BrokerHeartbeatRequestData()
                        .setBrokerId(1)
                        .setBrokerEpoch(registered.join().brokerEpoch())
                        .setCurrentMetadataOffset(controller.image().appliedIndex()),
                1);
        time.settle();
        assertThat(heartbeat).isCompletedWithValueMatching(response -> !response.isFenced());
    }

    @ParameterizedTest
    @MethodSource("failures")
    void whoAskedIsToldAndTheNextIsDecided(Supplier<Throwable> failure) {
        // Given
        lead();
        trap.failure = failure;

        // When
        CompletableFuture<?> failed = create("one", true);
        CompletableFuture<?> next = create("two", false);

        // Then
        assertThat(failed).isCompletedExceptionally();
        assertThat(failed.exceptionNow()).isInstanceOf(UnknownServerException.class);
        assertThat(next).isCompleted();
        assertThat(image.current().topicsByName().keySet()).containsExactly("two");
    }

    /// Features that can not be read stand in for whatever such a request may break.
    @Test
    void soIsWhatTheControllerDoesForNodes() {
        // Given
        lead();
        BrokerRegistrationRequestData broken = new BrokerRegistrationRequestData()
                .setBrokerId(2)
                .setClusterId("cluster")
                .setLogDirs(List.of(new Uuid(100, 2)));
        broken.setFeatures(new BrokerRegistrationRequestData.FeatureCollection() {
            @Override
            public BrokerRegistrationRequestData.Feature find(String name) {
                throw new IllegalStateException("broken");
            }
        });

        // When
        var failed = controller.registerBroker(broken);
        time.settle();

        // Then
        assertThat(failed).isCompletedExceptionally();
        assertThat(failed.exceptionNow()).isInstanceOf(UnknownServerException.class);
        assertThat(create("two", false)).isCompleted();
    }
}
