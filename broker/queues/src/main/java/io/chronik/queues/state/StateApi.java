package io.chronik.queues.state;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.server.share.SharePartitionKey;

/// One of the five APIs of the share coordinator. Their messages have the same shape but no common type, so this
/// takes them apart and puts them together for code that serves all five.
///
/// @param <P> what a request says of one partition
/// @param <R> the result for one partition
sealed interface StateApi<P, R> permits InitializeApi, ReadApi, WriteApi, DeleteApi, SummaryApi {
    /// The entries of one topic in a request or response.
    record OfTopic<T>(Uuid topicId, List<T> partitions) {}

    record Request<P>(String groupId, List<OfTopic<P>> topics) {
        static <P> Request<P> of(SharePartitionKey key, P partition) {
            return new Request<>(key.groupId(), List.of(new OfTopic<>(key.topicId(), List.of(partition))));
        }
    }

    static StateApi<?, ?> of(ApiKeys api) {
        return switch (api) {
            case INITIALIZE_SHARE_GROUP_STATE -> InitializeApi.API;
            case READ_SHARE_GROUP_STATE -> ReadApi.API;
            case WRITE_SHARE_GROUP_STATE -> WriteApi.API;
            case DELETE_SHARE_GROUP_STATE -> DeleteApi.API;
            case READ_SHARE_GROUP_STATE_SUMMARY -> SummaryApi.API;
            default -> throw new IllegalArgumentException(api + " is not an API of the share coordinator");
        };
    }

    AbstractRequest.Builder<? extends AbstractRequest> builder(Request<P> request);

    Request<P> requestIn(ApiMessage data);

    AbstractResponse response(List<OfTopic<R>> results);

    /// The results of all topics, in order.
    List<R> resultsIn(ApiMessage data);

    int partitionOf(P partition);

    ApiError errorOf(R result);

    R failure(int partition, ApiError error);

    CoordinatorResult<R, CoordinatorRecord> apply(StateShard shard, SharePartitionKey key, P partition);
}
