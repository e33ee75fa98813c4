package io.chronik.sql.copies.node;

import io.chronik.api.ServingNode;
import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.http.AccessLevel;
import io.chronik.http.Route;
import io.chronik.http.protocol.HttpError;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/// The metrics and the HTTP route of a node's copies.
final class CopyReports {
    private static final Permission DESCRIBE = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);

    record ParquetCopiesStatus(List<CopyStatus> topics) {}

    private CopyReports() {}

    static List<Route> routes(Supplier<Optional<ServingNode>> serving, Supplier<NodeCopies> copies) {
        return List.of(Route.get(
                        "/v1/sql/copies",
                        AccessLevel.READ,
                        "Shows whether this node's Parquet copies have caught up with their topics.")
                .json(ParquetCopiesStatus.class, call -> {
                    ServingNode node =
                            serving.get().orElseThrow(() -> new HttpError(503, "this node is still starting"));
                    ClientPermissions permissions = node.cluster()
                            .security()
                            .permissionsOf(Caller.ofHttp(
                                    call.principal(), call.request().client().address()));
                    return new ParquetCopiesStatus(ParquetCopies.topics(node.image()).stream()
                            .filter(topic -> permissions.isAllowed(DESCRIBE.on(topic.name())))
                            .map(topic -> copies.get().status(topic))
                            .toList());
                }));
    }

    static void collect(MetricFamilies families, Optional<NodeCopies> copies) {
        var files = families.localGauge("chronik_sql_parquet_files", "Parquet copies on this node's disk.", "topic");
        var bytes = families.localGauge("chronik_sql_parquet_bytes", "The size of those files.", "topic");
        var lag = families.gauge(
                "chronik_sql_parquet_lag_offsets",
                "Committed offsets that are neither in an up-to-date local copy nor evicted.",
                "topic");
        var evicted = families.gauge(
                "chronik_sql_parquet_evicted_offsets",
                "Committed offsets for which this node's cache of Parquet copies has no room.",
                "topic");
        var uploadLag = families.gauge(
                "chronik_sql_parquet_upload_lag_offsets",
                "Committed offsets of the partitions that this node leads whose copies are not in the object store.",
                "topic");
        var written =
                families.counter("chronik_sql_parquet_written_bytes", "Bytes of Parquet copies written, with merges.");
        var failures = families.counter(
                "chronik_sql_parquet_failures", "Failed attempts to write, upload or delete Parquet copies.");
        var damaged = families.counter("chronik_sql_parquet_damaged_files", "Parquet copies found damaged or missing.");
        if (copies.isEmpty()) return;
        for (CopyStatus status : copies.get().lastStatus()) {
            files.add(status.files(), status.topic());
            bytes.add(status.bytes(), status.topic());
            lag.add(status.lagOffsets(), status.topic());
            evicted.add(status.evictedOffsets(), status.topic());
            uploadLag.add(status.uploadLagOffsets(), status.topic());
        }
        CopyContext.Counters counters = copies.get().counters();
        written.add(counters.writtenBytes().sum());
        failures.add(counters.failures().sum());
        damaged.add(counters.damagedFiles().sum());
    }
}
