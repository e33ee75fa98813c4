package io.chronik.net.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.request.ApiHandler;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.ClientRequest;
import io.chronik.net.DelegatingRequest;
import io.chronik.net.NetworkSettings;
import io.chronik.net.RawClient;
import io.chronik.net.transport.BindFailure;
import io.chronik.net.transport.EventLoops;
import io.chronik.partitions.api.ApiVersionsHandler;
import io.chronik.partitions.api.Apis;
import io.chronik.partitions.api.RequestInterceptor;
import io.chronik.partitions.api.SlowRequestOffloader;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One event loop carries all connections, so whatever runs on it delays the others.
class SlowRequestsTest {
    private final CountDownLatch entered = new CountDownLatch(1);
    private final CountDownLatch finish = new CountDownLatch(1);
    private final List<String> steps = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {1, 20_000})
    void aLongRequestDelaysNoOtherConnectionAndKeepsItsPlaceOnItsOwn(int topics) throws Exception {
        // Given
        ApiHandler slow = request -> {
            entered.countDown();
            await(finish);
            steps.add("deleted");
            request.fail(new PolicyViolationException("no"));
        };
        ApiHandler next = request -> {
            steps.add("next");
            request.fail(new PolicyViolationException("no"));
        };
        AbstractRequest deletion = deletion(topics);
        try (TestServer server = server(RequestInterceptor.OPEN, slow, next);
                RawClient admin = server.client();
                RawClient other = server.client()) {
            // When
            admin.send(deletion, 1).send(heartbeat(), 2);
            await(entered);
            other.ping();
            finish.countDown();

            // Then
            assertThat(admin.receive(deletion, 1).errorCounts()).containsEntry(Errors.POLICY_VIOLATION, topics);
            assertThat(admin.receiveCorrelationId()).isEqualTo(2);
            assertThat(steps).containsExactly("deleted", "next");
        }
    }

    @Test
    void onlyLongRequestsAreAuthorizedAndAnsweredOffTheLoop() throws Exception {
        // Given
        RequestInterceptor observing = new RequestInterceptor() {
            @Override
            public void check(ApiKeys api) {}

            @Override
            public void intercept(ClientRequest request, ApiHandler handler) {
                note("authorized");
                handler.handle(new DelegatingRequest(request) {
                    @Override
                    public void reply(AbstractResponse response) {
                        note("filtered");
                        super.reply(response);
                    }
                });
            }
        };
        ApiHandler onLoop = request -> request.connection()
                .eventLoop()
                .execute(() -> request.reply(request.body().getErrorResponse(new PolicyViolationException("no"))));
        AbstractRequest deletion = deletion(3);
        try (TestServer server = server(observing, onLoop, onLoop);
                RawClient client = server.client()) {
            // When
            AbstractResponse response = client.send(deletion, 1).receive(deletion, 1);
            client.send(heartbeat(), 2).receive();

            // Then
            assertThat(response.errorCounts()).containsEntry(Errors.POLICY_VIOLATION, 3);
            assertThat(steps).containsExactly("authorized off", "filtered off", "authorized on", "filtered on");
        }
    }

    @Test
    void aLargeMalformedRequestClosesItsConnectionAndFreesItsMemory() throws Exception {
        // Given
        byte[] whole = RawClient.frame(deletion(20_000), 1);
        byte[] truncated = Arrays.copyOfRange(whole, 4, whole.length - 100);
        try (TestServer server = server(RequestInterceptor.OPEN, _ -> {}, _ -> {});
                RawClient client = server.client()) {
            // When
            client.sendInt(truncated.length).send(truncated);

            // Then
            assertThat(client.closedByServer()).isTrue();
            assertThat(server.network.requestMemoryBytes()).isZero();
        }
    }

    private void note(String step) {
        steps.add(step + (RequestThreads.isCurrentThread() ? " off" : " on"));
    }

    private static TestServer server(RequestInterceptor guard, ApiHandler deletions, ApiHandler heartbeats)
            throws BindFailure {
        Apis apis = new Apis.Builder(new SlowRequestOffloader(guard, () -> ClusterImage.EMPTY))
                .add(ApiKeys.DELETE_TOPICS, deletions)
                .add(ApiKeys.HEARTBEAT, heartbeats)
                .build(new ApiVersionsHandler.Identity("cluster", 1, () -> 0));
        return new TestServer(EventLoops.start(1), NetworkSettings.defaults(), apis);
    }

    private static AbstractRequest deletion(int topics) {
        List<String> names =
                IntStream.range(0, topics).mapToObj(i -> "topic-" + i).toList();
        return new DeleteTopicsRequest.Builder(new DeleteTopicsRequestData().setTopicNames(names)).build((short) 5);
    }

    private static AbstractRequest heartbeat() {
        return new HeartbeatRequest.Builder(new HeartbeatRequestData()).build();
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(30, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
