package io.chronik.simulator.queues.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A ShareFetch or ShareAcknowledge request at a node, from its arrival to its response. The model does not see when
/// the node acts on it, only that this happens in between.
public final class Exchange {
    /// The acknowledgement of one offset, with one of the protocol's type codes.
    public record Ack(int partition, long offset, byte type) {
        public static final byte ACCEPT = 1;
        public static final byte RELEASE = 2;
        public static final byte REJECT = 3;
        public static final byte RENEW = 4;
    }

    /// What the request says.
    ///
    /// @param recordLimit the most records that it may acquire; 0 if it only acknowledges
    /// @param endsSession whether it closes or replaces the member's session
    public record Request(String member, List<Ack> acks, int recordLimit, boolean endsSession) {}

    /// The node's state of a partition when the request arrived.
    ///
    /// @param leaderEpoch -1 without a replica
    record Arrival(
            int leaderEpoch, boolean leading, @Nullable Tenure tenure) {}

    final ObservedProcess node;
    final Request request;
    final Moment arrived;
    final List<Arrival> partitions;

    /// The member's session has changed while this request waited, so what it acquired may be released already.
    boolean overtaken;

    Exchange(ObservedProcess node, Request request, Moment arrived, List<Arrival> partitions) {
        this.node = node;
        this.request = request;
        this.arrived = arrived;
        this.partitions = partitions;
    }

    String member() {
        return request.member;
    }

    /// Whether the node may have taken back its deliveries without counting them.
    boolean mayBeFree() {
        Moment excused = node.excused.get(member());
        return excused != null && excused.isAfter(arrived);
    }

    boolean fetches() {
        return request.recordLimit > 0;
    }

    /// The load of the share partition that has served this request, or null if several could have.
    @Nullable
    Tenure tenure(int partition) {
        Arrival then = partitions.get(partition);
        Tenure now = node.tenure(partition);
        if (now == null || now.equals(then.tenure)) return now;
        boolean wasObsolete = then.tenure == null || then.tenure.leaderEpoch < then.leaderEpoch;
        return wasObsolete && now.number == (then.tenure == null ? 0 : then.tenure.number + 1) ? now : null;
    }

    @Override
    public String toString() {
        return "the request of " + member() + " that reached " + node + " at " + arrived.timeMs() + " ms";
    }
}
