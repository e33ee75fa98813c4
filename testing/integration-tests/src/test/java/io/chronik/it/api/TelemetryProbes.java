package io.chronik.it.api;

import static io.chronik.it.api.Probe.error;
import static io.chronik.it.api.Probe.shows;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.wire.RawKafka;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/// Client metrics (KIP-714).
final class TelemetryProbes {
    private TelemetryProbes() {}

    static List<Probe> all() {
        return List.of(
                new Probe(
                        ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS,
                        shows("assigns a client instance id", TelemetryProbes::assignsId),
                        shows("before the interval: THROTTLING_QUOTA_EXCEEDED", TelemetryProbes::throttles)),
                new Probe(
                        ApiKeys.PUSH_TELEMETRY,
                        shows("accepts the first push at once", TelemetryProbes::accepts),
                        shows("another subscription: UNKNOWN_SUBSCRIPTION_ID", TelemetryProbes::rejectsId)));
    }

    private static void assignsId(RawKafka kafka, short version) {
        var subscription = subscribe(kafka, version, Uuid.ZERO_UUID);
        assertThat(error(subscription.errorCode())).isEqualTo(Errors.NONE);
        assertThat(subscription.clientInstanceId()).isNotIn(Uuid.RESERVED);
    }

    private static void throttles(RawKafka kafka, short version) {
        Uuid id = subscribe(kafka, version, Uuid.ZERO_UUID).clientInstanceId();
        assertThat(error(subscribe(kafka, version, id).errorCode())).isEqualTo(Errors.THROTTLING_QUOTA_EXCEEDED);
    }

    private static void accepts(RawKafka kafka, short version) {
        assertThat(push(kafka, version, 0)).isEqualTo(Errors.NONE);
    }

    private static void rejectsId(RawKafka kafka, short version) {
        assertThat(push(kafka, version, 1)).isEqualTo(Errors.UNKNOWN_SUBSCRIPTION_ID);
    }

    private static GetTelemetrySubscriptionsResponseData subscribe(RawKafka kafka, int version, Uuid id) {
        var request = new GetTelemetrySubscriptionsRequestData().setClientInstanceId(id);
        return kafka.wire()
                .call(
                        ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS,
                        version,
                        request,
                        GetTelemetrySubscriptionsResponseData.class);
    }

    private static Errors push(RawKafka kafka, short version, int idOffset) {
        var subscription = subscribe(kafka, 0, Uuid.ZERO_UUID);
        var request = new PushTelemetryRequestData()
                .setClientInstanceId(subscription.clientInstanceId())
                .setSubscriptionId(subscription.subscriptionId() + idOffset)
                .setMetrics(ByteBuffer.allocate(0));
        return error(kafka.wire()
                .call(ApiKeys.PUSH_TELEMETRY, version, request, PushTelemetryResponseData.class)
                .errorCode());
    }
}
