package io.chronik.links.offsets;

import io.chronik.metadata.link.CopiedOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/// The committed offsets that a link's source has reported for its partitions, without their leader epochs.
///
/// @param unplaced those that exist, but of which the source cannot say at the moment where a consumer would go on
/// @param groups those that the source has described, even if it does not have them
/// @param topics those that were asked for
public record SourceOffsets(
        Map<CopiedOffset.Key, OffsetAndMetadata> offsets,
        Set<CopiedOffset.Key> unplaced,
        Set<String> groups,
        Set<String> topics) {
    public static final SourceOffsets UNKNOWN = new SourceOffsets(Map.of(), Set.of(), Set.of(), Set.of());

    /// Knows nothing about other topics than these.
    public SourceOffsets of(Set<String> some) {
        Map<CopiedOffset.Key, OffsetAndMetadata> kept = new HashMap<>(offsets);
        kept.keySet().removeIf(key -> !some.contains(key.topic()));
        return new SourceOffsets(kept, unplaced, groups, some);
    }

    /// Whether the source has certainly no such offset.
    public boolean lacks(CopiedOffset.Key key) {
        return groups.contains(key.group())
                && topics.contains(key.topic())
                && !offsets.containsKey(key)
                && !unplaced.contains(key);
    }
}
