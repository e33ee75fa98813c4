package io.chronik.cli.apply.file;

import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.admin.security.ListedAcl;
import io.chronik.admin.security.Team;
import io.chronik.cli.security.quota.QuotaOwner;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/// What the files declare, in their order. An absent value of a setting or a limit means that it is reset.
public record DeclaredState(List<Declared> entries, List<String> notes) {
    public sealed interface Declared {
        Place place();
    }

    public record ClusterEntry(Place place, String id) implements Declared {}

    /// The name under which the file of `place` owns its topics.
    public record OwnerEntry(Place place, String name) implements Declared {}

    public record TopicEntry(
            Place place,
            String name,
            Optional<Integer> partitions,
            Optional<Integer> replicas,
            Map<String, Optional<String>> configs)
            implements Declared {}

    /// A consumer, share or streams group.
    public record GroupEntry(Place place, String id, Map<String, Optional<String>> configs) implements Declared {}

    /// Settings of a subject, and then its next version.
    ///
    /// @param subject also a context, or empty for the whole registry
    /// @param schema without its `references`
    public record SubjectEntry(
            Place place,
            String subject,
            Map<String, Optional<String>> configs,
            Optional<SchemaDefinition> schema,
            List<Reference> references)
            implements Declared {}

    /// @param number a version in the registry, or if `isPosition` the place among the subject's entries, from 1
    public record Reference(String name, String subject, int number, boolean isPosition) {}

    /// @param mechanisms empty if they are not given
    public record UserEntry(
            Place place,
            String name,
            List<ScramMechanism> mechanisms,
            Optional<String> passwordEnv,
            Optional<Path> passwordFile)
            implements Declared {}

    public record MembersEntry(Place place, String group, List<String> members) implements Declared {}

    /// @param teams one for each prefix
    public record TeamEntry(Place place, String name, List<Team> teams, boolean hasSqlGrant, boolean mayOverlap)
            implements Declared {}

    /// @param prefixes of the resources whose ACLs the entry stands for; empty for all resources
    /// @param isTyped false if the principal was written without `User:` or `Group:`
    public record AclsEntry(
            Place place, String principal, List<AclBinding> acls, List<String> prefixes, boolean isTyped)
            implements Declared {
        public boolean covers(AclBinding acl) {
            return acl.entry().principal().equals(principal)
                    && (prefixes.isEmpty() || prefixes.stream().anyMatch(prefix -> isUnder(prefix, acl)));
        }

        /// Whether `acl` applies to some of the names that this entry stands for.
        public boolean overlaps(AclBinding acl) {
            if (covers(acl)) return true;
            ListedAcl listed = ListedAcl.of(acl);
            boolean isPrefix = acl.pattern().patternType() == PatternType.PREFIXED;
            return acl.entry().principal().equals(principal)
                    && !listed.resource().equals(ResourceType.CLUSTER.name())
                    && (listed.name().equals("*")
                            || (isPrefix && prefixes.stream().anyMatch(prefix -> prefix.startsWith(listed.name()))));
        }

        /// As for a team, a prefix includes its dead-letter topics.
        public static boolean isUnder(String prefix, AclBinding acl) {
            ListedAcl listed = ListedAcl.of(acl);
            return !listed.resource().equals(ResourceType.CLUSTER.name())
                    && new Team("", prefix).topicPrefixes().stream().anyMatch(listed.name()::startsWith);
        }
    }

    public record QuotaEntry(Place place, QuotaOwner owner, Map<String, Optional<String>> limits) implements Declared {}

    public <T extends Declared> List<T> all(Class<T> kind) {
        return entries.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    public boolean declaresAccess() {
        return entries.stream()
                .anyMatch(each -> each instanceof UserEntry
                        || each instanceof MembersEntry
                        || each instanceof TeamEntry
                        || each instanceof AclsEntry);
    }
}
