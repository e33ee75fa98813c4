package io.chronik.metadata.codec;

import io.chronik.base.Principals;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.security.DelegationToken;
import io.chronik.metadata.security.Login;
import io.chronik.metadata.security.Revocation;
import io.chronik.metadata.security.ScramKeys;
import io.chronik.metadata.security.SecretBytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.internals.SecurityUtils;

/// The fields of each [SecurityCommand] on disk.
final class SecurityFormat {
    private SecurityFormat() {}

    static void write(FieldWriter out, SecurityCommand command) {
        switch (command) {
            case SecurityCommand.SetCredential set -> {
                credential(out, set.user(), set.mechanism());
                writeKeys(out, set.keys());
            }
            case SecurityCommand.RemoveCredential remove -> credential(out, remove.user(), remove.mechanism());
            case SecurityCommand.AddAcls add -> out.objects("acls", add.acls(), SecurityFormat::writeAcl);
            case SecurityCommand.RemoveAcls remove -> out.objects("acls", remove.acls(), SecurityFormat::writeAcl);
            case SecurityCommand.SetToken set -> writeToken(out, set.token());
            case SecurityCommand.RemoveToken remove -> out.string("tokenId", remove.id());
            case SecurityCommand.SetMembers set -> {
                out.string("group", set.group());
                out.strings("added", set.added());
                out.strings("removed", set.removed());
            }
            case SecurityCommand.SetRevocation(String user, Revocation revocation) -> {
                out.string("user", user);
                out.flag("blocked", revocation.isBlocked());
                out.number("revoked", revocation.revokedMs());
                out.number("certificatesBefore", revocation.certificatesBeforeMs());
                out.number("loginEpoch", revocation.loginEpoch());
            }
            case SecurityCommand.AddLogin add -> writeLogin(out, add.login());
            case SecurityCommand.RemoveLogin remove -> out.string("loginId", remove.id());
            case SecurityCommand.SetQuotas set -> {
                writeEntity(out, set.entity());
                out.decimals("set", set.set());
                out.strings("removed", set.removed());
            }
        }
    }

    static SecurityCommand read(String type, FieldReader in) {
        return switch (type) {
            case "SetCredential" -> new SecurityCommand.SetCredential(in.string("user"), mechanism(in), keys(in));
            case "RemoveCredential" -> new SecurityCommand.RemoveCredential(in.string("user"), mechanism(in));
            case "AddAcls" -> new SecurityCommand.AddAcls(in.objects("acls", SecurityFormat::readAcl));
            case "RemoveAcls" -> new SecurityCommand.RemoveAcls(in.objects("acls", SecurityFormat::readAcl));
            case "SetToken" -> new SecurityCommand.SetToken(readToken(in));
            case "RemoveToken" -> new SecurityCommand.RemoveToken(in.string("tokenId"));
            case "SetQuotas" -> new SecurityCommand.SetQuotas(entity(in), in.decimals("set"), in.strings("removed"));
            case "SetMembers" ->
                new SecurityCommand.SetMembers(in.string("group"), in.strings("added"), in.strings("removed"));
            case "SetRevocation" ->
                new SecurityCommand.SetRevocation(
                        in.string("user"),
                        new Revocation(
                                in.flag("blocked"),
                                in.number("revoked"),
                                in.number("certificatesBefore"),
                                in.number("loginEpoch")));
            case "AddLogin" -> new SecurityCommand.AddLogin(readLogin(in));
            case "RemoveLogin" -> new SecurityCommand.RemoveLogin(in.string("loginId"));
            default -> throw new MalformedCommand("this release does not know the command " + type);
        };
    }

    private static void credential(FieldWriter out, String user, ScramMechanism mechanism) {
        out.string("user", user);
        out.string("mechanism", mechanism.mechanismName());
    }

    private static ScramMechanism mechanism(FieldReader in) {
        String name = in.string("mechanism");
        ScramMechanism mechanism = ScramMechanism.fromMechanismName(name);
        if (mechanism == ScramMechanism.UNKNOWN) throw new MalformedCommand("unknown mechanism " + name);
        return mechanism;
    }

    private static void writeKeys(FieldWriter out, ScramKeys keys) {
        out.secret("salt", keys.salt());
        out.secret("storedKey", keys.storedKey());
        out.secret("serverKey", keys.serverKey());
        out.number("iterations", keys.iterations());
    }

    private static ScramKeys keys(FieldReader in) {
        return new ScramKeys(
                secret(in, "salt"), secret(in, "storedKey"), secret(in, "serverKey"), in.int32("iterations"));
    }

