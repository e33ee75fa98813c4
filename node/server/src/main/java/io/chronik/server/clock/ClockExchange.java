package io.chronik.server.clock;

import io.chronik.api.extension.PeerCall;
import io.chronik.api.request.ApiHandler;
import io.chronik.base.Lane;
import io.chronik.base.Tags;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.source.ImageListener;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.extension.Codec;
import io.chronik.protocol.extension.Extension;
import io.chronik.protocol.extension.Extension.Reply;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.jspecify.annotations.Nullable;

/// Reads the clocks of a few other nodes, and passes them to the [ClusterClock]. A single node sends nothing and
/// has no timer. Owned by its lane.
public final class ClockExchange implements ImageListener {
    static final long INTERVAL_MS = 5_000;

    /// How long a node's clock still counts after its last response.
    static final long VALID_MS = 600_000;

    private static final int MAX_PEERS = 4;

    /// A reading is behind by the time that it has travelled, so a slower one could make a right clock look wrong.
    private static final long MAX_ROUND_TRIP_MS = ClusterClock.TOLERATED_MS / 2;

    private static final Extension<ReadClock, ClockReading> EXTENSION = new Extension<>(
            Tags.PEER_CLOCK,
            "clock checks",
            new Codec.Binary<>((_, _) -> {}, _ -> new ReadClock()),
            new Codec.Binary<>(ClockReading::write, ClockReading::read));

    private final int nodeId;
    private final ClusterClock clock;
    private final PeerNetwork network;
    private final Supplier<Set<Integer>> voters;
    private final Lane lane;
    private final ClockReport report;
    private final long startMs;
    private final Map<Integer, Response> responses = new TreeMap<>();
    private final Set<Integer> inFlight = new HashSet<>();

    private List<NodeImage> peers = List.of();
    private boolean isRegistered;
    private boolean isScheduled;

    private record ReadClock() {}

    /// `reading` is empty for a node of a release that does not tell its time.
    private record Response(Optional<ClockReading> reading, long receivedMs) {}

    public ClockExchange(
            int nodeId, ClusterClock clock, PeerNetwork network, Supplier<Set<Integer>> voters, Lane lane) {
        this.nodeId = nodeId;
        this.clock = clock;
        this.network = network;
        this.voters = voters;
        this.lane = lane;
        this.report = new ClockReport(nodeId, clock);
        this.startMs = clock.steadyMs();
    }

    /// Responds to the exchanges of other nodes.
    public static ApiHandler handler(ClusterClock clock) {
        return request -> request.reply(response(clock));
    }

    static DescribeClusterResponse response(ClusterClock clock) {
        return new DescribeClusterResponse(EXTENSION.response(clock.own()));
    }

    public ClockReport report() {
        return report;
    }

    @Override
    public void onImage(ImageDelta delta) {
        if (!delta.nodes().isEmpty()) lane.execute(() -> onNodes(delta.after()));
    }

    private void onNodes(ClusterImage image) {
        isRegistered = image.nodes().containsKey(nodeId);
        peers = image.nodes().values().stream()
                .filter(node -> node.id() != nodeId)
                .sorted(Comparator.comparing(NodeImage::fenced).thenComparingInt(NodeImage::id))
                .limit(MAX_PEERS)
                .toList();
        responses.keySet().retainAll(peers.stream().map(NodeImage::id).toList());
        poll();
    }

    private void poll() {
        publish();
        peers.forEach(peer -> ask(peer.id()));
        if (isScheduled || (peers.isEmpty() && voters.get().size() <= 1)) return;
        isScheduled = true;
        lane.after(INTERVAL_MS, () -> {
            isScheduled = false;
            report.logChange();
            poll();
        });
    }

    private void ask(int peer) {
        if (!inFlight.add(peer)) return;
        long sentMs = clock.steadyMs();
        var _ = new PeerCall<>(EXTENSION, PeerNetwork.Purpose.CLOCK, (int) INTERVAL_MS)
                .exchange(network, peer, new ReadClock())
                .whenComplete((reply, _) -> lane.execute(() -> onReply(peer, sentMs, reply)));
    }

    private void onReply(int peer, long sentMs, @Nullable Reply<ClockReading> reply) {
        inFlight.remove(peer);
        long nowMs = clock.steadyMs();
        if (reply == null || nowMs - sentMs > MAX_ROUND_TRIP_MS) return;
        Optional<ClockReading> reading = reply.response().map(theirs -> theirs.relativeTo(nowMs));
        boolean isStarting = reading.isEmpty() && reply.carrier().controllerId() < 0;
        if (isStarting) return;
        responses.put(peer, new Response(reading, nowMs));
        publish();
    }

    private void publish() {
        long nowMs = clock.steadyMs();
        responses.values().removeIf(response -> nowMs - response.receivedMs > VALID_MS);
        List<ClockReading> readings = responses.values().stream()
                .flatMap(response -> response.reading.stream())
                .toList();
        boolean hasOlderPeer = readings.size() < responses.size();
        clock.onReadings(
                readings,
                hasOlderPeer
                        || (isRegistered
                                && voters.get().stream().allMatch(voter -> voter == nodeId)
                                && peers.stream().allMatch(peer -> isGone(peer, nowMs))));
    }

    /// A cluster works without the nodes that do not vote, so its retention must not wait for them for ever.
    private boolean isGone(NodeImage peer, long nowMs) {
        return nowMs - startMs > VALID_MS && peer.fenced();
    }
}
