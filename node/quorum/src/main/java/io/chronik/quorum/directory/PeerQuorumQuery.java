package io.chronik.quorum.directory;

import io.chronik.host.config.HostPort;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.peer.PeerNetwork.Purpose;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;

/// Sends DescribeQuorum to other nodes, before this node has joined the quorum.
public record PeerQuorumQuery(PeerNetwork network) implements StaleDiskCheck.QuorumQuery {
    private static final int TIMEOUT_MS = 1_000;

    @Override
    public CompletionStage<DescribeQuorumResponseData> send(HostPort voter) {
        var request = new DescribeQuorumRequest.Builder(
                DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION));
        return network.to(voter, Purpose.PROBE).send(request, TIMEOUT_MS).thenApply(answer -> {
            try {
                return ((DescribeQuorumResponse) answer.body()).data();
            } finally {
                answer.release().run();
            }
        });
    }
}
