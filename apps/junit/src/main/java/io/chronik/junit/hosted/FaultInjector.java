package io.chronik.junit.hosted;

import io.chronik.net.ClientRequest;
import io.chronik.net.DelegatingRequest;
import io.chronik.net.RequestHandler;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.jspecify.annotations.Nullable;

/// Injects the faults that a test asks for between the clients and the node. Thread-safe.
final class FaultInjector {
    private final AtomicInteger refusalsLeft = new AtomicInteger();
    private final Set<TopicIdPartition> leaderless = ConcurrentHashMap.newKeySet();
    private volatile Errors refusal = Errors.NONE;
    private volatile Duration delay = Duration.ZERO;

    void slow(Duration by) {
        delay = by;
    }

    void refuse(int requests, Errors error) {
        refusal = error;
        refusalsLeft.set(requests);
    }

    void loseLeadership(TopicIdPartition partition) {
        leaderless.add(partition);
    }

    void heal() {
        delay = Duration.ZERO;
        refusalsLeft.set(0);
        leaderless.clear();
    }

    void handle(ClientRequest request, RequestHandler node) {
        Errors error = request.body() instanceof ProduceRequest produce ? errorFor(produce.data()) : Errors.NONE;
        if (error == Errors.NONE) node.handle(new FaultyRequest(request));
        else if (((ProduceRequest) request.body()).acks() == 0)
            request.close("rejected by a fault that the test injected");
        else request.fail(error.exception());
    }

    /// The error applies to the whole request. The producer then retries the partitions that have a leader
    /// separately.
    private Errors errorFor(ProduceRequestData request) {
        if (refusalsLeft.getAndUpdate(left -> Math.max(0, left - 1)) > 0) return refusal;
        boolean isLed = request.topicData().stream()
                .noneMatch(topic -> topic.partitionData().stream()
                        .anyMatch(partition -> isLeaderless(topic.name(), topic.topicId(), partition.index())));
        return isLed ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER;
    }

    /// A request identifies a topic by name or by ID, depending on its version.
    private boolean isLeaderless(@Nullable String name, Uuid id, int partition) {
        return leaderless.stream()
                .anyMatch(lost -> lost.partition() == partition
                        && (lost.topic().equals(name) || lost.topicId().equals(id)));
    }

    private final class FaultyRequest extends DelegatingRequest {
        FaultyRequest(ClientRequest request) {
            super(request);
        }

        @Override
        public void reply(AbstractResponse response) {
            if (response.data() instanceof MetadataResponseData metadata) {
                for (var topic : metadata.topics())
                    for (var partition : topic.partitions()) {
                        if (isLeaderless(topic.name(), topic.topicId(), partition.partitionIndex()))
                            partition.setLeaderId(-1).setErrorCode(Errors.LEADER_NOT_AVAILABLE.code());
                    }
            } else if (response.data() instanceof FetchResponseData fetched) {
                for (var topic : fetched.responses())
                    for (var partition : topic.partitions()) {
                        if (isLeaderless(topic.topic(), topic.topicId(), partition.partitionIndex()))
                            partition.setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code());
                    }
            }
            ApiKeys api = response.apiKey();
            boolean isLate = delay.compareTo(Duration.ZERO) > 0
                    && (api == ApiKeys.PRODUCE || api == ApiKeys.FETCH || api == ApiKeys.SHARE_FETCH);
            if (isLate)
                CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS)
                        .execute(() -> request.reply(response));
            else request.reply(response);
        }
    }
}
