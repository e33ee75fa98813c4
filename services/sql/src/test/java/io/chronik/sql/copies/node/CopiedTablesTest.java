package io.chronik.sql.copies.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.chronik.admin.scan.MemoryTopics;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.schema.SchemaLookups;
import io.chronik.api.history.LeaderState.EpochStart;
import io.chronik.host.files.FileHarm;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.space.DiskSpace;
import io.chronik.objectstore.MemoryStore;
import io.chronik.schemas.SchemaType;
import io.chronik.sql.copies.child.ParquetWriter;
import io.chronik.sql.copies.disk.Checksums;
import io.chronik.sql.copies.disk.ParquetSql;
import io.chronik.sql.copies.disk.TopicFiles;
import io.chronik.sql.copies.plan.LeaderLog;
import io.chronik.sql.copies.plan.LeaderLogs;
import io.chronik.sql.copies.query.CopiesRequest;
import io.chronik.sql.copies.query.IcebergFiles;
import io.chronik.sql.copies.query.QueryCopies;
import io.chronik.sql.engine.TestEngine;
import io.chronik.sql.message.SqlQuery;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.process.TemporaryRoom;
import io.chronik.sql.protocol.QueryLimits;
import io.chronik.sql.table.MemorySubject;
import io.chronik.sql.table.ScanBounds;
import io.chronik.sql.table.TableColumn;
import io.chronik.sql.table.TableCopies;
import io.chronik.sql.table.TopicTable;
import io.chronik.sql.table.TopicTables;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Real Parquet files, read by DuckDB, give the same rows and counts as the log.
@Tag("slow")
class CopiedTablesTest {
    @TempDir
    Path directory;

    private final MemoryTopics topics = new MemoryTopics();
    private final ScannedTopic topic = topics.create("orders", 2);
    private final MemoryStore store = new MemoryStore();
    private TopicCopier copier;
    private long nowMs;
    private long maxFileBytes = 1 << 20;

    private record Answer(List<String> rows, long undecodable, long mismatched) {}

    private record Outcome(Answer answer, long parquetRecords) {}

    @BeforeEach
    void startCopier() throws IOException {
        TopicLeadership leadership = new TopicLeadership() {
            @Override
            public Map<Integer, LeaderLog> logs(Uuid topicId, Collection<Integer> partitions) {
                var epochs = List.of(new EpochStart(0, 0));
                return topics.ranges(topic, partitions).stream()
                        .collect(Collectors.toMap(
                                PartitionRange::partition,
                                all -> LeaderLogs.of(
                                        all.partition(), all.start(), all.end(), all.end(), all.end(), -1, epochs)));
            }

            @Override
            public boolean isLocal(Uuid topicId, LeaderLog log) {
                return true;
            }
        };
        CopyWriter writer = (source, range, maxBytes, path) ->
                new ParquetWriter(topics, Long.MAX_VALUE).write(source, range, maxBytes, path);
        copier = new TopicCopier(
                new CopyContext(
                        leadership,
                        writer,
                        (name, lookups) -> SchemaLookups.outdated(topics.registry(), name, lookups),
                        Optional.of(() -> Optional.of(store)),
                        () -> nowMs,
                        10,
                        maxFileBytes,
                        new CopyCache(Long.MAX_VALUE, DiskSpace.unlimited()),
                        new TemporaryRoom(DiskSpace.unlimited()),
                        new CopyContext.Counters()),
                directory,
                topic);
    }

    @Test
    void aCheckOfTheColumnsFetchesNothingForItsEmptyRange() {
        topics.append("orders", 0, 1, "k", "{\"n\":1}");

        var written = new ParquetWriter(topics, Long.MAX_VALUE)
                .write(topic, new PartitionRange(0, 0, 0), 0, directory.resolve("columns.parquet"));

        assertThat(written.logBytes()).isZero();
    }

    @Test
    void largeRecordsMakeRowGroupsOfFewRows() throws Exception {
        // Given
        for (int i = 0; i < 48; i++) topics.append("orders", 0, 1, "k", "x".repeat(1 << 20));
        Path file = directory.resolve("large.parquet");

        // When
        var _ = new ParquetWriter(topics, Long.MAX_VALUE)
                .write(topic, new PartitionRange(0, 0, 48), Long.MAX_VALUE, file);

        // Then
        try (var connection = DriverManager.getConnection("jdbc:duckdb:");
                var statement = connection.createStatement();
                var rows = statement.executeQuery(
                        "SELECT max(row_group_num_rows) FROM parquet_metadata('" + file + "')")) {
            assertThat(rows.next()).isTrue();
            assertThat(rows.getInt(1)).isLessThan(24);
        }
    }

