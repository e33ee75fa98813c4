package io.chronik.quorum.quota;

import io.chronik.base.Principals;
import io.chronik.metadata.security.Accounts;
import io.chronik.metadata.security.QuotaKind;
import io.chronik.metadata.security.SecurityImage;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/// An index of the quotas for users, groups and client ids. A group's entity is the user `Group:NAME`. Immutable.
public final class QuotaTable {
    public static final QuotaTable EMPTY = new QuotaTable(Map.of(), Accounts.EMPTY);

    /// Stands in for the user or client id of an entity that has no name there.
    private enum Part {
        ABSENT,
        DEFAULT
    }

    private record Entity(Object user, Object client) {}

    /// Identifies the connections that share a quota: those of a user, of a client id, or of both. An empty string
    /// matches any.
    public record Holder(QuotaKind kind, String user, String client) {}

    /// @param perSecond the rate that the holder may use
    public record Quota(Holder holder, double perSecond) {}

    private final Map<QuotaKind, Map<Entity, Double>> byKind;
    private final Accounts accounts;
    private final Set<String> groups = new TreeSet<>();

    private QuotaTable(Map<QuotaKind, Map<Entity, Double>> byKind, Accounts accounts) {
        this.accounts = accounts;
        for (var quotas : byKind.values())
            for (Entity entity : quotas.keySet())
                if (entity.user instanceof String name && name.startsWith(Principals.GROUP)) groups.add(name);
        this.byKind = byKind;
    }

    public static QuotaTable of(SecurityImage security) {
        Map<QuotaKind, Map<Entity, Double>> byKind = new EnumMap<>(QuotaKind.class);
        security.quotas().forEach((entity, values) -> {
            if (entity.entries().containsKey(ClientQuotaEntity.IP)) return;
            Entity key = new Entity(part(entity, ClientQuotaEntity.USER), part(entity, ClientQuotaEntity.CLIENT_ID));
            for (QuotaKind kind : QuotaKind.values()) {
                Double value = values.get(kind.key());
                if (value != null)
                    byKind.computeIfAbsent(kind, _ -> new HashMap<>()).put(key, value);
            }
        });
        return byKind.isEmpty() ? EMPTY : new QuotaTable(byKind, security.accounts());
    }

    private static Object part(ClientQuotaEntity entity, String type) {
        if (!entity.entries().containsKey(type)) return Part.ABSENT;
        String name = entity.entries().get(type);
        return name == null ? Part.DEFAULT : name;
    }

    /// The most specific quota, in Kafka's order of precedence: a named user before the default user; for each,
    /// with a client id before without one; client ids alone come last. The lowest quota of the user's groups
    /// comes between the named user and the default user.
    public @Nullable Quota find(QuotaKind kind, KafkaPrincipal principal, String client) {
        Map<Entity, Double> quotas = byKind.get(kind);
        if (quotas == null) return null;
        String user = principal.getName();
        Quota found = ofUser(quotas, user, new Holder(kind, user, client));
        if (found != null) return found;
        for (String group : groups) {
            Quota shared =
                    accounts.isMember(principal, group) ? ofUser(quotas, group, new Holder(kind, group, client)) : null;
            if (shared != null && (found == null || shared.perSecond < found.perSecond)) found = shared;
        }
        if (found == null) found = ofUser(quotas, Part.DEFAULT, new Holder(kind, user, client));
        if (found != null) return found;
        Double ofClient = first(quotas, new Entity(Part.ABSENT, client), new Entity(Part.ABSENT, Part.DEFAULT));
        return ofClient == null ? null : new Quota(new Holder(kind, "", client), ofClient);
    }

    /// Whether some entity has a quota of this kind and rate.
    public boolean hasRateOf(Quota quota) {
        return byKind.getOrDefault(quota.holder.kind, Map.of()).containsValue(quota.perSecond);
    }

    private static @Nullable Quota ofUser(Map<Entity, Double> quotas, Object who, Holder holder) {
        Double both = first(quotas, new Entity(who, holder.client), new Entity(who, Part.DEFAULT));
        if (both != null) return new Quota(holder, both);
        Double alone = quotas.get(new Entity(who, Part.ABSENT));
        return alone == null ? null : new Quota(new Holder(holder.kind, holder.user, ""), alone);
    }

    private static @Nullable Double first(Map<Entity, Double> quotas, Entity one, Entity other) {
        Double found = quotas.get(one);
        return found != null ? found : quotas.get(other);
    }
}
