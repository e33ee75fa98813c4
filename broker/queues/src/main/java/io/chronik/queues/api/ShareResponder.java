package io.chronik.queues.api;

import io.chronik.net.ClientRequest;
import io.chronik.partitions.api.records.FetchMeter;
import io.chronik.partitions.api.records.LeaderHints;
import io.chronik.queues.partition.AcquiredRange;
import io.chronik.queues.runtime.Delivery;
import io.chronik.queues.runtime.PartitionId;
import io.chronik.queues.session.PartitionResult;
import io.chronik.queues.session.ShareResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.ShareAcknowledgeResponse;
import org.apache.kafka.common.requests.ShareFetchResponse;

/// Builds, counts and sends the response to one ShareFetch or ShareAcknowledge request.
///
/// @param hinted collects the leaders that the response names (KIP-951)
record ShareResponder(ClientRequest request, LeaderHints leaders, FetchMeter meter, Map<Integer, Node> hinted) {
    private static final LeaderHints.Leader NO_LEADER = new LeaderHints.Leader(-1, -1);

    void toFetch(ShareResult result) {
        LinkedHashMap<TopicIdPartition, ShareFetchResponseData.PartitionData> partitions = new LinkedHashMap<>();
        switch (result) {
            case ShareResult.Rejected(ApiError error) -> {
                ShareFetchResponse response = ShareFetchResponse.of(error.error(), 0, partitions, List.of(), 0);
                response.data().setErrorMessage(error.message());
                request.reply(response);
            }
            case ShareResult.Served served -> {
                for (PartitionResult each : served.partitions()) partitions.put(keyOf(each), fetched(each));
                request.reply(ShareFetchResponse.of(
                        Errors.NONE, 0, partitions, List.copyOf(hinted.values()), served.lockDurationMs()));
            }
        }
    }

    private ShareFetchResponseData.PartitionData fetched(PartitionResult result) {
        var data = new ShareFetchResponseData.PartitionData()
                .setPartitionIndex(result.id().partition())
                .setRecords(MemoryRecords.EMPTY)
                .setAcknowledgeErrorCode(result.acknowledged().error().code())
                .setAcknowledgeErrorMessage(result.acknowledged().message());
        switch (result.delivery()) {
            case Delivery.Nothing _ -> {}
            case Delivery.Acquired acquired -> {
                data.setRecords(acquired.records());
                for (AcquiredRange range : acquired.ranges()) {
                    data.acquiredRecords()
                            .add(new AcquiredRecords()
                                    .setFirstOffset(range.firstOffset())
                                    .setLastOffset(range.lastOffset())
                                    .setDeliveryCount((short) range.deliveryCount()));
                }
                meter.onFetched(result.topic(), 1, acquired.records().sizeInBytes());
            }
            case Delivery.Failed(ApiError error) -> {
                data.setErrorCode(error.error().code()).setErrorMessage(error.message());
                if (LeaderHints.fit(error.error())) {
                    LeaderHints.Leader leader = leaderOf(result.id());
                    data.currentLeader().setLeaderId(leader.nodeId()).setLeaderEpoch(leader.epoch());
                }
                meter.onFetchFailed(result.topic());
            }
        }
        return data;
    }

    void toAcknowledge(ShareResult result) {
        switch (result) {
            case ShareResult.Rejected(ApiError error) ->
                request.reply(new ShareAcknowledgeResponse(new ShareAcknowledgeResponseData()
                        .setErrorCode(error.error().code())
                        .setErrorMessage(error.message())));
            case ShareResult.Served served -> {
                var partitions = new LinkedHashMap<TopicIdPartition, ShareAcknowledgeResponseData.PartitionData>();
                for (PartitionResult each : served.partitions()) partitions.put(keyOf(each), acknowledged(each));
                request.reply(ShareAcknowledgeResponse.of(
                        Errors.NONE, 0, partitions, List.copyOf(hinted.values()), served.lockDurationMs()));
            }
        }
    }

    private ShareAcknowledgeResponseData.PartitionData acknowledged(PartitionResult result) {
        ApiError error = result.acknowledged();
        var data = new ShareAcknowledgeResponseData.PartitionData()
                .setPartitionIndex(result.id().partition())
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
        if (LeaderHints.fit(error.error())) {
            LeaderHints.Leader leader = leaderOf(result.id());
            data.currentLeader().setLeaderId(leader.nodeId()).setLeaderEpoch(leader.epoch());
        }
        return data;
    }

    private static TopicIdPartition keyOf(PartitionResult result) {
        return new TopicIdPartition(result.id().topicId(), result.id().partition(), result.topic());
    }

    private LeaderHints.Leader leaderOf(PartitionId id) {
        LeaderHints.Leader leader =
                leaders.leader("", id.topicId(), id.partition()).orElse(NO_LEADER);
        leaders.node(leader.nodeId(), request.connection())
                .ifPresent(node -> hinted.put(node.id(), new Node(node.id(), node.host(), node.port(), node.rack())));
        return leader;
    }
}
