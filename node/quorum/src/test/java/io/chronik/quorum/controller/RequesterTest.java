package io.chronik.quorum.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RequesterTest {
    private static final Requester ALICE =
            new Requester(new KafkaPrincipal("User", "CN=älice,O=\"x\""), "app: 1", (short) 2);

    static List<ApiKeys> sentOn() {
        return ControllerRequests.OF_CLIENTS.stream()
                .map(ControllerRequest::api)
                .toList();
    }

    private static ApiMessage afterTheWay(ApiKeys api, ApiMessage request) {
        return new ForwardedRequestBuilder(api, request)
                .build(api.latestVersion(false))
                .data();
    }

    @ParameterizedTest
    @MethodSource("sentOn")
    void theControllerKnowsWhoAskedWhatever(ApiKeys api) {
        // Given
        ApiMessage request = api.messageType.newRequest();

        // When
        ALICE.writeTo(request);

        // Then
        assertThat(Requester.of(request)).isEqualTo(ALICE);
        assertThat(Requester.of(afterTheWay(api, request))).isEqualTo(ALICE);
    }

    @Test
    void nobodyPassesForSomebodyElse() {
        // Given
        ApiMessage request = new CreateTopicsRequestData();
        new Requester(new KafkaPrincipal("User", "admin"), "", (short) 7).writeTo(request);
        request.unknownTaggedFields().add(new RawTaggedField(31_000, new byte[3]));

        // When
        ALICE.writeTo(request);

        // Then
        assertThat(Requester.of(afterTheWay(ApiKeys.CREATE_TOPICS, request))).isEqualTo(ALICE);
    }

    @Test
    void aNodeAsksForItself() {
        assertThat(Requester.of(new CreateTopicsRequestData()).isNode()).isTrue();
        assertThat(ALICE.isNode()).isFalse();
    }
}
