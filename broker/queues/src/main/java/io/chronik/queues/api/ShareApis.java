package io.chronik.queues.api;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.nodes.FeatureUpdates;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.api.records.FetchMeter;
import io.chronik.partitions.api.records.LeaderHints;
import io.chronik.partitions.fetch.FetchLimits;
import io.chronik.partitions.fetch.ReadAuthorizer;
import io.chronik.queues.runtime.PartitionId;
import io.chronik.queues.session.ShareCall;
import io.chronik.queues.session.ShareFetchTerms;
import io.chronik.queues.session.ShareResult;
import io.chronik.queues.session.ShareSessions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;

/// Handles ShareFetch and ShareAcknowledge requests. It checks what needs no state, and passes the rest to the member's
/// session. Thread-safe.
///
/// @param maxFetchBytes the node's `fetch.max.bytes`
public record ShareApis(
        ShareSessions sessions,
        LeaderHints leaders,
        ReadAuthorizer authorizer,
        FetchMeter meter,
        Supplier<ClusterImage> image,
        int maxFetchBytes) {
    private static final int MAX_MEMBER_ID_CHARS = 36;
    private static final byte BATCH_OPTIMIZED = 0;
    private static final byte RECORD_LIMIT = 1;

    public void fetch(ClientRequest request) {
        ShareFetchRequestData data = (ShareFetchRequestData) request.body().data();
        Consumer<ShareResult> respond = respondWith(ShareResponder::toFetch, request);
        try {
            check(data.groupId(), data.memberId());
            checkFetch(data);
        } catch (ApiException invalid) {
            respond.accept(rejection(invalid));
            return;
        }
        var acknowledgements = AcknowledgementReader.read(data);
        ShareCall call = new ShareCall(
                request,
                data.groupId(),
                data.memberId(),
                data.shareSessionEpoch(),
                authorizer,
                acknowledgements,
                respond);
        sessions.fetch(call, termsOf(data));
    }

    public void acknowledge(ClientRequest request) {
        ShareAcknowledgeRequestData data =
                (ShareAcknowledgeRequestData) request.body().data();
        Consumer<ShareResult> respond = respondWith(ShareResponder::toAcknowledge, request);
        try {
            check(data.groupId(), data.memberId());
        } catch (ApiException invalid) {
            respond.accept(rejection(invalid));
            return;
        }
        var acknowledgements = AcknowledgementReader.read(data);
        sessions.acknowledge(new ShareCall(
                request,
                data.groupId(),
                data.memberId(),
                data.shareSessionEpoch(),
                authorizer,
                acknowledgements,
                respond));
    }

    private Consumer<ShareResult> respondWith(BiConsumer<ShareResponder, ShareResult> response, ClientRequest request) {
        ShareResponder responder = new ShareResponder(request, leaders, meter, new LinkedHashMap<>());
        return result ->
                request.guarded(() -> response.accept(responder, result)).run();
    }

    private void check(@Nullable String groupId, @Nullable String memberId) {
        FeatureUpdates.requireEnabled(image.get(), FeatureUpdates.SHARE_GROUPS, "A share group");
        if (groupId == null) throw new InvalidRequestException("The group id is missing.");
        if (memberId == null || memberId.isEmpty() || memberId.length() > MAX_MEMBER_ID_CHARS)
            throw new InvalidRequestException("The member id must have 1 to " + MAX_MEMBER_ID_CHARS + " characters.");
    }

    private static void checkFetch(ShareFetchRequestData data) {
        boolean fetches =
                data.maxBytes() != 0 || data.minBytes() != 0 || data.maxRecords() != 0 || data.maxWaitMs() != 0;
        if (data.isRenewAck() && fetches)
            throw new InvalidRequestException(
                    "With IsRenewAck, MaxBytes, MinBytes, MaxRecords and MaxWaitMs must be 0.");
        if (data.shareAcquireMode() != BATCH_OPTIMIZED && data.shareAcquireMode() != RECORD_LIMIT)
            throw new InvalidRequestException("Unknown share acquire mode " + data.shareAcquireMode() + ".");
    }

    private static ShareResult rejection(ApiException invalid) {
        return new ShareResult.Rejected(new ApiError(Errors.forException(invalid), invalid.getMessage()));
    }

    private ShareFetchTerms termsOf(ShareFetchRequestData data) {
        List<PartitionId> added = new ArrayList<>();
        for (var topic : data.topics())
            for (var partition : topic.partitions())
                added.add(new PartitionId(topic.topicId(), partition.partitionIndex()));
        List<PartitionId> forgotten = new ArrayList<>(0);
        if (data.shareSessionEpoch() != 0) {
            for (var topic : data.forgottenTopicsData())
                for (int partition : topic.partitions()) forgotten.add(new PartitionId(topic.topicId(), partition));
        }
        FetchLimits limits = FetchLimits.of(data.maxWaitMs(), data.minBytes(), data.maxBytes(), maxFetchBytes);
        boolean recordLimit = data.shareAcquireMode() == RECORD_LIMIT;
        return new ShareFetchTerms(
                added, forgotten, limits, data.maxRecords(), data.batchSize(), recordLimit, data.isRenewAck());
    }
}
