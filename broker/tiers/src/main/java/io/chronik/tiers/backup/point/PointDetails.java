package io.chronik.tiers.backup.point;

import io.chronik.host.config.NodeConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/// What a restore needs beyond the metadata. The points of earlier releases have [#NONE].
///
///     version int8 | nodeId int32 | count int32 | (name utf | value utf)* | isCut int8
///     | count int32 | (topicId 2 x int64 | partition int32 | isTransactional int8 | cleanEndOffset int64)*
///     | if known: count int8 | (protection utf)*
///
/// A later version may only append fields.
///
/// @param nodeId of the controller, or -1 if its settings are unknown
/// @param nodeSettings its static settings that topics, groups and subjects inherit
/// @param isCut whether the partitions end at a consistent cut
/// @param traits of the partitions that are not [Traits#PLAIN]
/// @param protections those of the controller; absent in the points of earlier releases
public record PointDetails(
        int nodeId,
        Map<String, String> nodeSettings,
        boolean isCut,
        Map<PartitionKey, Traits> traits,
        Optional<Set<Protection>> protections) {
    public static final PointDetails NONE = new PointDetails(-1, Map.of(), false, Map.of());
    private static final int VERSION = 1;

    /// @param cleanEndOffset no record is missing from the copy because of a newer one from this offset on
    public record Traits(boolean isTransactional, long cleanEndOffset) {
        public static final Traits PLAIN = new Traits(false, 0);
    }

    public PointDetails {
        nodeSettings = Collections.unmodifiableSortedMap(new TreeMap<>(nodeSettings));
        traits = Collections.unmodifiableSortedMap(new TreeMap<>(traits));
    }

    public PointDetails(int nodeId, Map<String, String> nodeSettings, boolean isCut, Map<PartitionKey, Traits> traits) {
        this(nodeId, nodeSettings, isCut, traits, Optional.empty());
    }

    public static PointDetails ofNode(NodeConfig config) {
        Set<String> inherited = new HashSet<>(
                Set.of("offsets.retention.minutes", "chronik.registry.compatibility", "chronik.backup.retention.ms"));
        for (ConfigResource.Type type : List.of(ConfigResource.Type.TOPIC, ConfigResource.Type.GROUP)) {
            new KafkaConfigCatalog().keys(type).forEach(key -> inherited.addAll(key.synonyms()));
        }
        Map<String, String> kept = new HashMap<>(config.settings().set());
        kept.keySet().retainAll(inherited);
        return new PointDetails(config.nodeId(), kept, false, Map.of(), Optional.of(Protection.of(config)));
    }

    public Traits traitsOf(PartitionKey partition) {
        return traits.getOrDefault(partition, Traits.PLAIN);
    }

    void write(DataOutputStream out) throws IOException {
        out.writeByte(VERSION);
        out.writeInt(nodeId);
        out.writeInt(nodeSettings.size());
        for (Map.Entry<String, String> setting : nodeSettings.entrySet()) {
            out.writeUTF(setting.getKey());
            out.writeUTF(setting.getValue());
        }
        out.writeBoolean(isCut);
        out.writeInt(traits.size());
        for (Map.Entry<PartitionKey, Traits> entry : traits.entrySet()) {
            out.writeLong(entry.getKey().topicId().getMostSignificantBits());
            out.writeLong(entry.getKey().topicId().getLeastSignificantBits());
            out.writeInt(entry.getKey().index());
            out.writeBoolean(entry.getValue().isTransactional);
            out.writeLong(entry.getValue().cleanEndOffset);
        }
        if (protections.isEmpty()) return;
        out.writeByte(protections.get().size());
        for (Protection protection : protections.get()) out.writeUTF(protection.name());
    }

    static PointDetails read(DataInputStream in) throws IOException {
        if (in.read() < VERSION) return NONE;
        int nodeId = in.readInt();
        Map<String, String> settings = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) settings.put(in.readUTF(), in.readUTF());
        boolean isCut = in.readBoolean();
        Map<PartitionKey, Traits> traits = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            traits.put(
                    new PartitionKey(new Uuid(in.readLong(), in.readLong()), in.readInt()),
                    new Traits(in.readBoolean(), in.readLong()));
        }
        return new PointDetails(nodeId, settings, isCut, traits, readProtections(in));
    }

    private static Optional<Set<Protection>> readProtections(DataInputStream in) throws IOException {
        int count = in.read();
        if (count < 0) return Optional.empty();
        Set<String> names = new HashSet<>();
        for (int i = 0; i < count; i++) names.add(in.readUTF());
        Set<Protection> known = EnumSet.allOf(Protection.class);
        known.removeIf(protection -> !names.contains(protection.name()));
        return Optional.of(known);
    }
}
