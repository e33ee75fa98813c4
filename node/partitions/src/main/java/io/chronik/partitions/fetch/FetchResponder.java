package io.chronik.partitions.fetch;

import io.chronik.net.ClientRequest;
import io.chronik.partitions.api.records.FetchMeter;
import io.chronik.partitions.api.records.LeaderHints;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.FetchResponseData.NodeEndpoint;
import org.apache.kafka.common.message.FetchResponseData.NodeEndpointCollection;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;

/// Builds, counts and sends Fetch responses. Thread-safe.
record FetchResponder(LeaderHints leaders, FetchMeter meter) {
    private static final short FIRST_VERSION_WITH_HINTS = 16;

    void respond(ClientRequest request, int sessionId, List<FetchedPartition> results) {
        FetchResponseData response = new FetchResponseData().setSessionId(sessionId);
        for (int from = 0, end; from < results.size(); from = end) {
            SessionTopic topic = results.get(from).source().topic;
            end = from + 1;
            while (end < results.size() && results.get(end).source().topic.equals(topic)) end++;
            add(request, topic, results.subList(from, end), response);
        }
        request.reply(FetchResponse.of(response));
    }

    private void add(
            ClientRequest request, SessionTopic topic, List<FetchedPartition> results, FetchResponseData response) {
        List<PartitionData> partitions = new ArrayList<>(results.size());
        int withRecords = 0;
        long sizeBytes = 0;
        for (FetchedPartition result : results) {
            partitions.add(result.data());
            if (result.failed()) {
                hint(request, result, response.nodeEndpoints());
                meter.onFetchFailed(topic.resolvedName());
            } else if (result.sizeBytes() > 0) {
                withRecords++;
                sizeBytes += result.sizeBytes();
            }
        }
        if (withRecords > 0) meter.onFetched(topic.resolvedName(), withRecords, sizeBytes);
        response.responses()
                .add(new FetchableTopicResponse()
                        .setTopic(topic.name)
                        .setTopicId(topic.id)
                        .setPartitions(partitions));
    }

    private void hint(ClientRequest request, FetchedPartition result, NodeEndpointCollection endpoints) {
        if (request.header().apiVersion() < FIRST_VERSION_WITH_HINTS) return;
        if (!LeaderHints.fit(Errors.forCode(result.data().errorCode()))) return;
        SessionTopic topic = result.source().topic;
        leaders.leader(topic.name, topic.id, result.target().partition()).ifPresent(leader -> {
            result.data()
                    .setCurrentLeader(
                            new LeaderIdAndEpoch().setLeaderId(leader.nodeId()).setLeaderEpoch(leader.epoch()));
            if (endpoints.find(leader.nodeId()) != null) return;
            leaders.node(leader.nodeId(), request.connection())
                    .ifPresent(node -> endpoints.add(new NodeEndpoint()
                            .setNodeId(node.id())
                            .setHost(node.host())
                            .setPort(node.port())
                            .setRack(node.rack())));
        });
    }

    static void respondWithError(ClientRequest request, Errors error) {
        request.reply(FetchResponse.of(new FetchResponseData().setErrorCode(error.code())));
    }
}
