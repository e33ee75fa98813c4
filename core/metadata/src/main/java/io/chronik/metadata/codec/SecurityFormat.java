package io.chronik.metadata.codec;

import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.security.DelegationToken;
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
                out.secret("salt", set.keys().salt());
                out.secret("storedKey", set.keys().storedKey());
                out.secret("serverKey", set.keys().serverKey());
                out.number("iterations", set.keys().iterations());
            }
            case SecurityCommand.RemoveCredential remove -> credential(out, remove.user(), remove.mechanism());
            case SecurityCommand.AddAcls add -> out.objects("acls", add.acls(), SecurityFormat::writeAcl);
            case SecurityCommand.RemoveAcls remove -> out.objects("acls", remove.acls(), SecurityFormat::writeAcl);
            case SecurityCommand.SetToken set -> writeToken(out, set.token());
            case SecurityCommand.RemoveToken remove -> out.string("tokenId", remove.id());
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
    }

    private static DelegationToken readToken(FieldReader in) {
        return new DelegationToken(
                in.string("tokenId"),
                principal(in.string("owner")),
                principal(in.string("requester")),
                in.strings("renewers").stream().map(SecurityFormat::principal).toList(),
                in.number("issued"),
                in.number("expires"),
                in.number("ends"));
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
