package io.chronik.quorum.membership;

import io.chronik.base.Tags;
import io.chronik.net.peer.TaggedFields;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.QuorumId;
import io.chronik.quorum.address.NodeAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Message;

/// Tells the node at an address that a cluster expects one of its members there. It is a field of a
/// [PeerClusterQuery], which earlier releases ignore, with these components as lines of text.
///
/// @param directoryId the member's registered directory, or zero if the caller does not know it
/// @param others the caller, and then the remaining members
public record MemberCall(QuorumId quorum, int nodeId, Uuid directoryId, List<NodeAddress> others) {
    public MemberCall {
        others = List.copyOf(others);
    }

    public NodeAddress caller() {
        return others.getFirst();
    }

    /// Whether the call comes from a cluster that `called` is no part of. With a configured cluster id, a second
    /// cluster has the id of the first. A node that `hasBeenAlone` then tells them apart by its directory.
    public boolean isForeignTo(NodeIdentity called, boolean hasBeenAlone) {
        if (!quorum.clusterId().equals(called.clusterId())) return true;
        return hasBeenAlone && !directoryId.equals(Uuid.ZERO_UUID) && !directoryId.equals(called.directoryId());
    }

    <M extends Message> M addTo(M request) {
        String text = Stream.concat(Stream.of(quorum, nodeId, directoryId), others.stream())
                .map(String::valueOf)
                .collect(Collectors.joining("\n"));
        return TaggedFields.add(request, Tags.MEMBER_CALL, text.getBytes(StandardCharsets.UTF_8));
    }

    /// Empty also if the field is malformed.
    static Optional<MemberCall> in(Message request) {
        List<String> lines = TaggedFields.find(request, Tags.MEMBER_CALL)
                .map(field ->
                        StandardCharsets.UTF_8.decode(field).toString().lines().toList())
                .orElse(List.of());
        if (lines.size() < 4 || lines.getFirst().isBlank()) return Optional.empty();
        try {
            return Optional.of(new MemberCall(
                    QuorumId.parse(lines.get(0)),
                    Integer.parseInt(lines.get(1)),
                    Uuid.fromString(lines.get(2)),
                    lines.stream().skip(3).map(NodeAddress::parse).toList()));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
