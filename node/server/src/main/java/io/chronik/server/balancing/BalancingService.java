package io.chronik.server.balancing;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.Rebalance;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.balancing.BalancerSettings;
import io.chronik.metadata.controller.balancing.BalancingDecisions;
import io.chronik.metadata.controller.balancing.RebalancePlan;
import io.chronik.protocol.balancing.BalancingRequest;
import io.chronik.protocol.balancing.BalancingResponse;
import io.chronik.protocol.balancing.MovesPlan;
import io.chronik.protocol.extension.Extension;
import io.chronik.quorum.controller.ControllerRequest.Context;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.server.extension.ControllerDecision;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidRequestException;

/// Serves the operator's requests. The status comes from this node's image; plans and changes need the controller.
/// Reading requires Describe on the cluster, and changes require Alter, as reassignments do.
record BalancingService(MetadataService metadata, Function<ClusterImage, BalancerSettings> settings)
        implements ExtensionService<BalancingRequest, BalancingResponse> {
    static final ControllerDecision<BalancingRequest, BalancingResponse> DECISION =
            new ControllerDecision<>(BalancingRequest.EXTENSION, BalancingService::decide);

    @Override
    public Extension<BalancingRequest, BalancingResponse> extension() {
        return BalancingRequest.EXTENSION;
    }

    @Override
    public void authorize(BalancingRequest request, ClientPermissions permissions) {
        AclOperation operation = request.isChange() ? AclOperation.ALTER : AclOperation.DESCRIBE;
        ExtensionService.require(permissions, Permission.ofCluster(operation).onCluster());
    }

    @Override
    public BalancingResponse handle(BalancingRequest request, ClientPermissions permissions) {
        Optional<MovesPlan> plan = request instanceof BalancingRequest.Describe
                ? Optional.empty()
                : DECISION.await(metadata, request).plan();
        ClusterImage image = metadata.image();
        return new BalancingResponse(BalancingViews.status(image, settings.apply(image)), plan);
    }

    @Override
    public List<AdminChange> changes(BalancingRequest request, short errorCode) {
        if (!request.isChange()) return List.of();
        return switch (request) {
            case BalancingRequest.Describe _ -> List.of();
            case BalancingRequest.Start start ->
                List.of(AdminChange.of("rebalance started", errorCode)
                        .with("throttle", start.throttle().map(String::valueOf).orElse("unchanged")));
            case BalancingRequest.Cancel _ -> List.of(AdminChange.of("rebalance cancelled", errorCode));
            case BalancingRequest.Resize resize ->
                resize.topics().stream()
                        .map(topic -> AdminChange.of("replication factor changed", errorCode)
                                .with("topic", topic)
                                .with("replicationFactor", resize.replicationFactor()))
                        .toList();
        };
    }

    private static Decision<BalancingResponse> decide(BalancingRequest request, Context context) {
        ClusterImage image = assumedBy(request, context.newest());
        BalancingDecisions decisions =
                new BalancingDecisions(image, context.settings(), context.catalog(), context.disks());
        Decision<Optional<RebalancePlan>> decided = switch (request) {
            case BalancingRequest.Describe _ -> Decision.none(Optional.empty());
            case BalancingRequest.Start(Optional<Long> throttle, boolean dryRun) ->
                new Decision<>(dryRun ? List.of() : decisions.start(rate(throttle)), Optional.of(decisions.plan()));
            case BalancingRequest.Cancel _ -> new Decision<>(decisions.cancel(), Optional.empty());
            case BalancingRequest.Resize resize -> {
                var resized = decisions.resize(resize.topics(), resize.replicationFactor(), rate(resize.throttle()));
                yield new Decision<>(resize.dryRun() ? List.of() : resized.commands(), Optional.of(resized.reply()));
            }
        };
        BalancerSettings settings =
                BalancerSettings.of(image, context.settings().effective(context.catalog(), image));
        return new Decision<>(
                decided.commands(),
                new BalancingResponse(
                        BalancingViews.status(image, settings),
                        decided.reply().map(plan -> BalancingViews.plan(image, plan, context.disks()))));
    }

    /// The image with the setting that a dry run assumes.
    static ClusterImage assumedBy(BalancingRequest request, ClusterImage image) {
        if (!(request instanceof BalancingRequest.Resize resize)
                || !resize.dryRun()
                || resize.assumedMinInSync().isEmpty()) return image;
        int minInSync = resize.assumedMinInSync().get();
        String name = TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;
        ClusterImage assumed = image;
        for (String topic : resize.topics()) {
            if (image.topic(topic).isEmpty()) continue;
            ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            assumed = assumed.apply(
                    minInSync == BalancingRequest.Resize.DEFAULT_MIN_IN_SYNC
                            ? new Command.SetConfig(resource, new TreeMap<>(), List.of(name))
                            : new Command.SetConfig(
                                    resource, new TreeMap<>(Map.of(name, Integer.toString(minInSync))), List.of()));
        }
        return assumed;
    }

    private static long rate(Optional<Long> throttle) {
        if (throttle.filter(rate -> rate < BalancerSettings.MIN_THROTTLE_BYTES_PER_SECOND)
                .isPresent()) {
            throw new InvalidRequestException("The throttle must be at least "
                    + BalancerSettings.MIN_THROTTLE_BYTES_PER_SECOND + " bytes per second.");
        }
        return throttle.orElse(Rebalance.CONFIGURED_THROTTLE);
    }
}
