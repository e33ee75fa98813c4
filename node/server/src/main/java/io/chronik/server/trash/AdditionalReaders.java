package io.chronik.server.trash;

import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/// ACLs follow a topic's name, so a restore under another name could show its records to more principals.
final class AdditionalReaders {
    private static final String ANY_PRINCIPAL = "User:*";
    private static final String ANY_HOST = "*";

    private AdditionalReaders() {}

    /// The principals that may be able to read `newName` but not `oldName`. It errs towards naming too many.
    /// `allowIfNoAcl` is `allow.everyone.if.no.acl.found`.
    static SortedSet<String> of(Collection<AclBinding> acls, String oldName, String newName, boolean allowIfNoAcl) {
        List<AccessControlEntry> before = entriesOf(acls, oldName);
        List<AccessControlEntry> after = entriesOf(acls, newName);
        SortedSet<String> readers = new TreeSet<>();
        if (allowIfNoAcl && before.isEmpty()) return readers;
        if (allowIfNoAcl && after.isEmpty()) readers.add(ANY_PRINCIPAL);
        List<AccessControlEntry> allowed = reads(after, AclPermissionType.ALLOW);
        for (AccessControlEntry allow : allowed) {
            if (!isCovered(allow, reads(before, AclPermissionType.ALLOW))) readers.add(allow.principal());
        }
        for (AccessControlEntry deny : reads(before, AclPermissionType.DENY)) {
            boolean matters = allowed.stream().anyMatch(allow -> includes(allow, deny) || includes(deny, allow));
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
                .anyMatch(other -> includes(other, entry)
                        && (other.host().equals(ANY_HOST) || other.host().equals(entry.host())));
    }

    private static boolean includes(AccessControlEntry wider, AccessControlEntry entry) {
        return wider.principal().equals(ANY_PRINCIPAL) || wider.principal().equals(entry.principal());
    }
}
