package io.chronik.metadata.link;

import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/// The ACLs, members, revocations and quotas that this cluster shares with another, by a link from there. It outlives
/// the link, so that a later one in either direction knows what has been removed (`docs/design/links.md`).
public record SharedAccess(Term term, PMap<AccessEntry, AccessOrigin> entries) {
    public static final SharedAccess NONE =
            new SharedAccess(new Term(Uuid.ZERO_UUID, false, Uuid.ZERO_UUID), HashTreePMap.empty());

    /// @param linkId of the last link that has followed that cluster
    /// @param wasPromoted whether that link was promoted before it was deleted
    /// @param adoptedId the link of that cluster from this one whose entries were last taken over
    public record Term(Uuid linkId, boolean wasPromoted, Uuid adoptedId) {}

    /// The shared access, with what the existing links have recorded before metadata version 10.
    public static SharedAccess of(LinksImage image, String clusterId) {
        SharedAccess shared = image.access().getOrDefault(clusterId, NONE);
        for (Link link : image.linksFrom(clusterId)) {
            List<AccessEntry> earlier = image.syncOf(link.name()).entries();
            shared = shared.with(earlier, AccessOrigin.copiedFrom(clusterId));
            boolean isLast =
                    link.id().equals(shared.term.linkId) || (!earlier.isEmpty() && shared.term.equals(NONE.term));
            if (isLast)
                shared = shared.with(new Term(link.id(), link.state() == Link.State.PROMOTED, shared.term.adoptedId));
        }
        return shared;
    }

    public SharedAccess with(Term changed) {
        return new SharedAccess(changed, entries);
    }

    public SharedAccess with(Collection<AccessEntry> some, AccessOrigin origin) {
        PMap<AccessEntry, AccessOrigin> all = entries;
        for (AccessEntry entry : some)
            all = origin.equals(AccessOrigin.FORGOTTEN) ? all.minus(entry) : all.plus(entry, origin);
        return new SharedAccess(term, all);
    }
}
