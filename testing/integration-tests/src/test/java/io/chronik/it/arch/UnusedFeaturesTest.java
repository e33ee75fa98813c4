package io.chronik.it.arch;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An idle node loads only the classes that register a feature and its permissions. The classes that hold its state
/// and start its threads, and the libraries behind them, stay unloaded.
@Tag("node")
class UnusedFeaturesTest {
    private static final Pattern FEATURE_CLASS = Pattern.compile(
            " ((?:io\\.chronik\\.(?:groups|transactions|console|links|registry|schemas|queues|telemetry|tiers|objectstore"
                    + "|kubernetes|sql|iceberg|postgres|search|server\\.child)|org\\.duckdb|org\\.apache\\.lucene|org\\.jline"
                    + "|org\\.apache\\.avro|com\\.squareup|com\\.google\\.protobuf|com\\.networknt"
                    + "|org\\.apache\\.(?:iceberg|hc|parquet)|com\\.github\\.benmanes|org\\.roaringbitmap|io\\.airlift"
                    + "|software\\.amazon|org\\.apache\\.kafka\\.coordinator)\\.[\\w.]+)");

    @Test
    void theirImplementationIsLoadedByTheFirstRequest(@TempDir Path directory) throws Exception {
        // Given a node without the class archive, which would load all of its classes at once
        Path classLog = directory.resolve("classes");
        try (NodeProcess node = NodeProcess.in(directory.resolve("node"))
                .environment("CHRONIK_CLASS_ARCHIVE", "off")
                .jvm("-XX:AOTMode=off")
                .jvm("-Xlog:class+load:file=" + classLog)
                .start()) {
            assertThat(featureClasses(classLog))
                    .contains("io.chronik.groups.GroupsFeature", "io.chronik.iceberg.IcebergFeature")
                    .isSubsetOf(
                            "io.chronik.console.ConsoleFeature",
                            "io.chronik.groups.GroupsFeature",
                            "io.chronik.groups.api.GroupAuthorization",
                            "io.chronik.groups.api.OffsetAuthorization",
                            "io.chronik.groups.api.GroupChanges",
                            "io.chronik.groups.share.ShareAuthorization",
                            "io.chronik.groups.share.ShareChanges",
                            "io.chronik.groups.share.ShareGroupApis",
                            "io.chronik.groups.streams.StreamsAuthorization",
                            "io.chronik.kubernetes.KubernetesFeature",
                            "io.chronik.links.LinksFeature",
                            "io.chronik.queues.QueuesFeature",
                            "io.chronik.queues.DeadLetterService",
                            "io.chronik.queues.retention.QueueUses",
                            "io.chronik.queues.state.Redriven",
                            "io.chronik.queues.state.ShareStates",
                            "io.chronik.queues.state.StateStore",
                            "io.chronik.queues.status.QueueStatusWiring",
                            "io.chronik.registry.RegistryFeature",
                            "io.chronik.registry.validation.SchemaValidation",
                            "io.chronik.search.SearchFeature",
                            "io.chronik.sql.QueryHolds",
                            "io.chronik.sql.SqlFeature",
                            "io.chronik.sql.copies.node.ParquetCopies",
                            "io.chronik.iceberg.IcebergFeature",
                            "io.chronik.telemetry.TelemetryFeature",
                            "io.chronik.tiers.TiersFeature",
                            "io.chronik.tiers.store.StoreSettings",
                            "io.chronik.transactions.LostMarkers",
                            "io.chronik.transactions.TransactionsFeature",
                            "io.chronik.transactions.api.TransactionAuthorization",
                            "io.chronik.transactions.api.TransactionChanges",
                            // The JVM loads, without linking them, the types that a feature's lambdas name.
                            "io.chronik.groups.api.GroupApis",
                            "io.chronik.links.service.NodeLinks",
                            "io.chronik.objectstore.ClaimedStore",
                            "io.chronik.objectstore.ClusterStore",
                            "io.chronik.objectstore.StoreOpener",
                            "io.chronik.queues.QueueService",
                            "io.chronik.queues.deadletter.DeadLetterResumption",
                            "io.chronik.queues.deadletter.DeadLetters",
                            "io.chronik.queues.deadletter.Destination",
                            "io.chronik.queues.deadletter.KeptReads",
                            "io.chronik.queues.deadletter.Outbox",
                            "io.chronik.queues.deadletter.TopicClient",
                            "io.chronik.queues.redrive.RedriveQueue",
                            "io.chronik.queues.redrive.Redrives",
                            "io.chronik.queues.retention.QueueHolds",
                            "io.chronik.queues.runtime.SharePartitions",
                            "io.chronik.queues.state.StateService",
                            "io.chronik.queues.status.NodeQueueStatus",
                            "io.chronik.registry.service.NodeRegistry",
                            "io.chronik.registry.store.RegistryView",
                            "io.chronik.registry.validation.ValidationThreads",
                            "io.chronik.search.http.SearchRoutes",
                            "io.chronik.search.node.NodeSearch",
                            "io.chronik.sql.copies.node.NodeCopies",
                            "io.chronik.iceberg.message.IcebergRequest",
                            "io.chronik.iceberg.node.NodeTables",
                            "io.chronik.sql.node.NodeQueries",
                            "io.chronik.sql.process.EngineProcesses",
                            "io.chronik.sql.protocol.SqlQueries",
                            "io.chronik.telemetry.NodeTelemetry",
                            "io.chronik.tiers.node.NodeTiers",
                            "io.chronik.tiers.store.Stores",
                            "io.chronik.tiers.store.TierPart",
                            "io.chronik.transactions.api.TransactionApis",
                            "io.chronik.transactions.TransactionMetrics",
                            "io.chronik.transactions.coordinator.TransactionMeter");
            assertThat(ProcessHandle.of(node.pid()).orElseThrow().children())
                    .noneMatch(child ->
                            child.info().commandLine().orElse("").contains("-Djava.io.tmpdir=" + node.dataDir()));
            assertThat(node.dataDir().resolve("sql")).doesNotExist();
            assertThat(node.dataDir().resolve("iceberg")).doesNotExist();
            List<String> registered = icebergClasses(classLog);

            // When
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
                NewTopic topic = new NewTopic("t", 1, (short) 1).configs(Map.of("retention.ms", "1000"));
                admin.createTopics(List.of(topic)).all().get();
                admin.listGroups().all().get();
            }

            // Then
            assertThat(featureClasses(classLog))
                    .contains("io.chronik.groups.coordinator.Groups")
                    .doesNotContain(
                            "io.chronik.transactions.coordinator.Transactions",
                            "io.chronik.queues.runtime.ShareShard",
                            "io.chronik.queues.state.StateShard");
            assertThat(icebergClasses(classLog)).isEqualTo(registered);
        }
    }

    private static List<String> icebergClasses(Path classLog) throws IOException {
        return featureClasses(classLog).stream()
                .filter(name -> name.contains(".iceberg."))
                .toList();
    }

    /// Nested classes and lambdas count as their top-level class.
    private static Set<String> featureClasses(Path classLog) throws IOException {
        return FEATURE_CLASS
                .matcher(Files.readString(classLog))
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
