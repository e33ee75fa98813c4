package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.election.Elr;
import io.chronik.metadata.tier.RemoteLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Elects leaders and adjusts ISRs after a node's state has changed. The leader is the first eligible ISR member in
/// replica order. If there is none, the partition has no leader, unless the topic allows an unclean election. Then
/// any eligible replica is elected, and the records that only the others had are lost.
///
/// A partition with eligible leader replicas gets its next leader from [LogComparison] instead. One that is
/// still being loaded from a backup has all its records in the store, so any replica can take over.
///
/// The leader epoch increases with every election, and also when the leader stays but has a new process. The given
/// image must already show the node's new state.
public final class PartitionElections {
    /// How a node's state change affects the ISR and the leader epoch.
    private record Event(int node, Isr isr, boolean newProcess) {
        enum Isr {
            /// Removes the fenced members, in the partitions that the node now leads.
            WITHOUT_FENCED,
            /// Removes the node if another ISR member can lead. Otherwise all members stay: nothing is
            /// acknowledged until one of them returns, so whichever returns first has all the data.
            LEAVE_IF_OTHER_LEADS,
            /// Like [#LEAVE_IF_OTHER_LEADS], but only where the other members are enough for `acks=all`.
            LEAVE_IF_OTHERS_SUFFICE,
            /// Removes the node, which may have lost records without noticing. It stays a candidate unless
            /// another member is known to carry on.
            DOUBT,
            /// Removes the node, which has lost its data.
            LEAVE
        }
    }

    private final ClusterImage image;
    private final Predicate<TopicImage> uncleanAllowed;
    private final @Nullable ElrPolicy policy;

    /// Use it for elections that remove no replica from an ISR.
    public PartitionElections(ClusterImage image, Predicate<TopicImage> uncleanAllowed) {
        this(image, uncleanAllowed, null);
    }

    public PartitionElections(ClusterImage image, Predicate<TopicImage> uncleanAllowed, @Nullable ElrPolicy policy) {
        this.policy = policy;
        this.image = image;
        this.uncleanAllowed = uncleanAllowed;
    }

    /// The node is presumed dead, but may return with its data.
    public List<Command> onFenced(int node) {
        return after(new Event(node, Event.Isr.LEAVE_IF_OTHER_LEADS, false));
    }

    /// A new, fenced process of the node has registered with the same disk. `heard` tells which other nodes are
    /// known to be alive, and not merely unfenced.
    public List<Command> onRegistered(int node, IntPredicate heard) {
        return after(new Event(node, Event.Isr.LEAVE_IF_OTHER_LEADS, true), heard);
    }

    /// Like [#onRegistered], if the previous process did not shut down cleanly.
    public List<Command> onUncleanStart(int node, IntPredicate heard) {
        if (!ElrPolicy.isEnabled(image)) return onRegistered(node, heard);
        return after(new Event(node, Event.Isr.DOUBT, true), heard);
    }

    /// The node gives up the leaderships that others can take, and keeps the rest until it stops.
    /// At most `limit` partitions change.
    public List<Command> onShuttingDown(int node, long limit) {
        return after(new Event(node, Event.Isr.LEAVE_IF_OTHER_LEADS, false), _ -> true, limit);
    }

    /// The node works badly, and gives up the leaderships that others can take. It stays in the ISRs that need it,
    /// because slow writes are better than none.
    public List<Command> onHandOver(int node) {
        return after(new Event(node, Event.Isr.LEAVE_IF_OTHERS_SUFFICE, false));
    }

    /// The node is alive and eligible to lead again.
    public List<Command> onUnfenced(int node) {
        return after(new Event(node, Event.Isr.WITHOUT_FENCED, false));
    }

    /// The node has lost its data, so it leaves every ISR.
    public List<Command> onNewDisk(int node) {
        return after(new Event(node, Event.Isr.LEAVE, true));
    }

    /// Elects leaders for the leaderless partitions of these topics.
    public List<Command> forLeaderless(Collection<TopicImage> topics) {
        ElectionBatches batches = new ElectionBatches();
        for (TopicImage topic : topics) {
            int partition = 0;
            for (PartitionImage before : topic.partitions()) {
                int index = partition++;
                if (before.hasLeader()) continue;
                settled(topic, index, before).ifPresent(one -> batches.add(topic.id(), one));
            }
        }
        return batches.commands();
    }

    /// Elects another leader for one partition if the current one is not eligible.
    Optional<Command.Election> settled(TopicImage topic, int partition, PartitionImage before) {
        return change(topic, partition, before, before.isr(), before.elr(), false);
    }

