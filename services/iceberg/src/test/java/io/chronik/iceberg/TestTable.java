package io.chronik.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.MemoryTopics;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.api.history.LeaderState.EpochStart;
import io.chronik.iceberg.call.ChildCall;
import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.call.Write;
import io.chronik.iceberg.call.Written;
import io.chronik.iceberg.catalog.NodeStore;
import io.chronik.iceberg.catalog.StoreCatalog;
import io.chronik.iceberg.child.JobRunner;
import io.chronik.iceberg.commit.CommitContext;
import io.chronik.iceberg.commit.Committer;
import io.chronik.iceberg.commit.RoundOutcome;
import io.chronik.iceberg.state.Head;
import io.chronik.iceberg.state.LogOrigin;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.iceberg.state.TableVersion;
import io.chronik.objectstore.MemoryStore;
import io.chronik.replication.WallClock;
import io.chronik.sql.copies.plan.LeaderLog;
import io.chronik.sql.copies.plan.LeaderLogs;
import io.chronik.sql.protocol.QueryLimits;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Scan;
import org.apache.iceberg.StaticTableOperations;
import org.apache.iceberg.Table;
import org.apache.iceberg.io.FileIO;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// The topic `t` with two partitions, its table in a store in memory, and a reader that shares no code with the writer.
final class TestTable implements CommitContext, AutoCloseable {
    static final String URL = "s3://bucket/cluster";

    final MemoryTopics topics = new MemoryTopics();
    final MemoryStore store = new MemoryStore(URL);
    final Map<String, String> settings = new HashMap<>();
    final Committer committer = new Committer(this);
    ScannedTopic topic = topics.create("t", 2);
    List<EpochStart> epochs = List.of(new EpochStart(0, 0));
    long cleanEndOffset = -1;
    List<PartitionRange> skips = List.of();
    List<Uuid> formerIds = List.of();
    String clusterId = "first";
    Optional<LogOrigin.Restore> restore = Optional.empty();
    long retentionAheadMs;
    boolean allowsFormat2 = true;

    /// How many offsets of a partition one file takes.
    long maxOffsets = 1_000_000;
    long roomBytes = Long.MAX_VALUE;

    private final Path directory;
    private final FileIO files = new MemoryFiles(store);
    private @Nullable TestCatalog external;

    TestTable(Path directory) {
        this.directory = directory;
    }

    TestCatalog useExternalCatalog() throws IOException {
        external = new TestCatalog(files);
        return external;
    }

    /// Appends JSON with single quotes to partition 0, and commits it.
    void commit(String... values) {
        for (String value : values) topics.append("t", 0, 1_000, null, value.replace('\'', '"'));
        round();
    }

    void round() {
        round(committer);
    }

    /// Also completes a conversion, and commits the records that have waited for it.
    void round(Committer by) {
        for (int steps = 0; step(by) instanceof RoundOutcome.Converting; steps++)
            assertThat(steps).isLessThan(500);
    }

    RoundOutcome step(Committer by) {
        return by.round(topic, TableSettings.of("t", settings), this::logs);
    }

    Map<Integer, LeaderLog> logs() {
        return topics.ranges(topic, topic.partitions()).stream()
                .collect(Collectors.toMap(PartitionRange::partition, this::logOf));
    }

    LeaderLog logOf(PartitionRange range) {
        LeaderLog log =
                LeaderLogs.of(range.partition(), range.start(), range.end(), range.end(), 0, cleanEndOffset, epochs);
        for (PartitionRange skip : skips)
            if (skip.partition() == range.partition()) log = LeaderLogs.skipping(log, skip.start(), skip.end());
        log = LeaderLogs.restoredTo(
                log,
                restore.map(known ->
                        known.endOffsets().isEmpty() ? 0L : known.endOffsets().get(range.partition())));
        return LeaderLogs.ofTopic(log, topic.id(), formerIds);
    }

    TableVersion version() {
        return catalog().head("t").flatMap(Head::version).orElseThrow();
    }

    Table table() {
        return new BaseTable(
                external != null
                        ? external
                        : new StaticTableOperations(version().metadataLocation(), files),
                "t",
                _ -> {});
    }

    String type(String column) {
        return String.valueOf(table().schema().findType(column));
    }

    List<String> objects(String part) {
        return store.objects().keySet().stream()
                .filter(key -> key.contains(part))
                .toList();
    }

    List<String> rows(String columns) {
        return rows(table().newScan(), columns);
    }

    /// The rows of the scan's files in the order of the log, with `|` between the values.
    List<String> rows(Scan<?, FileScanTask, ?> scan, String columns) {
        return new ScanReader(files, directory).rows(scan, columns);
    }

    List<String> appendedSince(long snapshotId, String columns) {
        return rows(table().newIncrementalAppendScan().fromSnapshotExclusive(snapshotId), columns);
    }

    long snapshotId() {
        return table().currentSnapshot().snapshotId();
    }

    @Override
    public LogOrigin originOf(Uuid topicId) {
        return new LogOrigin(topicId, clusterId, restore);
    }

    @Override
    public void requireNowhereElse(String table) {}

    @Override
    public StoreCatalog catalog() {
        return new StoreCatalog(new NodeStore(() -> Optional.of(store)));
    }

    @Override
    public Optional<Job.ExternalCatalog> externalCatalog() {
        return Optional.ofNullable(external)
                .map(server -> new Job.ExternalCatalog(
                        "chronik",
                        Map.of(
                                "uri",
                                server.url(),
                                "token",
                                "secret",
                                "oauth2-server-uri",
                                server.url(),
                                "rest.auth.type",
                                "oauth2")));
    }

    @Override
    public boolean allowsFormat2() {
        return allowsFormat2;
    }

    @Override
    public WallClock clock() {
        return new WallClock() {
            @Override
            public long nowMs() {
                return System.currentTimeMillis();
            }

            @Override
            public long retentionNowMs() {
                return nowMs() + retentionAheadMs;
            }
        };
    }

    @Override
    public ChildCall.Reply run(Job job) {
        return new JobRunner(
                        directory,
                        topics,
                        new QueryLimits(2, 200 << 20, 1 << 30, false),
                        roomBytes,
                        catalog().store())
                .run(job);
    }

    /// Each partition has its own leader.
    @Override
    public List<Written> write(Write write) {
        return write.parts().stream()
                .map(part -> new Write.Part(
                        part.range().before(part.range().start() + maxOffsets), part.last(), part.isCompacted()))
                .map(part -> write.with(List.of(part)))
                .map(own -> ((ChildCall.FileWritten) run(new Job.WriteFile(own))).written())
                .toList();
    }

    @Override
    public void close() {
        if (external != null) external.close();
    }
}
