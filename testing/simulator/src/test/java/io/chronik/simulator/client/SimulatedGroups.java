package io.chronik.simulator.client;

import io.chronik.metadata.PartitionImage;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Milestone;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.client.GroupClient.Question;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.oracle.Oracle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.OffsetFetchResponse;

/// The consumer groups of a seed. Each has one writer of offsets, either a client or transactions, and one client
/// that only reads them.
public final class SimulatedGroups implements Activity {
    static final long REFUSED = -2;

    private static final long ASK_AGAIN_MS = 5;

    /// A coordinator that another one has followed, or will before it answers.
    static final int DEPOSED = -1;

    private final Cluster cluster;
    private final long seed;
    private final List<CommittedOffset> offsets = new ArrayList<>();
    private final List<GroupClient> clients = new ArrayList<>();
    private int answersAtEnd;

    public SimulatedGroups(Cluster cluster, long seed) {
        this.cluster = cluster;
        this.seed = seed;
    }

    /// Groups whose clients commit.
    public void addPlain(SeededRandom chance) {
        int count = (int) chance.between(1, 3);
        for (int i = 0; i < count; i++) {
            CommittedOffset committed = new CommittedOffset("group-" + i, cluster::wallMs);
            offsets.add(committed);
            add(committed, true);
            add(committed, false);
        }
    }

    /// One whose offsets are committed in transactions.
    public void addTransactional(CommittedOffset committed) {
        offsets.add(committed);
        add(committed, false);
    }

    private void add(CommittedOffset committed, boolean commits) {
        int id = clients.size();
        clients.add(
                new GroupClient(id, this, committed, commits, cluster, new SeededRandom(seed, "group client " + id)));
    }

    @Override
    public void start() {
        clients.forEach(GroupClient::start);
    }

    @Override
    public void endFaults() {
        clients.forEach(GroupClient::slowDown);
        clients.forEach(GroupClient::forgetAnswers);
    }

    @Override
    public void awaitProgress() {
        cluster.await(
                "G4: a group is not served",
                () -> clients.stream().filter(client -> !client.hasAnswers()).findFirst());
    }

    @Override
    public void stopClients() {
        clients.forEach(GroupClient::stop);
    }

    @Override
    public void settle() {
        cluster.awaitThat(
                "G4: a commit is not acknowledged", () -> clients.stream().noneMatch(GroupClient::waits));
    }

    // ---- At a node ----

    /// In which the node leads the group's partition, as it and all others see it.
    int epochOf(SimulatedNode.RunningNode running, String group) {
        int index = cluster.topics().indexOfGroup(group);
        PartitionImage state = cluster.state(index);
        // A topic in the trash has no offsets.
        if (!cluster.topics().exists(cluster.image(), 0)
                || !running.known().trash().equals(cluster.image().trash())) return DEPOSED;
        return running.partition(index)
                .map(partition -> partition.view())
                .filter(PartitionView::leading)
                .filter(view -> view.leaderEpoch() == state.leaderEpoch())
                .map(PartitionView::leaderEpoch)
                .orElse(DEPOSED);
    }

    void ask(SimulatedNode.RunningNode running, Question question, Consumer<AbstractResponse> answer) {
        running.clientApis()
                .serve(new ClientCall(cluster, running, question.api(), question.version(), question.data(), answer));
    }

    static Question fetchOf(String group, String topic, boolean stable) {
        OffsetFetchRequestData request = new OffsetFetchRequestData().setRequireStable(stable);
        request.groups()
                .add(new OffsetFetchRequestGroup()
                        .setGroupId(group)
                        .setTopics(List.of(
                                new OffsetFetchRequestTopics().setName(topic).setPartitionIndexes(List.of(0)))));
        return new Question(ApiKeys.OFFSET_FETCH, ClientCall.FETCH_VERSION, request);
    }

    /// The offset, [CommittedOffset#NONE] or [#REFUSED].
    static long shown(AbstractResponse response, String group) {
        OffsetFetchResponseGroup answer = ((OffsetFetchResponse) response).group(group);
        if (answer.errorCode() != Errors.NONE.code()) return REFUSED;
        var partition = answer.topics().getFirst().partitions().getFirst();
        return partition.errorCode() == Errors.NONE.code() ? partition.committedOffset() : REFUSED;
    }

    // ---- After quiet ----

    /// Every node is asked: who leads the group's partition shows what was acknowledged last, and nobody else answers.
    @Override
    public void finish() {
        for (CommittedOffset committed : offsets) {
            if (committed.hasExpired()) cluster.reached().add(Milestone.OFFSETS_EXPIRED);
            for (SimulatedNode node : cluster.nodes()) askAtEnd(node, committed);
        }
        cluster.awaitThat(
                "G4: a node does not respond",
                () -> answersAtEnd == offsets.size() * cluster.nodes().size());
    }

    /// Leadership may have been given back a moment ago, and a last transaction may still have to end: who does
    /// not know yet is asked again.
    private void askAtEnd(SimulatedNode node, CommittedOffset committed) {
        Question question = fetchOf(committed.group(), cluster.topics().name(0), true);
        SimulatedNode.RunningNode running = node.running().orElseThrow();
        int index = cluster.topics().indexOfGroup(committed.group());
        Optional<Integer> knownEpoch =
                running.partition(index).map(replica -> replica.view().leaderEpoch());
        ask(running, question, response -> {
            PartitionImage state = cluster.state(index);
            int leader = state.leader();
            long shown = shown(response, committed.group());
            boolean fitsItsRole = (shown == REFUSED) == (node.id() != leader);
            boolean wasBehind = knownEpoch.isPresent() && knownEpoch.get() < state.leaderEpoch();
            if ((wasBehind && !fitsItsRole) || (node.id() == leader && knowsLater(response, committed.group()))) {
                cluster.time().afterMs(ASK_AGAIN_MS, () -> askAtEnd(node, committed));
                return;
            }
            Oracle.check(
                    fitsItsRole,
                    "G4: node %d shows %d of %s, and node %d leads",
                    node.id(),
                    shown,
                    committed.group(),
                    leader);
            if (node.id() == leader) committed.onKnown(committed.onShown(shown, committed.atLeast(true), leader));
            answersAtEnd++;
        });
    }

    private static boolean knowsLater(AbstractResponse response, String group) {
        OffsetFetchResponseGroup answer = ((OffsetFetchResponse) response).group(group);
        return answer.errorCode() == Errors.COORDINATOR_LOAD_IN_PROGRESS.code()
                || answer.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(offset -> offset.errorCode() == Errors.UNSTABLE_OFFSET_COMMIT.code());
    }
}
