package io.chronik.bench.query;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.bench.broker.Directories;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.machine.ProcessFigures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAccumulator;

/// Iceberg tables on a node whose object store is a directory. Each public method needs a new node.
public record IcebergMeasurement(QueriedNode node, int records) {
    private static final Duration DEFAULT_INTERVAL = Duration.ofMinutes(1);
    private static final Duration SHORT_INTERVAL = Duration.ofSeconds(1);
    private static final Duration MIN_INTERVAL = Duration.ofMillis(10);
    private static final int TURNS = 3;
    private static final int WRITE_TURNS = 5;
    private static final int QUARTER_COMMITS = 250;
    private static final int COMMITS_PER_SAMPLE = 5;

    private record Memory(double nodeBytes, double childBytes) {
        double totalBytes() {
            return nodeBytes + childBytes;
        }
    }

    private record Footprint(double dataFiles, double objects, double metadataBytes) {
        Footprint max(Footprint other) {
            return new Footprint(
                    Math.max(dataFiles, other.dataFiles),
                    Math.max(objects, other.objects),
                    Math.max(metadataBytes, other.metadataBytes));
        }
    }

    /// Takes turns with DuckDB, which converts the same records from a JSON file. The first turn warms up both sides.
    public Measured write() throws Exception {
        Payments payments = new Payments(records);
        String topic = node.fill(payments);
        Path json = payments.writeTo(node.work.resolve("payments.json"));
        Path parquet = node.work.resolve("payments.parquet");
        String convert = "COPY (FROM read_json(%s)) TO %s (FORMAT parquet)".formatted(literal(json), literal(parquet));
        List<Double> own = new ArrayList<>();
        List<Double> peer = new ArrayList<>();
        List<IcebergTable> tables = new ArrayList<>();
        double sizeRatio = 0;
        try (Connection duckDb = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duckDb.createStatement()) {
            for (int turn = 0; turn <= WRITE_TURNS; turn++) {
                own.add(Timing.seconds(() -> tables.add(
                        IcebergTable.enable(node, topic, SHORT_INTERVAL).awaitReadable(records))));
                node.awaitIdleChildren();
                long tableBytes = tables.getLast().sizeBytes();
                // Otherwise the next turn would only change the name, which a running table notices at its next poll.
                tables.getLast().disable();
                peer.add(Timing.seconds(() -> statement.execute(convert)));
                sizeRatio = (double) tableBytes / Files.size(parquet);
                Files.delete(parquet);
            }
        } finally {
            Files.delete(json);
        }
        double seconds = Timing.median(own.subList(1, own.size()));
        double peerSeconds = Timing.median(peer.subList(1, peer.size()));
        return Measured.of(Figures.MILLIONS, records / 1e6)
                .with(Metric.RECORDS_PER_SECOND, records / seconds)
                .with(Metric.SECONDS, seconds)
                .with("firstTurnSeconds", own.getFirst())
                .with("duckDbSeconds", peerSeconds)
                .with(Figures.TABLE_SIZE_RATIO, sizeRatio)
                .with(Figures.WRITE_RATIO, peerSeconds / seconds);
    }

    public Measured memory() throws IOException {
        String smallTopic = node.fill(new Payments(records / 10));
        String largeTopic = node.fill(new Payments(records));
        Memory small = peakMemory(smallTopic, records / 10);
        Memory large = peakMemory(largeTopic, records);
        return Measured.of(Figures.MEMORY_RATIO, large.totalBytes() / small.totalBytes())
                .with(Metric.RESIDENT_MB, large.totalBytes() / 1e6)
                .with("childResidentMb", large.childBytes() / 1e6)
                .with(Figures.CHILD_MEMORY_RATIO, large.childBytes() / small.childBytes());
    }

    public Measured delay() throws Exception {
        return Measured.of(Figures.SHORT_DELAY_SECONDS, longestDelaySeconds(SHORT_INTERVAL, 10))
                .with(Figures.DEFAULT_DELAY_SECONDS, longestDelaySeconds(DEFAULT_INTERVAL, 1));
    }

