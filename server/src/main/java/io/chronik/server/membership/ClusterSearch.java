package io.chronik.server.membership;

import io.chronik.base.Lane;
import io.chronik.server.config.ClusterConfig;
import io.chronik.server.config.DynamicQuorum;
import io.chronik.server.config.HostPort;
import io.chronik.server.membership.Formation.Answer;
import io.chronik.server.membership.Formation.Next;
import io.chronik.server.quorum.MetadataLog;
import io.chronik.server.quorum.NodeIdentity;
import io.chronik.server.quorum.RaftSettings;
import io.chronik.server.quorum.directory.DataDirectoryRefused;
import io.chronik.server.quorum.directory.MetadataDirectory;
import io.chronik.server.quorum.directory.NewNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks for the cluster of a node with an empty data directory, until it is found or this node has to begin it.
///
/// Every node answers those who look, from its first moment on: [#answer].
public final class ClusterSearch {
    static final long PAUSE_MS = 100;

    /// A waiting node says what for when that changes, and this often.
    static final long REMIND_MS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(ClusterSearch.class);

    /// Asks whoever listens at an address, within a second. A failure counts as silence.
    public interface Question {
        CompletionStage<Answer> ask(HostPort address);
    }

    /// How the responses lead to a cluster.
    public interface Rule {
        /// Addresses of all that may know something.
        List<HostPort> toAsk();

        /// `answers` by address; an address without one is silent.
        ///
        /// @throws DataDirectoryRefused when the nodes are of different clusters
        Next next(Map<HostPort, Answer> answers);
    }

    private final Rule formation;
    private final Question question;
    private final Lane lane;
    private final CompletableFuture<Next> done = new CompletableFuture<>();
    /// Written on the lane.
    private volatile List<String> missing = List.of();

    private long remindAtMs;

    public ClusterSearch(Rule formation, Question question, Lane lane) {
        this.formation = formation;
        this.question = question;
        this.lane = lane;
    }

    /// The rule that the configuration of a node asks for.
    public static Rule rule(int nodeId, Uuid directoryId, ClusterConfig cluster) {
        return cluster.founders().isEmpty()
                ? new DynamicFormation(nodeId, directoryId, cluster.dynamicQuorum(), cluster.members())
                : new Formation(nodeId, new TreeMap<>(cluster.founders()), cluster.members());
    }

    /// [Next.Found] or [Next.Join]; fails with [DataDirectoryRefused].
    public CompletableFuture<Next> start() {
        lane.execute(this::round);
        return done;
    }

    /// For whom it waits, in words. Any thread.
    public List<String> missing() {
        return missing;
    }

    /// The identity of the node whose data directory is new, written there.
    ///
    /// @param wantedClusterId the cluster's id that the operator gave, for a new one or to be sure
    /// @throws DataDirectoryRefused when the cluster is another one
    public static NodeIdentity settle(
            Next next, int nodeId, Optional<String> wantedClusterId, MetadataDirectory directory, RaftSettings raft) {
        return switch (next) {
            case Next.Found(List<NewNode> others) ->
                directory.found(
                        nodeId,
                        wantedClusterId.orElseGet(() -> Uuid.randomUuid().toString()),
                        raft,
                        others);
            case Next.Join(String clusterId) -> {
                if (!wantedClusterId.orElse(clusterId).equals(clusterId)) {
                    throw new DataDirectoryRefused("the nodes named by --cluster or --join belong to cluster "
                            + clusterId + ", not to cluster " + wantedClusterId.get());
                }
                yield directory.join(nodeId, clusterId);
            }
            case Next.Wait(List<String> missing) -> throw new IllegalArgumentException("still missing " + missing);
        };
    }

    /// What a node says of itself before it takes part in anything: its cluster, or none, and who it is. Never before
    /// it knows what is on its disk: the founder of a second cluster would take that for none. The protocol has no
    /// field for the directory's id, and one for a rack that nobody asks for here.
    public static DescribeClusterResponseData answer(
            Optional<String> clusterId, int nodeId, Uuid directoryId, HostPort internalAddress) {
        DescribeClusterResponseData answer = new DescribeClusterResponseData()
                .setClusterId(clusterId.orElse(""))
                .setControllerId(MetadataLog.Leader.NONE);
        answer.brokers()
                .add(new DescribeClusterBroker()
                        .setBrokerId(nodeId)
                        .setHost(internalAddress.host())
                        .setPort(internalAddress.port())
                        .setRack(directoryId.toString()));
        return answer;
    }

    /// `answer` with the node's candidacy, in the field for authorized operations, which nobody asks for here either.
    public static DescribeClusterResponseData withCandidacy(DescribeClusterResponseData answer, DynamicQuorum quorum) {
        return answer.setClusterAuthorizedOperations(quorum.candidacy());
    }

    /// What such an answer, or a member's, says.
    public static Answer read(DescribeClusterResponseData answer) {
        if (answer.errorCode() != 0) return new Answer.Silence();
        if (!answer.clusterId().isEmpty()) return new Answer.Member(answer.clusterId());
        if (answer.brokers().size() != 1) return new Answer.Silence();
        DescribeClusterBroker node = answer.brokers().iterator().next();
        if (node.rack() == null) return new Answer.Silence();
        return new Answer.Looking(
                new NewNode(node.brokerId(), Uuid.fromString(node.rack()), new HostPort(node.host(), node.port())),
                answer.clusterAuthorizedOperations());
    }

    private void round() {
        Map<HostPort, Answer> answers = new ConcurrentHashMap<>();
        List<CompletableFuture<Void>> asked = new ArrayList<>();
        for (HostPort address : formation.toAsk()) {
            asked.add(question.ask(address)
                    .thenAccept(answer -> answers.put(address, answer))
                    .exceptionally(silent -> null)
                    .toCompletableFuture());
        }
        var _ = CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenRun(() -> lane.execute(() -> decide(answers)));
    }

    private void decide(Map<HostPort, Answer> answers) {
        Next next;
        try {
            next = formation.next(answers);
        } catch (DataDirectoryRefused refused) {
            done.completeExceptionally(refused);
            return;
        }
        if (next instanceof Next.Wait(List<String> still)) {
            remind(still);
            lane.after(PAUSE_MS, this::round);
        } else {
            done.complete(next);
        }
    }

    private void remind(List<String> still) {
        if (still.equals(missing) && lane.nowMs() < remindAtMs) return;
        missing = still;
        remindAtMs = lane.nowMs() + REMIND_MS;
        LOG.atInfo().addKeyValue("missing", String.join(", ", still)).log("waiting to become part of a cluster");
    }
}
