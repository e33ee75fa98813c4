package io.chronik.cli.apply;

import io.chronik.protocol.cost.Cost;
import io.chronik.protocol.cost.CostRequest;
import io.chronik.protocol.cost.Costs;
import io.chronik.protocol.cost.Proposal;
import io.chronik.protocol.trash.TrashClient;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;

/// Asks the cluster what a plan costs, and adds that to the plan.
record PlanCosts(ClusterClients clients, Plan plan) {
    /// Adds the costs of a valid plan. The costs of pruning are in it already.
    ///
    /// @param restored by an earlier plan, which has had the costs of their retention
    void addAll(Map<String, TopicState> topics, List<PlannedChange.Restore> restored) {
        List<Proposal> proposals = plan.all(PlannedChange.class).stream()
                .flatMap(change -> proposals(change, restored))
                .toList();
        add(new CostRequest(proposals)
                .send(clients.extensions())
                .orElseGet(() -> new EstimatedCosts(clients, topics, System.currentTimeMillis()).of(plan)));
    }

    /// Only nodes that can tell this store the owners of topics.
    Costs addPruning(Collection<String> topics) {
        List<Proposal> proposals = topics.stream()
                .<Proposal>map(topic -> new Proposal.DeleteTopic(topic, false))
                .toList();
        Costs costs = new CostRequest(proposals).send(clients.extensions()).orElseThrow();
        add(costs.where(cost -> cost.records() != 0));
        return costs;
    }

    private static Stream<Proposal> proposals(PlannedChange change, List<PlannedChange.Restore> restored) {
        return switch (change) {
            case PlannedChange.Configure(var _, var resource, var _, var values) -> {
                Map<String, Optional<String>> open = new TreeMap<>(values);
                for (PlannedChange.Restore done : restored)
                    if (done.topic().topic().equals(resource.name()))
                        open.keySet().removeAll(done.retention().keySet());
                yield Stream.of(Proposal.configure(resource.type(), resource.name(), open));
            }
            case PlannedChange.Restore(var _, var topic, var retention) ->
                Stream.of(new Proposal.Restore(
                        TrashClient.id(topic.id()),
                        Proposal.configure(ConfigResource.Type.TOPIC, topic.topic(), retention)));
            case PlannedChange.AddPartitions grown -> Stream.of(new Proposal.AddPartitions(grown.topic()));
            case PlannedChange.AddAcl added -> Stream.of(Proposal.adding(added.acl()));
            case PlannedChange.RemoveAcl removed -> Stream.of(Proposal.removing(removed.acl()));
            case PlannedChange.Members(var _, String group, var users, boolean areAdded) ->
                Stream.of(areAdded ? new Proposal.AddMembers(group, users) : new Proposal.RemoveMembers(group, users));
            case PlannedChange.CreateTopic _,
                    PlannedChange.Adopt _,
                    PlannedChange.Resize _,
                    PlannedChange.Trash _,
                    PlannedChange.ConfigureSubject _,
                    PlannedChange.Register _,
                    PlannedChange.SetQuota _,
                    PlannedChange.SetPassword _ -> Stream.empty();
        };
    }

    private void add(Costs costs) {
        for (Cost cost : costs.all()) {
            switch (cost.kind()) {
                case DATA_LOSS, NO_UNDO, STATE_LOSS -> plan.risks().add(Risk.of(cost, Risk.DATA_LOSS));
                case REPARTITION -> plan.risks().add(Risk.of(cost, Risk.REPARTITION));
                case TRASH -> plan.risks().add(Risk.of(cost, Risk.PRUNE));
                case WARNING -> plan.risks().add(Risk.of(cost, ""));
                case ACCESS_LOST, ACCESS_GAINED -> plan.access().add(cost);
                case DOUBT -> plan.notes().add(cost.text());
            }
        }
        plan.risks().sort(Comparator.comparing(Risk::topic));
    }
}
