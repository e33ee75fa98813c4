package io.chronik.server.api.internal;

import io.chronik.api.request.ApiHandler;
import io.chronik.net.ClientRequest;
import io.chronik.quorum.MetadataLog;
import java.util.EnumSet;
import java.util.Set;
import org.apache.kafka.common.message.BeginQuorumEpochResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.EndQuorumEpochResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.message.UpdateRaftVoterResponseData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.BeginQuorumEpochResponse;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.EndQuorumEpochResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.FetchSnapshotResponse;
import org.apache.kafka.common.requests.UpdateRaftVoterResponse;
import org.apache.kafka.common.requests.VoteResponse;
import org.jspecify.annotations.Nullable;

/// Passes the Raft requests of the metadata quorum to the Raft library unchanged. Requests to add or remove voters
/// go through the controller instead, which knows the nodes' addresses.
public record RaftHandler(MetadataLog log) implements ApiHandler {
    /// The APIs that it handles. It also gets FETCH for the metadata topic.
    public static final Set<ApiKeys> APIS = Set.copyOf(EnumSet.of(
            ApiKeys.VOTE,
            ApiKeys.BEGIN_QUORUM_EPOCH,
            ApiKeys.END_QUORUM_EPOCH,
            ApiKeys.FETCH_SNAPSHOT,
            ApiKeys.UPDATE_RAFT_VOTER,
            ApiKeys.DESCRIBE_QUORUM));

    @Override
    public void handle(ClientRequest request) {
        var _ = log.handle(
                        request.connection().listener(),
                        request.header().apiVersion(),
                        request.body().data())
                .whenComplete((response, failure) -> reply(request, response, failure));
    }

    /// On failure it closes the connection instead of sending an error, so that the peer looks for another leader
    /// immediately.
    private static void reply(ClientRequest request, @Nullable ApiMessage response, @Nullable Throwable failure) {
        if (response != null)
            request.guarded(() -> request.reply(response(response))).run();
        else request.close("the metadata quorum did not respond: " + failure);
    }

    private static AbstractResponse response(ApiMessage response) {
        return switch (response) {
            case FetchResponseData fetch -> FetchResponse.of(fetch);
            case FetchSnapshotResponseData fetch -> new FetchSnapshotResponse(fetch);
            case VoteResponseData vote -> new VoteResponse(vote);
            case BeginQuorumEpochResponseData begin -> new BeginQuorumEpochResponse(begin);
            case EndQuorumEpochResponseData end -> new EndQuorumEpochResponse(end);
            case UpdateRaftVoterResponseData update -> new UpdateRaftVoterResponse(update);
            case DescribeQuorumResponseData describe -> new DescribeQuorumResponse(describe);
            default -> throw new IllegalArgumentException("not a Raft response: " + response.getClass());
        };
    }
}
