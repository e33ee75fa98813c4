package io.chronik.security.acl;

import io.chronik.base.SubjectAcls;
import io.chronik.metadata.security.AclHost;
import io.chronik.protocol.cost.Cost;
import io.chronik.protocol.cost.Costs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Finds where two policies decide differently for a principal, by asking both. A decision can change only at the
/// border of an ACL's pattern or host, so one name for each of those is enough. For one thread.
final class AccessDifference {
    private static final Set<AclOperation> OPERATIONS =
            EnumSet.complementOf(EnumSet.of(AclOperation.UNKNOWN, AclOperation.ANY, AclOperation.ALL));

    private static final Comparator<Place> WIDEST_FIRST = Comparator.comparing(
                    (Place place) -> place.pattern.resourceType())
            .thenComparing(place -> !isWildcard(place.pattern))
            .thenComparing(place -> place.pattern.name())
            .thenComparing(place -> place.pattern.patternType() == PatternType.LITERAL)
            .thenComparing(place -> !place.host.equals(AclHost.ANY))
            .thenComparing(Place::host);

    private record Place(ResourcePattern pattern, String host) {
        boolean covers(Place other) {
            return AccessDifference.covers(pattern, other.pattern)
                    && (host.equals(AclHost.ANY) || host.equals(other.host));
        }
    }

    private record Change(Place place, Set<AclOperation> operations) {}

    /// Principals to which the same ACLs apply have the same difference.
    private record Rules(Set<AclBinding> before, Set<AclBinding> after) {}

    private final AclPolicy before;
    private final AclPolicy after;
    private final AclIndex indexBefore;
    private final AclIndex indexAfter;
    private final Set<AclBinding> changed;
    private final Map<Rules, List<Cost>> known = new HashMap<>();

    AccessDifference(AclPolicy before, AclPolicy after) {
        this.before = before;
        this.after = after;
        this.indexBefore = new AclIndex(before.acls());
        this.indexAfter = new AclIndex(after.acls());
        this.changed = inOneOf(Set.copyOf(before.acls()), Set.copyOf(after.acls()));
    }

    /// Call it for a principal whose groups stay the same.
    boolean mayConcern(KafkaPrincipal principal) {
        Predicate<AccessControlEntry> applies = after.entriesOf(principal);
        return changed.stream().anyMatch(acl -> after.allowIfNoAcl() || applies.test(acl.entry()));
    }

    List<Cost> of(String name, KafkaPrincipal principal) {
        if (after.accounts().isBlocked(principal)) return List.of();
        boolean wasSuperUser = before.superUserEntry(principal).isPresent();
        if (wasSuperUser != after.superUserEntry(principal).isPresent())
            return List.of(
                    wasSuperUser
                            ? new Cost(Cost.Kind.ACCESS_LOST, name, "is no longer a super user")
                            : new Cost(Cost.Kind.ACCESS_GAINED, name, "becomes a super user"));
        if (wasSuperUser) return List.of();
        Rules rules = new Rules(applying(before, principal), applying(after, principal));
        return known.computeIfAbsent(rules, _ -> costs(principal, places(rules))).stream()
                .map(cost -> new Cost(cost.kind(), name, cost.text()))
                .toList();
    }

    private static Set<AclBinding> applying(AclPolicy policy, KafkaPrincipal principal) {
        Predicate<AccessControlEntry> applies = policy.entriesOf(principal);
        return policy.acls().stream().filter(acl -> applies.test(acl.entry())).collect(Collectors.toSet());
    }

    /// With `allow.everyone.if.no.acl.found`, another principal's ACL closes a resource too.
    private List<Place> places(Rules rules) {
        Set<AclBinding> differing = inOneOf(rules.before, rules.after);
        if (after.allowIfNoAcl()) differing.addAll(changed);
        AclIndex causes = new AclIndex(differing);
        Set<AclBinding> borders = new HashSet<>(differing);
        borders.addAll(after.allowIfNoAcl() ? after.acls() : rules.after);
        Set<Place> places = new HashSet<>();
        for (AclBinding acl : borders)
            for (AclBinding cause : matching(causes, acl.pattern()))
                for (String host :
                        List.of(AclHost.ANY, acl.entry().host(), cause.entry().host()))
                    places.add(new Place(acl.pattern(), host));
        // A wider ACL can be for fewer hosts.
        AclIndex own = new AclIndex(rules.after);
        for (Place place : List.copyOf(places))
            for (AclBinding wider : matching(own, place.pattern))
                places.add(new Place(place.pattern, wider.entry().host()));
        return places.stream().sorted(WIDEST_FIRST).toList();
    }

