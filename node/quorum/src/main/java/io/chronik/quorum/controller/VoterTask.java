package io.chronik.quorum.controller;

import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.nodes.VoterPromotion;
import io.chronik.quorum.MetadataLog;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Carries out [VoterPromotion] for one term of this controller. It makes one change at a time, because the quorum
/// accepts no second one until the first is committed. Runs on the controller's lane.
final class VoterTask {
    private static final Logger LOG = LoggerFactory.getLogger(VoterTask.class);
    private static final int INTERVAL_MS = 1_000;
    private static final String DEFAULT_VOTERS = "3";

    private final Lane lane;
    private final MetadataLog raft;
    private final Supplier<ClusterImage> committed;
    private final String clusterId;
    private final int wanted;
    private final String listener;
    private boolean ended;

    VoterTask(
            Lane lane,
            MetadataLog raft,
            Supplier<ClusterImage> committed,
            String clusterId,
            Map<String, String> settings) {
        this.lane = lane;
        this.raft = raft;
        this.committed = committed;
        this.clusterId = clusterId;
        this.wanted = Integer.parseInt(
                settings.getOrDefault("chronik.metadata.voters", DEFAULT_VOTERS).trim());
        this.listener = settings.getOrDefault("controller.listener.names", ControllerService.RAFT_LISTENER)
                .split(",", 2)[0]
                .trim()
                .toUpperCase(Locale.ROOT);
    }

    void begin() {
        if (ended) return;
        lane.after(lane.aligned(INTERVAL_MS), () -> {
            if (ended) return;
            var _ = check().whenComplete((_, _) -> lane.execute(this::begin));
        });
    }

    void end() {
        ended = true;
    }

    private CompletionStage<?> check() {
        if (committed.get().nodes().values().stream().allMatch(node -> raft.isVoter(node.id(), node.directoryId())))
            return CompletableFuture.completedStage(true);
        return send(DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION))
                .thenCompose(response -> change((DescribeQuorumResponseData) response));
    }

    private CompletionStage<ApiMessage> change(DescribeQuorumResponseData response) {
        CompletionStage<ApiMessage> nothing = CompletableFuture.completedStage(response);
        if (response.errorCode() != 0 || response.topics().isEmpty()) return nothing;
        DescribeQuorumResponseData.PartitionData quorum =
                response.topics().getFirst().partitions().getFirst();
        if (quorum.errorCode() != 0) return nothing;
        ClusterImage image = committed.get();
        Optional<VoterPromotion.Move> move = VoterPromotion.nextMove(quorum, image, listener, clusterId, INTERVAL_MS);
        if (move.isPresent()) return move(move.get());
        return VoterPromotion.next(quorum, image, wanted, listener, clusterId, INTERVAL_MS)
                .map(this::add)
                .orElse(nothing);
    }

    /// If the removal fails, the quorum rejects the second voter with the same id.
    private CompletionStage<ApiMessage> move(VoterPromotion.Move move) {
        LOG.atInfo()
                .addKeyValue("node", move.add().voterId())
                .addKeyValue("from", move.remove().voterDirectoryId())
                .addKeyValue("to", move.add().voterDirectoryId())
                .log("moving a node's vote to the data directory that it runs with");
        return send(move.remove()).thenCompose(_ -> send(move.add()));
    }

    private CompletionStage<ApiMessage> add(AddRaftVoterRequestData request) {
        LOG.atInfo().addKeyValue("node", request.voterId()).log("adding a node to the voters of the metadata quorum");
        return send(request);
    }

    private CompletionStage<ApiMessage> send(ApiMessage request) {
        return raft.handle(listener, ApiKeys.forId(request.apiKey()).latestVersion(), request);
    }
}
