package io.chronik.metadata.controller.security;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.memory.MemoryLimits;
import io.chronik.metadata.memory.MetadataAdmission;
import io.chronik.metadata.security.QuotaKind;
import io.chronik.metadata.security.SecurityImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.requests.ApiError;

/// AlterClientQuotas. The changes to one entity are applied together or not at all.
public final class QuotaChanges {
    private final SecurityImage image;
    private final Map<ClientQuotaEntity, Command> commands = new LinkedHashMap<>();
    private final Map<ClientQuotaEntity, ApiError> results = new LinkedHashMap<>();

    private QuotaChanges(SecurityImage image) {
        this.image = image;
    }

    /// Decides the request within the memory limit.
    public static Decision<AlterClientQuotasResponseData> alter(
            AlterClientQuotasRequestData request, ClusterImage image, MemoryLimits memory) {
        QuotaChanges quotas = new QuotaChanges(image.security());
        request.entries().forEach(quotas::alter);
        quotas.admit(image, new MetadataAdmission(image, memory));
        AlterClientQuotasResponseData response = new AlterClientQuotasResponseData();
        quotas.results.forEach((entity, error) -> response.entries().add(result(entity, error)));
        return new Decision<>(request.validateOnly() ? List.of() : List.copyOf(quotas.commands.values()), response);
    }

    /// Rejects each entity separately, because Kafka's response to a request that fails as a whole would not carry
    /// the error message.
    private void admit(ClusterImage image, MetadataAdmission admission) {
        commands.entrySet().removeIf(change -> {
            try {
                MetadataVersions.OF_THIS_RELEASE.check(change.getValue(), image);
                admission.admitSecurity(List.of(change.getValue()));
                return false;
            } catch (UnsupportedVersionException | PolicyViolationException rejected) {
                results.put(change.getKey(), new ApiError(Errors.forException(rejected), rejected.getMessage()));
                return true;
            }
        });
    }

    private static AlterClientQuotasResponseData.EntryData result(ClientQuotaEntity entity, ApiError error) {
        var entry = new AlterClientQuotasResponseData.EntryData()
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
        entity.entries()
                .forEach((type, name) -> entry.entity()
                        .add(new AlterClientQuotasResponseData.EntityData()
                                .setEntityType(type)
                                .setEntityName(name)));
        return entry;
    }

    private void alter(EntryData entry) {
        Map<String, String> parts = new HashMap<>();
        entry.entity().forEach(part -> parts.put(part.entityType(), part.entityName()));
        ClientQuotaEntity entity = new ClientQuotaEntity(parts);
        Optional<String> problem;
        if (results.containsKey(entity)) {
            problem = Optional.of("Ignoring duplicate entity " + entity);
            commands.remove(entity);
        } else {
            problem = QuotaEntities.problem(parts).or(() -> change(entity, entry.ops()));
        }
        results.put(
                entity,
                problem.map(why -> new ApiError(Errors.INVALID_REQUEST, why)).orElse(ApiError.NONE));
    }

    private Optional<String> change(ClientQuotaEntity entity, List<OpData> ops) {
        Map<String, Double> present = image.quotasOf(entity);
        SortedMap<String, Double> set = new TreeMap<>();
        List<String> removed = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (OpData op : ops) {
            if (!seen.add(op.key())) {
                return Optional.of("Duplicate quota key " + op.key() + " not updating quota for this entity " + entity);
            }
            if (op.remove()) {
                if (present.containsKey(op.key())) removed.add(op.key());
                continue;
            }
            Optional<String> problem =
                    QuotaKind.problem(op.key(), op.value(), entity.entries().containsKey(ClientQuotaEntity.IP));
            if (problem.isPresent()) return problem;
            if (!Double.valueOf(op.value()).equals(present.get(op.key()))) set.put(op.key(), op.value());
        }
        if (!set.isEmpty() || !removed.isEmpty()) {
            commands.put(entity, new SecurityCommand.SetQuotas(entity, set, removed));
        }
        return Optional.empty();
    }
}
