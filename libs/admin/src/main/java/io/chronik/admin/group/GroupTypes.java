package io.chronik.admin.group;

import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NotFound;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.jspecify.annotations.Nullable;

/// Tells share and streams groups from consumer groups, which have different requests. It asks the groups'
/// coordinators, because ListGroups would wait for every node.
public final class GroupTypes {
    private GroupTypes() {}

    public static GroupType of(Admin admin, String name) {
        return AdminResults.resultFor(name, of(admin, List.of(name)));
    }

    /// `SHARE`, `STREAMS` or `CONSUMER` for each name. `CONSUMER` also stands for a classic group, and for one that
    /// is missing or that the user may not describe; the next request reports that.
    public static Map<String, GroupType> of(Admin admin, Collection<String> names) {
        var consumer = admin.describeConsumerGroups(names).describedGroups();
        // Only these are asked about, because the client logs an error if a cluster has no such groups yet.
        List<String> others = names.stream()
                .filter(name -> errorOf(AdminResults.resultFor(name, consumer)) instanceof GroupIdNotFoundException)
                .toList();
        var share = admin.describeShareGroups(others).describedGroups();
        var streams = admin.describeStreamsGroups(others).describedGroups();
        Map<String, GroupType> types = new HashMap<>();
        names.forEach(name -> types.put(name, GroupType.CONSUMER));
        for (String name : others) {
            if (exists(AdminResults.resultFor(name, share))) types.put(name, GroupType.SHARE);
            else if (exists(AdminResults.resultFor(name, streams))) types.put(name, GroupType.STREAMS);
        }
        return types;
    }

    /// Topics are authorized only after the group was found.
    private static boolean exists(Future<?> description) {
        Throwable error = errorOf(description);
        return error == null || error instanceof TopicAuthorizationException;
    }

    /// The error in the coordinator's response. Throws if there was no response.
    private static @Nullable Throwable errorOf(Future<?> description) {
        try {
            AdminResults.await(description);
            return null;
        } catch (Failure e) {
            if (!NotFound.isErrorResponse(e.getCause())) throw e;
            return e.getCause();
        }
    }
}
