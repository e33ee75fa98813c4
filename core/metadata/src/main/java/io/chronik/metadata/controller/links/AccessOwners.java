package io.chronik.metadata.controller.links;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.link.AccessEntry;
import io.chronik.metadata.link.AccessOrigin;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinksImage;
import io.chronik.metadata.link.SharedAccess;
import io.chronik.metadata.security.Accounts;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;

/// Decides which of the source's entries this cluster should have, and who owns each (`docs/design/links.md`).
final class AccessOwners {
    /// What the link knows before this round, with what it takes over from the source.
    final SharedAccess before;
    /// The entries of the parts that are followed.
    final Set<AccessEntry> wanted = new HashSet<>();

    private final ClusterImage image;
    private final String sourceId;
    private final SourceAccess source;
    private final Set<Link.Synced> parts;
    private final Set<AccessEntry> present;
    /// What links from other clusters keep here.
    private final Set<AccessEntry> ofOtherLinks = new HashSet<>();

    private @Nullable Set<String> deniedPrincipals;

    AccessOwners(ClusterImage image, String clusterId, Link link, SourceAccess source, Set<Link.Synced> parts) {
        this.image = image;
        this.sourceId = link.source().clusterId();
        this.source = source;
        this.parts = parts;
        this.present = new HashSet<>(AccessEntry.of(image.security()));
        for (String other : sourcesOf(image.links()))
            if (!other.equals(sourceId))
                ofOtherLinks.addAll(copiesOf(image.links(), other).keySet());
        this.before = adopting(succeeding(SharedAccess.of(image.links(), sourceId), link, clusterId));
        source.entries().forEach((entry, origin) -> {
            // It would come back from there after its origin has removed it.
            boolean isEcho = origin.equals(clusterId)
                    || (!origin.equals(sourceId) && image.links().follows(origin, entry.part()));
            if (parts.contains(entry.part()) && !isEcho && !isRemovedHere(entry) && !hasOwnValue(entry))
                wanted.add(entry);
        });
    }

