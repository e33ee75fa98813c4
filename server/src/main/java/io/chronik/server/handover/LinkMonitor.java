package io.chronik.server.handover;

import io.chronik.base.Lane;
import io.chronik.server.net.ClientRequest;
import io.chronik.server.peer.PeerNetwork;
import io.chronik.server.peer.PeerNetwork.Purpose;
import io.chronik.server.peer.TaggedFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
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

    private static final class Link {
        boolean waiting;
        OptionalLong unansweredSinceMs = OptionalLong.empty();
    }

    private final PeerNetwork peers;
    private final Lane lane;
    private final long sessionMs;
    private final Map<Integer, Link> links = new TreeMap<>();

    LinkMonitor(PeerNetwork peers, Lane lane, long sessionMs) {
        this.peers = peers;
        this.lane = lane;
        this.sessionMs = sessionMs;
    }

    private static RawTaggedField padded(int first) {
        byte[] data = new byte[PING_BYTES];
        data[0] = (byte) first;
        return new RawTaggedField(SelfCheck.PING_TAG, data);
    }

    /// Responds to a ping, and returns whether it asks for a check. Any thread.
    static boolean echo(ClientRequest ping) {
        boolean alerts = TaggedFields.find(ping.body().data(), SelfCheck.PING_TAG, 1)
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
            Link link = links.computeIfAbsent(node, _ -> new Link());
            if (link.waiting) continue;
            link.waiting = true;
            if (link.unansweredSinceMs.isEmpty()) link.unansweredSinceMs = OptionalLong.of(lane.nowMs());
            DescribeClusterRequestData request = new DescribeClusterRequestData();
            request.unknownTaggedFields().add(alerts ? ALERTING : QUIET);
            var _ = peers.to(node, Purpose.PING)
                    .send(new DescribeClusterRequest.Builder(request), (int) Math.max(1, sessionMs / 2))
                    .whenComplete((response, _) -> lane.execute(() -> {
                        link.waiting = false;
                        if (response == null) return;
                        response.release().run();
                        link.unansweredSinceMs = OptionalLong.empty();
                    }));
        }
    }

    boolean isInDoubt() {
        return !silentFor(sessionMs / 8).isEmpty();
    }

    List<Integer> unreachable() {
        return silentFor(sessionMs);
    }

    private List<Integer> silentFor(long ms) {
        long nowMs = lane.nowMs();
        List<Integer> silent = new ArrayList<>();
        links.forEach((node, link) -> {
            if (nowMs - link.unansweredSinceMs.orElse(nowMs) >= ms) silent.add(node);
        });
        return silent;
    }
}
