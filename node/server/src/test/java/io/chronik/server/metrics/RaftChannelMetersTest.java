package io.chronik.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.quorum.MetadataLog;
import io.chronik.quorum.transport.RaftTransport;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.junit.jupiter.api.Test;

class RaftChannelMetersTest {
    private static final Node PEER = new Node(2, "127.0.0.1", 9093);

    /// Keeps what it is sent.
    private static final class Transport implements RaftTransport {
        final Queue<CompletableFuture<RaftResponse.Inbound>> sent = new ArrayDeque<>();

        @Override
        public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
            CompletableFuture<RaftResponse.Inbound> answer = new CompletableFuture<>();
            sent.add(answer);
            return answer;
        }

        @Override
        public void watch(MetadataLog log) {}

        @Override
        public int newCorrelationId() {
            return 7;
        }

        @Override
        public ListenerName listenerName() {
            return new ListenerName("CONTROLLER");
        }

        @Override
        public void close() {}
    }

    @Test
    void requestsAndTheirAnswersAreCounted() throws Exception {
        // Given
        NodeMetrics metrics = new NodeMetrics(Optional::empty);
        Transport transport = new Transport();
        RaftTransport metered = metrics.metered(transport);
        // When two are asked and one answers
        var _ = metered.send(new RaftRequest.Outbound(1, new VoteRequestData().setClusterId("c"), PEER, 0));
        var _ = metered.send(new RaftRequest.Outbound(2, new VoteRequestData().setClusterId("c"), PEER, 0));
        transport.sent.remove().complete(new RaftResponse.Inbound(1, new VoteResponseData(), PEER));
        // Then
        ByteArrayOutputStream page = new ByteArrayOutputStream();
        metrics.scrape().writeTo(page);
        assertThat(page.toString(StandardCharsets.UTF_8))
                .contains("kafka_server_raftchannelmetrics_request_total 2.0")
                .contains("kafka_server_raftchannelmetrics_response_total 1.0")
                .containsPattern("kafka_server_raftchannelmetrics_outgoing_byte_total [1-9]")
                .containsPattern("kafka_server_raftchannelmetrics_incoming_byte_total [1-9]");
    }
}
