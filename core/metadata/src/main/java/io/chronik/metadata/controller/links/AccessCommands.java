package io.chronik.metadata.controller.links;

import io.chronik.base.Cap;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.controller.security.AccountChanges;
import io.chronik.metadata.link.AccessEntry;
import io.chronik.metadata.security.Revocation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/// Turns entries into changes of the cluster's security. In the order of its commands, an ALLOW ACL is never without
/// the DENY ACLs, members and revocations that restrict it.
record AccessCommands(ClusterImage image, List<AccessEntry> added, List<AccessEntry> removed) {
    private static final Cap MEMBERS_PER_COMMAND = Cap.of("metadata.members-per-command", 500, 1);

    /// @param revocations those of the source that apply here
    /// @param sharesUsers whether the credentials here may be as old as those that a revocation has ended there
    List<Command> all(Map<String, Revocation> revocations, boolean sharesUsers) {
        List<Command> commands = new ArrayList<>();
        new TreeMap<>(revocations).forEach((user, there) -> commands.addAll(revoke(user, there, sharesUsers)));
        commands.addAll(acls(added, AccessEntry::isDeny, SecurityCommand.AddAcls::new));
        members(added)
                .forEach((group, users) -> MEMBERS_PER_COMMAND
                        .split(users)
                        .forEach(some -> commands.add(new SecurityCommand.SetMembers(group, some, List.of()))));
        commands.addAll(acls(added, AccessEntry::isAllow, SecurityCommand.AddAcls::new));
        commands.addAll(acls(removed, AccessEntry::isAllow, SecurityCommand.RemoveAcls::new));
        members(removed)
                .forEach((group, users) -> MEMBERS_PER_COMMAND
                        .split(users)
                        .forEach(some -> commands.add(new SecurityCommand.SetMembers(group, List.of(), some))));
        commands.addAll(acls(removed, AccessEntry::isDeny, SecurityCommand.RemoveAcls::new));
        for (AccessEntry entry : removed) {
            if (entry instanceof AccessEntry.Block(String user))
                commands.add(new SecurityCommand.SetRevocation(
                        user, merged(user, revocations.getOrDefault(user, Revocation.NONE), false)));
        }
        commands.addAll(quotas());
        return commands;
    }

    /// A new block also ends the user's passwords, logins and tokens here, as it did at the source. So does one that
    /// was lifted again before the link saw it.
    private List<Command> revoke(String user, Revocation there, boolean sharesUsers) {
        Revocation here = image.security().accounts().revocationOf(user);
        boolean isBlocked = here.isBlocked() || added.contains(new AccessEntry.Block(user));
        if (isBlocked == here.isBlocked() && !(sharesUsers && there.revokedMs() > here.revokedMs())) {
            Revocation next = merged(user, there, here.isBlocked());
            return next.equals(here) ? List.of() : List.of(new SecurityCommand.SetRevocation(user, next));
        }
        List<Command> commands = new ArrayList<>();
        commands.add(new SecurityCommand.SetRevocation(
                user, merged(user, there, isBlocked).withNextLoginEpoch()));
        commands.addAll(AccountChanges.endCredentials(image.security(), user));
        return commands;
    }

    private Revocation merged(String user, Revocation there, boolean isBlocked) {
        Revocation both = image.security().accounts().revocationOf(user).and(there);
        return new Revocation(isBlocked, both.revokedMs(), both.certificatesBeforeMs(), both.loginEpoch());
    }

    private static List<Command> acls(
            List<AccessEntry> entries, Predicate<AccessEntry> isWanted, Function<List<AclBinding>, Command> command) {
        return SecurityCommand.ofAcls(bindings(entries.stream().filter(isWanted).toList()), command);
    }

    static List<AclBinding> bindings(Collection<AccessEntry> entries) {
        return entries.stream()
                .flatMap(entry -> entry instanceof AccessEntry.Acl acl ? Stream.of(acl.binding()) : Stream.empty())
                .toList();
    }

    private static Map<String, List<String>> members(List<AccessEntry> entries) {
        Map<String, List<String>> members = new TreeMap<>();
        for (AccessEntry entry : entries) {
            if (entry instanceof AccessEntry.Member(String group, String user))
                members.computeIfAbsent(group, _ -> new ArrayList<>()).add(user);
        }
        return members;
    }

    private List<Command> quotas() {
        Map<ClientQuotaEntity, SortedMap<String, Double>> changes = new LinkedHashMap<>();
        Map<ClientQuotaEntity, List<String>> removals = new HashMap<>();
        for (AccessEntry entry : added) {
            if (entry instanceof AccessEntry.Quota quota)
                changes.computeIfAbsent(quota.entity(), _ -> new TreeMap<>()).put(quota.key(), quota.value());
        }
        for (AccessEntry entry : removed) {
            if (entry instanceof AccessEntry.Quota quota
                    && !changes.computeIfAbsent(quota.entity(), _ -> new TreeMap<>())
                            .containsKey(quota.key()))
                removals.computeIfAbsent(quota.entity(), _ -> new ArrayList<>()).add(quota.key());
        }
        List<Command> commands = new ArrayList<>();
        changes.forEach((entity, set) ->
                commands.add(new SecurityCommand.SetQuotas(entity, set, removals.getOrDefault(entity, List.of()))));
        return commands;
    }
}
