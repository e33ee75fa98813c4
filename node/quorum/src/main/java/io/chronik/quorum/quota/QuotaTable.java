package io.chronik.quorum.quota;

import io.chronik.metadata.security.QuotaKind;
import io.chronik.metadata.security.SecurityImage;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/// An index of the quotas for users and client ids. Immutable.
public final class QuotaTable {
    public static final QuotaTable EMPTY = new QuotaTable(Map.of());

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

    private QuotaTable(Map<QuotaKind, Map<Entity, Double>> byKind) {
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
        return byKind.isEmpty() ? EMPTY : new QuotaTable(byKind);
    }

    private static Object part(ClientQuotaEntity entity, String type) {
        if (!entity.entries().containsKey(type)) return Part.ABSENT;
        String name = entity.entries().get(type);
        return name == null ? Part.DEFAULT : name;
    }

    /// The most specific quota, in Kafka's order of precedence: a named user before the default user; for each,
    /// with a client id before without one; client ids alone come last.
    public @Nullable Quota find(QuotaKind kind, String user, String client) {
        Map<Entity, Double> quotas = byKind.get(kind);
        if (quotas == null) return null;
        for (Object who : new Object[] {user, Part.DEFAULT}) {
            Double both = first(quotas, new Entity(who, client), new Entity(who, Part.DEFAULT));
            if (both != null) return new Quota(new Holder(kind, user, client), both);
            Double alone = quotas.get(new Entity(who, Part.ABSENT));
            if (alone != null) return new Quota(new Holder(kind, user, ""), alone);
        }
        Double ofClient = first(quotas, new Entity(Part.ABSENT, client), new Entity(Part.ABSENT, Part.DEFAULT));
        return ofClient == null ? null : new Quota(new Holder(kind, "", client), ofClient);
    }

    private static @Nullable Double first(Map<Entity, Double> quotas, Entity one, Entity other) {
        Double found = quotas.get(one);
        return found != null ? found : quotas.get(other);
    }
}
