package io.chronik.cli.apply.file;

import io.chronik.admin.security.ListedAcl;
import io.chronik.cli.apply.file.DeclaredState.AclsEntry;
import io.chronik.cli.security.acl.AclSyntax;
import io.chronik.metadata.security.AclHost;
import io.chronik.protocol.Failure;
import io.chronik.security.acl.AclPolicy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/// Reads and writes the entry of a principal, in the words of `chronik acl add`. Kafka's tools also store ACLs that
/// this command would reject or rewrite; those are written with `unchecked: true`.
public final class AclEntries {
    private AclEntries() {}

    static AclsEntry read(Entry entry) {
        entry.allowOnly(List.of("principal", "acls", "prefix", "unchecked"));
        if (!entry.has("acls")) throw entry.place().failure("acls is missing; write [] for none");
        boolean isUnchecked = entry.isTrue("unchecked");
        String principal = entry.get(
                "principal", text -> isUnchecked && text.contains(":") ? text : AclSyntax.knownPrincipal(text));
        List<AclBinding> acls = new ArrayList<>();
        for (Tree item : entry.items("acls"))
            acls.addAll(item.place().at(() -> acls(Entry.of(item, "an ACL"), principal, isUnchecked)));
        List<String> prefixes = entry.list("prefix", prefix -> prefix);
        if ((entry.has("prefix") && prefixes.isEmpty()) || prefixes.stream().anyMatch(each -> each.endsWith("*")))
            throw entry.place().failure("prefix needs the start of a name, without *; for all ACLs, leave it out");
        var read = new AclsEntry(entry.place(), principal, acls, prefixes, principal.equals(entry.text("principal")));
        for (AclBinding acl : acls)
            if (!read.covers(acl))
                throw entry.place()
                        .failure(AclPolicy.text(acl) + " is outside the entry's prefix " + String.join(", ", prefixes));
        return read;
    }

    private static List<AclBinding> acls(Entry acl, String principal, boolean isUnchecked) {
        acl.allowOnly(List.of("allow", "deny", "resource", "pattern", "host"));
        if (acl.has("allow") == acl.has("deny")) throw new Failure("an ACL needs either allow or deny");
        AclPermissionType permission = acl.has("allow") ? AclPermissionType.ALLOW : AclPermissionType.DENY;
        PatternType pattern = acl.oneOf("pattern", "literal", "prefixed").equals("literal")
                ? PatternType.LITERAL
                : PatternType.PREFIXED;
        List<String> hosts = acl.has("host") ? acl.list("host", text -> text) : List.of(AclHost.ANY);
        List<AclBinding> acls = new ArrayList<>();
        for (AclSyntax.AclResource target : acl.list("resource", AclSyntax::target))
            for (AclOperation operation : acl.list(AclSyntax.lower(permission), AclSyntax::operation))
                for (String host : hosts) {
                    var access = new AccessControlEntry(principal, host, operation, permission);
                    acls.add(
                            isUnchecked
                                    ? new AclBinding(new ResourcePattern(target.type(), target.name(), pattern), access)
                                    : checked(target, pattern, access));
                }
        if (acls.isEmpty())
            throw new Failure("an ACL needs an operation and a resource, and its hosts cannot be empty");
        return acls;
    }

    private static AclBinding checked(AclSyntax.AclResource target, PatternType pattern, AccessControlEntry access) {
        Optional<String> unmatched = AclHost.whyNeverMatches(AclHost.canonical(access.host()));
        if (unmatched.isPresent())
            throw new IllegalArgumentException("this ACL would match no client: " + unmatched.get());
        if (target.name().length() > 1 && target.name().endsWith("*"))
            throw new IllegalArgumentException(
                    "only a whole name can be *; for a prefix, write `pattern: prefixed` without the *");
        if (target.type() == ResourceType.TOPIC && !target.name().matches("\\*|[\\w.-]+"))
            throw new IllegalArgumentException("this ACL would match no topic: '" + target.name()
                    + "' has characters that a topic's name cannot have");
        return AclSyntax.acl(target, pattern, access);
    }

    public static Map<String, Object> write(String principal, List<AclBinding> acls) {
        Map<String, Object> entry = new LinkedHashMap<>(Map.of("principal", principal));
        if (!acls.stream().allMatch(AclEntries::passesChecks)) entry.put("unchecked", true);
        entry.put(
                "acls",
                acls.stream()
                        .collect(Collectors.groupingBy(
                                acl -> acl.pattern() + " " + acl.entry().permissionType() + " "
                                        + acl.entry().host(),
                                TreeMap::new,
                                Collectors.toList()))
                        .values()
                        .stream()
                        .map(AclEntries::item)
                        .toList());
        return entry;
    }

    /// `alike` differ only in their operation.
    private static Map<String, Object> item(List<AclBinding> alike) {
        ListedAcl acl = ListedAcl.of(alike.getFirst());
        String kind = acl.resource().toLowerCase(Locale.ROOT).replace('_', '-');
        Map<String, Object> item = new LinkedHashMap<>();
        item.put(
                acl.permission().toLowerCase(Locale.ROOT),
                alike.stream()
                        .map(each -> each.entry().operation())
                        .sorted()
                        .map(AclSyntax::lower)
                        .toList());
        item.put("resource", listOfOne(kind.equals("cluster") ? kind : kind + ":" + acl.name()));
        if (acl.pattern().equals(PatternType.PREFIXED.name())) item.put("pattern", "prefixed");
        if (!acl.host().equals(AclHost.ANY)) item.put("host", listOfOne(acl.host()));
        return item;
    }

    /// Only a text with a comma needs the brackets.
    private static Object listOfOne(String text) {
        return text.contains(",") ? List.of(text) : text;
    }

    private static boolean passesChecks(AclBinding acl) {
        var target = new AclSyntax.AclResource(
                acl.pattern().resourceType(), acl.pattern().name());
        try {
            return acl.equals(checked(target, acl.pattern().patternType(), acl.entry()));
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
