package io.chronik.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Principals;
import io.chronik.cli.apply.file.Place;
import io.chronik.security.acl.AclPolicy;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class AccessOrderTest {
    private static final Place PLACE = new Place("file", 1);
    private static final List<String> GROUPS = List.of("a", "b", "c");

    @Test
    void noStepAllowsWhatIsDeniedBothBeforeAndAfter() {
        Random random = new Random(1);
        int accepted = 0;
        for (int round = 0; round < 5_000; round++) {
            // Given
            List<AclBinding> kept = someAcls(random);
            Set<AclBinding> acls = new LinkedHashSet<>(kept);
            Set<AclBinding> wanted = new LinkedHashSet<>(kept);
            acls.addAll(someAcls(random));
            wanted.addAll(someAcls(random));
            Set<String> groups = someGroups(random);
            Set<String> wantedGroups = someGroups(random);
            AclPolicy policy = new AclPolicy(acls, Set.of(), random.nextInt(4) == 0);
            boolean mayEver = mayRead(policy, groups)
                    || mayRead(new AclPolicy(wanted, Set.of(), policy.allowIfNoAcl()), wantedGroups);

            // When
            Plan plan = new Plan();
            new AccessOrder(
                            policy,
                            wanted.stream()
                                    .filter(acl -> !acls.contains(acl))
                                    .map(acl -> new PlannedChange.AddAcl(PLACE, acl))
                                    .toList(),
                            acls.stream()
                                    .filter(acl -> !wanted.contains(acl))
                                    .map(acl -> new PlannedChange.RemoveAcl(PLACE, acl))
                                    .toList(),
                            GROUPS.stream()
                                    .filter(group -> groups.contains(group) != wantedGroups.contains(group))
                                    .map(group -> new PlannedChange.Members(
                                            PLACE, group, List.of("ann"), wantedGroups.contains(group)))
                                    .toList())
                    .addTo(plan);

            // Then
            if (!plan.problems().isEmpty()) continue;
            accepted++;
            for (PlannedChange change : plan.all(PlannedChange.class)) {
                var _ = switch (change) {
                    case PlannedChange.AddAcl added -> acls.add(added.acl());
                    case PlannedChange.RemoveAcl removed -> acls.remove(removed.acl());
                    case PlannedChange.Members members ->
                        members.areAdded() ? groups.add(members.group()) : groups.remove(members.group());
                    default -> throw new AssertionError(change);
                };
                assertThat(mayEver || !mayRead(policy, groups))
                        .as("after %s of %s", change, plan)
                        .isTrue();
            }
            assertThat(acls).isEqualTo(wanted);
            assertThat(groups).isEqualTo(wantedGroups);
        }
        assertThat(accepted).isGreaterThan(4_500);
    }

    private static boolean mayRead(AclPolicy policy, Set<String> groups) {
        return policy.decide(Principals.user("ann", groups), "127.0.0.1", AclOperation.READ, ResourceType.TOPIC, "ab")
                .allowed();
    }

    private static Set<String> someGroups(Random random) {
        return GROUPS.stream().filter(_ -> random.nextBoolean()).collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<AclBinding> someAcls(Random random) {
        List<String> principals = List.of("User:ann", "Group:a", "Group:b", "Group:c", "Group:*");
        return random.ints(random.nextInt(3), 0, 3)
                .mapToObj(name -> new AclBinding(
                        new ResourcePattern(
                                ResourceType.TOPIC,
                                List.of("a", "ab", "*").get(name),
                                name == 0 ? PatternType.PREFIXED : PatternType.LITERAL),
                        new AccessControlEntry(
                                principals.get(random.nextInt(5)),
                                "*",
                                AclOperation.READ,
                                random.nextInt(3) == 0 ? AclPermissionType.DENY : AclPermissionType.ALLOW)))
                .toList();
    }
}