    static SecretBytes secret(FieldReader in, String name) {
        try {
            return SecretBytes.ofBase64(in.string(name));
        } catch (IllegalArgumentException _) { // its message may quote the secret
            throw new MalformedCommand("field " + name + " is not Base64");
        }
    }

    static void writeAcl(FieldWriter out, AclBinding acl) {
        out.string("resourceType", acl.pattern().resourceType().name());
        out.string("resourceName", acl.pattern().name());
        out.string("patternType", acl.pattern().patternType().name());
        out.string("principal", acl.entry().principal());
        out.string("host", acl.entry().host());
        out.string("operation", acl.entry().operation().name());
        out.string("permission", acl.entry().permissionType().name());
    }

    static AclBinding readAcl(FieldReader in) {
        try {
            ResourcePattern pattern = new ResourcePattern(
                    named(in, "resourceType", ResourceType::valueOf),
                    in.string("resourceName"),
                    named(in, "patternType", PatternType::valueOf));
            AccessControlEntry entry = new AccessControlEntry(
                    in.string("principal"),
                    in.string("host"),
                    named(in, "operation", AclOperation::valueOf),
                    named(in, "permission", AclPermissionType::valueOf));
            return new AclBinding(pattern, entry);
        } catch (IllegalArgumentException e) {
            throw new MalformedCommand("invalid ACL: " + e.getMessage(), e);
        }
    }

    private static <E> E named(FieldReader in, String name, Function<String, E> byName) {
        return byName.apply(in.string(name));
    }

    private static void writeToken(FieldWriter out, DelegationToken token) {
        out.string("tokenId", token.id());
        out.string("owner", token.owner().toString());
        out.string("requester", token.requester().toString());
        out.strings(
                "renewers",
                token.renewers().stream().map(KafkaPrincipal::toString).toList());
        out.number("issued", token.issued());
        out.number("expires", token.expires());
        out.number("ends", token.ends());
        if (!token.groups().isEmpty()) out.strings("groups", token.groups());
    }

    private static DelegationToken readToken(FieldReader in) {
        return new DelegationToken(
                in.string("tokenId"),
                principal(in.string("owner")),
                principal(in.string("requester")),
                in.strings("renewers").stream().map(SecurityFormat::principal).toList(),
                in.number("issued"),
                in.number("expires"),
                in.number("ends"),
                in.has("groups") ? in.strings("groups") : List.of());
    }

    private static void writeLogin(FieldWriter out, Login login) {
        out.string("loginId", login.id());
        out.string("user", login.user().getName());
        out.strings("groups", List.copyOf(Principals.groups(login.user())));
        out.string("method", login.method().name());
        out.string("from", login.from());
        out.number("issued", login.issuedMs());
        out.number("expires", login.expiresMs());
        out.secret("digest", login.digest());
        out.objects("scram", List.copyOf(login.scram().entrySet()), (fields, entry) -> {
            fields.string("mechanism", entry.getKey().mechanismName());
            writeKeys(fields, entry.getValue());
        });
    }

    private static Login readLogin(FieldReader in) {
        Map<ScramMechanism, ScramKeys> scram = new HashMap<>();
        in.objects("scram", fields -> scram.put(mechanism(fields), keys(fields)));
        try {
            return new Login(
                    in.string("loginId"),
                    Principals.withGroups(Principals.user(in.string("user")), in.strings("groups")),
                    named(in, "method", Login.Method::valueOf),
                    in.string("from"),
                    in.number("issued"),
                    in.number("expires"),
                    secret(in, "digest"),
                    scram);
        } catch (IllegalArgumentException e) {
            throw new MalformedCommand("invalid login: " + e.getMessage(), e);
        }
    }

    private static KafkaPrincipal principal(String text) {
        try {
            return SecurityUtils.parseKafkaPrincipal(text);
        } catch (IllegalArgumentException e) {
            throw new MalformedCommand("not a principal: " + text, e);
        }
    }

    static void writeEntity(FieldWriter out, ClientQuotaEntity entity) {
        out.objects("entity", entries(entity), (part, entry) -> {
            part.string("type", entry.getKey());
            if (entry.getValue() != null) part.string("name", entry.getValue());
        });
    }

    private static List<Map.Entry<String, String>> entries(ClientQuotaEntity entity) {
        return entity.entries().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .toList();
    }

    /// Without a name it is the default of its type.
    static ClientQuotaEntity entity(FieldReader in) {
        Map<String, String> entries = new HashMap<>();
        in.objects("entity", part -> entries.put(part.string("type"), part.stringOrNull("name")));
        return new ClientQuotaEntity(entries);
    }
}
