package io.chronik.links.supervisor;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.link.CopiedOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The group offsets that a link has copied. They are kept in the metadata for the next controller, once the
/// cluster is finalized. The methods block. One thread uses it.
final class CopiedOffsets {
    /// Bounds the memory on each node. A new controller still moves the other offsets, but does not delete them.
    private static final int MAX_STORED = 50_000;

    private final Runnable onInherited;
    private @Nullable Map<CopiedOffset.Key, CopiedOffset> known;

    /// @param onInherited runs when the first [#load] finds offsets of an earlier controller
    CopiedOffsets(Runnable onInherited) {
        this.onInherited = onInherited;
    }

    Map<CopiedOffset.Key, CopiedOffset> load(LinkDecisions decisions) {
        if (known == null) {
            known = new HashMap<>(decisions.<Map<CopiedOffset.Key, CopiedOffset>>decide(
                    context -> Decision.none(stored(context.newest(), decisions))));
            if (!known.isEmpty()) onInherited.run();
        }
        return known;
    }

    /// Call it before an offset is committed.
    void store(LinkDecisions decisions, Map<CopiedOffset.Key, CopiedOffset> offsets) {
        ClusterImage image = decisions.cluster().metadata().image();
        known = new HashMap<>(offsets);
        known.keySet().removeIf(key -> image.topic(key.topic()).isEmpty());
        if (MetadataVersions.finalized(image) < MetadataVersions.LINK_OFFSETS) return;
        List<Command> commands = LinkCommand.TrackLinkOffsets.of(
                decisions.link().name(), changes(stored(image, decisions), load(decisions)));
        if (!commands.isEmpty()) decisions.commit(_ -> commands);
    }

    private static Map<CopiedOffset.Key, CopiedOffset> changes(
            Map<CopiedOffset.Key, CopiedOffset> stored, Map<CopiedOffset.Key, CopiedOffset> wanted) {
        Map<CopiedOffset.Key, CopiedOffset> changes = new HashMap<>();
        stored.forEach((key, offset) -> {
            CopiedOffset next = wanted.getOrDefault(key, CopiedOffset.FORGOTTEN);
            if (!next.equals(offset)) changes.put(key, next);
        });
        wanted.entrySet().stream()
                .filter(entry -> !stored.containsKey(entry.getKey()))
                .limit(Math.max(0, MAX_STORED - stored.size()))
                .forEach(entry -> changes.put(entry.getKey(), entry.getValue()));
        return changes;
    }

    private static Map<CopiedOffset.Key, CopiedOffset> stored(ClusterImage image, LinkDecisions decisions) {
        return image.links().syncOf(decisions.link().name()).offsets();
    }
}
