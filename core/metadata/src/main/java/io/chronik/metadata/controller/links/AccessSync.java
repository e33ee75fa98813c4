package io.chronik.metadata.controller.links;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.security.AclChanges;
import io.chronik.metadata.controller.security.QuotaEntities;
import io.chronik.metadata.link.AccessEntry;
import io.chronik.metadata.link.AccessOrigin;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.SharedAccess;
import io.chronik.metadata.memory.MetadataAdmission;
import io.chronik.metadata.security.QuotaKind;
import io.chronik.metadata.security.Revocation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/// Makes this cluster's ACLs, user groups, revocations and quotas follow those of a link's source. A link removes only
/// what it owns ([AccessOwners]), and changes nothing that could lock this cluster's administrators out
/// ([AdminAccess]).
public final class AccessSync {
    /// @param problems what is not as at the source afterwards, and why
    public record Result(List<AccessEntry> added, List<AccessEntry> removed, List<String> problems) {}

    private final ClusterImage image;
    private final Link link;
    private final ControllerSettings settings;
    private final AccessOwners owners;
    private final AdminAccess admins;
    private final Map<String, Revocation> revocations;
    private final boolean sharesUsers;
    private final List<String> problems = new ArrayList<>();

    private AccessSync(
            ClusterImage image, String clusterId, Link link, SourceAccess source, ControllerSettings settings) {
        this.image = image;
        this.link = link;
        this.settings = settings;
        Set<Link.Synced> parts = new HashSet<>(link.synced());
        parts.retainAll(source.parts());
        this.owners = new AccessOwners(image, clusterId, link, source, parts);
        // The first link to a cluster finds revocations from before its users were created here.
        this.sharesUsers = source.handover().isPresent()
                || image.links().access().containsKey(link.source().clusterId());
        this.admins = new AdminAccess(image, settings, acl -> owners.isCopy(new AccessEntry.Acl(acl)));
        this.revocations = new HashMap<>(parts.contains(Link.Synced.ACLS) ? source.revocations() : Map.of());
    }

    /// @param clusterId of this cluster
    public static Decision<Result> follow(
            ClusterImage image, String clusterId, Link link, SourceAccess source, ControllerSettings settings) {
        return new AccessSync(image, clusterId, link, source, settings).decide();
    }

    private Decision<Result> decide() {
        Set<AccessEntry> added = new HashSet<>(possible());
        added.removeIf(owners::isPresent);
        Set<AccessEntry> removed = new HashSet<>(owners.outdated());
        keepAdministrators(added, removed);
        for (Link.Synced part : List.of(Link.Synced.ACLS, Link.Synced.QUOTAS)) admit(part, added, removed);
        reportOwn();
        Set<AccessEntry> kept = new HashSet<>(owners.outdated());
        kept.removeAll(removed);
        SharedAccess after = owners.after(added, kept);
        Result result = new Result(
                added.stream().sorted().toList(), removed.stream().sorted().toList(), problems);
        // An entry is known before it is added and until it is removed, so a failover in between leaves none behind.
        List<Command> commands = new ArrayList<>(AccessRecords.store(
                image,
                link,
                after.with(result.removed, AccessOrigin.copiedFrom(link.source().clusterId()))));
        ClusterImage tracked = image;
        for (Command command : commands) tracked = tracked.apply(command);
        commands.addAll(new AccessCommands(image, result.added, result.removed).all(revocations, sharesUsers));
        commands.addAll(AccessRecords.store(tracked, link, after));
        return new Decision<>(commands, result);
    }

    /// The wanted entries that this cluster can have.
    private Set<AccessEntry> possible() {
        Set<AccessEntry> entries = new HashSet<>(owners.wanted);
        SortedSet<String> invalid = new TreeSet<>();
        entries.removeIf(entry -> {
            Optional<String> problem = owners.isPresent(entry) ? Optional.empty() : problem(entry);
            problem.ifPresent(why -> invalid.add("Not copied: " + entry.text() + ". " + why));
            return problem.isPresent();
        });
        problems.addAll(invalid);
        revocations.keySet().removeIf(user -> !AccessRecords.areWhole(image) || admins.mayBeAdministrator(user));
        if (!AccessRecords.areWhole(image)) {
            List<AccessEntry> accounts = entries.stream()
                    .filter(entry -> entry instanceof AccessEntry.Member || entry instanceof AccessEntry.Block)
                    .filter(entry -> !owners.isPresent(entry))
                    .toList();
            accounts.forEach(entries::remove);
            report("Not copied before `chronik cluster upgrade finalize`: ", accounts, ".");
        }
        List<AclBinding> acls = AccessCommands.bindings(entries);
        if (!acls.isEmpty() && admins.firstAclEnablesAuthorization()) {
            problems.add("The source's ACLs are not copied yet: the first ACL would enable authorization here, and"
                    + " lock everyone out. Set super.users first.");
            entries.removeIf(AccessEntry.Acl.class::isInstance);
            return entries;
        }
        admins.whyLockedOutBy(acls).ifPresent(reason -> {
            // All or none, because an ALLOW without the DENY beside it would allow too much.
            entries.removeIf(AccessSync::isOnCluster);
            owners.wanted.removeIf(AccessSync::isOnCluster);
            problems.add("The source's ACLs on the cluster resource are not copied, because " + reason + ".");
        });
        return entries;
    }

