package io.chronik.partitions.api.records;

import io.chronik.api.request.ApiHandler;
import io.chronik.api.request.ErrorMapping;
import io.chronik.log.epoch.EpochEnd;
import io.chronik.log.read.NotLoaded;
import io.chronik.log.segment.LogDamaged;
import io.chronik.net.ClientRequest;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochRequest;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochResponse;

/// OffsetForLeaderEpoch: the end offset of a leader epoch, which lets a client detect log truncation (KIP-320).
public record OffsetForLeaderEpochHandler(PartitionLookup lookup) implements ApiHandler {
    @Override
    public void handle(ClientRequest request) {
        OffsetsForLeaderEpochRequest body = (OffsetsForLeaderEpochRequest) request.body();
        OffsetForLeaderEpochResponseData data = new OffsetForLeaderEpochResponseData();
        for (OffsetForLeaderTopic topic : body.data().topics()) {
            OffsetForLeaderTopicResult result = new OffsetForLeaderTopicResult().setTopic(topic.topic());
            for (OffsetForLeaderPartition partition : topic.partitions()) {
                result.partitions().add(endOf(topic.topic(), partition));
            }
            data.topics().add(result);
        }
        request.reply(new OffsetsForLeaderEpochResponse(data));
    }

    private EpochEndOffset endOf(String topic, OffsetForLeaderPartition requested) {
        EpochEndOffset result = new EpochEndOffset().setPartition(requested.partition());
        return switch (lookup.find(topic, Uuid.ZERO_UUID, requested.partition())) {
            case PartitionLookup.Found.Missing(Errors error) -> result.setErrorCode(error.code());
            case PartitionLookup.Found.Local(Partition replica) -> {
                PartitionView view = replica.view();
                if (!view.leading()) yield result.setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code());
                Errors stale = PartitionLookup.checkEpoch(requested.currentLeaderEpoch(), view.leaderEpoch());
                if (stale != Errors.NONE) yield result.setErrorCode(stale.code());
                if (view.log().isEndUncertain(requested.leaderEpoch()))
                    yield result.setErrorCode(Errors.KAFKA_STORAGE_ERROR.code());
                try {
                    EpochEnd end = view.whole().endOf(requested.leaderEpoch());
                    yield result.setLeaderEpoch(end.epoch()).setEndOffset(end.endOffset());
                } catch (NotLoaded manifest) {
                    // The client asks again, and meanwhile its other partitions are not held up.
                    yield result.setErrorCode(Errors.OFFSET_NOT_AVAILABLE.code());
                } catch (LogDamaged manifest) {
                    yield result.setErrorCode(ErrorMapping.of(manifest).code());
                }
            }
        };
    }
}