    @Test
    void rowsAndCountsAreThoseOfTheLogForAnyRecordsAndBounds() throws Exception {
        for (int seed = 0; seed < Integer.getInteger("test.scale", 1); seed++) {
            Random random = new Random(seed);
            long fromCopies = 0;
            for (int step = 0; step < 4; step++) {
                for (int i = 0; i < 40; i++)
                    topics.append(
                            "orders",
                            i % 2,
                            1_000 + i,
                            i % 9 == 0 ? null : "k" + random.nextInt(20),
                            value(random, step));
                if (step != 2) catchUp();
                PartitionRange first = topics.ranges(topic, List.of(0)).getFirst();
                topics.deleteBefore("orders", 0, first.start() + random.nextInt(8));
                long from = random.nextLong(first.end());
                var part = new ScanBounds(_ -> true, new ScanBounds.Interval(from, from + 25), ScanBounds.Interval.ALL);
                fromCopies += assertSame(table -> table.select(ScanBounds.ALL, _ -> true));
                fromCopies += assertSame(table -> partOrLatest(table, part, from));
            }
            assertThat(fromCopies).isPositive();
        }
    }

    @Test
    void filesEndAtTheirSizeLimitAndAreRewrittenForANewColumn() throws Exception {
        // Given
        for (int i = 0; i < 3; i++) topics.append("orders", 0, i, "k", "{\"text\":\"" + "x".repeat(2_500_000) + "\"}");
        topics.append("orders", 1, 0, "k", "{\"text\":\"\"}");
        catchUp();
        assertThat(copier.find(topics.ranges(topic, List.of(0)))).hasSizeGreaterThan(1);

        // When
        topics.append("orders", 1, 5, "k", "{\"text\":\"\",\"added\":1}");
        Function<TopicTable, String> added = table -> table.select(ScanBounds.ALL, "added"::equals);
        assertThat(assertSame(added))
                .as("a file without the column has no such values")
                .isEqualTo(4);
        catchUp();

        // Then
        assertThat(assertSame(added)).isEqualTo(5);
    }

    @Test
    void aCopyThatNeedsTooMuchMemoryIsReadFromTheLog() throws Exception {
        Random random = new Random(1);
        for (int i = 0; i < 300; i++)
            topics.append(
                    "orders",
                    0,
                    i,
                    "k",
                    "{\"b\":\"" + random.nextLong(1L << 40, 1L << 41) + "x".repeat(200_000) + "\"}");
        maxFileBytes = 1 << 30;
        startCopier();
        catchUp();

        TestEngine.Result result = query("SELECT sum(length(b)) FROM orders", 20 << 20);

        assertThat(result.lines()).containsExactly(String.valueOf(300 * 200_013));
        assertThat(result.last().stats().parquetRecords()).isZero();
    }

    @Test
    void aLongFractionInACopyIsReported() throws Exception {
        topics.append("orders", 0, 1, "k", "{\"n\":0.12345678901234567891}");
        catchUp();

        SqlStats stats =
                query("SELECT _value->>'n' FROM orders", 256 << 20).last().stats();

        assertThat(stats.parquetRecords()).isOne();
        assertThat(stats.topics().getFirst().notes()).singleElement().asString().contains("JSON functions round");
    }

    @Test
    void latestReadsOnlyCopiesThatMarkEveryDelete() throws Exception {
        // Given
        topics.append("orders", 0, 1, "kept", "{\"__deleted\":false}");
        topics.append("orders", 0, 1, "gone", "{\"__deleted\":true}");
        catchUp();
        Function<TopicTable, String> latest = table -> table.selectLatest(ScanBounds.ALL, _ -> true);
        assertThat(assertSame(latest)).isEqualTo(2);
        assertThat(query("SELECT _key FROM latest.orders", 256 << 20).lines()).containsExactly("kept");

        // When
        String older = Files.readString(file(".columns")).substring(8).replace(",\"marksDeletes\":true", "");
        CRC32C crc = new CRC32C();
        crc.update(older.getBytes(StandardCharsets.UTF_8));
        Files.writeString(file(".columns"), "%08x%s".formatted(crc.getValue(), older));

        // Then
        assertThat(assertSame(latest)).isZero();
        assertThat(assertSame(table -> table.select(ScanBounds.ALL, _ -> true))).isEqualTo(2);
    }

    private TestEngine.Result query(String text, long memoryBytes) {
        var engine = new TestEngine(topics, directory, new QueryLimits(1, memoryBytes, 0, false));
        return TestEngine.Result.of(engine.start(SqlQuery.of(text), copies()));
    }

