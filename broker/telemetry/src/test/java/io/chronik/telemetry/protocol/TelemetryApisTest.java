package io.chronik.telemetry.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.net.DelegatingRequest;
import io.chronik.net.RecordedConnection;
import io.chronik.net.RecordedRequest;
import io.chronik.telemetry.inventory.ClientInventory;
import io.chronik.telemetry.inventory.TrafficObserver;
import io.chronik.telemetry.payload.Otlp;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.requests.GetTelemetrySubscriptionsRequest;
import org.apache.kafka.common.requests.GetTelemetrySubscriptionsResponse;
import org.apache.kafka.common.requests.PushTelemetryRequest;
import org.apache.kafka.common.requests.PushTelemetryResponse;
import org.junit.jupiter.api.Test;

class TelemetryApisTest {
    private static final int INTERVAL_MS = 60_000;
    private static final int MAX_BYTES = 10_000;

    private ClusterImage image = ClusterImage.EMPTY;
    private long nowNs = -5;
    private RecordedConnection connection = new RecordedConnection();
    private TelemetryApis apis = node(true, Runnable::run);

    @Test
    void aNewClientGetsAnIdAndTheDefaultMetrics() {
        var subscription = subscribe(Uuid.ZERO_UUID);

        assertThat(subscription.clientInstanceId()).isNotIn(Uuid.RESERVED);
        assertThat(subscription.requestedMetrics()).isEqualTo(Subscriptions.DEFAULT_METRICS);
        assertThat(subscription.pushIntervalMs()).isEqualTo(INTERVAL_MS);
        assertThat(subscription.telemetryMaxBytes()).isEqualTo(MAX_BYTES);
    }

    @Test
    void withoutTheDefaultNothingIsRequested() {
        apis = node(false, Runnable::run);

        var subscription = subscribe(Uuid.ZERO_UUID);

        assertThat(subscription.requestedMetrics()).isEmpty();
        assertThat(subscription.pushIntervalMs()).isEqualTo(300_000);
    }

    @Test
    void matchingSubscriptionsAreUnitedWithTheDefaultAndSetTheInterval() {
        store("a", Map.of("metrics", "org.apache.kafka.consumer.", "interval.ms", "90000", "match", "client_id=te.*"));
        store("b", Map.of("metrics", "app.", "interval.ms", "120000"));
        store("partial", Map.of("metrics", "*", "interval.ms", "100", "match", "client_id=te"));
        store("half", Map.of("metrics", "*", "match", "client_id=test,client_software_version=2"));

        var subscription = subscribe(Uuid.ZERO_UUID);

        assertThat(subscription.pushIntervalMs()).isEqualTo(90_000);
        assertThat(subscription.requestedMetrics())
                .contains("app.", "org.apache.kafka.consumer.", "org.apache.kafka.producer.record.error.total")
                .doesNotContain("*", "org.apache.kafka.consumer.connection.creation.total");
    }

    @Test
    void aPatternThatBacktracksElsewhereIsMatchedInLinearTime() {
        connection = new RecordedConnection().ofSoftware("a".repeat(63) + "-");
        store("slow", Map.of("metrics", "*", "match", "client_software_name=(.*a){40}"));

        assertThat(subscribe(Uuid.ZERO_UUID).requestedMetrics()).doesNotContain("*");
    }

    @Test
    void requestsBeforeTheIntervalAreThrottledExceptTheFirstPushAndTheLast() {
        var subscription = subscribe(Uuid.ZERO_UUID);
        assertThat(subscribe(subscription.clientInstanceId()).errorCode())
                .isEqualTo(Errors.THROTTLING_QUOTA_EXCEEDED.code());
        assertThat(send(push(subscription))).isEqualTo(Errors.NONE);
        advance(INTERVAL_MS - 100);
        assertThat(send(push(subscription))).isEqualTo(Errors.THROTTLING_QUOTA_EXCEEDED);
        advance(100);
        assertThat(send(push(subscription))).isEqualTo(Errors.NONE);
        assertThat(send(push(subscription).setTerminating(true))).isEqualTo(Errors.NONE);
        assertThat(send(push(subscription).setTerminating(true))).isEqualTo(Errors.INVALID_REQUEST);
    }

    @Test
    void aChangedSubscriptionIsUnknownUntilTheClientAsksAgain() {
        var before = subscribe(Uuid.ZERO_UUID);
        store("all", Map.of("metrics", "*,other"));

        assertThat(send(push(before))).isEqualTo(Errors.UNKNOWN_SUBSCRIPTION_ID);

        var after = subscribe(before.clientInstanceId());
        assertThat(after.requestedMetrics()).containsExactly("*");
        advance(after.pushIntervalMs());
        assertThat(send(push(after))).isEqualTo(Errors.NONE);
    }

    @Test
    void anotherNodeAcceptsTheSameSubscriptionId() {
        var subscription = subscribe(Uuid.ZERO_UUID);
        apis = node(true, Runnable::run);

        assertThat(send(push(subscription))).isEqualTo(Errors.NONE);
    }

