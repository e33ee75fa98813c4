package io.chronik.partitions.handover;

import io.chronik.api.extension.PeerCall;
import io.chronik.base.Lane;
import io.chronik.base.Tags;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.protocol.extension.Codec;
import io.chronik.protocol.extension.Extension;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// Pings the other nodes. Heartbeats test only the way to the controller, and only with small packets. Owned by
/// the [SelfCheck]'s lane.
///
/// A ping is a tagged field of DescribeCluster, which the peer echoes. Its first byte asks the peer to check
/// itself too.
final class LinkMonitor {
    /// More than a jumbo frame.
    private static final int PING_BYTES = 10_000;

    private static final Codec<Boolean> PADDED = new Codec.Binary<>(
            (alerts, out) -> {
                out.writeBoolean(alerts);
                out.write(new byte[PING_BYTES - 1]);
            },
            in -> in.hasRemaining() && in.get() != 0);
    private static final Extension<Boolean, Boolean> PING = new Extension<>(Tags.PEER_PING, "pings", PADDED, PADDED);

    private final PeerNetwork peers;
    private final Lane lane;
    private final long sessionMs;
    private final Map<Integer, LinkQuality> links = new TreeMap<>();

    LinkMonitor(PeerNetwork peers, Lane lane, long sessionMs) {
        this.peers = peers;
        this.lane = lane;
        this.sessionMs = sessionMs;
    }

    /// Responds to a ping, and returns whether it asks for a check. Any thread.
    static boolean echo(ClientRequest ping) {
        boolean alerts = PING.requestIn(ping.body().data());
        ping.reply(new DescribeClusterResponse(PING.response(false)));
        return alerts;
    }

    /// Pings `nodes`, and forgets all others.
    void ping(List<Integer> nodes, boolean alerts) {
        links.keySet().retainAll(nodes);
        for (int node : nodes) {
            LinkQuality link = links.computeIfAbsent(node, _ -> new LinkQuality(sessionMs));
            long connectionCount = IntStream.range(0, link.nextRound(lane.nowMs()))
                    .mapToObj(slot -> peers.to(node, Purpose.PING, slot))
                    .distinct()
                    .count();
            for (int slot = 0; slot < connectionCount; slot++) {
                if (link.begin(slot, lane.nowMs())) send(node, link, slot, alerts);
            }
        }
    }

    private void send(int node, LinkQuality link, int slot, boolean alerts) {
        var _ = new PeerCall<>(PING, Purpose.PING, (int) Math.max(1, sessionMs / 2), slot)
                .exchange(peers, node, alerts)
                .whenComplete((reply, _) -> lane.execute(() -> link.end(slot, reply != null, lane.nowMs())));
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
