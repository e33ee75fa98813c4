package io.chronik.metadata.controller.configs;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.ConfigChange;
import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.balancing.BalancerSettings;
import io.chronik.metadata.controller.configs.ConfigMessages.ResourceChanges;
import io.chronik.metadata.memory.MemoryLimits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.ApiError;

/// Sets and deletes configs, and appends to or subtracts from list configs. The changes to each resource are
/// applied all or nothing.
public final class AlterConfigs {
    /// AlterConfigs.
    public static final ConfigMessages<AlterConfigsRequestData, AlterConfigsResponseData> REPLACING =
            new ReplacingConfigMessages();

    /// IncrementalAlterConfigs.
    public static final ConfigMessages<IncrementalAlterConfigsRequestData, IncrementalAlterConfigsResponseData>
            INCREMENTAL = new IncrementalConfigMessages();

    private final ConfigAlteration alteration;

    private AlterConfigs(ConfigAlteration alteration) {
        this.alteration = alteration;
    }

    public static <Q extends ApiMessage, A extends ApiMessage> Decision<A> decide(
            ConfigMessages<Q, A> messages,
            Q request,
            ClusterImage image,
            ControllerSettings settings,
            ConfigCatalog catalog) {
        ConfigAlteration alteration = new ConfigAlteration(image, settings, catalog);
        AlterConfigs decision = new AlterConfigs(alteration);
        List<ResourceChanges> all = messages.changes(request);
        Set<ConfigResource> repeated = ConfigMessages.repeated(all);
        A answer = messages.newResponse();
        for (ResourceChanges wanted : all) {
            messages.add(answer, wanted, decision.alter(wanted, repeated.contains(wanted.resource())));
        }
        return new Decision<>(messages.validateOnly(request) ? List.of() : alteration.commands(), answer);
    }

    private ApiError alter(ResourceChanges wanted, boolean repeated) {
        try {
            if (repeated) throw new InvalidRequestException("Each resource must appear at most once.");
            checkKeys(wanted.changes());
            ConfigResource resource = ConfigAlteration.resource(wanted.type(), wanted.name());
            SortedMap<String, String> set = new TreeMap<>();
            Set<String> removed = new HashSet<>();
            if (wanted.replaceAll()) removed.addAll(alteration.current(resource).keySet());
            removed.remove(MemoryLimits.NODE_HEAP);
            removed.remove(BalancerSettings.ENABLE); // A tool that does not know it must not switch moves on.
            for (ConfigChange change : wanted.changes()) {
                String value = Objects.requireNonNullElse(change.value(), "");
                switch (change.operation()) {
                    case SET -> set.put(change.name(), value);
                    case DELETE -> removed.add(change.name());
                    case APPEND -> set.put(change.name(), appended(resource, change.name(), value));
                    case SUBTRACT -> set.put(change.name(), subtracted(resource, change.name(), value));
                    case null -> throw new InvalidRequestException("Unknown config operation for " + change.name());
                }
            }
            removed.removeAll(set.keySet());
            alteration.alter(resource, set, List.copyOf(removed));
            return ApiError.NONE;
        } catch (ApiException rejected) {
            return ApiError.fromThrowable(rejected);
        }
    }

    private static void checkKeys(List<ConfigChange> changes) {
        Set<String> seen = new HashSet<>();
        List<String> withoutValue = new ArrayList<>();
        for (ConfigChange change : changes) {
            if (!seen.add(change.name())) throw new InvalidRequestException("Error due to duplicate config keys");
            if (change.value() == null && change.operation() != OpType.DELETE) withoutValue.add(change.name());
        }
        if (!withoutValue.isEmpty()) {
            throw new InvalidRequestException("Null value not supported for : " + String.join(", ", withoutValue));
        }
    }

    private String appended(ConfigResource resource, String name, String value) {
        List<String> elements = elements(resource, name, OpType.APPEND);
        // An empty value is appended as an empty element, which every list rejects.
        for (String element : value.isEmpty() ? List.of(value) : parts(value)) {
            if (!elements.contains(element)) elements.add(element);
        }
        return String.join(",", elements);
    }

    private String subtracted(ConfigResource resource, String name, String value) {
        List<String> elements = elements(resource, name, OpType.SUBTRACT);
        elements.removeAll(parts(value));
        return String.join(",", elements);
    }

    /// The elements of the resource's current list, or of its default.
    private List<String> elements(ConfigResource resource, String name, OpType operation) {
        ConfigKey key = alteration
                .key(resource, name)
                .filter(known -> known.type() == ConfigDef.Type.LIST)
                .orElseThrow(() -> new InvalidConfigurationException(
                        "Can't " + operation + " to key " + name + " because its type is not LIST."));
        String present = alteration.current(resource).get(name);
        String list = present != null ? present : Objects.requireNonNullElse(key.defaultValue(), "");
        return parts(list);
    }

    private static List<String> parts(String list) {
        List<String> parts = new ArrayList<>();
        for (String part : list.split(",", -1)) {
            if (!part.isBlank()) parts.add(part.trim());
        }
        return parts;
    }
}
