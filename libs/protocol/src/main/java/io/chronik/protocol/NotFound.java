package io.chronik.protocol;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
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

/// Builds the "does not exist" messages of all commands, with suggestions of similar names.
public final class NotFound {
    /// The kinds of named objects. The constants appear in table headings and JSON field names.
    public enum Kind {
        topic,
        group,
        transaction,
        user,
        /// An ACL, which has no name and is identified by its contents.
        rule
    }

    /// Suggestions are only worth a short wait.
    private static final long TIMEOUT_MS = 3_000;

    private NotFound() {}

    /// A one-line message about why the request for `name` failed.
    public static String reason(Admin admin, Kind kind, String name, Throwable error) {
        return isNotFound(kind, error)
                ? missing(kind, name, existing(admin, kind))
                : (kind == Kind.rule ? "ACL" : kind) + " " + name + ": " + AdminResults.reason(error);
    }

    public static boolean isNotFound(Kind kind, Throwable error) {
        return switch (kind) {
            case topic -> error instanceof UnknownTopicOrPartitionException;
            case group -> error instanceof GroupIdNotFoundException;
            case transaction -> error instanceof TransactionalIdNotFoundException;
            case user -> error instanceof ResourceNotFoundException;
            case rule -> false;
        };
    }

    /// Wraps [#reason] in an exception.
    public static Failure failure(Admin admin, Kind kind, String name, Throwable error) {
        return new Failure(reason(admin, kind, name, error), error);
    }

    /// Whether the cluster responded with an error. Unlike after a timeout, other items of the request may have
    /// succeeded.
    public static boolean isErrorResponse(@Nullable Throwable error) {
        return error instanceof ApiException && !(error instanceof org.apache.kafka.common.errors.TimeoutException);
    }

    /// Waits for the results of `names`, and omits those for which the cluster responded with an error.
    public static <T> List<T> awaitFound(Collection<String> names, Map<String, ? extends Future<T>> results) {
        List<T> found = new ArrayList<>();
        for (String name : names) {
            try {
                found.add(AdminResults.await(AdminResults.resultFor(name, results)));
            } catch (Failure e) {
                if (!isErrorResponse(e.getCause())) throw e;
            }
        }
        return found;
    }

    public static Failure node(int id, Collection<Node> nodes) {
        String ids = nodes.stream().map(Node::id).sorted().map(String::valueOf).collect(Collectors.joining(", "));
        return new Failure("node " + id + " does not exist; the cluster's nodes are " + ids);
    }

    static String missing(Kind kind, String name, Collection<String> existing) {
        String suggestion = DidYouMean.among(existing, name);
        return kind + " " + name + " does not exist"
                + (suggestion.isEmpty()
                        ? "; run `chronik " + command(kind) + " list` to see the existing ones"
                        : suggestion);
    }

    private static String command(Kind kind) {
        return switch (kind) {
            case topic, group, transaction -> kind.name();
            case user -> "security user";
            case rule -> "security acl";
        };
    }

    /// The names to suggest from, including internal topics. Empty if the cluster does not provide them in time.
    private static Collection<String> existing(Admin admin, Kind kind) {
        return switch (kind) {
            case topic ->
                awaitNames(admin.listTopics(new ListTopicsOptions().listInternal(true))
                        .names());
            case group ->
                awaitNames(admin.listGroups().all()).stream()
                        .map(GroupListing::groupId)
                        .toList();
            case transaction ->
                awaitNames(admin.listTransactions().all()).stream()
                        .map(TransactionListing::transactionalId)
                        .toList();
            case user -> awaitNames(admin.describeUserScramCredentials().users());
            case rule -> List.of();
        };
    }

    private static <T> Collection<T> awaitNames(KafkaFuture<? extends Collection<T>> response) {
        return AdminResults.find(response, TIMEOUT_MS).map(List::<T>copyOf).orElse(List.of());
    }
}
