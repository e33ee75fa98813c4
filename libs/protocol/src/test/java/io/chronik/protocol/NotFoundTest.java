package io.chronik.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Test;

class NotFoundTest {
    @Test
    void aMissingNameComesWithSuggestions() {
        assertThat(NotFound.missing(NotFound.Kind.topic, "orderz", List.of("orders", "x")))
                .isEqualTo("topic orderz does not exist; did you mean orders?");
        assertThat(NotFound.missing(NotFound.Kind.group, "billing", List.of()))
                .isEqualTo("group billing does not exist; run `chronik group list` to see the existing ones");
        assertThat(NotFound.node(7, List.of(new Node(3, "h", 1), new Node(1, "h", 1))))
                .hasMessage("node 7 does not exist; the cluster's nodes are 1, 3");
    }

    @Test
    void aTimeoutIsNotAnErrorResponse() {
        assertThat(NotFound.isErrorResponse(new UnknownTopicOrPartitionException()))
                .isTrue();
        assertThat(NotFound.isErrorResponse(new TimeoutException())).isFalse();
    }
}