    /// Whether the preferred replica could lead but does not.
    boolean imbalanced(PartitionImage state) {
        if (state.replicas().isEmpty()) return false;
        int preferred = state.replicas().getFirst();
        return state.leader() != preferred && state.isr().contains(preferred) && mayLead(preferred);
    }

    static Command.Election preferred(int partition, PartitionImage before) {
        return new Command.Election(
                partition,
                before.replicas().getFirst(),
                before.isr(),
                before.leaderEpoch() + 1,
                before.partitionEpoch() + 1,
                false,
                before.elr());
    }

    /// Elects a live ISR member, or else the live replica with the best log. Empty if there is none.
    Optional<Command.Election> unclean(int partition, PartitionImage before, List<LogEnd> logs) {
        int inSync = first(before.replicas(), before.isr());
        int leader = inSync == PartitionImage.NO_LEADER
                ? LogComparison.leastLoss(before, logs)
                        .map(LogEnd::node)
                        .orElseGet(() -> first(before.replicas(), before.replicas()))
                : inSync;
        if (leader == PartitionImage.NO_LEADER) return Optional.empty();
        boolean unclean = inSync == PartitionImage.NO_LEADER;
        return Optional.of(new Command.Election(
                partition,
                leader,
                unclean ? List.of(leader) : before.isr(),
                before.leaderEpoch() + 1,
                before.partitionEpoch() + 1,
                unclean,
                unclean ? Elr.NONE : before.elr()));
    }

    public boolean mayLead(int nodeId) {
        NodeImage node = image.nodes().get(nodeId);
        return node != null && node.mayLead();
    }

    /// A live node has lost one replica, or it is damaged. With `fences`, a new leader epoch makes the
    /// leader forget what that replica has fetched.
    Optional<Command.Election> onLostReplica(
            int node, TopicImage topic, int partition, PartitionImage before, boolean fences) {
        List<Integer> others = without(node, before.isr());
        if (!fences && !before.isCandidate(node) && before.leader() != node) return Optional.empty();
        return change(topic, partition, before, others, before.elr().without(node), fences || before.leader() == node);
    }

    private List<Command> after(Event event) {
        return after(event, _ -> true);
    }

    private List<Command> after(Event event, IntPredicate heard) {
        return after(event, heard, Long.MAX_VALUE);
    }

    private List<Command> after(Event event, IntPredicate heard, long limit) {
        ElectionBatches batches = new ElectionBatches();
        for (TopicImage topic : image.topicsOf(event.node())) {
            int partition = 0;
            for (PartitionImage before : topic.partitions()) {
                int index = partition++;
                if (batches.size() >= limit) return batches.commands();
                if (!before.replicas().contains(event.node())) continue;
                boolean newTerm = event.newProcess() && before.leader() == event.node();
                List<Integer> isr = isr(event, topic, before, heard);
                change(topic, index, before, isr, elr(event, topic, before, isr, heard), newTerm)
                        .map(election -> event.isr() == Event.Isr.WITHOUT_FENCED
                                ? withoutFenced(election, event, topic, before)
                                : election)
                        .ifPresent(election -> batches.add(topic.id(), election));
            }
        }
        return batches.commands();
    }

    private List<Integer> isr(Event event, TopicImage topic, PartitionImage before, IntPredicate heard) {
        List<Integer> others = without(event.node(), before.isr());
        return switch (event.isr()) {
            case WITHOUT_FENCED -> before.isr();
            case LEAVE -> others;
            case DOUBT -> before.replicas().size() == 1 ? before.isr() : others;
            case LEAVE_IF_OTHER_LEADS -> carriesOn(others, before, heard) ? others : before.isr();
            case LEAVE_IF_OTHERS_SUFFICE ->
                carriesOn(others, before, heard) && suffice(others, topic, before) ? others : before.isr();
        };
    }

    private boolean suffice(List<Integer> isr, TopicImage topic, PartitionImage before) {
        return policy == null || isr.stream().filter(this::isUnfenced).count() >= policy.required(topic, before);
    }

    private boolean carriesOn(List<Integer> isr, PartitionImage before, IntPredicate heard) {
        for (int member : isr) if (canKeepLeading(member, before) && heard.test(member)) return true;
        return false;
    }

