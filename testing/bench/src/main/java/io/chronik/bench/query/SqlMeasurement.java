package io.chronik.bench.query;

import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.machine.ProcessFigures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/// A GROUP BY over a topic, beside DuckDB reading the same records from a JSON file. Every answer must equal DuckDB's.
///
/// @param startSeconds how long the node took to start
public record SqlMeasurement(QueriedNode node, int records, double startSeconds) {
    private static final String GROUP_BY =
            "SELECT country, status, count(*), sum(cents) FROM %s GROUP BY ALL ORDER BY ALL";
    private static final int TURNS = 5;
    private static final int NEW_CHILD_TURNS = 3;
    private static final int PRODUCER_TURNS = 3;

    private record Turns(double seconds, double peerSeconds) {}

    public Measured run() throws Exception {
        Payments payments = new Payments(records);
        String topic = node.fill(payments);
        String query = groupBy(topic);
        Path file = payments.writeTo(node.work.resolve("payments.json"));
        try (Connection duckDb = DriverManager.getConnection("jdbc:duckdb:")) {
            // The first query of a node also unpacks DuckDB's library.
            node.query("SELECT 1");
            double firstSeconds = secondsInNewChildren("SELECT 1");
            double smallBytes = peakResidentBytes(groupBy(node.fill(new Payments(records / 10))));
            double largeBytes = peakResidentBytes(query);
            double newChildSeconds = secondsInNewChildren(query);
            Turns log = inTurns(query, duckDb, file);
            Measured measured = producersDuring(query)
                    .with(Figures.MILLIONS, records / 1e6)
                    .with(Figures.FIRST_SECONDS, firstSeconds)
                    .with(Figures.FIRST_RATIO, firstSeconds / startSeconds)
                    .with(Figures.NEW_CHILD_RATIO, newChildSeconds / log.seconds())
                    .with(Figures.MEMORY_RATIO, largeBytes / smallBytes)
                    .with(Metric.RESIDENT_MB, largeBytes / 1e6)
                    .with(Figures.LOG_SECONDS, log.seconds())
                    .with(Figures.LOG_RATIO, log.seconds() / log.peerSeconds())
                    .with(
                            Figures.BYTES_PERCENT,
                            100.0 * bytesOfOnePercent(topic, payments) / node.topics.sizeBytes(topic));
            node.topics.alter(topic, Map.of("chronik.sql.parquet.enable", "true"));
            awaitCopies(topic);
            Turns copies = inTurns(query, duckDb, file);
            return measured.with("copiesSeconds", copies.seconds())
                    .with(Figures.COPIES_RATIO, copies.seconds() / copies.peerSeconds());
        } finally {
            Files.delete(file);
        }
    }

    private static String groupBy(String topic) {
        return GROUP_BY.formatted('"' + topic + '"');
    }

    /// The first turn warms up both sides.
    private Turns inTurns(String query, Connection duckDb, Path file) throws Exception {
        List<Double> own = new ArrayList<>();
        List<Double> peer = new ArrayList<>();
        for (int turn = 0; turn <= TURNS; turn++) {
            List<Object> answers = new ArrayList<>();
            own.add(Timing.seconds(() -> answers.add(node.query(query).rows())));
            peer.add(Timing.seconds(() -> answers.add(fromFile(duckDb, file))));
            if (!answers.getFirst().equals(answers.getLast()))
                throw new IllegalStateException("the answers differ: " + answers);
        }
        return new Turns(Timing.median(own.subList(1, own.size())), Timing.median(peer.subList(1, peer.size())));
    }

    private static List<List<String>> fromFile(Connection duckDb, Path file) throws SQLException {
        List<List<String>> rows = new ArrayList<>();
        try (Statement statement = duckDb.createStatement();
                ResultSet result = statement.executeQuery(
                        GROUP_BY.formatted("read_json('" + file.toString().replace("'", "''") + "')"))) {
            while (result.next())
                rows.add(List.of(result.getString(1), result.getString(2), result.getString(3), result.getString(4)));
        }
        return rows;
    }

    /// In a new child, so the bytes include the sample for the columns.
    private long bytesOfOnePercent(String topic, Payments payments) {
        endChildren();
        int count = records / 100;
        QueriedNode.Answer answer = node.query(
                "SELECT count(cents) FROM \"%s\" WHERE _timestamp >= to_timestamp(%d / 1000) AND _timestamp < to_timestamp(%d / 1000)"
                        .formatted(
                                topic,
                                payments.timestampMs(records / 2) - 1,
                                payments.timestampMs(records / 2 + count) - 1));
        if (!answer.rows().equals(List.of(List.of(Integer.toString(count)))))
            throw new IllegalStateException("wrong count: " + answer.rows());
        return answer.bytesRead();
    }

    private double secondsInNewChildren(String query) throws Exception {
        List<Double> seconds = new ArrayList<>();
        for (int turn = 0; turn < NEW_CHILD_TURNS; turn++) {
            endChildren();
            seconds.add(Timing.seconds(() -> node.query(query)));
        }
        return Timing.median(seconds);
    }

    private long peakResidentBytes(String query) throws IOException {
        endChildren();
        node.query(query);
        return ProcessFigures.peakResidentBytes(node.sqlChildren().getFirst().pid());
    }

    private void endChildren() {
        for (ProcessHandle child : node.sqlChildren()) {
            child.destroyForcibly();
            child.onExit().join();
        }
        // The node notices the end a moment later.
        LockSupport.parkNanos(500_000_000);
    }

    private Measured producersDuring(String query) {
        List<Measured> quiet = new ArrayList<>();
        List<Measured> busy = new ArrayList<>();
        node.produceAtFixedRate();
        for (int turn = 0; turn < PRODUCER_TURNS; turn++) {
            quiet.add(node.produceAtFixedRate());
            AtomicBoolean isDone = new AtomicBoolean();
            CompletableFuture<Void> queries = CompletableFuture.runAsync(
                    () -> {
                        while (!isDone.get()) node.query(query);
                    },
                    Thread::startVirtualThread);
            busy.add(node.produceAtFixedRate());
            isDone.set(true);
            queries.join();
        }
        return Timing.producerRatios(busy, quiet);
    }

    /// Asks for the last record of each partition, which is copied last.
    private void awaitCopies(String topic) {
        String tail = "SELECT sum(cents) FROM \"%s\" WHERE _offset >= %d"
                .formatted(topic, records / QueriedNode.PARTITIONS - 1);
        Timing.await(() -> {
            LockSupport.parkNanos(2_000_000_000);
            QueriedNode.Answer stats = node.query(tail);
            return stats.parquetRecords() == stats.recordsRead();
        });
        if (node.query(groupBy(topic)).parquetRecords() != records)
            throw new IllegalStateException("the copies are incomplete");
    }
}
