package io.chronik.sql.cut;

import io.chronik.admin.scan.Cut;
import io.chronik.api.ServiceCluster;
import io.chronik.api.extension.PeerCall;
import io.chronik.api.records.CommitPause;
import io.chronik.base.Tags;
import io.chronik.metadata.TopicImage;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.extension.Extension;
import io.chronik.replication.ReadOnlyReplica;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// Carries the steps of a query's cut between nodes, and serves them on this one. Thread-safe.
public record CutPeers(ServiceCluster cluster) {
    private static final PeerCall<Step, Report> CALL = new PeerCall<>(
            new Extension<>(Tags.PEER_QUERY_CUT, "consistent queries", Step.class, Report.class),
            PeerNetwork.Purpose.QUERY_CUT,
            (int) CommitPause.PAUSE_MS);

    sealed interface Step {}

    /// Pauses commits, and waits briefly for the markers of those that are decided.
    record PauseCommits(int holder) implements Step {}

    /// Without a pause, it only asks for the coordinators' state.
    record ResumeCommits(int holder) implements Step {}

    record ReadEnds(List<Uuid> topicIds) implements Step {}

    record Report(List<CommitPause.Shard> shards, List<Cut.End> ends) {}

    /// The reports of the nodes that respond in time. Blocks.
    Map<Integer, Report> send(Collection<Integer> nodeIds, Step step) {
        return CALL.sendToEach(cluster, nodeIds, step, this::serve).byNode();
    }

    /// Blocks.
    public void respond(ClientRequest request) {
        CALL.respond(request, this::serve);
    }

    private Report serve(Step step) {
        return switch (step) {
            case PauseCommits(int holder) -> new Report(cluster.commits().drain(holder), List.of());
            case ResumeCommits(int holder) -> new Report(cluster.commits().resume(holder), List.of());
            case ReadEnds(List<Uuid> topicIds) ->
                new Report(
                        List.of(),
                        topicIds.stream()
                                .flatMap(id -> cluster.metadata().image().topic(id).stream())
                                .flatMap(this::ends)
                                .toList());
        };
    }

    private Stream<Cut.End> ends(TopicImage topic) {
        return IntStream.range(0, topic.partitions().size())
                .boxed()
                .flatMap(index ->
                        cluster.replicas().readOnly(new TopicIdPartition(topic.id(), index, topic.name())).stream()
                                .map(ReadOnlyReplica::view)
                                .filter(view -> view.leading() && view.servesLatest())
                                .map(view -> new Cut.End(
                                        topic.id(),
                                        index,
                                        view.leaderEpoch(),
                                        view.lastStableOffset(),
                                        view.highWatermark())));
    }
}