    @Test
    void aQueryKeepsItsFilesWhenTheNodeDeletesThemAndLeavesNothingBehind() throws Exception {
        topics.append("orders", 0, 1, "k", "{\"n\":7}");
        catchUp();
        Path links;
        try (QueryCopies copies = copies();
                DuckDBConnection connection = connect()) {
            TopicTable table = new TopicTables(connection, topics, copies, 1)
                    .open("orders")
                    .orElseThrow();
            String sql = table.select(ScanBounds.ALL, "n"::equals);
            links = copies.directory();
            TopicFiles.deleteCopies(TopicFiles.directory(directory, topic.id()));

            assertThat(sql).contains(links.toString());
            assertThat(rows(connection, sql)).singleElement().asString().contains("'n': 7");
        }
        assertThat(links).doesNotExist();
    }

    @ParameterizedTest
    @EnumSource
    void aDamagedFileChangesNoResultAndIsWrittenAgain(FileHarm harm) throws Exception {
        topics.append("orders", 0, 1, "k", "{\"n\":7}");
        catchUp();
        Function<TopicTable, String> all = table -> table.select(ScanBounds.ALL, _ -> true);
        Answer expected = run(TableCopies.NONE, all).answer();
        for (String kind : List.of(".parquet", ".columns", "topic")) {
            for (boolean isStopped : List.of(false, true)) {
                // When
                byte[] intact = Files.readAllBytes(file(kind));
                damage(file(kind), harm);
                if (isStopped) startCopier();

                // Then
                try (QueryCopies copies = copies()) {
                    assertThat(run(copies, all).answer()).isEqualTo(expected);
                }
                catchUp();
                assertThat(file(kind)).hasBinaryContent(intact);
            }
        }
    }