    static Set<String> sourcesOf(LinksImage links) {
        return links.links().values().stream()
                .map(link -> link.source().clusterId())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// The entries that a link keeps as they are in the cluster `sourceId`, with their origins.
    static Map<AccessEntry, String> copiesOf(LinksImage links, String sourceId) {
        Set<Link.Synced> followed = EnumSet.allOf(Link.Synced.class);
        followed.removeIf(part -> !links.follows(sourceId, part));
        Map<AccessEntry, String> copies = new HashMap<>();
        SharedAccess.of(links, sourceId).entries().forEach((entry, origin) -> {
            if (origin.isCopy() && followed.contains(entry.part())) copies.put(entry, origin.clusterId());
        });
        return copies;
    }

    /// After a promotion, this cluster's clients rely on the copies. A new link does not remove those that the source
    /// has dropped in between, or copies from here.
    private SharedAccess succeeding(SharedAccess known, Link link, String clusterId) {
        boolean isFollowed = image.links().linksFrom(sourceId).stream()
                .anyMatch(other -> other.id().equals(known.term().linkId())
                        && !known.term().wasPromoted());
        if (isFollowed) return known;
        SharedAccess next =
                known.with(new SharedAccess.Term(link.id(), false, known.term().adoptedId()));
        if (!known.term().wasPromoted()) return next;
        return next.with(
                known.entries().keySet().stream()
                        .filter(entry ->
                                source.entries().getOrDefault(entry, clusterId).equals(clusterId))
                        .toList(),
                AccessOrigin.OWN);
    }

    /// What the source had copied from here has been the source's since its promotion.
    private SharedAccess adopting(SharedAccess known) {
        SharedAccess handover = source.handover().orElse(null);
        if (handover == null || handover.term().linkId().equals(known.term().adoptedId())) return known;
        SharedAccess next = known.with(new SharedAccess.Term(
                known.term().linkId(), false, handover.term().linkId()));
        // If the source has such an entry without having copied it, it has granted it anew.
        next = next.with(
                known.entries().keySet().stream()
                        .filter(entry ->
                                AccessOrigin.REMOVED.equals(known.entries().get(entry)))
                        .toList(),
                AccessOrigin.FORGOTTEN);
        for (var handed : handover.entries().entrySet()) {
            AccessEntry entry = handed.getKey();
            AccessOrigin origin = !present.contains(entry)
                    ? AccessOrigin.REMOVED
                    : handed.getValue().equals(AccessOrigin.OWN) ? AccessOrigin.OWN : AccessOrigin.copiedFrom(sourceId);
            next = next.with(List.of(entry), origin);
        }
        return next;
    }

    /// Whatever denies is copied all the same.
    private boolean isRemovedHere(AccessEntry entry) {
        boolean mayAllow = entry.isAllow() || (entry instanceof AccessEntry.Member member && !isDenied(member.group()));
        return mayAllow
                && !present.contains(entry)
                && AccessOrigin.REMOVED.equals(before.entries().get(entry));
    }

    private boolean isDenied(String group) {
        return deniedPrincipals().stream().anyMatch(principal -> Accounts.denyCovers(principal, group));
    }

    private Set<String> deniedPrincipals() {
        if (deniedPrincipals == null)
            deniedPrincipals = Stream.concat(present.stream(), source.entries().keySet().stream())
                    .filter(AccessEntry::isDeny)
                    .map(entry -> ((AccessEntry.Acl) entry).binding().entry().principal())
                    .collect(Collectors.toSet());
        return deniedPrincipals;
    }

    private boolean hasOwnValue(AccessEntry entry) {
        if (!(entry instanceof AccessEntry.Quota quota)) return false;
        Double here = image.security().quotasOf(quota.entity()).get(quota.key());
        return here != null && !isCopy(new AccessEntry.Quota(quota.entity(), quota.key(), here));
    }

    boolean isPresent(AccessEntry entry) {
        return present.contains(entry);
    }

    boolean isCopy(AccessEntry entry) {
        return before.entries().getOrDefault(entry, AccessOrigin.OWN).isCopy();
    }

    /// The copies that no source has any more.
    List<AccessEntry> outdated() {
        return before.entries().keySet().stream()
                .filter(entry -> parts.contains(entry.part()) && isCopy(entry) && present.contains(entry))
                .filter(entry -> !wanted.contains(entry) && !ofOtherLinks.contains(entry))
                .sorted()
                .toList();
    }

    /// The source's entries that are not brought back.
    List<AccessEntry> declined() {
        return source.entries().keySet().stream()
                .filter(entry -> parts.contains(entry.part()) && isRemovedHere(entry))
                .sorted()
                .toList();
    }

    /// This cluster's own entries that the source had too, and has removed.
    List<AccessEntry> outliving() {
        return before.entries().keySet().stream()
                .filter(entry -> parts.contains(entry.part()) && !isCopy(entry) && present.contains(entry))
                .filter(entry -> !source.entries().containsKey(entry))
                .sorted()
                .toList();
    }

    /// What the link knows once `added` are added, if `kept` of the outdated copies stay.
    SharedAccess after(Set<AccessEntry> added, Set<AccessEntry> kept) {
        Map<AccessEntry, AccessOrigin> entries = new HashMap<>(before.entries());
        Set<AccessEntry> remembered = new HashSet<>(kept);
        remembered.addAll(declined());
        remembered.addAll(outliving());
        entries.keySet().removeIf(entry -> parts.contains(entry.part()) && !remembered.contains(entry));
        for (AccessEntry entry : wanted) {
            if (added.contains(entry) || isCopy(entry) || ofOtherLinks.contains(entry))
                entries.put(entry, AccessOrigin.copiedFrom(source.entries().getOrDefault(entry, sourceId)));
            else if (present.contains(entry)) entries.put(entry, AccessOrigin.OWN);
        }
        return new SharedAccess(before.term(), HashTreePMap.from(entries));
    }
}
