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
    /// By default, the name of a dead-letter topic must start with this.
    private static final String DEAD_LETTERS = "dlq.";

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

    /// Of a group's path, such as Keycloak's `/team/billing`, the last part is used.
    public static String defaultPrefix(String name) {
        String group = PrincipalNames.group(name);
        String last = group.substring(group.lastIndexOf('/') + 1);
        if (last.isEmpty() || !isValid(last + "-"))
            throw new Failure(
                    "team '" + group
                            + "' needs a prefix, because its name cannot start a topic's name; pass --prefix, or add `prefix:` in a file");
        return last + "-";
    }

    public List<String> topicPrefixes() {
        return List.of(prefix, DEAD_LETTERS + prefix);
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
                allOf(ResourceType.TOPIC, DEAD_LETTERS + prefix),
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
        for (Team other : teams) {
            if (other.name.equals(name)) continue;
            for (String own : topicPrefixes())
                for (String theirs : other.topicPrefixes())
                    if (covers(own, theirs) || covers(theirs, own))
                        return Optional.of(
                                "the prefix " + own + " overlaps the prefix " + theirs + " of team " + other.name);
        }
        return Optional.empty();
    }

    private static boolean covers(String shorter, String longer) {
        return longer.replace('.', '_').startsWith(shorter.replace('.', '_'));
    }

    private AclBinding allOf(ResourceType type, String start) {
        return allow(name, AclOperation.ALL, new ResourcePattern(type, start, PatternType.PREFIXED));
    }

    private static AclBinding allow(String name, AclOperation operation, ResourcePattern pattern) {
        return new AclBinding(
                pattern, new AccessControlEntry(Principals.GROUP + name, "*", operation, AclPermissionType.ALLOW));
    }
}
