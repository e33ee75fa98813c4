package io.chronik.queues.session;

import io.chronik.metadata.ClusterImage;
import io.chronik.partitions.fetch.ReadPermissions;
import io.chronik.queues.runtime.PartitionId;
import io.chronik.queues.runtime.SharePartitionLeader;
import io.chronik.queues.runtime.ShareShard;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;

/// One partition of a [ShareSession]: its share partition or the reason why there is none, and what the client was last
/// told about it.
final class FetchedShare {
    private static final ApiError WITHHELD = new ApiError(
            Errors.OFFSET_NOT_AVAILABLE,
            "The mirror may have keys that its source has deleted; see `chronik link status`.");

    final PartitionId id;

    private String topic = "";
    /// Null while `error` is a failure.
    private @Nullable SharePartitionLeader leader;

    private ApiError error = ApiError.NONE;
    private @Nullable Object permissionBasis;
    /// Null before the first response.
    private @Nullable Errors told;

    FetchedShare(PartitionId id) {
        this.id = id;
    }

    /// Prepares for a fetch. The topic is authorized again whenever the ACLs or the principal have changed.
    void resolve(String groupId, ReadPermissions permissions, ShareShard shard, ClusterImage image, boolean load) {
        Object basis = permissions.basis();
        if (leader != null && basis.equals(permissionBasis) && leader.closedBecause() == null) return;
        leader = null;
        permissionBasis = basis;
        if (!isAccessible(image, permissions) || !load) return;
        switch (shard.open(groupId, id)) {
            case ShareShard.Opened.Leading(SharePartitionLeader opened) -> leader = opened;
            case ShareShard.Opened.Rejected rejected -> error = rejected.error();
        }
    }

    private boolean isAccessible(ClusterImage image, ReadPermissions permissions) {
        TopicAccess access = TopicAccess.of(id, image, permissions);
        topic = access.topic();
        error = access.error() == Errors.NONE ? ApiError.NONE : new ApiError(access.error(), null);
        return error.isSuccess();
    }

    /// Null if the partition has failed in this fetch.
    @Nullable
    SharePartitionLeader leader() {
        return leader;
    }

    /// Fails the partition if its permission has ended or its share partition has closed since the fetch began, or if
    /// it is a withheld mirror.
    void checkReadable(ReadPermissions permissions, ClusterImage image) {
        if (leader != null && !permissions.basis().equals(permissionBasis)) {
            permissionBasis = permissions.basis();
            if (!isAccessible(image, permissions)) fail(error);
        }
        if (leader == null) return;
        ApiError reason = image.links().withholds(id.topicId(), id.partition()) ? WITHHELD : leader.closedBecause();
        if (reason != null) fail(isAccessible(image, permissions) ? reason : error);
    }

    void fail(ApiError reason) {
        leader = null;
        error = reason;
    }

    String topic() {
        return topic;
    }

    ApiError error() {
        return error;
    }

    /// Whether it has an error that the client has not just been told.
    boolean hasNewError() {
        return error.isFailure() && error.error() != told;
    }

    /// Records the present state as told. Returns whether a response must list the partition even without records.
    boolean tell() {
        boolean listed = error.isFailure() || told != Errors.NONE;
        told = error.error();
        return listed;
    }
}
