package io.chronik.metadata.controller.links;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.security.AclChanges;
import io.chronik.metadata.memory.MetadataAdmission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.errors.PolicyViolationException;

/// Makes this cluster's ACLs follow those of a link's source. A link removes only ACLs that it has added, and adds
/// or removes none that could lock this cluster's administrators out ([AdminAccess]).
public final class AclSync {
    private AclSync() {}

    /// `source` are all ACLs of the source. Returns what is not copied, and why.
    public static Decision<List<String>> follow(
            ClusterImage image, String link, Collection<AclBinding> source, ControllerSettings settings) {
        Set<AclBinding> present = image.security().acls();
        Set<AclBinding> tracked = image.links().syncOf(link).acls();
        AdminAccess admins = new AdminAccess(image, settings, tracked);
        List<String> problems = new ArrayList<>();
        Set<AclBinding> wanted = wanted(source, admins, problems);

        List<AclBinding> added = sortedWithout(wanted, present);
        List<AclBinding> removed = sortedWithout(tracked, wanted).reversed();
        if (admins.loseAccessWithout(removed, added)) {
            removed = removed.stream()
                    .filter(acl -> !AdminAccess.isOnCluster(acl))
                    .toList();
            problems.add("ACLs on the cluster that the source has removed are kept, because no one could administer"
                    + " this cluster without them. Grant Alter on the cluster to another user.");
        }

        // Tracking starts before and ends after the change, so a failover in between leaves no ACL behind.
        List<Command> commands = new ArrayList<>();
        commands.addAll(SecurityCommand.ofAcls(added, acls -> new LinkCommand.TrackLinkAcls(link, acls)));
        commands.addAll(SecurityCommand.ofAcls(added, SecurityCommand.AddAcls::new));
        try {
            new MetadataAdmission(image, settings.memory()).admitSecurity(commands);
        } catch (PolicyViolationException rejected) {
            // Removing a DENY without adding its replacement could allow more than the source does.
            return Decision.none(List.of("The source's ACLs are not copied. " + rejected.getMessage()));
        }
        commands.addAll(SecurityCommand.ofAcls(removed, SecurityCommand.RemoveAcls::new));
        commands.addAll(SecurityCommand.ofAcls(removed, acls -> new LinkCommand.UntrackLinkAcls(link, acls)));
        return new Decision<>(commands, problems);
    }

    private static Set<AclBinding> wanted(Collection<AclBinding> source, AdminAccess admins, List<String> problems) {
        Set<AclBinding> wanted = new HashSet<>();
        for (AclBinding acl : source) {
            Optional<String> problem = AclChanges.problem(acl);
            if (problem.isEmpty()) wanted.add(acl);
            else problems.add("The ACL " + acl + " is not copied: " + problem.get());
        }
        if (!wanted.isEmpty() && admins.firstAclEnablesAuthorization()) {
            problems.add("The source's ACLs are not copied yet: the first ACL would enable authorization here, and"
                    + " lock everyone out. Set super.users first.");
            return Set.of();
        }
        admins.whyLockedOutBy(wanted).ifPresent(reason -> {
            // All or none, because an ALLOW without the DENY beside it would allow too much.
            wanted.removeIf(AdminAccess::isOnCluster);
            problems.add("The source's ACLs on the cluster resource are not copied, because " + reason + ".");
        });
        return wanted;
    }

    /// DENY comes first. Adding in this order, and removing in the reverse, never leaves an ALLOW without its DENY.
    private static List<AclBinding> sortedWithout(Set<AclBinding> acls, Set<AclBinding> others) {
        return acls.stream()
                .filter(acl -> !others.contains(acl))
                .sorted(Comparator.comparing((AclBinding acl) -> acl.entry().permissionType())
                        .thenComparing(AclBinding::toString))
                .toList();
    }
}
