package io.chronik.queues.api;

import io.chronik.queues.partition.Acknowledgement;
import io.chronik.queues.partition.SharePartition;
import io.chronik.queues.runtime.PartitionId;
import io.chronik.queues.session.ShareCall.PartitionAcknowledgements;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/// Takes the acknowledgements out of a request, and checks their form. The batches of a partition that is named twice
/// are joined, so none is confirmed without having been applied.
final class AcknowledgementReader {
    private static final ApiError UNANNOUNCED_RENEWAL = new ApiError(
            Errors.INVALID_REQUEST, "A renewal needs version 2 of the request, with the field IsRenewAck set.");

    private final Map<PartitionId, List<Acknowledgement>> partitions = new LinkedHashMap<>();
    private boolean hasBatches;

    private AcknowledgementReader() {}

    /// Empty if the request has no acknowledgement batch.
    static List<PartitionAcknowledgements> read(ShareFetchRequestData request) {
        AcknowledgementReader reader = new AcknowledgementReader();
        for (var topic : request.topics()) {
            for (var partition : topic.partitions()) {
                List<Acknowledgement> batches = reader.batchesOf(topic.topicId(), partition.partitionIndex());
                for (var batch : partition.acknowledgementBatches()) {
                    batches.add(new Acknowledgement(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()));
                    reader.hasBatches = true;
                }
            }
        }
        return reader.hasBatches ? reader.checked(request.isRenewAck()) : List.of();
    }

    static List<PartitionAcknowledgements> read(ShareAcknowledgeRequestData request) {
        AcknowledgementReader reader = new AcknowledgementReader();
        for (var topic : request.topics()) {
            for (var partition : topic.partitions()) {
                List<Acknowledgement> batches = reader.batchesOf(topic.topicId(), partition.partitionIndex());
                for (var batch : partition.acknowledgementBatches())
                    batches.add(new Acknowledgement(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()));
            }
        }
        return reader.checked(request.isRenewAck());
    }

    private List<Acknowledgement> batchesOf(Uuid topicId, int partition) {
        return partitions.computeIfAbsent(new PartitionId(topicId, partition), _ -> new ArrayList<>());
    }

    private List<PartitionAcknowledgements> checked(boolean mayRenew) {
        List<PartitionAcknowledgements> all = new ArrayList<>(partitions.size());
        partitions.forEach(
                (id, batches) -> all.add(new PartitionAcknowledgements(id, batches, check(batches, mayRenew))));
        return all;
    }

    private static ApiError check(List<Acknowledgement> batches, boolean mayRenew) {
        var rejected = SharePartition.validate(batches).orElse(null);
        if (rejected != null) return new ApiError(rejected.error(), rejected.message());
        for (Acknowledgement batch : batches)
            if (!mayRenew && batch.types().contains(Acknowledgement.RENEW)) return UNANNOUNCED_RENEWAL;
        return ApiError.NONE;
    }
}
