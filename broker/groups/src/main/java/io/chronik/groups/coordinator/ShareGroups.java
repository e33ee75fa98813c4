package io.chronik.groups.coordinator;

import io.chronik.base.Lane;
import io.chronik.groups.sharestate.StartOffsets;
import io.chronik.metadata.ClusterImage;
import io.chronik.partitions.coordinator.ShareStateAdmin;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;

/// The share groups (KIP-932) among [Groups]. Threads, futures and errors are as there.
public final class ShareGroups {
    private final Groups groups;
    private final Supplier<ClusterImage> image;
    private final StartOffsets starts;
    private final ShareHeartbeats heartbeats;

    /// `image` is the node's current one.
    public ShareGroups(Groups groups, Supplier<ShareStateAdmin> states, Supplier<ClusterImage> image, Lane timers) {
        this.groups = groups;
        this.starts = new StartOffsets();
        this.image = image;
        this.heartbeats = new ShareHeartbeats(states, image, starts, timers);
    }

    public CompletableFuture<ShareGroupHeartbeatResponseData> heartbeat(
            AuthorizableRequestContext context, ShareGroupHeartbeatRequestData request) {
        return groups.ask(shards -> {
            RequestTexts.check(request);
            RequestTexts.check("client id", context.clientId(), 0);
            return new ShareAdmission(shards.admission())
                    .heartbeat(
                            request,
                            context.clientId(),
                            () -> heartbeats.heartbeat(shards.library(), context, request));
        });
    }

    /// In no particular order.
    public CompletableFuture<List<ShareGroupDescribeResponseData.DescribedGroup>> describe(
            AuthorizableRequestContext context, List<String> groupIds) {
        return groups.ask(shards -> shards.library().shareGroupDescribe(context, groupIds));
    }

    /// `topics` null in `group` asks for every partition that has a state.
    public CompletableFuture<DescribeShareGroupOffsetsResponseGroup> describeOffsets(
            AuthorizableRequestContext context, DescribeShareGroupOffsetsRequestGroup group) {
        return groups.ask(shards -> group.topics() == null
                ? shards.library().describeShareGroupAllOffsets(context, group)
                : shards.library().describeShareGroupOffsets(context, group));
    }

    /// Creates the group if necessary. No partition in `request` is negative: the caller has checked them.
    public CompletableFuture<AlterShareGroupOffsetsResponseData> alterOffsets(
            AuthorizableRequestContext context, AlterShareGroupOffsetsRequestData request) {
        return groups.ask(shards -> {
            RequestTexts.check("group id", request.groupId(), 0);
            heartbeats.sweepSubscriptions(shards.library());
            return new ShareAdmission(shards.admission())
                    .reset(request, () -> shards.library().alterShareGroupOffsets(context, request.groupId(), request))
                    .thenApply(altered -> noteReset(request.groupId(), altered));
        });
    }

    private AlterShareGroupOffsetsResponseData noteReset(String groupId, AlterShareGroupOffsetsResponseData altered) {
        for (var result : altered.responses())
            image.get().topic(result.topicId()).ifPresent(topic -> starts.onReset(groupId, topic));
        return altered;
    }

    public CompletableFuture<DeleteShareGroupOffsetsResponseData> deleteOffsets(
            AuthorizableRequestContext context, DeleteShareGroupOffsetsRequestData request) {
        return groups.ask(shards -> shards.library().deleteShareGroupOffsets(context, request))
                .thenApply(deleted -> {
                    for (var topic : deleted.responses())
                        if (topic.errorCode() == 0) starts.onOffsetsDeleted(request.groupId(), topic.topicName());
                    return deleted;
                });
    }
}
