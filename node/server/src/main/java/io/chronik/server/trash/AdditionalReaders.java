package io.chronik.server.trash;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.security.AclPrincipals;
import io.chronik.server.feature.ClusterContext;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/// ACLs follow a topic's name, so a restore under another name could show its records to more principals.
public final class AdditionalReaders {
    private static final int READERS_IN_MESSAGE = 10;
    private static final String ANY_HOST = "*";

    private AdditionalReaders() {}

    /// Throws if there are additional readers. Only a client that could change the ACLs anyway may insist, or learn
    /// who they are. Returns the warning for that case.
    public static Optional<String> check(
            ClusterContext cluster, String oldName, String newName, boolean force, ClientPermissions permissions) {
        if (!cluster.security().isAuthorizationEnabled()) return Optional.empty();
        SortedSet<String> readers =
                of(cluster.metadata().image().security().acls(), oldName, newName, allowsIfNoAcl(cluster));
        return check(readers, oldName, newName, force, permissions);
    }

    static Optional<String> check(
            SortedSet<String> readers, String oldName, String newName, boolean force, ClientPermissions permissions) {
        if (readers.isEmpty()) return Optional.empty();
        boolean managesAcls =
                permissions.isAllowed(Permission.ofCluster(AclOperation.ALTER).onCluster());
        String who = managesAcls ? text(readers) : "other principals";
        String problem = "The ACLs let " + who + " read " + newName + " but not " + oldName + ".";
        if (managesAcls && force) return Optional.of(problem);
        throw new TopicAuthorizationException(problem + " Choose another name, or change the ACLs. With ALTER on the"
                + " cluster, --force accepts the additional readers.");
    }

    /// A warning if the ACLs of a backup, which may be another cluster's, gave the topic fewer readers.
    public static Optional<String> sinceBackup(
            ClusterContext cluster, Collection<AclBinding> backup, String oldName, String newName) {
        if (backup.isEmpty()) return Optional.empty();
        if (!cluster.security().isAuthorizationEnabled())
            return Optional.of("The backup has ACLs, but this cluster lets every client read " + newName + ".");
        SortedSet<String> readers = of(
                entriesOf(backup, oldName),
                entriesOf(cluster.metadata().image().security().acls(), newName),
                allowsIfNoAcl(cluster));
        return readers.isEmpty()
                ? Optional.empty()
                : Optional.of("The ACLs let " + text(readers) + " read " + newName
                        + ", but those in the backup did not let them read " + oldName + ".");
    }

    private static String text(SortedSet<String> readers) {
        int more = readers.size() - READERS_IN_MESSAGE;
        return readers.stream().limit(READERS_IN_MESSAGE).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }

    private static boolean allowsIfNoAcl(ClusterContext cluster) {
        return new EffectiveConfig(
                        new KafkaConfigCatalog(),
                        cluster.metadata().image(),
                        cluster.nodeId(),
                        cluster.node().config().settings().set())
                .nodeValue("allow.everyone.if.no.acl.found")
                .map(value -> Boolean.parseBoolean(value.strip()))
                .orElse(false);
    }

    /// The principals that may be able to read `newName` but not `oldName`. It errs towards naming too many.
    /// `allowIfNoAcl` is `allow.everyone.if.no.acl.found`.
    static SortedSet<String> of(Collection<AclBinding> acls, String oldName, String newName, boolean allowIfNoAcl) {
        return of(entriesOf(acls, oldName), entriesOf(acls, newName), allowIfNoAcl);
    }

    private static SortedSet<String> of(
            List<AccessControlEntry> before, List<AccessControlEntry> after, boolean allowIfNoAcl) {
        SortedSet<String> readers = new TreeSet<>();
        if (allowIfNoAcl && before.isEmpty()) return readers;
        if (allowIfNoAcl && after.isEmpty()) readers.add(AclPrincipals.ANY_USER);
        List<AccessControlEntry> allowed = reads(after, AclPermissionType.ALLOW);
        for (AccessControlEntry allow : allowed) {
            if (!isCovered(allow, reads(before, AclPermissionType.ALLOW))) readers.add(allow.principal());
        }
        for (AccessControlEntry deny : reads(before, AclPermissionType.DENY)) {
            boolean matters =
                    allowed.stream().anyMatch(allow -> AclPrincipals.mayOverlap(allow.principal(), deny.principal()));
            if (matters && !isCovered(deny, reads(after, AclPermissionType.DENY))) readers.add(deny.principal());
        }
        return readers;
    }

    private static List<AccessControlEntry> entriesOf(Collection<AclBinding> acls, String topic) {
        ResourcePatternFilter filter = new ResourcePatternFilter(ResourceType.TOPIC, topic, PatternType.MATCH);
        return acls.stream()
                .filter(acl -> filter.matches(acl.pattern()))
                .map(AclBinding::entry)
                .toList();
    }

    private static List<AccessControlEntry> reads(List<AccessControlEntry> entries, AclPermissionType type) {
        return entries.stream()
                .filter(entry -> entry.permissionType() == type)
                .filter(entry -> entry.operation() == AclOperation.READ || entry.operation() == AclOperation.ALL)
                .toList();
    }

    private static boolean isCovered(AccessControlEntry entry, List<AccessControlEntry> others) {
        return others.stream()
                .anyMatch(other -> AclPrincipals.includes(other.principal(), entry.principal())
                        && (other.host().equals(ANY_HOST) || other.host().equals(entry.host())));
    }
}
