package io.chronik.console.client;

import io.chronik.http.Call;
import io.chronik.http.protocol.HttpError;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;

/// Lets a dry run fail for the permission that its change would lack.
public final class DryRunPermissions {
    private DryRunPermissions() {}

    /// @param resource such as "the topic orders"
    public static void require(AclOperation needed, Set<AclOperation> granted, String resource) {
        if (!granted.contains(needed))
            throw new HttpError(403, "not authorized: this needs " + needed + " on " + resource);
    }

    public static void requireAlterOnCluster(ClientPool clients, Call call) {
        require(AclOperation.ALTER, clients.clusterOperations(call), "the cluster");
    }
}
