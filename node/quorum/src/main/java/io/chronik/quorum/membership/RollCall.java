package io.chronik.quorum.membership;

import io.chronik.base.Lane;
import io.chronik.host.config.HostPort;
import io.chronik.net.peer.PeerConnection;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.quorum.QuorumId;
import io.chronik.quorum.address.AddressBook;
import io.chronik.quorum.address.NodeAddress;
import io.chronik.quorum.directory.CommitMark;
import io.chronik.quorum.transport.ElectionFloor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.jspecify.annotations.Nullable;

/// Calls the other members at their addresses ([MemberCall]). One that does not respond is called so often that a
/// process which starts there with an empty directory hears it before it could bootstrap a cluster. Owned by its lane.
public final class RollCall {
    /// The pause between calls of a member that does not respond.
    public static final long MISSING_MS = 40;
    /// Notices a machine that has gone without closing its connections.
    static final long PRESENT_MS = 5_000;
    /// No process restarts faster, and the failover goes first.
    static final long CLOSED_MS = 150;

    /// `directoryId` is zero if it is not known.
    public record Member(NodeAddress address, Uuid directoryId) {}

    private final QuorumId quorum;
    private final AddressBook addresses;
    private final PeerNetwork network;
    private final ElectionFloor floor;
    private final Lane lane;
    private final Map<Integer, Callee> callees = new HashMap<>();
    private final Set<NodeAddress> watched = new HashSet<>();
    private final Set<Integer> withOtherHistory = new ConcurrentSkipListSet<>();
    private volatile boolean stopped;

    private static final class Callee {
        Member member;
        /// The timer of the next call, while the last one has had a response.
        Lane.@Nullable Timer resting;

        Callee(Member member) {
            this.member = member;
        }

        int nodeId() {
            return member.address.nodeId();
        }
    }

    /// `floor` is told what the members have committed.
    public RollCall(QuorumId quorum, AddressBook addresses, PeerNetwork network, ElectionFloor floor, Lane lane) {
        this.quorum = quorum;
        this.addresses = addresses;
        this.network = network;
        this.floor = floor;
        this.lane = lane;
    }

    /// From now on calls `others`, and no other node. Any thread.
    public void onMembers(List<Member> others) {
        lane.execute(() -> {
            callees.keySet()
                    .retainAll(others.stream()
                            .map(member -> member.address.nodeId())
                            .toList());
            withOtherHistory.retainAll(callees.keySet());
            for (Member member : others) {
                Callee added = new Callee(member);
                Callee known = callees.putIfAbsent(added.nodeId(), added);
                if (known == null) lane.after(0, () -> call(added));
                else known.member = member;
            }
        });
    }

    /// The members that stay out because this quorum lacks metadata that they have committed. Any thread.
    public List<Integer> withOtherHistory() {
        return List.copyOf(withOtherHistory);
    }

    /// Any thread.
    public void stop() {
        stopped = true;
    }

    private void call(Callee callee) {
        callee.resting = null;
        if (stopped || !callee.equals(callees.get(callee.nodeId()))) return;
        HostPort address = addresses.route(callee.member.address).orElse(null);
        if (address == null) {
            lane.after(PRESENT_MS, () -> call(callee));
            return;
        }
        int nodeId = callee.nodeId();
        PeerConnection connection = network.to(address, Purpose.ROLL_CALL);
        if (watched.add(new NodeAddress(nodeId, address)))
            connection.onClosed(_ -> lane.execute(() -> onClosed(nodeId)));
        var _ = PeerClusterQuery.send(connection, callOf(callee.member).addTo(PeerClusterQuery.request()))
                .whenComplete((response, _) -> lane.execute(() -> onResponse(callee, response)));
    }

    private MemberCall callOf(Member called) {
        List<NodeAddress> others = new ArrayList<>(List.of(addresses.self()));
        callees.forEach((id, other) -> {
            if (id != called.address.nodeId())
                addresses.route(other.member.address).ifPresent(address -> others.add(new NodeAddress(id, address)));
        });
        return new MemberCall(quorum, called.address.nodeId(), called.directoryId, others);
    }

    private void onResponse(Callee callee, @Nullable DescribeClusterResponseData response) {
        if (stopped) return;
        if (response == null) {
            lane.after(MISSING_MS, () -> call(callee));
            return;
        }
        boolean isOwn = response.clusterId().equals(quorum.toString());
        if (isOwn) CommitMark.in(response).ifPresent(mark -> floor.raise(callee.nodeId(), mark.leastEnd()));
        if (isOwn && CallResponder.hasOtherHistory(response)) withOtherHistory.add(callee.nodeId());
        else withOtherHistory.remove(callee.nodeId());
        callee.resting = lane.after(PRESENT_MS, () -> call(callee));
    }

    private void onClosed(int nodeId) {
        Callee callee = callees.get(nodeId);
        if (stopped || callee == null || callee.resting == null) return;
        callee.resting.cancel();
        callee.resting = null;
        lane.after(CLOSED_MS, () -> call(callee));
    }
}
