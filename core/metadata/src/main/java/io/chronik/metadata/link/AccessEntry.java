package io.chronik.metadata.link;

import io.chronik.metadata.security.SecurityImage;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;

/// One statement about what users may do, as a link copies it. The order is that of the texts.
public sealed interface AccessEntry extends Comparable<AccessEntry> {
    record Acl(AclBinding binding) implements AccessEntry {}

    record Member(String group, String user) implements AccessEntry {}

    /// The user is revoked.
    record Block(String user) implements AccessEntry {}

    record Quota(ClientQuotaEntity entity, String key, double value) implements AccessEntry {}

    static List<AccessEntry> of(SecurityImage security) {
        List<AccessEntry> all = new ArrayList<>(ofQuotas(security.quotas()));
        security.acls().forEach(acl -> all.add(new Acl(acl)));
        all.addAll(ofGroups(security.accounts().groups()));
        security.accounts().revocations().forEach((user, revocation) -> {
            if (revocation.isBlocked()) all.add(new Block(user));
        });
        return all;
    }

    static List<AccessEntry> ofGroups(Map<String, ? extends Collection<String>> groups) {
        List<AccessEntry> all = new ArrayList<>();
        groups.forEach((group, members) -> members.forEach(user -> all.add(new Member(group, user))));
        return all;
    }

    static List<AccessEntry> ofQuotas(Map<ClientQuotaEntity, ? extends Map<String, Double>> quotas) {
        List<AccessEntry> all = new ArrayList<>();
        quotas.forEach((entity, values) -> values.forEach((key, value) -> all.add(new Quota(entity, key, value))));
        return all;
    }

    /// The part of a link's `--sync` that it belongs to.
    default Link.Synced part() {
        return this instanceof Quota ? Link.Synced.QUOTAS : Link.Synced.ACLS;
    }

    default boolean isAllow() {
        return this instanceof Acl(AclBinding acl) && acl.entry().permissionType() == AclPermissionType.ALLOW;
    }

    default boolean isDeny() {
        return this instanceof Acl && !isAllow();
    }

    /// The text for messages.
    default String text() {
        return switch (this) {
            case Acl(AclBinding acl) ->
                acl.entry().permissionType() + " " + acl.entry().principal() + " "
                        + acl.entry().operation() + " on "
                        + acl.pattern().resourceType() + " " + acl.pattern().name()
                        + (acl.pattern().patternType() == PatternType.PREFIXED ? "*" : "")
                        + (acl.entry().host().equals("*")
                                ? ""
                                : " from " + acl.entry().host());
            case Member(String group, String user) -> "User:" + user + " in Group:" + group;
            case Block(String user) -> "the revocation of User:" + user;
            case Quota quota ->
                quota.key + "="
                        + BigDecimal.valueOf(quota.value).stripTrailingZeros().toPlainString() + " for "
                        + new TreeMap<>(quota.entity.entries());
        };
    }

    @Override
    default int compareTo(AccessEntry other) {
        int order = text().compareTo(other.text());
        return order != 0 ? order : toString().compareTo(other.toString());
    }
}
