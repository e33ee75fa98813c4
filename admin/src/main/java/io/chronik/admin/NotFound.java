package io.chronik.admin;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/// Says what a command was told and the cluster does not have, the same way in every command, and offers the names that
/// were probably meant.
public final class NotFound {
    /// What people call by a name.
    public enum Kind {
        topic,
        group,
        transaction,
        user,
        /// Has no name but what it says.
        rule
    }

    /// The offer is worth a short wait, no more.
    private static final long PATIENCE_SECONDS = 3;

    private NotFound() {}

    /// Why nothing came of what was asked about `name`: a line that names it.
    public static String reason(Admin admin, Kind noun, String name, Throwable error) {
        return isNotFound(noun, error)
                ? missing(noun, name, existing(admin, noun))
                : (noun == Kind.rule ? "ACL" : noun) + " " + name + ": " + AdminResults.reason(error);
    }

    public static boolean isNotFound(Kind noun, Throwable error) {
        return switch (noun) {
            case topic -> error instanceof UnknownTopicOrPartitionException;
            case group -> error instanceof GroupIdNotFoundException;
            case transaction -> error instanceof TransactionalIdNotFoundException;
            case user -> error instanceof ResourceNotFoundException;
            case rule -> false;
        };
    }

    /// As `reason`, to be thrown.
    public static Failure failure(Admin admin, Kind noun, String name, Throwable error) {
        return new Failure(reason(admin, noun, name, error), error);
    }

    /// Whether the cluster has answered: then other things that were asked for may be well.
    public static boolean isErrorResponse(@Nullable Throwable error) {
        return error instanceof ApiException && !(error instanceof org.apache.kafka.common.errors.TimeoutException);
    }

    public static Failure node(int id, Collection<Node> nodes) {
        String ids = nodes.stream().map(Node::id).sorted().map(String::valueOf).collect(Collectors.joining(", "));
        return new Failure("node " + id + " does not exist; the cluster's nodes are " + ids);
    }

    static String missing(Kind noun, String name, Collection<String> existing) {
        String offer = DidYouMean.among(existing, name);
        return noun + " " + name + " does not exist"
                + (offer.isEmpty() ? "; run `chronik " + command(noun) + " list` to see the existing ones" : offer);
    }

    private static String command(Kind noun) {
        return switch (noun) {
            case topic, group, transaction -> noun.name();
            case user -> "security user";
            case rule -> "security acl";
        };
    }

    /// Internal topics too: whoever looks for one may err as well. Nothing when the cluster does not say.
    private static Collection<String> existing(Admin admin, Kind noun) {
        return switch (noun) {
            case topic ->
                ask(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
            case group ->
                ask(admin.listGroups().all()).stream()
                        .map(GroupListing::groupId)
                        .toList();
            case transaction ->
                ask(admin.listTransactions().all()).stream()
                        .map(TransactionListing::transactionalId)
                        .toList();
            case user -> ask(admin.describeUserScramCredentials().users());
            case rule -> List.of();
        };
    }

    private static <T> Collection<T> ask(KafkaFuture<? extends Collection<T>> answer) {
        try {
            return answer.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }
}
