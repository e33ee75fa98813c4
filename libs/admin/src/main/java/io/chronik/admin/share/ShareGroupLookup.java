package io.chronik.admin.share;

import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NotFound;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeShareGroupsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/// Finds share groups. Every method blocks.
public final class ShareGroupLookup {
    private ShareGroupLookup() {}

    public static Stream<String> allNames(Admin admin) {
        return AdminResults.await(
                        admin.listGroups(ListGroupsOptions.forShareGroups()).all())
                .stream()
                .map(GroupListing::groupId);
    }

    /// Describes a group, including the caller's authorized operations. A missing group causes a `Failure` that
    /// suggests similar names.
    public static ShareGroupDescription named(Admin admin, String group) {
        try {
            return describe(admin, group);
        } catch (Failure e) {
            throw e.getCause() == null ? e : NotFound.failure(admin, NotFound.Kind.group, group, e.getCause());
        }
    }

    /// Empty if there is no such group, or if it has another type.
    public static Optional<ShareGroupDescription> find(Admin admin, String group) {
        try {
            return Optional.of(describe(admin, group));
        } catch (Failure e) {
            if (e.getCause() instanceof GroupIdNotFoundException) return Optional.empty();
            throw e;
        }
    }

    private static ShareGroupDescription describe(Admin admin, String group) {
        var options = new DescribeShareGroupsOptions().includeAuthorizedOperations(true);
        return AdminResults.await(AdminResults.resultFor(
                group, admin.describeShareGroups(List.of(group), options).describedGroups()));
    }

    /// Omits a group that was just deleted, or that the user may list but not describe.
    public static List<ShareGroupDescription> describe(Admin admin, Collection<String> names) {
        return NotFound.awaitFound(names, admin.describeShareGroups(names).describedGroups());
    }
}
