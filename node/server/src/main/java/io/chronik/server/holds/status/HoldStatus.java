package io.chronik.server.holds.status;

import io.chronik.api.FindingKind;
import io.chronik.api.extension.Extensions;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.base.Tags;
import io.chronik.partitions.holds.FollowerDisks;
import io.chronik.partitions.holds.HoldReport;
import io.chronik.replication.holds.HoldKind;
import io.chronik.server.feature.ClusterContext;
import java.util.EnumMap;
import java.util.Map;

/// Connects the report of holds, and the disks of followers, to a node.
public final class HoldStatus {
    private HoldStatus() {}

    /// Call in the install phase.
    public static void install(ClusterContext cluster) {
        HoldReport report = cluster.replicas().holds().report();
        cluster.node()
                .health()
                .add(
                        FindingKind.HOLD,
                        () -> report.findings(cluster.node().clock().retentionNowMs()));
        cluster.node().metrics().register(families -> collect(families, report));
        Extensions.serve(cluster, Tags.HOLDS, () -> new HoldsService(cluster));
        Extensions.servePeers(
                cluster.apis(), Tags.PEER_HOLDS, request -> new HoldsService(cluster).respondToPeer(request));
        Extensions.servePeers(
                cluster.apis(), Tags.PEER_HELD_BYTES, request -> new HeldBytesExchange(cluster).respond(request));
        FollowerDisks disks = cluster.replicas().holds().disks();
        cluster.sampler()
                .add(() -> disks.requests(cluster.nodeId())
                        .forEach((follower, request) -> new HeldBytesExchange(cluster).send(follower, request)));
    }

    private static void collect(MetricFamilies families, HoldReport report) {
        var held = families.gauge(
                "chronik_held_bytes",
                "Bytes that retention or compaction has had to leave, by the kind of the oldest hold.",
                "kind");
        var yielded = families.counter(
                "chronik_holds_yielded", "Holds that have given way to their time limit or to a full disk.", "kind");
        Map<HoldKind, Long> sizes = new EnumMap<>(HoldKind.class);
        for (HoldReport.Stop stop : report.stops())
            sizes.merge(stop.clearance().holding().getFirst().kind(), stop.sizeBytes(), Long::sum);
        for (HoldKind kind : HoldKind.values()) {
            held.add(sizes.getOrDefault(kind, 0L), kind.label());
            yielded.add(report.yieldedCount(kind), kind.label());
        }
    }
}
