package io.chronik.quorum.controller;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

class ControllerRequestsTest {
    /// So that a client which reads from the node that it has asked sees its own change.
    @Test
    void onlyRequestsThatChangeNothingRespondBeforeTheirNodeHasAppliedTheResult() {
        assertThat(ControllerRequests.OF_CLIENTS)
                .filteredOn(request -> request.respondWhen() == ControllerRequest.RespondWhen.COMMITTED)
                .map(ControllerRequest::api)
                .containsExactlyInAnyOrder(ApiKeys.LIST_PARTITION_REASSIGNMENTS, ApiKeys.DESCRIBE_QUORUM);
    }
}
