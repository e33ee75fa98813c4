package io.chronik.admin.group;

import io.chronik.protocol.AdminResults;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsOptions;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.Errors;

/// Describes the groups that commit offsets: classic groups, consumer groups and streams groups.
public final class GroupDescriptions {
    private GroupDescriptions() {}

    /// A result for each of `names`, with the caller's authorized operations.
    public static Map<String, Future<ConsumerGroupDescription>> of(Admin admin, Collection<String> names) {
        Map<String, Future<ConsumerGroupDescription>> results = new HashMap<>();
        admin.describeConsumerGroups(names, new DescribeConsumerGroupsOptions().includeAuthorizedOperations(true))
                .describedGroups()
                .forEach((name, result) -> {
                    CompletableFuture<ConsumerGroupDescription> described = new CompletableFuture<>();
                    results.put(name, described);
                    var _ = result.whenComplete((group, failure) -> {
                        if (failure == null) described.complete(group);
                        else if (failure instanceof GroupIdNotFoundException)
                            tryStreams(admin, name, failure, described);
                        else described.completeExceptionally(failure);
                    });
                });
        return results;
    }

    /// If it is no streams group either, or the cluster has none, `notFound` stands.
    private static void tryStreams(
            Admin admin, String name, Throwable notFound, CompletableFuture<ConsumerGroupDescription> described) {
        var options = new DescribeStreamsGroupsOptions().includeAuthorizedOperations(true);
        var _ = AdminResults.resultFor(
                        name,
                        admin.describeStreamsGroups(List.of(name), options).describedGroups())
                .thenApply(StreamsAsConsumerGroup::new)
                .whenComplete((group, failure) -> {
                    if (failure == null) {
                        described.complete(group);
                        return;
                    }
                    Throwable cause = Errors.maybeUnwrapException(failure);
                    boolean isAbsent =
                            cause instanceof GroupIdNotFoundException || cause instanceof UnsupportedVersionException;
                    described.completeExceptionally(isAbsent ? notFound : cause);
                });
    }
}
