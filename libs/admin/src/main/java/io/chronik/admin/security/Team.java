package io.chronik.admin.security;

import io.chronik.base.Principals;
import io.chronik.base.SubjectAcls;
import io.chronik.protocol.Failure;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/// A group that may do everything with the names that start with a prefix. The cluster stores only its ACLs. Tables
/// and search indexes have the ACLs of their topics.
public record Team(String name, String prefix) {
    /// @throws Failure if the prefix can start no topic's name, or starts those of internal topics
    public static Team of(String name, String prefix) {
        if (!isValid(prefix))
            throw new Failure("'" + prefix + "' cannot be a team's prefix: use letters, digits, '.', '_' and '-', as in"
                    + " payments-, and do not start with '_'");
        return new Team(PrincipalNames.group(name), prefix);
    }

    private static boolean isValid(String prefix) {
        return prefix.matches("[A-Za-z0-9.-][\\w.-]{0,247}");
    }

    public static String defaultPrefix(String name) {
        return PrincipalNames.group(name) + "-";
    }

    /// The teams that have all their ACLs among `acls`, sorted.
    public static List<Team> in(Collection<AclBinding> acls) {
        Set<AclBinding> all = new HashSet<>(acls);
        return acls.stream()
                .filter(acl -> acl.entry().principal().startsWith(Principals.GROUP))
                .map(Team::namedBy)
                .distinct()
                .filter(team -> !team.name.equals("*") && isValid(team.prefix) && all.containsAll(team.acls()))
                .sorted(Comparator.comparing(Team::name).thenComparing(Team::prefix))
                .toList();
    }

    public List<AclBinding> acls() {
        return List.of(
                allOf(ResourceType.TOPIC, prefix),
                allOf(ResourceType.GROUP, prefix),
                allOf(ResourceType.TRANSACTIONAL_ID, prefix),
                allOf(ResourceType.CLUSTER, SubjectAcls.resourceName(prefix)));
    }

    /// What queries also need with `chronik.sql.grant.required`.
    public static AclBinding sqlGrant(String name) {
        return allow(
                name, AclOperation.READ, new ResourcePattern(ResourceType.GROUP, "chronik-sql", PatternType.LITERAL));
    }

    /// Whether it is one of the ACLs of some team, even if the others are missing.
    public static boolean canHave(AclBinding acl) {
        if (!acl.entry().principal().startsWith(Principals.GROUP)) return false;
        Team team = namedBy(acl);
        return team.acls().contains(acl) || acl.equals(sqlGrant(team.name));
    }

    private static Team namedBy(AclBinding acl) {
        return new Team(
                acl.entry().principal().substring(Principals.GROUP.length()),
                ListedAcl.of(acl).name());
    }

    /// Names another team with which this one would share names. In topic names, `.` and `_` collide.
    public Optional<String> overlap(Collection<Team> teams) {
        String own = prefix.replace('.', '_');
        for (Team other : teams) {
            String theirs = other.prefix.replace('.', '_');
            if (!other.name.equals(name) && (own.startsWith(theirs) || theirs.startsWith(own)))
                return Optional.of(
                        "the prefix " + prefix + " overlaps the prefix " + other.prefix + " of team " + other.name);
        }
        return Optional.empty();
    }

    private AclBinding allOf(ResourceType type, String start) {
        return allow(name, AclOperation.ALL, new ResourcePattern(type, start, PatternType.PREFIXED));
    }

    private static AclBinding allow(String name, AclOperation operation, ResourcePattern pattern) {
        return new AclBinding(
                pattern, new AccessControlEntry(Principals.GROUP + name, "*", operation, AclPermissionType.ALLOW));
    }
}