    /// A producer whose topic has no table, has one, or has none while another topic's table catches up.
    public Measured producers() {
        Payments payments = new Payments(records);
        String backlog = node.fill(payments);
        byte[] value = payments.json(0).getBytes(UTF_8);
        String plain = node.create(Map.of());
        List<Measured> quiet = new ArrayList<>();
        List<Measured> withTable = new ArrayList<>();
        List<Measured> besideBacklog = new ArrayList<>();
        node.produceAtFixedRate(plain, value);
        for (int turn = 0; turn < TURNS; turn++) {
            node.awaitIdleChildren();
            quiet.add(node.produceAtFixedRate(plain, value));

            IcebergTable own = IcebergTable.enable(node, node.create(Map.of()), SHORT_INTERVAL);
            withTable.add(node.produceAtFixedRate(own.topic(), value));
            own.awaitReadable(node.topics.endOffsets(own.topic(), QueriedNode.PARTITIONS))
                    .disable();

            IcebergTable other = IcebergTable.enable(node, backlog, SHORT_INTERVAL);
            besideBacklog.add(node.produceAtFixedRate(plain, value));
            other.awaitReadable(records).disable();
        }
        return Timing.producerRatios(withTable, quiet)
                .with(
                        Figures.BACKLOG_P99,
                        Timing.producerRatios(besideBacklog, quiet).get(Figures.PRODUCER_P99));
    }

    /// Compares the last quarter of 1,000 commits with the second. Without maintenance, the ratios would be 2 or more.
    public Measured commits() throws Exception {
        IcebergTable table = IcebergTable.enable(node, node.create(Map.of()), MIN_INTERVAL);
        List<Footprint> quarters = new ArrayList<>();
        double seconds = 0;
        while (quarters.size() < 4)
            seconds += Timing.seconds(() -> quarters.add(commitQuarter(table, quarters.size() * QUARTER_COMMITS)));
        table.awaitReadable(4L * QUARTER_COMMITS);
        Footprint second = quarters.get(1);
        Footprint last = quarters.getLast();
        return Measured.of(Metric.SECONDS, seconds)
                .with(Figures.DATA_FILES, last.dataFiles())
                .with(Figures.OBJECTS, last.objects())
                .with(Figures.OBJECTS_RATIO, last.objects() / second.objects())
                .with(Figures.METADATA_MB, last.metadataBytes() / 1e6)
                .with(Figures.METADATA_RATIO, last.metadataBytes() / second.metadataBytes());
    }

    private static String literal(Path path) {
        return "'" + path.toString().replace("'", "''") + "'";
    }

    /// The node is sampled, because the peak that Linux keeps may be from filling the topics.
    private Memory peakMemory(String topic, int count) throws IOException {
        IcebergTable table = IcebergTable.enable(node, topic, SHORT_INTERVAL);
        LongAccumulator nodeBytes = new LongAccumulator(Math::max, 0);
        Timing.await(() -> {
            nodeBytes.accumulate(ProcessFigures.of(node.process().pid()).residentBytes());
            return table.hasRows(count);
        });
        table.awaitReadable(count);
        node.awaitIdleChildren();
        long childBytes = 0;
        for (ProcessHandle child : node.icebergChildren()) childBytes += ProcessFigures.peakResidentBytes(child.pid());
        if (childBytes == 0) throw new IllegalStateException("the child that wrote the table has ended");
        return new Memory(nodeBytes.doubleValue(), (double) childBytes);
    }

    /// Each record is sent just after a commit, when it has the longest to wait.
    private double longestDelaySeconds(Duration interval, int count) throws Exception {
        Payments payments = new Payments(1);
        IcebergTable table =
                IcebergTable.enable(node, node.fill(payments), interval).awaitReadable(1);
        double longest = 0;
        for (int sent = 1; sent <= count; sent++) {
            int rows = sent + 1;
            node.send(table.topic(), payments.json(sent));
            longest = Math.max(longest, Timing.seconds(() -> table.awaitReadable(rows)));
        }
        table.disable();
        return longest;
    }

    /// Each record waits for its own commit. Returns the peaks, because maintenance works in steps.
    private Footprint commitQuarter(IcebergTable table, int rowsBefore) throws Exception {
        Payments payments = new Payments(QUARTER_COMMITS);
        Footprint peak = new Footprint(0, 0, 0);
        for (int sent = 1; sent <= QUARTER_COMMITS; sent++) {
            int rows = rowsBefore + sent;
            node.send(table.topic(), payments.json(rows));
            Timing.await(MIN_INTERVAL, () -> table.hasRows(rows));
            if (sent % COMMITS_PER_SAMPLE != 0) continue;
            Path directory = table.directory();
            peak = peak.max(new Footprint((double) table.dataFiles(), Directories.fileCount(directory), (double)
                    Directories.sizeBytes(directory.resolve("metadata"))));
        }
        return peak;
    }
}