    private Optional<String> problem(AccessEntry entry) {
        return switch (entry) {
            case AccessEntry.Acl(AclBinding acl) -> AclChanges.problem(acl);
            case AccessEntry.Member _ -> Optional.empty();
            case AccessEntry.Block(String user) ->
                Optional.of("That user may administer this cluster. If you have another administrator, run `chronik"
                                + " security user revoke` here.")
                        .filter(_ -> admins.mayBeAdministrator(user));
            case AccessEntry.Quota quota ->
                QuotaEntities.problem(quota.entity().entries())
                        .or(() -> QuotaKind.problem(
                                quota.key(),
                                quota.value(),
                                quota.entity().entries().containsKey(ClientQuotaEntity.IP)));
        };
    }

    private void keepAdministrators(Set<AccessEntry> added, Set<AccessEntry> removed) {
        if (!admins.loseAccessWithout(AccessCommands.bindings(removed), AccessCommands.bindings(added))) return;
        removed.removeIf(AccessSync::isOnCluster);
        problems.add("ACLs on the cluster that the source has removed are kept, because no one could administer"
                + " this cluster without them. Grant Alter on the cluster to another user.");
    }

    private static boolean isOnCluster(AccessEntry entry) {
        return entry instanceof AccessEntry.Acl(AclBinding acl) && AdminAccess.isOnCluster(acl);
    }

    /// If the additions to `part` do not fit, only what takes access away is followed.
    private void admit(Link.Synced part, Set<AccessEntry> added, Set<AccessEntry> removed) {
        List<AccessEntry> growth =
                added.stream().filter(entry -> entry.part() == part).toList();
        try {
            new MetadataAdmission(image, settings.memory())
                    .admitSecurity(new AccessCommands(image, growth, List.of()).all(Map.of(), false));
        } catch (PolicyViolationException rejected) {
            added.removeIf(entry -> entry.part() == part && !(entry instanceof AccessEntry.Block));
            removed.removeIf(entry -> entry.part() == part && !entry.isAllow());
            problems.add("The source's " + (part == Link.Synced.ACLS ? "ACLs" : "quotas") + " are not copied. "
                    + rejected.getMessage());
        }
    }

    private void reportOwn() {
        report(
                "This cluster has removed what the source still has from it: ",
                owners.declined(),
                ". Remove it there too, or add it here.");
        report(
                "This cluster still allows what the source has removed: ",
                opening(image, link, owners.outliving()),
                ". The link has not added it, so remove it here.");
    }

    /// The `entries` that may give access to the topics that `link` is mirroring.
    public static List<AccessEntry> opening(ClusterImage image, Link link, List<AccessEntry> entries) {
        List<Mirror> mirrors = MirrorTransitions.liveMirrors(image, link.name());
        return entries.stream()
                .filter(entry -> entry instanceof AccessEntry.Member
                        ? !mirrors.isEmpty()
                        : entry.isAllow() && covers(entry, mirrors))
                .toList();
    }

    /// Whether `entry` is an ACL of one of the topics.
    public static boolean covers(AccessEntry entry, List<Mirror> mirrors) {
        return entry instanceof AccessEntry.Acl(AclBinding acl)
                && mirrors.stream()
                        .anyMatch(mirror -> new ResourcePatternFilter(
                                        ResourceType.TOPIC, mirror.topic(), PatternType.MATCH)
                                .matches(acl.pattern()));
    }

    private void report(String before, List<AccessEntry> entries, String after) {
        if (!entries.isEmpty()) problems.add(before + NameList.ofEntries(entries) + after);
    }
}
