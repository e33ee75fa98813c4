package io.chronik.junit.hosted;

import io.chronik.admin.group.TopicGroups;
import io.chronik.protocol.AdminResults;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;

/// Removes the transactions and groups that a test has left behind.
record ClientCleanup(Admin admin, Usage running) {
    /// How long a running producer may take to end its transaction, before it is fenced.
    private static final Duration COMMIT_TIME = Duration.ofSeconds(3);

    void endTransactions() {
        Map<String, Long> open = openTransactions();
        if (open.isEmpty()) return;
        RunningNodes.await(COMMIT_TIME, () -> {
            open.entrySet().retainAll(openTransactions().entrySet());
            return Collections.disjoint(open.keySet(), running.transactionalIds());
        });
        if (!open.isEmpty())
            AdminResults.await(admin.fenceProducers(open.keySet()).all());
    }

    /// The open transactions with their start times, which tell the transactions of one producer apart.
    private Map<String, Long> openTransactions() {
        var states = Set.of(TransactionState.ONGOING, TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_ABORT);
        List<String> ids =
                AdminResults.await(admin.listTransactions(new ListTransactionsOptions().filterStates(states))
                                .all())
                        .stream()
                        .map(TransactionListing::transactionalId)
                        .toList();
        Map<String, Long> open = new HashMap<>();
        AdminResults.await(admin.describeTransactions(ids).all())
                .forEach((id, transaction) ->
                        open.put(id, transaction.transactionStartTimeMs().orElse(-1)));
        return open;
    }

    /// Adds the groups that stay, and their topics, to `running`. A deletion may fail, as when a member has just
    /// joined.
    ///
    /// @param keepsEmpty whether a group without members stays, since an application may have stopped a listener
    void deleteIdleGroups(boolean keepsEmpty) {
        for (var group : TopicGroups.describe(admin, TopicGroups.allNames(admin).toList())) {
            String id = group.groupId();
            group.members()
                    .forEach(member ->
                            onMember(id, member.clientId(), member.assignment().topicPartitions()));
            if (keepsEmpty && group.members().isEmpty()) continue;
            if (running.groups().contains(id)) continue;
            // Streams and static members close without leaving.
            if (!group.members().isEmpty())
                AdminResults.errorOf(
                        admin.removeMembersFromConsumerGroup(id, new RemoveMembersFromConsumerGroupOptions())
                                .all());
            AdminResults.errorOf(admin.deleteConsumerGroups(List.of(id)).all());
        }
        if (!keepsEmpty) deleteIdleShareGroups();
    }

    private void deleteIdleShareGroups() {
        List<String> ids = AdminResults.await(
                        admin.listGroups(ListGroupsOptions.forShareGroups()).all())
                .stream()
                .map(GroupListing::groupId)
                .toList();
        AdminResults.await(admin.describeShareGroups(ids).all()).forEach((id, group) -> {
            group.members()
                    .forEach(member ->
                            onMember(id, member.clientId(), member.assignment().topicPartitions()));
            if (group.members().isEmpty())
                AdminResults.errorOf(admin.deleteShareGroups(List.of(id)).all());
        });
    }

    private void onMember(String group, String clientId, Set<TopicPartition> assignment) {
        if (!running.clientIds().contains(clientId)) return;
        running.groups().add(group);
        assignment.forEach(partition -> running.positioned().add(partition.topic()));
    }
}
