package io.chronik.tiers.restore;

import io.chronik.admin.restore.RestoreReport;
import io.chronik.admin.restore.RestoreRequest;
import io.chronik.admin.restore.RestoreRequest.DescribeRestore;
import io.chronik.admin.restore.RestoreRequest.RestoreFromBackup;
import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.base.Tags;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.tier.TopicOrigin;
import io.chronik.protocol.extension.Extension;
import io.chronik.server.authorization.TableNames;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.server.feature.ClusterContext;
import io.chronik.tiers.restore.plan.TopicCreation;
import io.chronik.tiers.restore.plan.TopicPlan;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/// Serves the clients' requests about restores, on whichever node receives them.
///
/// A restore needs ALTER on the cluster, because it reads a store with the node's credentials, and because the ACLs of
/// this cluster say nothing about who could read the topic in a backup. It also needs CREATE on the new topic.
public record RestoreService(ClusterContext cluster, Supplier<TopicRestorer> restorer)
        implements ExtensionService<RestoreRequest, RestoreReport> {
    public static final ControllerDecision<Creation, TopicOrigin> DECISION = new ControllerDecision<>(
            new Extension<>(Tags.DECIDE_RESTORE, "restores from a backup", Creation.class, TopicOrigin.class),
            (creation, context) -> {
                Decision<TopicOrigin> decision = TopicCreation.decide(
                        creation.plan, context.newest(), context.settings(), context.catalog(), context.disks());
                return creation.dryRun ? Decision.none(decision.reply()) : decision;
            });

    private static final Permission DESCRIBE = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);
    private static final Permission CREATE =
            Permission.of(ResourceType.TOPIC, AclOperation.CREATE).orOnCluster(AclOperation.CREATE);

    public record Creation(TopicPlan plan, boolean dryRun) {}

    @Override
    public Extension<RestoreRequest, RestoreReport> extension() {
        return RestoreRequest.extension();
    }

    @Override
    public void authorize(RestoreRequest request, ClientPermissions permissions) {
        switch (request) {
            case DescribeRestore _ ->
                ExtensionService.require(
                        permissions, Permission.ofCluster(AclOperation.DESCRIBE).onCluster());
            case RestoreFromBackup restore -> {
                ExtensionService.require(
                        permissions, Permission.ofCluster(AclOperation.ALTER).onCluster());
                ExtensionService.require(permissions, CREATE.on(restore.newName()));
                TableNames.require(
                        restore.newName(), restore.configs(), cluster.metadata().image(), permissions);
            }
        }
    }

    @Override
    public RestoreReport handle(RestoreRequest request, ClientPermissions permissions) {
        return switch (request) {
            case DescribeRestore(Optional<String> topic) ->
                RestoreReports.of(
                        cluster.metadata().image(),
                        name -> topic.map(name::equals).orElse(true) && permissions.isAllowed(DESCRIBE.on(name)));
            case RestoreFromBackup restore -> restorer.get().restore(restore, permissions);
        };
    }

    @Override
    public List<AdminChange> changes(RestoreRequest request, short errorCode) {
        if (!(request instanceof RestoreFromBackup restore) || restore.dryRun()) return List.of();
        return List.of(AdminChange.of("topic restored from a backup", errorCode)
                .with("topic", restore.newName())
                .with("sourceTopic", restore.topic())
                .with("url", restore.url().orElse(null))
                .with("toTimeMs", restore.toTimeMs().orElse(null)));
    }
}