    @Test
    void aFileThatRotsOnTheDiskWithoutATraceChangesNoResult() throws Exception {
        // Given
        topics.append("orders", 0, 1, "k", "{\"n\":7}");
        catchUp();
        Function<TopicTable, String> all = table -> table.select(ScanBounds.ALL, _ -> true);
        assertThat(assertSame(all)).isOne();
        Path file = file(".parquet");
        FileTime modified = Files.getLastModifiedTime(file);

        // When
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(new byte[] {-1}), channel.size() / 4);
            channel.force(true);
        }
        Files.setLastModifiedTime(file, modified);
        new FileDisk().dropCached(file, 0, Long.MAX_VALUE);
        assumeFalse(Checksums.isCached(file), "the file system has no disk");

        // Then
        assertThat(assertSame(all)).isZero();
        catchUp();
        assertThat(assertSame(all)).isOne();
    }

    @Test
    void aQueryFailsIfACopyIsDamagedWhileItRunsButNotIfItIsOnlySuspected() throws Exception {
        topics.append("orders", 0, 1, "k", "{\"n\":7}");
        catchUp();
        try (QueryCopies suspected = borrowedCopies();
                QueryCopies damaged = borrowedCopies()) {
            suspected.suspect();
            assertThat(selectOne(suspected).lines()).containsExactly("1");

            damage(file(".parquet"), FileHarm.FLIP_A_BIT);

            assertThat(selectOne(damaged).error().message()).contains("Parquet copy was damaged");
        }
    }

    @Test
    void aTimeOfDayIsStoredAsText() {
        assertThat(ParquetSql.storedType(
                        "STRUCT(\"TIME\" TIME, \"a\"\" TIME\" TIME[], \"b\" TIMESTAMP WITH TIME ZONE)"))
                .isEqualTo("STRUCT(\"TIME\" VARCHAR, \"a\"\" TIME\" VARCHAR[], \"b\" TIMESTAMP WITH TIME ZONE)");
    }

    private static String partOrLatest(TopicTable table, ScanBounds bounds, long choice) {
        return choice % 2 == 0
                ? "SELECT * FROM (" + table.select(bounds, "amount"::equals) + ") WHERE _offset BETWEEN "
                        + bounds.offsets().first() + " AND " + bounds.offsets().last()
                : table.selectLatest(ScanBounds.ALL, _ -> true);
    }

    private static @Nullable String value(Random random, int step) {
        return switch (random.nextInt(30)) {
            case 0 -> null;
            case 1 -> "not json";
            case 2 -> "{\"amount\":" + (step == 3 ? "1.5" : "2") + ",\"tags\":\"none\"}";
            default ->
                "{\"amount\":" + random.nextInt(100) + ",\"at\":\"2026-01-02T03:04:05Z\",\"tags\":[\"a\",null],"
                        + "\"who\":{\"name\":\"O'Né\",\"age\":" + random.nextInt(9) + "}"
                        + (step > 0 ? ",\"it's \\\"new\\\"\":true}" : "}");
        };
    }

    private QueryCopies borrowedCopies() {
        QueryCopies copies = copies();
        assertThat(copies.replace(
                        topic,
                        topics.ranges(topic, List.of(0)),
                        new TableCopies.Use(TableColumn.FIXED, _ -> false, true, _ -> true)))
                .isNotEmpty();
        return copies;
    }

    private TestEngine.Result selectOne(QueryCopies copies) {
        return TestEngine.Result.of(new TestEngine(topics, directory).start(SqlQuery.of("SELECT 1"), copies));
    }

    private Path file(String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(TopicFiles.root(directory))) {
            return files.filter(path -> path.toString().endsWith(suffix))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /// These files are written once, so an older copy is empty.
    private static void damage(Path file, FileHarm harm) throws IOException {
        harm.applyTo(file, new byte[0]);
        // The file system's clock may not have ticked since the file was written.
        if (Files.exists(file)) Files.setLastModifiedTime(file, FileTime.fromMillis(1));
    }

    private void catchUp() throws IOException {
        for (int rounds = 0; rounds == 0 || !copier.status(copier.lastLogs(), 2).caughtUp(); rounds++) {
            assertThat(rounds).isLessThan(100);
            nowMs += 60_000;
            copier.round(topic, () -> true);
            assertThat(copier.problems(0)).isEmpty();
        }
    }

    /// Returns how many records came from copies.
    private long assertSame(Function<TopicTable, String> select) throws SQLException {
        try (QueryCopies copies = copies()) {
            Outcome copied = run(copies, select);
            assertThat(copied.answer()).isEqualTo(run(TableCopies.NONE, select).answer());
            return copied.parquetRecords();
        }
    }

    private Outcome run(TableCopies copies, Function<TopicTable, String> select) throws SQLException {
        try (DuckDBConnection connection = connect()) {
            TopicTables tables = new TopicTables(connection, topics, copies, 1);
            TopicTable table = tables.open("orders").orElseThrow();
            List<String> rows;
            do rows = rows(connection, select.apply(table));
            while (tables.widenColumns());
            SqlStats stats = tables.stats(0, List.of());
            SqlStats.Topic counts = stats.topics().getFirst();
            return new Outcome(
                    new Answer(rows, counts.undecodableRecords(), counts.mismatchedValues()), stats.parquetRecords());
        }
    }

    private QueryCopies copies() {
        return new QueryCopies(
                directory,
                directory,
                request -> {
                    if (request instanceof CopiesRequest.FindCopies find)
                        return new CopiesRequest.Found(copier.find(find.ranges()));
                    copier.doubtColumns();
                    return CopiesRequest.Found.NONE;
                },
                _ -> IcebergFiles.NONE);
    }

    private static DuckDBConnection connect() throws SQLException {
        return (DuckDBConnection) DriverManager.getConnection("jdbc:duckdb:");
    }

    private static List<String> rows(DuckDBConnection connection, String select) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet result =
                        statement.executeQuery("SELECT t::VARCHAR || typeof(t) FROM (" + select + ") t ORDER BY 1")) {
            while (result.next()) rows.add(result.getString(1));
        }
        return rows;
    }

    @Test
    void aFileIsWrittenAgainWhenTheSchemaOfARecordOutsideTheSampleArrives() throws Exception {
        // Given
        MemorySubject subject = new MemorySubject("orders-value");
        topics.useRegistry(subject::respond);
        byte[] rare = subject.encode(
                SchemaType.AVRO, "{'type':'record','name':'R','fields':[{'name':'n','type':'long'}]}", "{'n':7}");
        subject.status = 404;
        for (int i = 0; i < 6_000; i++) {
            if (i == 5_900) topics.append("orders", 0, new SimpleRecord(1L, rare));
            else topics.append("orders", 0, 1, "k", "{\"n\":1}");
        }
        catchUp();
        Function<TopicTable, String> all = table -> table.select(ScanBounds.ALL, "n"::equals);
        assertThat(assertSame(all)).isEqualTo(6_000);
        var objects = Set.copyOf(store.objects().keySet());

        // When
        subject.status = 200;

        // Then
        assertThat(assertSame(all)).isLessThan(6_000);
        catchUp();
        assertThat(assertSame(all)).isEqualTo(6_000);
        assertThat(store.objects().keySet()).hasSameSizeAs(objects).isNotEqualTo(objects);
    }
}
