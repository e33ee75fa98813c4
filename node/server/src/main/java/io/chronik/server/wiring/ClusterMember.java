package io.chronik.server.wiring;

import io.chronik.base.Lane;
import io.chronik.host.liveness.LoadAwareClock;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.partitions.LossReport;
import io.chronik.partitions.LostReplicaReport;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.partitions.replica.IsrProposals;
import io.chronik.partitions.replica.ReplicationMeter;
import io.chronik.quorum.AppliedImage;
import io.chronik.quorum.MetadataLog;
import io.chronik.quorum.controller.ControllerChannel;
import io.chronik.quorum.controller.ControllerService;
import io.chronik.quorum.controller.DirectControllerChannel;
import io.chronik.quorum.controller.ForwardingMetadata;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.quorum.election.LogEndReporter;
import io.chronik.quorum.membership.ControllerSession;
import io.chronik.quorum.membership.RegistrationSettings;
import io.chronik.replication.ReadOnlyReplica;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.requests.AssignReplicasToDirsResponse;

/// A node's dealings with the controller: its session, the order in which it registers, and the channel for ISR
/// changes, lost replicas and forwarded requests. It has no thread, socket or clock of its own, so real and
/// simulated nodes are both built from it.
public final class ClusterMember {
    /// This node's part of the metadata quorum.
    public record Quorum(ControllerService controller, AppliedImage image, MetadataLog log) {}

    /// What the member runs on.
    ///
    /// @param lanes creates a lane with the given name
    /// @param clock measures how long the controller has been silent
    /// @param onFatal called if the controller rejects this node for good
    public record Environment(
            PeerNetwork peers,
            Lane sessionLane,
            Function<String, Lane> lanes,
            LoadAwareClock clock,
            Consumer<Throwable> onFatal) {}

    private final int nodeId;
    private final long sessionMs;
    private final Quorum quorum;
    private final Function<String, Lane> lanes;
    private final ControllerSession session;
    private final ControllerChannel channel;
    private final CompletableFuture<Long> firstEpoch = new CompletableFuture<>();

    /// Sends nothing until [#register].
    public ClusterMember(
            RegistrationSettings settings, Quorum quorum, Environment environment, ControllerSession.Events events) {
        this.nodeId = settings.nodeId();
        this.sessionMs = settings.sessionTimeoutMs();
        this.quorum = quorum;
        this.lanes = environment.lanes;
        this.session = new ControllerSession(
                settings,
                environment.sessionLane,
                environment.clock,
                environment.peers,
                quorum.log,
                new ControllerSession.Events() {
                    @Override
                    public void onRegistered(long nodeEpoch) {
                        firstEpoch.complete(nodeEpoch);
                        events.onRegistered(nodeEpoch);
                    }

                    @Override
                    public void onServing(boolean serving) {
                        events.onServing(serving);
                    }
                },
                environment.onFatal);
        this.channel = new DirectControllerChannel(lanes.apply("controller channel"), environment.peers, quorum.log);
    }

    public ControllerSession session() {
        return session;
    }

    public IsrProposals isrProposals(ReplicationMeter meter) {
        return new IsrProposals(nodeId, session::epoch, channel, lanes.apply("ISR changes"), meter)
                .knowing(id -> quorum.image.current().node(id), quorum.controller::requiredInSync);
    }

    /// The metadata for request handlers. A change is acknowledged once `replicas` have applied it.
    public MetadataService metadata(PartitionRegistry replicas) {
        return new ForwardingMetadata(nodeId, quorum.controller, channel, quorum.image, replicas::settled);
    }

    /// Registers, opens the replicas that are assigned to this node, and reports those that are lost. Only then does
    /// the node ask to be unfenced, so it is never elected leader of a log that it does not have. Completes when
    /// the controller has unfenced it.
    public CompletableFuture<Void> register(PartitionRegistry replicas) {
        LossReport lost = new LostReplicaReport(nodeId, session::epoch, channel);
        CompletableFuture<Void> replicasOpen = firstEpoch
                .thenCompose(nodeEpoch -> replicas.lifecycle().enter(quorum.image, nodeEpoch))
                .thenCompose(_ -> replicas.lost().report(lost))
                .thenRun(() -> reportLogEnds(replicas))
                .thenRun(session::onReplicasOpen);
        quorum.controller.onControllerChange(session::onLeader);
        CompletableFuture<Void> unfenced = session.start();
        return replicasOpen.thenCompose(_ -> unfenced);
    }

    private void reportLogEnds(PartitionRegistry replicas) {
        quorum.image.addListener(new LogEndReporter(
                nodeId,
                session::epoch,
                lanes.apply("log ends"),
                Math.max(1, sessionMs / 4),
                id -> replicas.readOnly(id).map(ReadOnlyReplica::view),
                request -> channel.send(request, 2 * sessionMs, AssignReplicasToDirsResponse.class)));
    }
}
