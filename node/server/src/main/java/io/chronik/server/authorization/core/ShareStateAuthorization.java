package io.chronik.server.authorization.core;

import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.PermissionCheck;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;

/// The permission that the share coordinator's APIs require. As in Kafka, a client may use them if it may act as a
/// broker. The feature that serves them registers these entries.
public final class ShareStateAuthorization {
    private ShareStateAuthorization() {}

    public static Stream<ApiAuthorization<?, ?>> all() {
        return Stream.of(
                        ApiKeys.INITIALIZE_SHARE_GROUP_STATE,
                        ApiKeys.READ_SHARE_GROUP_STATE,
                        ApiKeys.WRITE_SHARE_GROUP_STATE,
                        ApiKeys.DELETE_SHARE_GROUP_STATE,
                        ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY)
                .map(api -> ApiAuthorization.of(api, PermissionCheck.onCluster(AclOperation.CLUSTER_ACTION)));
    }
}