    @Test
    void badPushesGetKafkasErrorCodes() {
        assertThat(send(newPush().setClientInstanceId(Uuid.ZERO_UUID))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(send(newPush().setCompressionType((byte) 5))).isEqualTo(Errors.UNSUPPORTED_COMPRESSION_TYPE);
        assertThat(send(newPush().setCompressionType((byte) -1))).isEqualTo(Errors.UNSUPPORTED_COMPRESSION_TYPE);
        assertThat(send(newPush().setMetrics(ByteBuffer.allocate(MAX_BYTES + 1))))
                .isEqualTo(Errors.TELEMETRY_TOO_LARGE);
        assertThat(send(newPush().setMetrics(Otlp.compressed(CompressionType.GZIP, new byte[MAX_BYTES + 1]))))
                .isEqualTo(Errors.TELEMETRY_TOO_LARGE);
        assertThat(send(newPush().setMetrics(ByteBuffer.allocate(9)))).isEqualTo(Errors.INVALID_RECORD);
        assertThat(send(newPush().setMetrics(ByteBuffer.allocate(0)))).isEqualTo(Errors.NONE);
        assertThat(apis.pushCounts()).containsEntry(Errors.TELEMETRY_TOO_LARGE, 2L);
    }

    @Test
    void aBusyDecoderThrottles() {
        apis = node(true, _ -> {
            throw new RejectedExecutionException();
        });

        assertThat(send(newPush())).isEqualTo(Errors.THROTTLING_QUOTA_EXCEEDED);
    }

    @Test
    void aConnectionHasOnlyOnePushAtTheDecoder() {
        // Given
        List<Runnable> queue = new ArrayList<>();
        apis = node(true, queue::add);
        RecordedRequest first = start(newPush());

        // When
        Errors second = send(newPush());
        queue.removeFirst().run();
        RecordedRequest third = start(newPush());
        queue.removeFirst().run();

        // Then
        assertThat(second).isEqualTo(Errors.THROTTLING_QUOTA_EXCEEDED);
        assertThat(List.of(first, third))
                .extracting(
                        request -> request.answer(PushTelemetryResponse.class).error())
                .containsOnly(Errors.NONE);
    }

    @Test
    void thePushOfAKnownInstanceDoesNotWaitForARequestThread() {
        // Given
        store("all", Map.of("metrics", "*", "match", "client_id=te.*"));
        var request = new RecordedRequest(new PushTelemetryRequest(newPush(), (short) 0), connection);

        // When
        apis.push(new DelegatingRequest(request) {
            @Override
            public void offLoop(Runnable work) {} // All request threads are busy.
        });

        // Then
        assertThat(request.answer(PushTelemetryResponse.class).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void aConnectionKeepsFewInstancesAndTakesThemAlong() {
        ClientInstances instances = new ClientInstances();
        var subscriptions = new Subscriptions(List.of(), new TelemetrySettings(true, INTERVAL_MS, MAX_BYTES));

        for (int i = 0; i < 1_000; i++)
            instances.put(new Uuid(1, i), new ClientInstance(subscriptions, 0, INTERVAL_MS, 0), connection);

        assertThat(instances.size()).isEqualTo(ClientInstances.MAX_PER_CONNECTION);
        assertThat(connection.closeEventCount()).isOne();
        connection.close();
        assertThat(instances.size()).isZero();
    }

    private TelemetryApis node(boolean hasDefault, Executor decoder) {
        var inventory = new ClientInventory(1, MemoryPool.unlimited(MemoryKind.CLIENTS), () -> image);
        return new TelemetryApis(
                new TelemetrySettings(hasDefault, INTERVAL_MS, MAX_BYTES),
                () -> image,
                new TrafficObserver(inventory, () -> nowNs, new FeatureGuard("telemetry")),
                decoder,
                () -> nowNs);
    }

    private void store(String name, Map<String, String> configs) {
        var resource = new ConfigResource(ConfigResource.Type.CLIENT_METRICS, name);
        image = image.apply(new Command.SetConfig(resource, new TreeMap<>(configs), List.of()));
    }

    private void advance(long ms) {
        nowNs += TimeUnit.MILLISECONDS.toNanos(ms);
    }

    private GetTelemetrySubscriptionsResponseData subscribe(Uuid instanceId) {
        var data = new GetTelemetrySubscriptionsRequestData().setClientInstanceId(instanceId);
        var request = new RecordedRequest(new GetTelemetrySubscriptionsRequest(data, (short) 0), connection);
        apis.getSubscriptions(request);
        return request.answer(GetTelemetrySubscriptionsResponse.class).data();
    }

    private PushTelemetryRequestData newPush() {
        return push(subscribe(Uuid.ZERO_UUID));
    }

    private static PushTelemetryRequestData push(GetTelemetrySubscriptionsResponseData subscription) {
        return new PushTelemetryRequestData()
                .setClientInstanceId(subscription.clientInstanceId())
                .setSubscriptionId(subscription.subscriptionId())
                .setCompressionType(CompressionType.GZIP.id)
                .setMetrics(Otlp.compressed(CompressionType.GZIP, Otlp.of(Otlp.gauge("m", 1))));
    }

    private Errors send(PushTelemetryRequestData push) {
        return start(push).answer(PushTelemetryResponse.class).error();
    }

    private RecordedRequest start(PushTelemetryRequestData push) {
        var request = new RecordedRequest(new PushTelemetryRequest(push, (short) 0), connection);
        apis.push(request);
        return request;
    }
}
