package io.chronik.cli.security.quota;

import io.chronik.admin.security.PrincipalNames;
import io.chronik.base.Principals;
import io.chronik.protocol.Failure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/// Whose quota it is, as people write it: names by [#KINDS]. `*` is the default, and `\*` the name `*` itself.
public record QuotaOwner(Map<String, String> names) {
    static final String GROUP = "group";
    public static final List<String> KINDS =
            List.of(ClientQuotaEntity.USER, GROUP, ClientQuotaEntity.CLIENT_ID, ClientQuotaEntity.IP);

    /// Gives all spellings of an owner one form.
    public static QuotaOwner parse(Map<String, String> written) {
        if (written.isEmpty()) throw new Failure("say whose quota it is: " + String.join(", ", KINDS));
        if (written.containsKey(GROUP) && written.containsKey(ClientQuotaEntity.USER))
            throw new Failure("a quota is for either a user or a group");
        Map<String, String> names = new TreeMap<>(written);
        names.computeIfPresent(GROUP, (_, name) -> PrincipalNames.group(name));
        names.computeIfPresent(ClientQuotaEntity.USER, (_, name) -> name.replaceFirst("^User:", ""));
        return of(new QuotaOwner(names).entity());
    }

    static QuotaOwner of(ClientQuotaEntity entity) {
        Map<String, String> names = new TreeMap<>();
        entity.entries().forEach((kind, name) -> {
            if (name == null) names.put(kind, "*");
            else if (kind.equals(ClientQuotaEntity.USER) && name.matches("Group:[^*].*"))
                names.put(GROUP, PrincipalNames.group(name));
            else names.put(kind, name.equals("*") ? "\\*" : name);
        });
        return new QuotaOwner(names);
    }

    ClientQuotaEntity entity() {
        Map<String, @Nullable String> entries = new HashMap<>();
        names.forEach((kind, name) -> {
            if (kind.equals(GROUP)) entries.put(ClientQuotaEntity.USER, Principals.GROUP + name);
            else if (name.equals("*")) entries.put(kind, null);
            else entries.put(kind, name.equals("\\*") ? "*" : name);
        });
        return new ClientQuotaEntity(entries);
    }

    public boolean isGroup() {
        return names.containsKey(GROUP);
    }

    @Override
    public String toString() {
        return KINDS.stream()
                .filter(names::containsKey)
                .map(kind -> kind + "=" + names.get(kind))
                .collect(Collectors.joining(","));
    }
}
