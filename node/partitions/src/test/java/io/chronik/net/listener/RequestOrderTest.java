package io.chronik.net.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.net.ClientRequest;
import io.chronik.net.NetworkSettings;
import io.chronik.net.NoLeaks;
import io.chronik.net.RawClient;
import io.netty.channel.epoll.Epoll;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.PushTelemetryRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each test sends its requests in one write, so that the server has them all when it handles the first.
@ExtendWith(NoLeaks.class)
class RequestOrderTest {
    private static final AbstractRequest PRODUCE = BackPressureTest.produce(10);
    private static final AbstractRequest OTHER = new HeartbeatRequest.Builder(new HeartbeatRequestData()).build();

    private final List<ClientRequest> started = new CopyOnWriteArrayList<>();
    private final AtomicBoolean leaving = new AtomicBoolean();
    private final TestServer server;
    private final RawClient client;

    RequestOrderTest() throws Exception {
        server = new TestServer(NetworkSettings.defaults(), request -> {
            request.connection().onLeaving(() -> leaving.set(true));
            started.add(request);
        });
        client = server.client();
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
    }

    @Test
    void onlyAProduceBehindAProduceStartsBeforeTheEarlierResponse() throws IOException {
        send(PRODUCE, PRODUCE, OTHER, OTHER, PRODUCE, PRODUCE);
        int[] startedBeforeResponse = {2, 2, 3, 4, 6, 6};
        for (int i = 0; i < 6; i++) {
            assertStarted(startedBeforeResponse[i]);
            respond(i);
        }
    }

    @Test
    void aRequestWaitsForAProduceThatHasNoResponse() throws IOException {
        send(PRODUCE, OTHER);
        assertStarted(1);
        started.getFirst().replyNothing();
        assertStarted(2);
        respond(1);
    }

    @Test
    void requestsBehindALongPollHoldNoRequestMemory() throws IOException {
        send(OTHER, BackPressureTest.produce(20_000));
        assertStarted(1);
        assertThat(server.network.requestMemoryBytes()).isZero();
    }

    @Test
    void aClosedConnectionReleasesItsWaitingRequest() throws IOException {
        send(PRODUCE, OTHER);
        assertStarted(1);
        started.getFirst().close("test");
        await().until(() -> server.network.requestMemoryBytes() == 0);
        assertThat(started).hasSize(1);
    }

    @Test
    void waitingRequestsGetTheirResponsesAfterAHalfClose() throws IOException {
        assumeTrue(Epoll.isAvailable(), "only epoll reports the end of the input while reading is paused");
        send(OTHER, PRODUCE, OTHER);
        client.socket().shutdownOutput();
        for (int i = 0; i < 3; i++) {
            assertStarted(i + 1);
            respond(i);
        }
        assertThat(client.closedByServer()).isTrue();
    }

    @Test
    void aWaitingProduceTakesEffectAfterItsClientHasClosed() throws IOException {
        send(OTHER, PRODUCE);
        client.close();
        assertStarted(1);
        started.getFirst().fail(new PolicyViolationException("test"));
        await().until(() -> started.size() == 2);
        started.getLast().replyNothing();
        await().until(() -> server.network.connectionCount() == 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyTheLastPushOfAClientEndsTheLongPollBeforeIt(boolean terminating) throws IOException {
        var push = new PushTelemetryRequestData()
                .setClientInstanceId(new Uuid(-1, -1))
                .setSubscriptionId(-1)
                .setTerminating(terminating)
                .setCompressionType((byte) 1)
                .setMetrics(ByteBuffer.allocate(10_000));
        send(OTHER, new PushTelemetryRequest.Builder(push).build());
        assertStarted(1);
        assertThat(leaving.get()).isEqualTo(terminating);
    }

    private void send(AbstractRequest... requests) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int i = 0; i < requests.length; i++) all.writeBytes(RawClient.frame(requests[i], i));
        client.send(all.toByteArray());
    }

    /// Counts on the event loop, which has then started all requests that it can.
    private void assertStarted(int count) {
        await().until(() -> started.size() >= count);
        var counted = CompletableFuture.supplyAsync(
                started::size, started.getFirst().connection().eventLoop());
        await().until(counted::isDone);
        assertThat(counted).isCompletedWithValue(count);
    }

    private void respond(int index) throws IOException {
        started.get(index).fail(new PolicyViolationException("test"));
        assertThat(client.receiveCorrelationId()).isEqualTo(index);
    }
}
