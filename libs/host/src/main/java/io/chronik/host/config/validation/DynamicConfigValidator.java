package io.chronik.host.config.validation;

import io.chronik.host.config.NodeConfig;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.ConfigChange;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.config.UpdateMode;
import io.chronik.metadata.controller.balancing.BalancerSettings;
import io.chronik.metadata.controller.configs.TrashSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/// Validates a dynamic config change on the node that received it, before the controller checks names, values and
/// existence. Only the node knows its static settings, and which settings it can change at run time.
public record DynamicConfigValidator(KafkaConfigCatalog catalog, NodeConfig node) {
    /// The authorizer and the controller ignore per-node dynamic values.
    private static final Set<String> ONLY_FOR_ALL_NODES = Set.of(
            "super.users",
            "allow.everyone.if.no.acl.found",
            "unclean.leader.election.enable",
            TrashSettings.RETENTION_MS);

    /// Why `changes` cannot be made to `resource`, or empty if they may go to the controller. With `replaceAll`,
    /// configs that are not in `changes` revert to their defaults (AlterConfigs).
    public Optional<ApiError> problem(
            ClusterImage image, ConfigResource resource, List<ConfigChange> changes, boolean replaceAll) {
        return switch (resource.type()) {
            case BROKER -> ofNode(image, resource.name(), changes);
            case TOPIC, GROUP -> ofCombination(image, resource, changes, replaceAll);
            case BROKER_LOGGER, CLIENT_METRICS, UNKNOWN -> Optional.empty();
        };
    }

    private Optional<ApiError> ofNode(ClusterImage image, String name, List<ConfigChange> changes) {
        boolean isOther = !name.isEmpty() && !name.equals(String.valueOf(node.nodeId()));
        if (isOther && !SecurityModeValidator.isNewCertificate(image, name, changes))
            return Optional.of(otherNode(name));
        List<String> fixed = new ArrayList<>();
        List<String> onlyForOne = new ArrayList<>();
        for (ConfigChange change : changes) {
            Optional<UpdateMode> mode = catalog.updateMode(change.name());
            if (mode.isEmpty() || change.operation() == AlterConfigOp.OpType.DELETE) continue;
            if (!name.isEmpty() && isOnlyForAllNodes(change.name()))
                return invalid(change.name()
                        + " is the same for all nodes; set it as a cluster-wide default (--entity-default)");
            if (mode.get() == UpdateMode.READ_ONLY) fixed.add(change.name());
            else if (mode.get() == UpdateMode.PER_NODE && name.isEmpty()) onlyForOne.add(change.name());
        }
        if (!fixed.isEmpty()) return invalid("Cannot update these configs dynamically: " + fixed);
        if (!onlyForOne.isEmpty())
            return invalid(
                    "Cannot update these configs at default cluster level, broker id must be specified: " + onlyForOne);
        return changes.stream()
                .flatMap(change -> valueProblem(change)
                        .or(() -> SecurityModeValidator.problem(image, name, change)
                                .flatMap(DynamicConfigValidator::invalid))
                        .stream())
                .findFirst();
    }

    private static boolean isOnlyForAllNodes(String name) {
        return ONLY_FOR_ALL_NODES.contains(name) || BalancerSettings.NAMES.contains(name);
    }

    /// For a broker, Kafka reports an invalid value as INVALID_REQUEST instead of INVALID_CONFIG (KAFKA-13609), and
    /// clients expect that.
    private Optional<ApiError> valueProblem(ConfigChange change) {
        String value = change.value();
        if (value == null || change.operation() != AlterConfigOp.OpType.SET) return Optional.empty();
        if (catalog.find(ConfigResource.Type.BROKER, change.name()).isEmpty()) return Optional.empty();
        return catalog.problem(ConfigResource.Type.BROKER, change.name(), value)
                .or(() -> GroupConfigValidator.problemOfNode(change.name(), value, node.settings()))
                .flatMap(DynamicConfigValidator::invalid);
    }

    private Optional<ApiError> ofCombination(
            ClusterImage image, ConfigResource resource, List<ConfigChange> changes, boolean replaceAll) {
        if (resource.type() == ConfigResource.Type.GROUP && resource.name().isEmpty())
            return invalid("Default group resources are not allowed.");
        Map<String, String> own = new HashMap<>(replaceAll ? Map.of() : image.configOf(resource));
        for (ConfigChange change : changes) {
            String value = change.value();
            if (change.operation() == AlterConfigOp.OpType.DELETE) own.remove(change.name());
            else if (change.operation() == AlterConfigOp.OpType.SET && value != null) {
                // The controller rejects an invalid value. The combination can be checked only if all are
                // valid.
                if (catalog.problem(resource.type(), change.name(), value).isPresent()) return Optional.empty();
                own.put(change.name(), value);
            }
        }
        var effective = new EffectiveConfig(
                catalog, image, node.nodeId(), node.settings().set());
        Optional<String> problem = resource.type() == ConfigResource.Type.GROUP
                ? GroupConfigValidator.problem(
                        own.keySet(), name -> effective.valueIf(resource.type(), own, name), node.settings())
                : compactionLags(effective, own);
        return problem.map(text -> new ApiError(Errors.INVALID_CONFIG, text));
    }

    private static Optional<String> compactionLags(EffectiveConfig effective, Map<String, String> own) {
        String least = effective.valueIf(ConfigResource.Type.TOPIC, own, "min.compaction.lag.ms");
        String most = effective.valueIf(ConfigResource.Type.TOPIC, own, "max.compaction.lag.ms");
        return Long.parseLong(least.strip()) <= Long.parseLong(most.strip())
                ? Optional.empty()
                : Optional.of(
                        "min.compaction.lag.ms (" + least + ") is larger than max.compaction.lag.ms (" + most + ")");
    }

    private ApiError otherNode(String name) {
        boolean number = name.matches("-?\\d{1,10}");
        return new ApiError(
                Errors.INVALID_REQUEST,
                number
                        ? "Unexpected broker id, expected " + node.nodeId() + ", but received " + name
                        : "Node id must be an integer, but it is: " + name);
    }

    private static Optional<ApiError> invalid(String message) {
        return Optional.of(new ApiError(Errors.INVALID_REQUEST, message));
    }
}
