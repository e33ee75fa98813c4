package io.chronik.server.handover;

import io.chronik.base.Lane;
import io.chronik.base.Tags;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerConnection;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.net.peer.TaggedFields;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// Pings the other nodes. Heartbeats test only the way to the controller, and only with small packets. Owned by
/// the [SelfCheck]'s lane.
///
/// A ping is a tagged field of DescribeCluster, which the peer echoes. Its first byte asks the peer to check
/// itself too.
final class LinkMonitor {
    /// More than a jumbo frame.
    private static final int PING_BYTES = 10_000;
    private static final RawTaggedField QUIET = padded(0);
    private static final RawTaggedField ALERTING = padded(1);

    private final PeerNetwork peers;
    private final Lane lane;
    private final long sessionMs;
    private final Map<Integer, LinkQuality> links = new TreeMap<>();

    LinkMonitor(PeerNetwork peers, Lane lane, long sessionMs) {
        this.peers = peers;
        this.lane = lane;
        this.sessionMs = sessionMs;
    }

    private static RawTaggedField padded(int first) {
        byte[] data = new byte[PING_BYTES];
        data[0] = (byte) first;
        return new RawTaggedField(Tags.PEER_PING, data);
    }

    /// Responds to a ping, and returns whether it asks for a check. Any thread.
    static boolean echo(ClientRequest ping) {
        boolean alerts = TaggedFields.find(ping.body().data(), Tags.PEER_PING, 1)
                .filter(in -> in.get() != 0)
                .isPresent();
        DescribeClusterResponseData response = new DescribeClusterResponseData();
        response.unknownTaggedFields().add(QUIET);
        ping.reply(new DescribeClusterResponse(response));
        return alerts;
    }

    /// Pings `nodes`, and forgets all others.
    void ping(List<Integer> nodes, boolean alerts) {
        links.keySet().retainAll(nodes);
        for (int node : nodes) {
            LinkQuality link = links.computeIfAbsent(node, _ -> new LinkQuality(sessionMs));
            List<PeerConnection> connections = IntStream.range(0, link.nextRound(lane.nowMs()))
                    .mapToObj(slot -> peers.to(node, Purpose.PING, slot))
                    .distinct()
                    .toList();
            for (int slot = 0; slot < connections.size(); slot++) {
                if (link.begin(slot, lane.nowMs())) send(connections.get(slot), link, slot, alerts);
            }
        }
    }

    private void send(PeerConnection connection, LinkQuality link, int slot, boolean alerts) {
        DescribeClusterRequestData request = new DescribeClusterRequestData();
        request.unknownTaggedFields().add(alerts ? ALERTING : QUIET);
        var _ = connection
                .send(new DescribeClusterRequest.Builder(request), (int) Math.max(1, sessionMs / 2))
                .whenComplete((response, _) -> {
                    if (response != null) response.release().run();
                    lane.execute(() -> link.end(slot, response != null, lane.nowMs()));
                });
    }

    boolean isInDoubt() {
        return links.values().stream().anyMatch(link -> link.isInDoubt(lane.nowMs()));
    }

    List<Integer> unreachable() {
        return links.entrySet().stream()
                .filter(link -> link.getValue().isBroken(lane.nowMs()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
