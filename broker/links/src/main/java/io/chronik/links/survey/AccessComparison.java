package io.chronik.links.survey;

import io.chronik.admin.link.StateDifference;
import io.chronik.admin.link.StateDifference.Level;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.links.AccessSync;
import io.chronik.metadata.controller.links.NameList;
import io.chronik.metadata.link.AccessEntry;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.state.StateKind;
import io.chronik.server.feature.ClusterContext;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Compares what users may do here with a link's source. The constructor blocks.
final class AccessComparison {
    private static final String ALLOW_EVERYONE = "allow.everyone.if.no.acl.found";

    private final ClusterContext cluster;
    private final ClusterImage image;
    private final Link link;
    private final SourceConnection source;
    private final SourceSecurity.Reading reading;
    private final Set<AccessEntry> present;
    private final AccessSync.Result due;

    AccessComparison(ClusterContext cluster, Link link, SourceConnection source) {
        this.cluster = cluster;
        this.link = link;
        this.source = source;
        Link whole = link.syncing(Set.of(Link.Synced.values()));
        String clusterId = cluster.metadata().clusterId();
        this.reading = new SourceSecurity(source).access(clusterId, whole);
        this.image = cluster.metadata().image();
        this.present = Set.copyOf(AccessEntry.of(image.security()));
        this.due = AccessSync.follow(image, clusterId, whole, reading.access(), LinkPlanner.settingsOf(cluster))
                .reply();
    }

    /// @throws SourceProblem if that kind could not be read
    List<StateDifference> of(StateKind kind) {
        Link.Synced part = kind == StateKind.QUOTAS ? Link.Synced.QUOTAS : Link.Synced.ACLS;
        String unread = reading.unread().get(part);
        if (unread != null) throw new SourceProblem(SourceProblem.Kind.OTHER, unread);
        if (!reading.access().parts().contains(part)) return new ArrayList<>();
        Set<AccessEntry> there = reading.access().entries().keySet();
        // What the link leaves out on purpose is among its problems.
        boolean follows = link.state() == Link.State.ACTIVE && link.synced().contains(part);
        Level ofDue = follows ? Level.DIFFERS : Level.MISSING;
        Set<AccessEntry> changing = new HashSet<>(due.added());
        changing.addAll(due.removed());
        List<AccessEntry> lacking = there.stream()
                .filter(entry -> !present.contains(entry) && !changing.contains(entry))
                .toList();
        List<AccessEntry> own = present.stream()
                .filter(entry -> !there.contains(entry) && !changing.contains(entry))
                .toList();
        List<StateDifference> found = new ArrayList<>();
        add(found, ofDue, kind, "Only at the source: ", due.added());
        add(found, Level.MISSING, kind, "Only at the source, and not copied: ", lacking);
        add(
                found,
                follows ? Level.DIFFERS : Level.NOTE,
                kind,
                "Removed at the source, but still here: ",
                due.removed());
        add(
                found,
                Level.NOTE,
                kind,
                "Only here, and may give access to the link's topics: ",
                AccessSync.opening(image, link, own));
        List<Mirror> mirrors = image.links().mirrorsOf(link.name());
        add(
                found,
                Level.NOTE,
                kind,
                "Only here, and denies what the source may allow: ",
                own.stream()
                        .filter(entry -> entry instanceof AccessEntry.Block
                                || (entry.isDeny() && AccessSync.covers(entry, mirrors)))
                        .toList());
        if (kind == StateKind.ACLS)
            openness(there.stream().anyMatch(AccessEntry.Acl.class::isInstance))
                    .ifPresent(text -> found.add(new StateDifference(Level.MISSING, kind.text(), text)));
        return found;
    }

    /// Call it for a source that has an authorizer.
    private Optional<String> openness(boolean hasAcls) {
        if (!cluster.security().isAuthorizationEnabled())
            return Optional.of(
                            "This cluster allows everything, unlike the source, until authorization is enabled: see chronik security.")
                    .filter(_ -> hasAcls || !sourceAllowsEveryone());
        String here = image.configOf(ClusterImage.ALL_NODES)
                .getOrDefault(
                        ALLOW_EVERYONE, cluster.node().config().settings().set().getOrDefault(ALLOW_EVERYONE, ""));
        if (!Boolean.parseBoolean(here.strip()) || sourceAllowsEveryone()) return Optional.empty();
        return Optional.of("This cluster has " + ALLOW_EVERYONE + "=true, and the source does not say that it has.");
    }

    private boolean sourceAllowsEveryone() {
        return new SourceSettings(source)
                .ofBroker(ALLOW_EVERYONE)
                .filter(Boolean::parseBoolean)
                .isPresent();
    }

    private static void add(
            List<StateDifference> found, Level level, StateKind kind, String text, List<AccessEntry> entries) {
        List<AccessEntry> some =
                entries.stream().filter(entry -> StateKind.of(entry) == kind).toList();
        if (!some.isEmpty()) found.add(new StateDifference(level, kind.text(), text + NameList.ofEntries(some) + "."));
    }
}