    private List<Cost> costs(KafkaPrincipal principal, List<Place> places) {
        List<Change> gained = new ArrayList<>();
        List<Change> lost = new ArrayList<>();
        Set<String> hosts = places.stream().map(Place::host).collect(Collectors.toCollection(TreeSet::new));
        for (Place place : places) {
            String address = AclHost.addressOnlyOf(place.host, hosts);
            Set<AclOperation> had = allowed(before, indexBefore, principal, place, address);
            Set<AclOperation> has = allowed(after, indexAfter, principal, place, address);
            add(gained, place, has, had);
            add(lost, place, had, has);
        }
        List<Cost> costs = new ArrayList<>();
        if (!lost.isEmpty()) costs.add(new Cost(Cost.Kind.ACCESS_LOST, "", "loses " + text(lost)));
        if (!gained.isEmpty()) costs.add(new Cost(Cost.Kind.ACCESS_GAINED, "", "gains " + text(gained)));
        return costs;
    }

    /// Adds what only `one` has, unless a wider place reports it.
    private static void add(List<Change> changes, Place place, Set<AclOperation> one, Set<AclOperation> other) {
        Set<AclOperation> operations = EnumSet.noneOf(AclOperation.class);
        operations.addAll(one);
        operations.removeAll(other);
        if (operations.isEmpty()) return;
        for (Change wider : changes) if (wider.place.covers(place)) operations.removeAll(wider.operations);
        if (!operations.isEmpty()) changes.add(new Change(place, operations));
    }

    private static Set<AclOperation> allowed(
            AclPolicy policy, AclIndex index, KafkaPrincipal principal, Place place, String address) {
        Collection<AclBinding> candidates = matching(index, place.pattern);
        ResourceType type = place.pattern.resourceType();
        return OPERATIONS.stream()
                .filter(operation -> policy.decide(
                                candidates, principal, address, operation, type, nameIn(place.pattern))
                        .allowed())
                .collect(Collectors.toSet());
    }

    private static List<AclBinding> matching(AclIndex index, ResourcePattern pattern) {
        return index.matching(pattern.resourceType(), nameIn(pattern));
    }

    /// A name that no narrower pattern matches.
    private static String nameIn(ResourcePattern pattern) {
        if (pattern.patternType() == PatternType.PREFIXED) return pattern.name() + AclPolicy.UNNAMED;
        return isWildcard(pattern) ? AclPolicy.UNNAMED : pattern.name();
    }

    private static boolean covers(ResourcePattern wide, ResourcePattern narrow) {
        return AclPolicy.matches(wide, narrow.resourceType(), nameIn(narrow));
    }

    private static boolean isWildcard(ResourcePattern pattern) {
        return pattern.patternType() == PatternType.LITERAL && pattern.name().equals(ResourcePattern.WILDCARD_RESOURCE);
    }

    private static Set<AclBinding> inOneOf(Set<AclBinding> one, Set<AclBinding> other) {
        return Stream.concat(one.stream(), other.stream())
                .filter(acl -> one.contains(acl) != other.contains(acl))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static String text(List<Change> changes) {
        return Costs.some(
                changes.stream()
                        .map(change -> text(change.operations) + " on " + text(change.place.pattern)
                                + (change.place.host.equals(AclHost.ANY) ? "" : " from " + change.place.host))
                        .toList(),
                "; ");
    }

    private static String text(Set<AclOperation> operations) {
        if (operations.size() <= OPERATIONS.size() / 2)
            return operations.stream().map(AclOperation::name).collect(Collectors.joining(", "));
        Set<AclOperation> others = EnumSet.copyOf(OPERATIONS);
        others.removeAll(operations);
        return others.isEmpty() ? "ALL" : "ALL but " + text(others);
    }

    private static String text(ResourcePattern pattern) {
        String rest = pattern.patternType() == PatternType.PREFIXED ? "*" : "";
        if (pattern.resourceType() == ResourceType.CLUSTER)
            return SubjectAcls.subjectOf(pattern.name())
                    .map(subject -> "subject " + subject + rest)
                    .orElse("the cluster");
        return pattern.resourceType().name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + pattern.name() + rest;
    }
}
