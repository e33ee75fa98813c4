package io.chronik.groups.coordinator;

import io.chronik.base.Backoff;
import io.chronik.base.Tags;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TopologyDescription;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue;
import org.apache.kafka.coordinator.group.streams.StreamsCoordinatorRecordHelpers;
import org.apache.kafka.coordinator.group.streams.StreamsTopology;

/// The topology of a streams group as `__consumer_offsets` has it, with its description (KIP-1331).
///
/// The description is a tagged field of Kafka's topology record, so it is replicated, compacted and deleted with the
/// group, and other readers of the topic skip it (`docs/design/coordinators.md`). Any thread.
///
///     tag 30070: version int16 | TopologyDescription of StreamsGroupDescribeResponse at that version
final class StoredTopology {
    private static final short VERSION = 1;
    private static final Backoff BACKOFF = new Backoff(30_000, 3_600_000);

    private final StreamsGroupTopologyValue value;
    private long nextRequestMs = Long.MIN_VALUE;
    private long waitMs = BACKOFF.firstMs();

    StoredTopology(StreamsGroupTopologyValue value) {
        this.value = value;
    }

    static byte[] encode(TopologyDescription description) {
        return MessageUtil.toVersionPrefixedBytes(VERSION, description);
    }

    /// The record that stores `topology` with the [encoded][#encode] `description`.
    static CoordinatorRecord record(String groupId, StreamsTopology topology, byte[] description) {
        StreamsGroupTopologyValue described = new StreamsGroupTopologyValue()
                .setEpoch(topology.topologyEpoch())
                .setSubtopologies(List.copyOf(new TreeMap<>(topology.subtopologies()).values()));
        described.unknownTaggedFields().add(new RawTaggedField(Tags.TOPOLOGY_DESCRIPTION, description));
        return StreamsCoordinatorRecordHelpers.newStreamsGroupTopologyRecord(groupId, described);
    }

    StreamsGroupTopologyValue value() {
        return value;
    }

    /// 0 without a description.
    int descriptionBytes() {
        return field().map(RawTaggedField::size).orElse(0);
    }

    /// Throws a `RuntimeException` if the description is corrupt or of a later version.
    Optional<TopologyDescription> description() {
        return field().map(field -> {
            ByteBuffer bytes = ByteBuffer.wrap(field.data());
            short version = bytes.getShort();
            if (version != VERSION) throw new IllegalStateException("unknown version " + version);
            return new TopologyDescription(new ByteBufferAccessor(bytes), version);
        });
    }

    /// Whether to ask a member for the description now. While none arrives, the requests become rarer.
    synchronized boolean requestsDescription(long nowMs) {
        if (descriptionBytes() > 0 || nowMs < nextRequestMs) return false;
        nextRequestMs = nowMs + waitMs;
        waitMs = BACKOFF.after(waitMs);
        return true;
    }

    private synchronized Optional<RawTaggedField> field() {
        return value.unknownTaggedFields().stream()
                .filter(field -> field.tag() == Tags.TOPOLOGY_DESCRIPTION)
                .findFirst();
    }
}
