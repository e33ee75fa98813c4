package io.chronik.simulator.tiers;

import static io.chronik.simulator.oracle.Oracle.check;
import static java.util.Objects.requireNonNull;

import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.ManifestCodec;
import io.chronik.tiers.format.RemoteSegment;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// A committed remote log, with what its manifest lists.
///
/// @param segments those that end above the start offset
/// @param keys of all objects that the copy needs
record StoredCopy(RemoteLog log, List<RemoteSegment> segments, Set<String> keys) {
    static final StoredCopy NONE = new StoredCopy(RemoteLog.NONE, List.of(), Set.of());

    static StoredCopy of(RemoteLog log, Map<String, byte[]> objects) {
        if (log.manifest().isEmpty()) return new StoredCopy(log, List.of(), Set.of());
        Set<String> keys = new HashSet<>();
        Function<ObjectAddress, byte[]> needed = address -> {
            keys.add(address.key());
            byte[] bytes = objects.get(address.key());
            check(bytes != null, "S5: %s needs %s, which is not in the store", log, address.key());
            return requireNonNull(bytes);
        };
        ObjectAddress address =
                new ObjectAddress(SimulatedBucket.URL, log.manifest().get().key());
        ManifestCodec.Root root = ManifestCodec.decodeRoot(needed.apply(address), address);
        Manifest manifest = root.with(root.pages().stream()
                .map(page -> ManifestCodec.decodePage(needed.apply(page), page))
                .toList());
        List<RemoteSegment> segments = List.copyOf(manifest.segmentsFrom(log.startOffset()));
        for (RemoteSegment segment : segments) {
            var _ = needed.apply(segment.address());
        }
        return new StoredCopy(log, segments, keys);
    }

    /// Whether `offset` is below the end of the copy, and in none of its segments.
    boolean hasGapAt(long offset) {
        return offset < log.endOffset() && endOfSegmentWith(offset) < 0;
    }

    /// Whether the collector keeps an unused segment at `offset`, because it may have the only copy of its records.
    boolean isInDoubtAt(long offset) {
        return log.mode() == RemoteLog.Mode.TIERED && offset >= log.startOffset() && endOfSegmentWith(offset) < 0;
    }

    /// -1 if no segment has `offset`.
    long endOfSegmentWith(long offset) {
        for (RemoteSegment segment : segments) {
            if (segment.baseOffset() <= offset && offset < segment.endOffset()) return segment.endOffset();
        }
        return -1;
    }
}
