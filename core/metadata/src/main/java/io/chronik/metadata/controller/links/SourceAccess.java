package io.chronik.metadata.controller.links;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.link.AccessEntry;
import io.chronik.metadata.link.AccessOrigin;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinksImage;
import io.chronik.metadata.link.SharedAccess;
import io.chronik.metadata.security.Revocation;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What users may do at a link's source.
///
/// @param parts of which `entries` has all
/// @param entries with the id of the cluster in which each was made, which is the source unless it follows another
/// @param revocations by user, also of those that are no longer blocked
/// @param handover present if the source has taken over from this cluster, by promoting a link
public record SourceAccess(
        Set<Link.Synced> parts,
        Map<AccessEntry, String> entries,
        Map<String, Revocation> revocations,
        Optional<SharedAccess> handover) {
    /// The access of a source that does not know origins.
    public static SourceAccess ofOwn(
            String clusterId,
            Set<Link.Synced> parts,
            Collection<AccessEntry> entries,
            Map<String, Revocation> revocations) {
        Map<AccessEntry, String> origins = new HashMap<>();
        entries.forEach(entry -> origins.put(entry, clusterId));
        return new SourceAccess(parts, origins, revocations, Optional.empty());
    }

    /// What the cluster `clusterId`, which has `image`, tells a link of the cluster `readerId`.
    public static SourceAccess of(ClusterImage image, String clusterId, String readerId, Set<Link.Synced> parts) {
        LinksImage links = image.links();
        Map<AccessEntry, String> entries = new HashMap<>();
        for (AccessEntry entry : AccessEntry.of(image.security()))
            if (parts.contains(entry.part())) entries.put(entry, clusterId);
        for (String followed : AccessOwners.sourcesOf(links))
            AccessOwners.copiesOf(links, followed).forEach(entries::replace);
        SharedAccess shared = SharedAccess.of(links, readerId);
        List<AccessEntry> hidden = shared.entries().keySet().stream()
                .filter(entry -> !parts.contains(entry.part()))
                .toList();
        return new SourceAccess(
                parts,
                entries,
                parts.contains(Link.Synced.ACLS) ? image.security().accounts().revocations() : Map.of(),
                Optional.of(shared.with(hidden, AccessOrigin.FORGOTTEN))
                        .filter(_ -> shared.term().wasPromoted() && !links.follows(readerId, Link.Synced.ACLS)));
    }
}
