package io.chronik.metadata;

import io.chronik.metadata.link.LinkSync;
import io.chronik.metadata.link.LinksImage;
import java.util.Comparator;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Converts a [LinksImage] into the commands that rebuild it, in an order that depends only on its content.
final class LinkSnapshot {
    private LinkSnapshot() {}

    static void write(LinksImage image, Consumer<Command> out) {
        new TreeMap<>(image.links()).values().forEach(link -> out.accept(new LinkCommand.SetLink(link)));
        new TreeMap<>(image.mirrors()).values().forEach(mirror -> out.accept(new LinkCommand.SetMirror(mirror)));
        new TreeMap<>(image.gapsEnds())
                .forEach((topicId, ends) -> new TreeMap<>(ends)
                        .forEach((partition, end) ->
                                out.accept(new LinkCommand.SetMirrorGaps(topicId, partition, end))));
        new TreeMap<>(image.syncs()).forEach((link, sync) -> write(link, sync, out));
        new TreeMap<>(image.access()).forEach((clusterId, shared) -> {
            out.accept(new LinkCommand.SetAccessTerm(clusterId, shared.term()));
            LinkCommand.TrackAccess.of(clusterId, shared.entries()).forEach(out);
        });
    }

    private static void write(String link, LinkSync sync, Consumer<Command> out) {
        if (!sync.problems().isEmpty()) out.accept(new LinkCommand.SetLinkProblems(link, sync.problems()));
        SecurityCommand.ofAcls(
                        sync.acls().stream().sorted(SecuritySnapshot.BY_CONTENT).toList(),
                        acls -> new LinkCommand.TrackLinkAcls(link, acls))
                .forEach(out);
        LinkCommand.TrackLinkOffsets.of(link, sync.offsets()).forEach(out);
        sync.quotas().keySet().stream()
                .sorted(Comparator.comparing(SecuritySnapshot::order))
                .map(entity -> new LinkCommand.TrackLinkQuotas(link, entity, new TreeMap<>(sync.quotasOf(entity))))
                .forEach(out);
    }
}
