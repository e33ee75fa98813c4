package io.chronik.partitions.lease;

import io.chronik.net.response.RequestOutcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;

/// Finds the parts of a response that do harm if they come from a replaced node, and makes them retriable errors.
final class StaleResponses {
    private static final short NOT_LEADER = Errors.NOT_LEADER_OR_FOLLOWER.code();
    private static final Set<Errors> RESETTING = EnumSet.of(
            Errors.OFFSET_OUT_OF_RANGE,
            Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
            Errors.DUPLICATE_SEQUENCE_NUMBER,
            Errors.UNKNOWN_PRODUCER_ID,
            Errors.INVALID_PRODUCER_EPOCH,
            Errors.INVALID_PRODUCER_ID_MAPPING,
            Errors.PRODUCER_FENCED,
            Errors.INVALID_TXN_STATE,
            Errors.TRANSACTION_ABORTABLE,
            Errors.GROUP_ID_NOT_FOUND,
            Errors.UNKNOWN_MEMBER_ID,
            Errors.ILLEGAL_GENERATION,
            Errors.FENCED_INSTANCE_ID,
            Errors.UNRELEASED_INSTANCE_ID,
            Errors.FENCED_MEMBER_EPOCH,
            Errors.STALE_MEMBER_EPOCH);

    private StaleResponses() {}

    /// Whether a client would give up its position, its sequence numbers, its transaction or its membership.
    static boolean resets(AbstractResponse response) {
        if (response instanceof ProduceResponse produce) {
            for (var topic : produce.data().responses())
                for (var partition : topic.partitionResponses()) if (resets(partition.errorCode())) return true;
            return false;
        }
        if (response instanceof FetchResponse fetch) {
            for (var topic : fetch.data().responses())
                for (var partition : topic.partitions())
                    if (resets(partition.errorCode()) || FetchResponse.isDivergingEpoch(partition)) return true;
            return false;
        }
        return !Collections.disjoint(RESETTING, response.errorCounts().keySet());
    }

    private static boolean resets(short code) {
        return code != 0 && RESETTING.contains(Errors.forCode(code));
    }

    private static boolean dependsOnRole(short code) {
        return code == 0 || resets(code);
    }

    /// May change `response`.
    static AbstractResponse corrected(AbstractRequest request, AbstractResponse response, KeptRoles kept) {
        if (response instanceof FetchResponse fetch) return corrected((FetchRequest) request, fetch, kept);
        if (response instanceof ProduceResponse produce)
            correct(produce.data(), ((ProduceRequest) request).acks() == 1, kept);
        if (response instanceof ListOffsetsResponse offsets) correct(offsets.data(), kept);
        if (response instanceof OffsetsForLeaderEpochResponse epochs) correct(epochs.data(), kept);
        return response;
    }

    private static AbstractResponse corrected(FetchRequest request, FetchResponse response, KeptRoles kept) {
        FetchResponseData data = response.data();
        boolean stale = !kept.confirmed()
                || data.responses().stream()
                        .anyMatch(topic -> topic.partitions().stream()
                                .anyMatch(partition -> dependsOnRole(partition.errorCode())
                                        && !kept.has(topic.topic(), topic.topicId(), partition.partitionIndex())));
        if (!stale) return response;
        new RequestOutcome.Body(response).discard();
        // The session takes the response for sent, so the client has to begin another.
        if (!request.metadata().isFull())
            return FetchResponse.of(new FetchResponseData().setErrorCode(Errors.FETCH_SESSION_ID_NOT_FOUND.code()));
        for (var topic : data.responses()) {
            topic.setPartitions(topic.partitions().stream()
                    .map(partition -> dependsOnRole(partition.errorCode())
                            ? FetchResponse.partitionResponse(partition.partitionIndex(), Errors.NOT_LEADER_OR_FOLLOWER)
                            : partition)
                    .collect(Collectors.toCollection(ArrayList::new)));
        }
        return FetchResponse.of(data.setSessionId(FetchMetadata.INVALID_SESSION_ID));
    }

    private static void correct(ProduceResponseData response, boolean uncommitted, KeptRoles kept) {
        for (var topic : response.responses()) {
            for (var partition : topic.partitionResponses()) {
                boolean doubtful = uncommitted ? dependsOnRole(partition.errorCode()) : resets(partition.errorCode());
                if (doubtful && !kept.has(topic.name(), topic.topicId(), partition.index()))
                    partition
                            .setErrorCode(NOT_LEADER)
                            .setErrorMessage(null)
                            .setBaseOffset(-1)
                            .setLogStartOffset(-1);
            }
        }
    }

    private static void correct(ListOffsetsResponseData response, KeptRoles kept) {
        for (var topic : response.topics()) {
            for (var partition : topic.partitions()) {
                if (dependsOnRole(partition.errorCode())
                        && !kept.has(topic.name(), Uuid.ZERO_UUID, partition.partitionIndex()))
                    partition
                            .setErrorCode(NOT_LEADER)
                            .setOffset(-1)
                            .setTimestamp(-1)
                            .setLeaderEpoch(-1);
            }
        }
    }

    private static void correct(OffsetForLeaderEpochResponseData response, KeptRoles kept) {
        for (var topic : response.topics()) {
            for (var partition : topic.partitions()) {
                if (dependsOnRole(partition.errorCode())
                        && !kept.has(topic.topic(), Uuid.ZERO_UUID, partition.partition()))
                    partition.setErrorCode(NOT_LEADER).setEndOffset(-1).setLeaderEpoch(-1);
            }
        }
    }
}
