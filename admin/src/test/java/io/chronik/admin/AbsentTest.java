package io.chronik.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Test;

class AbsentTest {
    @Test
    void whatIsMissingIsNamedWithWhatIsNearIt() {
        assertThat(Absent.missing(Absent.Noun.topic, "orderz", List.of("orders", "x")))
                .isEqualTo("there is no topic orderz; did you mean orders?");
        assertThat(Absent.missing(Absent.Noun.group, "billing", List.of()))
                .isEqualTo("there is no group billing; `chronik group list` shows what there is");
        assertThat(Absent.node(7, List.of(new Node(3, "h", 1), new Node(1, "h", 1))))
                .hasMessage("there is no node 7; this cluster has 1, 3");
    }

    @Test
    void onlyAnAnswerIsARefusal() {
        assertThat(Absent.isRefusal(new UnknownTopicOrPartitionException())).isTrue();
        assertThat(Absent.isRefusal(new TimeoutException())).isFalse();
    }
}
