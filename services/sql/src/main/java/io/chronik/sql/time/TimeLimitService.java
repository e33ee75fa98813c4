package io.chronik.sql.time;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.TimeLimits;
import io.chronik.api.ServiceCluster;
import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogView;
import io.chronik.log.read.NotLoaded;
import io.chronik.log.read.TimeOrder;
import io.chronik.log.segment.LogDamaged;
import io.chronik.protocol.extension.Extension;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/// Answers [TimeLimits] for the partitions that this node leads. Thread-safe.
public final class TimeLimitService implements ExtensionService<TimeLimits, TimeLimits.Narrowed> {
    private static final Permission READ = Permission.of(ResourceType.TOPIC, AclOperation.READ);
    private static final long DOWNLOAD_WAIT_S = 5;

    private final ServiceCluster cluster;
    private final OlderZones olderZones;

    public TimeLimitService(ServiceCluster cluster) {
        this.cluster = cluster;
        olderZones = new OlderZones(cluster.replicas(), cluster.node().guard());
    }

    @Override
    public Extension<TimeLimits, TimeLimits.Narrowed> extension() {
        return TimeLimits.EXTENSION;
    }

    @Override
    public void authorize(TimeLimits request, ClientPermissions permissions) {
        ExtensionService.require(permissions, READ.on(request.topic()));
    }

    @Override
    public TimeLimits.Narrowed handle(TimeLimits request, ClientPermissions permissions) {
        // The permission is for the name, and the replicas are found by the id.
        var topic = cluster.metadata().image().topicsByName().get(request.topic());
        if (topic == null || !topic.id().equals(request.topicId())) return new TimeLimits.Narrowed(request.ranges());
        return new TimeLimits.Narrowed(request.ranges().stream()
                .flatMap(range -> narrow(request, range).stream())
                .toList());
    }

    private List<PartitionRange> narrow(TimeLimits request, PartitionRange range) {
        var id = new TopicIdPartition(request.topicId(), range.partition(), request.topic());
        PartitionView view =
                cluster.replicas().readOnly(id).map(ReadOnlyReplica::view).orElse(null);
        if (view == null || !view.leading() || view.highWatermark() < range.end()) return List.of(range);
        // A lower bound has the time index, so only an upper bound is worth reading the older records for.
        List<TimeOrder.Zone> zones = request.lastMs() == Long.MAX_VALUE
                ? view.log().timeOrder().zones()
                : olderZones.all(id, view, range.start());
        return new TimePruning(request.firstMs(), request.lastMs())
                .narrow(range, zones, (from, timestampMs) -> find(view, from, timestampMs, range.end()));
    }

    /// Empty also if the log cannot answer. The query then reads the records, and reports the failure if it lasts.
    private static OptionalLong find(PartitionView view, long fromOffset, long timestampMs, long endOffset) {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(DOWNLOAD_WAIT_S);
        for (long leftNs; (leftNs = deadlineNs - System.nanoTime()) > 0; ) {
            try {
                return view.whole().from(fromOffset).firstAtOrAfter(timestampMs, endOffset).stream()
                        .mapToLong(LogView.TimestampAndOffset::offset)
                        .findFirst();
            } catch (NotLoaded e) {
                e.ready()
                        .handle((_, _) -> true)
                        .completeOnTimeout(false, leftNs, TimeUnit.NANOSECONDS)
                        .join();
            } catch (LogFailure | LogDamaged _) {
                break;
            }
        }
        return OptionalLong.empty();
    }

    @Override
    public List<AdminChange> changes(TimeLimits request, short errorCode) {
        return List.of();
    }
}
