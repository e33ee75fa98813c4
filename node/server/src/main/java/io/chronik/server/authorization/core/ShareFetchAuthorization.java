package io.chronik.server.authorization.core;

import io.chronik.api.authorization.Permission;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.PermissionCheck;
import io.chronik.server.authorization.Requirement.WhenDenied;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/// The permissions that ShareFetch and ShareAcknowledge require. A session reads topics that its requests do not name,
/// so it authorizes them itself, and the entries for topics only document that. The queues feature registers both.
public final class ShareFetchAuthorization {
    private static final Permission READ_GROUP = Permission.of(ResourceType.GROUP, AclOperation.READ);
    private static final Permission READ_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.READ);

    private ShareFetchAuthorization() {}

    public static ApiAuthorization<?, ?> fetch() {
        return of(ApiKeys.SHARE_FETCH, ShareFetchRequestData::groupId);
    }

    public static ApiAuthorization<?, ?> acknowledge() {
        return of(ApiKeys.SHARE_ACKNOWLEDGE, ShareAcknowledgeRequestData::groupId);
    }

    private static <Q extends ApiMessage> ApiAuthorization<Q, ApiMessage> of(
            ApiKeys api, Function<Q, @Nullable String> groupOf) {
        return ApiAuthorization.of(
                api,
                PermissionCheck.named(READ_GROUP, groupOf),
                new PermissionCheck<>(READ_TOPIC, WhenDenied.REJECT_PART, _ -> {}));
    }
}
