package io.chronik.metadata.controller.security;

import io.chronik.metadata.security.SecurityImage;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntityData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntryData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.ValueData;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.requests.DescribeClientQuotasRequest;
import org.jspecify.annotations.Nullable;

/// Validates quota entities and serves DescribeClientQuotas. An entity is a user, a client id, both, or an IP
/// address; each part is a name or the default.
public final class QuotaEntities {
    private static final Set<String> TYPES =
            Set.of(ClientQuotaEntity.USER, ClientQuotaEntity.CLIENT_ID, ClientQuotaEntity.IP);

    /// The entity types that must be present, each with its required name, or null for the default.
    private final Map<String, @Nullable String> exact = new HashMap<>();
    private final Set<String> anyName = new HashSet<>();

    private QuotaEntities() {}

    /// Why an entity with these types and names is invalid.
    public static Optional<String> problem(Map<String, String> parts) {
        if (parts.isEmpty()) return Optional.of("Invalid empty client quota entity");
        for (Map.Entry<String, String> part : new TreeMap<>(parts).entrySet()) {
            if (!TYPES.contains(part.getKey())) {
                return Optional.of("Unhandled client quota entity type: " + part.getKey());
            }
            if (part.getValue() != null && part.getValue().isEmpty()) {
                return Optional.of("Empty " + part.getKey() + " not supported");
            }
        }
        if (!parts.containsKey(ClientQuotaEntity.IP)) return Optional.empty();
        if (parts.size() > 1) {
            return Optional.of(
                    "Invalid quota entity combination, IP entity should not be combined with User or ClientId");
        }
        String address = parts.get(ClientQuotaEntity.IP);
        return address == null || isAddress(address) ? Optional.empty() : Optional.of(address + " is not a valid IP.");
    }

    /// Host names are not resolved, because the result would depend on the node and the time.
    private static boolean isAddress(String text) {
        try {
            InetAddress.ofLiteral(text);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /// @throws InvalidRequestException for a filter that contradicts itself
    /// @throws UnsupportedVersionException for an unknown entity type
    public static DescribeClientQuotasResponseData describe(
            DescribeClientQuotasRequestData request, SecurityImage image) {
        QuotaEntities wanted = new QuotaEntities();
        request.components().forEach(wanted::add);
        if ((wanted.has(ClientQuotaEntity.IP))
                && (wanted.has(ClientQuotaEntity.USER) || wanted.has(ClientQuotaEntity.CLIENT_ID))) {
            throw new InvalidRequestException("Invalid entity filter component combination. IP filter component should"
                    + " not be used with user or clientId filter component.");
        }
        DescribeClientQuotasResponseData response = new DescribeClientQuotasResponseData();
        image.quotas().forEach((entity, values) -> {
            if (wanted.matches(entity.entries(), request.strict())) {
                response.entries().add(described(entity, values));
            }
        });
        return response;
    }

    private boolean has(String type) {
        return exact.containsKey(type) || anyName.contains(type);
    }

    private void add(ComponentData component) {
        String type = component.entityType();
        if (type.isEmpty()) throw new InvalidRequestException("Invalid empty entity type.");
        if (has(type)) {
            throw new InvalidRequestException("Entity type " + type + " cannot appear more than once in the filter.");
        }
        if (!TYPES.contains(type)) throw new UnsupportedVersionException("Unsupported entity type " + type);
        switch (component.matchType()) {
            case DescribeClientQuotasRequest.MATCH_TYPE_EXACT -> {
                if (component.match() == null) {
                    throw new InvalidRequestException(
                            "Request specified MATCH_TYPE_EXACT, but set match string to null.");
                }
                exact.put(type, component.match());
            }
            case DescribeClientQuotasRequest.MATCH_TYPE_DEFAULT -> {
                checkNoName(component, "MATCH_TYPE_DEFAULT");
                exact.put(type, null);
            }
            case DescribeClientQuotasRequest.MATCH_TYPE_SPECIFIED -> {
                checkNoName(component, "MATCH_TYPE_SPECIFIED");
                anyName.add(type);
            }
            default -> throw new InvalidRequestException("Unknown match type " + component.matchType());
        }
    }

    private static void checkNoName(ComponentData component, String matchType) {
        if (component.match() == null) return;
        throw new InvalidRequestException("Request specified " + matchType + ", but also specified a match string.");
    }

    /// If `strict`, the entity must have no types other than those in the filter.
    private boolean matches(Map<String, String> entity, boolean strict) {
        if (strict && entity.size() != exact.size() + anyName.size()) return false;
        return entity.keySet().containsAll(anyName)
                && exact.entrySet().stream()
                        .allMatch(part -> entity.containsKey(part.getKey())
                                && Objects.equals(entity.get(part.getKey()), part.getValue()));
    }

    private static EntryData described(ClientQuotaEntity entity, Map<String, Double> values) {
        EntryData entry = new EntryData();
        entity.entries()
                .forEach((type, name) ->
                        entry.entity().add(new EntityData().setEntityType(type).setEntityName(name)));
        new TreeMap<>(values)
                .forEach((key, value) ->
                        entry.values().add(new ValueData().setKey(key).setValue(value)));
        return entry;
    }
}
