package io.chronik.metadata;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// A registered node.
///
/// @param epoch increases with each registration
/// @param directoryId identifies the disk
/// @param incarnationId identifies the process that registered
/// @param draining whether its replicas are being moved to other nodes; it gets no new ones
/// @param reportedIndex a metadata index that this disk is known to have held
/// @param metadataVersions the metadata versions that its release supports
public record NodeImage(
        int id,
        long epoch,
        Uuid directoryId,
        Uuid incarnationId,
        List<Endpoint> endpoints,
        @Nullable String rack,
        State state,
        boolean draining,
        long reportedIndex,
        MetadataVersions.Supported metadataVersions) {

    public enum State {
        /// The node is not known to be alive. It leads nothing and joins no ISR.
        FENCED,
        ACTIVE,
        /// The node is in controlled shutdown, or handed over because it cannot do its work. It serves its partitions
        /// until their leadership has moved, and gets no new ones.
        SHUTTING_DOWN
    }

    public NodeImage {
        endpoints = List.copyOf(endpoints);
    }

    /// A node that supports only the first metadata version.
    public NodeImage(
            int id,
            long epoch,
            Uuid directoryId,
            Uuid incarnationId,
            List<Endpoint> endpoints,
            @Nullable String rack,
            State state,
            boolean draining,
            long reportedIndex) {
        this(
                id,
                epoch,
                directoryId,
                incarnationId,
                endpoints,
                rack,
                state,
                draining,
                reportedIndex,
                MetadataVersions.Supported.FIRST_ONLY);
    }

    /// A node as version 1 of the commands described it.
    public NodeImage(
            int id, long epoch, Uuid directoryId, List<Endpoint> endpoints, @Nullable String rack, boolean fenced) {
        this(id, epoch, directoryId, Uuid.ZERO_UUID, endpoints, rack, fenced ? State.FENCED : State.ACTIVE, false, 0);
    }

    public boolean fenced() {
        return state == State.FENCED;
    }

    /// Whether it may be elected.
    public boolean mayLead() {
        return state == State.ACTIVE;
    }

    /// Whether leaders may add it to their ISR.
    public boolean mayJoinIsr() {
        return state == State.ACTIVE;
    }

    /// Whether replica placement chooses this node.
    public boolean takesReplicas() {
        return state == State.ACTIVE && !draining;
    }

    NodeImage with(State changed) {
        return new NodeImage(
                id,
                epoch,
                directoryId,
                incarnationId,
                endpoints,
                rack,
                changed,
                draining,
                reportedIndex,
                metadataVersions);
    }

    NodeImage withDraining(boolean nowDraining) {
        return new NodeImage(
                id,
                epoch,
                directoryId,
                incarnationId,
                endpoints,
                rack,
                state,
                nowDraining,
                reportedIndex,
                metadataVersions);
    }

    NodeImage withReportedIndex(long index) {
        return new NodeImage(
                id, epoch, directoryId, incarnationId, endpoints, rack, state, draining, index, metadataVersions);
    }

    /// Where clients of the listener `listener` reach this node.
    public record Endpoint(String listener, String securityProtocol, String host, int port) {}
}
