package io.chronik.kubernetes;

import io.chronik.admin.cluster.Quorum;
import io.chronik.host.config.TopicSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.configs.ConfigAlteration;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.quorum.controller.ControllerRequests;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.ServingContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.jspecify.annotations.Nullable;

/// Reads and changes the membership of the node's own cluster. Its methods block. Not thread-safe.
final class ClusterAdmin implements AutoCloseable {
    private final ClusterContext cluster;
    private final Admin admin;
    private @Nullable ClusterState state;

    ClusterAdmin(ServingContext serving) {
        cluster = serving.cluster();
        admin = Admin.create(serving.clientProperties());
    }

    Quorum quorum() {
        return Quorum.of(admin).orElseThrow();
    }

    /// Empty if this node has not yet applied all that `quorum` had committed.
    Optional<ClusterState> state(Quorum quorum) {
        ClusterImage image = cluster.metadata().image();
        if (image.appliedIndex() < quorum.highWatermark() - 1) return Optional.empty();
        List<Integer> voters = quorum.voters().stream().map(Quorum.Replica::id).toList();
        if (state == null || !state.isOf(image, voters, quorum.workingVoters())) {

            state = new ClusterState(
                    image,
                    voters,
                    quorum.workingVoters(),
                    topic -> TopicSettings.of(image, topic, cluster.node().config())
                            .minInSyncReplicas());
        }
        return Optional.of(state);
    }

    /// Asks the controller, because a client would ask the node itself, which may be down.
    void setDrain(int node, boolean isOn) {
        var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(ConfigResource.Type.BROKER.id())
                .setResourceName(String.valueOf(node));
        resource.configs()
                .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName(ConfigAlteration.DRAIN)
                        .setValue("true")
                        .setConfigOperation((isOn ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE).id()));
        var request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        var result = AdminResults.await(
                        cluster.metadata().submit(ControllerRequests.INCREMENTAL_ALTER_CONFIGS, request))
                .responses()
                .getFirst();
        if (result.errorCode() != 0)
            throw new Failure("cannot change the drain of node " + node + ": " + result.errorMessage());
    }

    void removeVoter(int node) {
        for (Quorum.Replica voter : quorum().voters())
            if (voter.id() == node)
                AdminResults.await(admin.removeRaftVoter(node, Uuid.fromString(voter.directoryId()))
                        .all());
    }

    void unregister(int node) {
        AdminResults.await(admin.unregisterBroker(node).all());
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