    private Elr elr(Event event, TopicImage topic, PartitionImage before, List<Integer> isr, IntPredicate heard) {
        return switch (event.isr()) {
            case WITHOUT_FENCED, LEAVE_IF_OTHER_LEADS, LEAVE_IF_OTHERS_SUFFICE -> elr(topic, before, isr);
            case LEAVE -> before.elr().without(event.node());
            case DOUBT ->
                (carriesOn(isr, before, heard) ? elr(topic, before, isr) : before.outside(isr)).doubting(event.node());
        };
    }

    /// Eligible replicas stay until a leader has shown that it is alive, by changing the ISR itself.
    private Elr elr(TopicImage topic, PartitionImage before, List<Integer> isr) {
        if (!before.elr().isEmpty()) return before.outside(isr);
        if (policy == null || isr.equals(before.isr())) return Elr.NONE;
        // The last member may have lost power too. If it is alive, it clears the list.
        return isr.size() == 1 && ElrPolicy.isEnabled(image) ? before.outside(isr) : policy.after(topic, before, isr);
    }

    private boolean canKeepLeading(int member, PartitionImage before) {
        return mayLead(member) || (member == before.leader() && isUnfenced(member));
    }

    private static List<Integer> without(int node, List<Integer> replicas) {
        List<Integer> others = new ArrayList<>(replicas);
        return others.remove(Integer.valueOf(node)) ? List.copyOf(others) : replicas;
    }

    private Command.Election withoutFenced(
            Command.Election election, Event event, TopicImage topic, PartitionImage before) {
        if (election.leader() != event.node() || election.unclean()) return election;
        List<Integer> isr = election.isr().stream().filter(this::isUnfenced).toList();
        return new Command.Election(
                election.partition(),
                election.leader(),
                isr,
                election.leaderEpoch(),
                election.partitionEpoch(),
                false,
                elr(topic, before, isr));
    }

    private Optional<Command.Election> change(
            TopicImage topic, int partition, PartitionImage before, List<Integer> isr, Elr elr, boolean newTerm) {
        int leader = leader(before, isr);
        List<Integer> nextIsr = isr;
        boolean unclean = false;
        if (leader == PartitionImage.NO_LEADER
                && image.tiers().remoteLog(topic.id(), partition).mode() == RemoteLog.Mode.LOADING) {
            leader = first(before.replicas(), before.replicas());
            if (leader != PartitionImage.NO_LEADER)
                return Optional.of(new Command.Election(
                        partition,
                        leader,
                        List.of(leader),
                        before.leaderEpoch() + 1,
                        before.partitionEpoch() + 1,
                        false));
        }
        if (leader == PartitionImage.NO_LEADER && elr.isEmpty() && uncleanAllowed.test(topic)) {
            // A replica that has just left the ISR is dead or has no data, so it is the last choice.
            List<Integer> eligible = before.replicas().stream()
                    .filter(replica -> isr.contains(replica) || !before.isr().contains(replica))
                    .toList();
            leader = first(before.replicas(), eligible);
            if (leader == PartitionImage.NO_LEADER) leader = first(before.replicas(), before.replicas());
            unclean = leader != PartitionImage.NO_LEADER;
            if (unclean) nextIsr = List.of(leader);
        }
        boolean elected = newTerm || leader != before.leader();
        if (!elected && nextIsr.equals(before.isr()) && elr.equals(before.elr())) return Optional.empty();
        return Optional.of(new Command.Election(
                partition,
                leader,
                nextIsr,
                elected ? before.leaderEpoch() + 1 : before.leaderEpoch(),
                before.partitionEpoch() + 1,
                unclean,
                elr));
    }

    private int leader(PartitionImage before, List<Integer> isr) {
        boolean inSync = before.hasLeader() && isr.contains(before.leader());
        if (inSync && mayLead(before.leader())) return before.leader();
        int another = first(before.replicas(), isr);
        if (another != PartitionImage.NO_LEADER) return another;
        // A node in controlled shutdown keeps leading what no other node can lead.
        boolean hasSuccessor = before.elr().eligible().stream().anyMatch(this::mayLead);
        return inSync && isUnfenced(before.leader()) && !hasSuccessor ? before.leader() : PartitionImage.NO_LEADER;
    }

    private int first(List<Integer> replicas, List<Integer> eligible) {
        for (int replica : replicas) {
            if (eligible.contains(replica) && mayLead(replica)) return replica;
        }
        return PartitionImage.NO_LEADER;
    }

    private boolean isUnfenced(int nodeId) {
        NodeImage node = image.nodes().get(nodeId);
        return node != null && !node.fenced();
    }
}
