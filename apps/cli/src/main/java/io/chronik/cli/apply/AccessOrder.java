package io.chronik.cli.apply;

import static org.apache.kafka.common.acl.AclPermissionType.ALLOW;
import static org.apache.kafka.common.acl.AclPermissionType.DENY;

import io.chronik.base.Principals;
import io.chronik.security.acl.AclPolicy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;

/// Orders the changes of ACLs and members so that, wherever the run stops, each user may do only what it could do
/// before or can do afterwards. Where that permits, an ALLOW is added before the one that it replaces is removed. Pure.
record AccessOrder(
        AclPolicy before,
        List<PlannedChange.AddAcl> added,
        List<PlannedChange.RemoveAcl> removed,
        List<PlannedChange.Members> members) {
    private static final String ANY_GROUP = Principals.GROUP + "*";

    void addTo(Plan plan) {
        List<PlannedChange.Members> joins =
                members.stream().filter(PlannedChange.Members::areAdded).toList();
        List<PlannedChange.Members> leaves =
                members.stream().filter(each -> !each.areAdded()).toList();
        // A new member must not get a group's former ALLOW, nor a former member its new one.
        Predicate<AclBinding> gainsMembers = ofGroups(joins);
        Predicate<AclBinding> losesMembers = ofGroups(leaves);
        Set<AclBinding> acls = new HashSet<>(before.acls());

        add(plan, acls, is(DENY));
        remove(plan, acls, is(ALLOW).and(gainsMembers));
        denyingFirst(plan, acls, joins).forEach(join -> plan.step(List.of(join)));
        add(plan, acls, is(ALLOW).and(losesMembers.negate()));
        remove(plan, acls, is(ALLOW).and(gainsMembers.negate()));
        denyingFirst(plan, acls, leaves).reversed().forEach(leave -> plan.step(List.of(leave)));
        add(plan, acls, is(ALLOW).and(losesMembers));
        remove(plan, acls, is(DENY));
    }

    private void add(Plan plan, Set<AclBinding> acls, Predicate<AclBinding> which) {
        List<PlannedChange.AddAcl> step =
                added.stream().filter(each -> which.test(each.acl())).toList();
        step.forEach(each -> acls.add(each.acl()));
        plan.step(step);
    }

    private void remove(Plan plan, Set<AclBinding> acls, Predicate<AclBinding> which) {
        List<PlannedChange.RemoveAcl> step =
                removed.stream().filter(each -> which.test(each.acl())).toList();
        step.forEach(each -> acls.remove(each.acl()));
        plan.step(step);
        if (!before.allowIfNoAcl()) return;
        for (PlannedChange.RemoveAcl gone : step)
            if (added.stream().anyMatch(later -> !acls.contains(later.acl()) && overlap(later.acl(), gone.acl())))
                plan.reject(
                        gone.place(),
                        "with allow.everyone.if.no.acl.found, "
                                + gone.acl().pattern().name()
                                + " could be open to everyone for a moment; change the members and the ACLs in separate runs");
    }

    /// A group comes before those whose ALLOW it overrides for one of the users.
    private static List<PlannedChange.Members> denyingFirst(
            Plan plan, Set<AclBinding> acls, List<PlannedChange.Members> changes) {
        Map<String, List<AclBinding>> allows = byPrincipal(acls, ALLOW);
        Map<String, List<AclBinding>> denies = byPrincipal(acls, DENY);
        BiPredicate<PlannedChange.Members, PlannedChange.Members> overrides =
                (one, other) -> !one.group().equals(other.group())
                        && denies.getOrDefault(Principals.GROUP + one.group(), List.of()).stream()
                                .anyMatch(deny -> Stream.of(Principals.GROUP + other.group(), ANY_GROUP)
                                        .flatMap(group -> allows.getOrDefault(group, List.of()).stream())
                                        .anyMatch(allow -> overlap(allow, deny)))
                        && !Collections.disjoint(Set.copyOf(one.users()), other.users());
        List<PlannedChange.Members> ordered = new ArrayList<>();
        List<PlannedChange.Members> left = new ArrayList<>(changes);
        while (!left.isEmpty()) {
            List<PlannedChange.Members> free = left.stream()
                    .filter(each -> left.stream().noneMatch(other -> overrides.test(other, each)))
                    .toList();
            if (free.isEmpty()) {
                plan.reject(
                        left.getFirst().place(),
                        "the groups "
                                + left.stream()
                                        .map(PlannedChange.Members::group)
                                        .toList()
                                + " deny what the others allow, so a member would have more access for a moment; change their members in separate runs");
                return changes;
            }
            ordered.addAll(free);
            left.removeAll(free);
        }
        return ordered;
    }

    private static Map<String, List<AclBinding>> byPrincipal(Set<AclBinding> acls, AclPermissionType permission) {
        return acls.stream()
                .filter(is(permission))
                .collect(Collectors.groupingBy(acl -> acl.entry().principal()));
    }

    private static Predicate<AclBinding> is(AclPermissionType permission) {
        return acl -> acl.entry().permissionType() == permission;
    }

    private static Predicate<AclBinding> ofGroups(List<PlannedChange.Members> changes) {
        Set<String> groups = changes.stream()
                .flatMap(each -> Stream.of(Principals.GROUP + each.group(), ANY_GROUP))
                .collect(Collectors.toSet());
        return acl -> groups.contains(acl.entry().principal());
    }

    /// Whether some resource matches both.
    private static boolean overlap(AclBinding one, AclBinding other) {
        return covers(one.pattern(), other.pattern()) || covers(other.pattern(), one.pattern());
    }

    private static boolean covers(ResourcePattern wide, ResourcePattern narrow) {
        return new ResourcePatternFilter(narrow.resourceType(), narrow.name(), PatternType.MATCH).matches(wide);
    }
}
