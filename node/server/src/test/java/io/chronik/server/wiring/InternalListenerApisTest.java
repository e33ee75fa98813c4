package io.chronik.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.request.ApiHandler;
import io.chronik.host.lane.VirtualTime;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.RecordedRequest;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.partitions.replica.ReplicaFetchHandler;
import io.chronik.partitions.replica.ReplicationThrottle;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.junit.jupiter.api.Test;

/// How the internal listener routes Fetch requests.
class InternalListenerApisTest {
    private static final int RAFT_SESSION_ID = -7;
    private static final Uuid ORDERS = new Uuid(5, 5);

    private final VirtualTime time = new VirtualTime();
    private final ApiHandler fetch = InternalListenerApis.routeFetch(
            request -> request.reply(FetchResponse.of(new FetchResponseData().setSessionId(RAFT_SESSION_ID))),
            new ReplicaFetchHandler(
                    (_, _) -> new PartitionLookup.Found.Missing(Errors.UNKNOWN_TOPIC_ID),
                    () -> ClusterImage.EMPTY,
                    _ -> time.lane(),
                    Runnable::run,
                    Runnable::run,
                    new Random(1),
                    10_000,
                    new ReplicationThrottle(_ -> {})));

    @Test
    void aFetchOfTheMetadataLogGoesToRaft() {
        assertThat(fetch(3, Uuid.METADATA_TOPIC_ID).sessionId()).isEqualTo(RAFT_SESSION_ID);
    }

    @Test
    void aFollowersFetchGoesToTheReplicaSessions() {
        assertThat(fetch(3, ORDERS).error()).isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND);
    }

    @Test
    void aConsumersFetchIsRejected() {
        assertThat(fetch(-1, ORDERS).error()).isEqualTo(Errors.INVALID_REQUEST);
    }

    /// Continues a session that does not exist.
    private FetchResponse fetch(int replicaId, Uuid topicId) {
        FetchRequestData request = new FetchRequestData()
                .setReplicaState(new ReplicaState().setReplicaId(replicaId))
                .setSessionId(1)
                .setSessionEpoch(1)
                .setTopics(List.of(new FetchTopic().setTopicId(topicId)));
        return (FetchResponse) RecordedRequest.ask(fetch, ApiKeys.FETCH, ApiKeys.FETCH.latestVersion(), request);
    }
}
