package io.chronik.partitions.api;

import io.chronik.api.request.ApiHandler;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.net.ClientRequest;
import io.chronik.net.DelegatingRequest;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;

/// Keeps long work off the event loops, where it would stall every other connection of the loop. A request whose cost
/// grows with its own size or with the size of the cluster is authorized, handled and answered
/// [off the loop][ClientRequest#offLoop]. Produce, Fetch and the small requests that clients send all the time stay on
/// the loop. An API that is not listed here counts as long.
///
/// Every request passes through `interceptor`, on whichever thread handles it.
public record SlowRequestOffloader(RequestInterceptor interceptor, Supplier<ClusterImage> image)
        implements RequestInterceptor {
    /// The cost of these is proportional to the size of the request.
    private static final Set<ApiKeys> SHORT_WHEN_SMALL = EnumSet.of(
            ApiKeys.LIST_OFFSETS,
            ApiKeys.OFFSET_FOR_LEADER_EPOCH,
            ApiKeys.DESCRIBE_CLUSTER,
            ApiKeys.FIND_COORDINATOR,
            ApiKeys.JOIN_GROUP,
            ApiKeys.SYNC_GROUP,
            ApiKeys.HEARTBEAT,
            ApiKeys.LEAVE_GROUP,
            ApiKeys.CONSUMER_GROUP_HEARTBEAT,
            ApiKeys.SHARE_FETCH,
            ApiKeys.SHARE_ACKNOWLEDGE,
            ApiKeys.OFFSET_COMMIT,
            ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS,
            ApiKeys.PUSH_TELEMETRY,
            ApiKeys.INIT_PRODUCER_ID,
            ApiKeys.ADD_PARTITIONS_TO_TXN,
            ApiKeys.ADD_OFFSETS_TO_TXN,
            ApiKeys.TXN_OFFSET_COMMIT,
            ApiKeys.END_TXN);

    private static final int SMALL_REQUEST_BYTES = 16 * 1024;
    private static final int FEW_PARTITIONS = 1_000;

    /// `handler`, always run off the event loop.
    public static ApiHandler offLoop(ApiHandler handler) {
        return request -> passOffLoop(RequestInterceptor.OPEN, request, handler);
    }

    @Override
    public void check(ApiKeys api) {
        interceptor.check(api);
    }

    @Override
    public void intercept(ClientRequest request, ApiHandler handler) {
        if (isShort(request, image.get())) interceptor.intercept(request, handler);
        else passOffLoop(interceptor, request, handler);
    }

    /// Whether `request` may be handled on an event loop.
    public static boolean isShort(ClientRequest request, ClusterImage now) {
        ApiKeys api = request.header().apiKey();
        if (api == ApiKeys.PRODUCE || api == ApiKeys.FETCH || api == ApiKeys.API_VERSIONS) return true;
        if (request.bytes() > SMALL_REQUEST_BYTES) return false;
        return request.body() instanceof MetadataRequest metadata
                ? isShort(metadata, now)
                : SHORT_WHEN_SMALL.contains(api);
    }

    /// A producer's Metadata request should not queue behind administrative requests: its records wait for it.
    private static boolean isShort(MetadataRequest request, ClusterImage now) {
        int partitions = 0;
        if (request.isAllTopics()) {
            for (TopicImage topic : now.topicsById().values()) {
                partitions += topic.partitions().size();
                if (partitions > FEW_PARTITIONS) return false;
            }
            return true;
        }
        for (MetadataRequestTopic asked : request.data().topics()) {
            TopicImage topic = now.topicsById().get(asked.topicId());
            if (topic == null && asked.name() != null)
                topic = now.topicsByName().get(asked.name());
            partitions += topic == null ? 1 : topic.partitions().size();
            if (partitions > FEW_PARTITIONS) return false;
        }
        return true;
    }

    private static void passOffLoop(RequestInterceptor interceptor, ClientRequest request, ApiHandler handler) {
        runOffLoop(
                request, () -> interceptor.intercept(request, passed -> handler.handle(new AnsweredOffLoop(passed))));
    }

    private static void runOffLoop(ClientRequest request, Runnable work) {
        request.offLoop(() -> {
            try {
                work.run();
            } catch (Throwable failure) { // As on the event loop: whatever a handler throws is the response.
                request.fail(failure);
            }
        });
    }

    /// Whichever thread has the result, filtering it by ACLs and encoding it happen on a request thread.
    private static final class AnsweredOffLoop extends DelegatingRequest {
        AnsweredOffLoop(ClientRequest request) {
            super(request);
        }

        @Override
        public void reply(AbstractResponse response) {
            runOffLoop(request, () -> request.reply(response));
        }

        @Override
        public void fail(Throwable failure) {
            runOffLoop(request, () -> request.fail(failure));
        }
    }
}
