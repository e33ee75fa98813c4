package io.chronik.server.balancing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.controller.balancing.BalancerSettings;
import io.chronik.metadata.controller.balancing.DiskReport;
import io.chronik.protocol.balancing.BalancingRequest;
import io.chronik.quorum.controller.InMemoryMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class BalancingServiceTest {
    private static final BalancerSettings SETTINGS = new BalancerSettings(false, 1 << 20, 20, 80, 0);
    private static final List<BalancingRequest> READS = List.of(
            new BalancingRequest.Describe(),
            new BalancingRequest.Start(Optional.empty(), true),
            new BalancingRequest.Resize(List.of("orders"), 3, Optional.empty(), true));
    private static final List<BalancingRequest> CHANGES = List.of(
            new BalancingRequest.Start(Optional.empty(), false),
            new BalancingRequest.Cancel(),
            new BalancingRequest.Resize(List.of("orders"), 3, Optional.empty(), false));

    private final BalancingService service = new BalancingService(new InMemoryMetadata(), _ -> SETTINGS);

    private record OnCluster(Set<AclOperation> allowed) implements ClientPermissions {
        @Override
        public KafkaPrincipal principal() {
            return KafkaPrincipal.ANONYMOUS;
        }

        @Override
        public boolean authorize(ResourcePermission requested) {
            return isAllowed(requested);
        }

        @Override
        public boolean isAllowed(ResourcePermission requested) {
            return isAllowedOnAny(
                    requested.permission().type(), requested.permission().operation());
        }

        @Override
        public boolean isAllowedOnAny(ResourceType type, AclOperation operation) {
            return type == ResourceType.CLUSTER && allowed.contains(operation);
        }
    }

    @Test
    void readingNeedsDescribeAndIsNotAudited() {
        for (BalancingRequest request : READS) {
            service.authorize(request, new OnCluster(Set.of(AclOperation.DESCRIBE)));

            assertThatThrownBy(() -> service.authorize(request, new OnCluster(Set.of())))
                    .isInstanceOf(ClusterAuthorizationException.class);
            assertThat(service.changes(request, (short) 0)).isEmpty();
        }
    }

    @Test
    void aChangeNeedsAlterAndIsAudited() {
        for (BalancingRequest request : CHANGES) {
            service.authorize(request, new OnCluster(Set.of(AclOperation.ALTER)));

            assertThatThrownBy(() -> service.authorize(request, new OnCluster(Set.of(AclOperation.DESCRIBE))))
                    .isInstanceOf(ClusterAuthorizationException.class);
            assertThat(service.changes(request, (short) 0)).hasSize(1);
        }
    }

    @Test
    void aFullDiskIsAFindingOnlyIfAnotherHasRoom() {
        ClusterImage image = ClusterImage.EMPTY.apply(node(1)).apply(node(2));
        DiskReport full = new DiskReport("a", 100, 15, Map.of(), 0);

        assertThat(BalancingFindings.of(image, SETTINGS, Map.of(1, full, 2, new DiskReport("b", 100, 90, Map.of(), 0))))
                .singleElement()
                .asString()
                .contains("node 1 is 85 % full", "chronik cluster rebalance");
        assertThat(BalancingFindings.of(image, SETTINGS, Map.of(1, full, 2, full)))
                .isEmpty();
    }

    @Test
    void spaceThatTheNodeCanReclaimDoesNotFillADisk() {
        ClusterImage image = ClusterImage.EMPTY.apply(node(1)).apply(node(2));
        DiskReport withTrash = new DiskReport("a", 100, 15, Map.of(), 0).withReclaimable(30);
        DiskReport empty = new DiskReport("b", 100, 90, Map.of(), 0);

        assertThat(BalancingFindings.of(image, SETTINGS, Map.of(1, withTrash, 2, empty)))
                .isEmpty();
        assertThat(empty.withReclaimable(30).usedPercent()).isZero();
    }

    @Test
    void onlyADryRunAssumesAnotherMinimumOfInSyncReplicas() {
        assertThat(configsAssumed(true, 1)).containsEntry("min.insync.replicas", "1");
        assertThat(configsAssumed(true, BalancingRequest.Resize.DEFAULT_MIN_IN_SYNC))
                .isEmpty();
        assertThat(configsAssumed(false, 1)).containsEntry("min.insync.replicas", "2");
    }

    private static Map<String, String> configsAssumed(boolean dryRun, int minInSync) {
        ClusterImage image = ClusterImage.EMPTY
                .apply(node(1))
                .apply(new Command.CreateTopic(
                        "orders",
                        new Uuid(5, 5),
                        List.of(PartitionImage.fresh(List.of(1), List.of(1))),
                        new TreeMap<>(Map.of("min.insync.replicas", "2"))));
        var request = new BalancingRequest.Resize(
                List.of("orders", "unknown"), 1, Optional.empty(), dryRun, Optional.of(minInSync));
        return BalancingService.assumedBy(request, image)
                .configOf(new ConfigResource(ConfigResource.Type.TOPIC, "orders"));
    }

    private static Command node(int id) {
        return new Command.AddNode(new NodeImage(id, id, new Uuid(1, id), List.of(), null, false));
    }
}
