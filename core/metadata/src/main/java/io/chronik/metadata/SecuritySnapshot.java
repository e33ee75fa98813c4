package io.chronik.metadata;

import io.chronik.metadata.security.SecurityImage;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/// Converts a [SecurityImage] into the commands that rebuild it, in an order that depends only on its content.
final class SecuritySnapshot {
    static final Comparator<AclBinding> BY_CONTENT = Comparator.<AclBinding, String>comparing(
                    acl -> acl.pattern().name())
            .thenComparing(acl -> acl.pattern().resourceType())
            .thenComparing(acl -> acl.pattern().patternType())
            .thenComparing(acl -> acl.entry().principal())
            .thenComparing(acl -> acl.entry().host())
            .thenComparing(acl -> acl.entry().operation())
            .thenComparing(acl -> acl.entry().permissionType());

    private SecuritySnapshot() {}

    static void write(SecurityImage image, Consumer<Command> out) {
        // What takes access away comes first, because a restore can apply these commands in parts.
        new TreeMap<>(image.accounts().revocations())
                .forEach((user, revocation) -> out.accept(new SecurityCommand.SetRevocation(user, revocation)));
        new TreeMap<>(image.accounts().groups()).forEach((group, members) -> {
            for (var part :
                    SecurityCommand.MAX_ACLS.split(members.stream().sorted().toList()))
                out.accept(new SecurityCommand.SetMembers(group, part, List.of()));
        });
        new TreeMap<>(image.logins()).values().forEach(login -> out.accept(new SecurityCommand.AddLogin(login)));
        new TreeMap<>(image.credentials())
                .forEach((user, ofUser) -> new TreeMap<>(ofUser)
                        .forEach((mechanism, keys) ->
                                out.accept(new SecurityCommand.SetCredential(user, mechanism, keys))));
        List<AclBinding> acls = image.acls().stream().sorted(BY_CONTENT).toList();
        SecurityCommand.ofAcls(acls, SecurityCommand.AddAcls::new).forEach(out);
        new TreeMap<>(image.tokens()).values().forEach(token -> out.accept(new SecurityCommand.SetToken(token)));
        image.quotas().entrySet().stream()
                .sorted(Comparator.comparing(entry -> order(entry.getKey())))
                .forEach(entry -> out.accept(
                        new SecurityCommand.SetQuotas(entry.getKey(), new TreeMap<>(entry.getValue()), List.of())));
    }

    /// Length prefixes distinguish names from each other and from defaults.
    static String order(ClientQuotaEntity entity) {
        StringBuilder text = new StringBuilder();
        for (Map.Entry<String, String> part : new TreeMap<>(entity.entries()).entrySet()) {
            String name = part.getValue();
            text.append(part.getKey()).append(' ').append(name == null ? "default" : name.length() + ":" + name);
        }
        return text.toString();
    }
}
