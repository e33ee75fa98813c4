package io.chronik.partitions.api.cluster;

import io.chronik.api.request.ApiHandler;
import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.partitions.api.SlowRequestOffloader;
import io.chronik.quorum.controller.MetadataService;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.common.requests.MetadataRequest;

/// Metadata for librdkafka, which loses up to a second to each of two things in a failover
/// (`docs/design/replication.md`):
///
/// - It asks at once when a broker's connection closes, and if the response still names that broker as a leader, not
///   again before its next one-second scan. So the response waits for [LeaderChecks], and [FirstElections].
/// - If one response both moves a partition and omits its former leader, it may forget the new leader until the next
///   scan. So the response has the [ListedNodes], which include a node that has just been fenced.
///
/// Other clients, and requests that name no existing topic, get the ordinary response.
public final class LibrdkafkaMetadataHandler implements ApiHandler {
    /// What the handler runs on.
    ///
    /// @param lane must not be shared
    /// @param eventLoops builds the small responses that had to wait
    public record Environment(int nodeId, PeerNetwork peers, Lane lane, Executor eventLoops) {}

    private final MetadataService metadata;
    private final MetadataHandler ordinary;
    private final MetadataHandler withJustFenced;
    private final LeaderChecks checks;
    private final FirstElections elections;
    private final Environment environment;

    public LibrdkafkaMetadataHandler(MetadataService metadata, MetadataHandler ordinary, Environment environment) {
        ListedNodes listed = new ListedNodes(environment.lane::nowMs);
        LeaderChecks leaders = new LeaderChecks(metadata::image, environment.peers, environment.lane);
        FirstElections first = new FirstElections(environment.lane);
        this.metadata = metadata;
        this.ordinary = ordinary;
        this.withJustFenced = ordinary.listing(listed::contains);
        this.checks = leaders;
        this.elections = first;
        this.environment = environment;
        metadata.addListener(delta -> {
            listed.onImage(delta.after());
            leaders.onImage();
            first.onImage();
        });
    }

    @Override
    public void handle(ClientRequest request) {
        List<TopicImage> topics = isLibrdkafka(request.connection().softwareName()) ? namedTopics(request) : List.of();
        if (topics.isEmpty()) {
            ordinary.handle(request);
            return;
        }
        Set<Integer> leaders = otherLeaders(topics);
        boolean lacksLeader = lacksLeader(topics);
        if (leaders.isEmpty() && !lacksLeader) {
            withJustFenced.handle(request);
            return;
        }
        Executor responder =
                SlowRequestOffloader.isShort(request, metadata.image()) ? environment.eventLoops : request::offLoop;
        CompletableFuture<Void> settled = checks.settled(leaders);
        if (lacksLeader)
            settled = CompletableFuture.allOf(settled, elections.awaited(() -> !lacksLeader(namedTopics(request))));
        var _ = settled.thenRunAsync(request.guarded(() -> withJustFenced.handle(request)), responder);
    }

    /// Confluent's bindings send their own names. Most others keep the library's, or have one like rust-rdkafka.
    private static boolean isLibrdkafka(String softwareName) {
        return softwareName.contains("rdkafka") || softwareName.startsWith("confluent-kafka-");
    }

    private List<TopicImage> namedTopics(ClientRequest request) {
        ClusterImage image = metadata.image();
        return switch (RequestedTopics.of((MetadataRequest) request.body())) {
            case RequestedTopics.All() -> List.of();
            case RequestedTopics.ByName(var names) ->
                names.stream().flatMap(name -> image.topic(name).stream()).toList();
            case RequestedTopics.ById(var ids) ->
                ids.stream().flatMap(id -> image.topic(id).stream()).toList();
        };
    }

    private static boolean lacksLeader(List<TopicImage> topics) {
        for (TopicImage topic : topics) {
            for (PartitionImage partition : topic.partitions()) {
                if (!partition.hasLeader()) return true;
            }
        }
        return false;
    }

    private Set<Integer> otherLeaders(List<TopicImage> topics) {
        Set<Integer> leaders = new HashSet<>();
        for (TopicImage topic : topics) {
            for (PartitionImage partition : topic.partitions()) {
                if (partition.hasLeader() && partition.leader() != environment.nodeId) leaders.add(partition.leader());
            }
        }
        return leaders;
    }
}
