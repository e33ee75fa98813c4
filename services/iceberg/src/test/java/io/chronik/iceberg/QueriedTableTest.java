package io.chronik.iceberg;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.schema.RegistryTransport;
import io.chronik.api.history.LeaderState.EpochStart;
import io.chronik.iceberg.cache.CachedTable;
import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.state.LogOrigin;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.objectstore.StoreFailure;
import io.chronik.protocol.Failure;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import io.chronik.sql.copies.query.CopiesRequest;
import io.chronik.sql.copies.query.IcebergFiles;
import io.chronik.sql.copies.query.QueryCopies;
import io.chronik.sql.engine.TestEngine;
import io.chronik.sql.message.SqlQuery;
import io.chronik.sql.table.MemorySubject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each query runs with and without the table's files.
@Tag("slow")
class QueriedTableTest {
    private static final String ROWS = "SELECT _partition, _offset, _timestamp, n FROM t ORDER BY 1, 2";

    private final Path directory;
    private final Path cache;
    private final TestTable t;
    private final CachedTable cached;
    private final MemorySubject subject = new MemorySubject("t-value");
    private long maxBytes = Long.MAX_VALUE;

    QueriedTableTest(@TempDir Path directory) {
        this.directory = directory;
        t = new TestTable(directory);
        t.topics.useRegistry(subject::respond);
        cache = directory.resolve(IcebergFiles.DIRECTORY).resolve(t.topic.id().toString());
        cached = new CachedTable(t, cache);
    }

    @Test
    void scalarColumnsComeFromTheTableAndTheTailFromTheLog() throws IOException {
        t.topics.append("t", 1, -1, "k", null);
        t.commit(
                "{'n':1,'N':'x','d':0.0,'b':true,'day':'2024-02-29','ts':'9999-01-01T00:00:00+02:00','o':{'a':1}}",
                "{'n':'2','d':-0.0,'c2':'é','mixed':1.50,'_pos':7,'blank':null}",
                "{'d':'NaN','mixed':'a'}");
        t.commit("{'n':4,'late':5,'blank':'six','d':1.5}");
        refresh();
        produce(5);

        assertUses(
                5,
                "SELECT _timestamp, n, N_1, d, b, day, t.ts, c2, mixed, _pos, blank, late FROM t ORDER BY _partition, _offset");
        assertUses(5, "SELECT count(*) FROM t");
        assertUses(5, "SELECT min(d), max(d), count(late) FROM t WHERE d > 100");
        assertUses(5, "SELECT count(*) FROM t WHERE late IS NULL");
        assertUses(5, "SELECT min(late), max(late), max(n) FROM t");
        assertUses(2, "SELECT n FROM t WHERE _offset BETWEEN 2 AND 3 ORDER BY n");
        for (String columns : List.of("*", "_value", "_key", "o"))
            assertUses(0, "SELECT " + columns + " FROM t ORDER BY _partition, _offset");
        assertUses(0, "SELECT n FROM latest.t");
        produce(0.5);
        assertUses(0, ROWS);
    }

    @Test
    void rowsWithAnErrorOrAnEnvelopeComeFromTheLog() throws IOException {
        t.topics.append("t", 1, 5, null, "{}");
        t.commit("{'n':1,'m':1}", "no JSON", "[]", "{'n':2}");
        t.commit("{'n':3}", "{'n':4,'m':'text'}", "{'n':5}");
        t.commit("{'schema':{'type':'struct','fields':[{'field':'n','type':'int64'}]},'payload':{'n':6}}");
        refresh();

        assertUses(5, ROWS);
        assertUses(0, "SELECT m FROM t ORDER BY m");
    }

    @Test
    void aFieldThatTheSampleLacksIsFound() throws IOException {
        for (int n = 0; n < 3_000; n++)
            t.topics.append(
                    "t",
                    0,
                    1,
                    null,
                    "{\"" + (n == 1_234 ? "rare" : "n") + "\":1,\"pad\":\"" + "x".repeat(2_000) + "\"}");
        commit();

        // Without that column, the condition would mean the alias.
        assertUses(3_000, "SELECT 2 AS rare FROM t WHERE rare = 1");
    }

    @Test
    void partitionedAndMergedFilesFollowTheLogStart() throws IOException {
        t.settings.put(TableSettings.PARTITION_BY, "n");
        for (int round = 0; round < 8; round++) commit(1, 2, 1);
        assertThat(cachedFiles()).hasSizeLessThan(16);
        assertUses(24, ROWS);

        t.topics.deleteBefore("t", 0, 12);
        assertUses(12, ROWS);
        t.topics.deleteBefore("t", 0, 24);
        refresh();
        assertThat(cache).doesNotExist();
    }

    @Test
    void purgedAndExpiredRowsComeFromTheLog() throws IOException {
        commit(1, 2, 3);
        commit(4, 5);
        t.committer.purge("t", t.version().state().source(), new Job.Purge(Optional.empty(), Optional.of("k2")));
        assertUses(5, ROWS);
        refresh();
        assertUses(2, ROWS);
        assertThat(cachedFiles()).hasSize(1);

        t.settings.put("chronik.iceberg.retention.ms", "86400000");
        t.topics.append("t", 0, System.currentTimeMillis(), null, "{}");
        commit();
        assertUses(1, ROWS);
    }

    @Test
    void recordsThatOnlyAnotherReplicaHasComeFromTheLog() throws IOException {
        commit(1);
        produce(2, 3);
        t.topics.deleteBefore("t", 0, 2);
        t.round();
        t.topics.deleteBefore("t", 0, 0);
        refresh();
        assertUses(1, ROWS);

        t.cleanEndOffset = 0;
        assertUses(0, ROWS);
        commit(4);
        t.cleanEndOffset = -1;
        commit(5);
        assertUses(0, ROWS);
    }

    @Test
    void offsetsThatAreUsedAgainComeFromTheLog() throws IOException {
        commit(1, 2, 3);
        t.topics.create("t", 2);
        produce(1, 4, 5);
        var epochs = t.epochs;
        t.epochs = List.of(epochs.getFirst(), new EpochStart(1, 1));
        assertUses(0, ROWS);

        t.epochs = epochs;
        t.restore = Optional.of(new LogOrigin.Restore(1, 1, "first", false, List.of(1L, 0L), List.of(), List.of()));
        t.clusterId = "second";
        assertUses(0, ROWS);
        commit(6, 7);
        assertUses(2, ROWS);
    }

    @Test
    void anotherLogWithTheSameEpochsIsNotServed() throws IOException {
        t.commit("{'n':1}");
        t.topics.create("t", 2);
        produce(2);
        refresh();
        assertUses(0, ROWS);
    }

    @Test
    void aRecreatedTopicIsNotServed() throws IOException {
        commit(1, 2);
        t.topic = t.topics.create("t", 2);
        produce(3, 2);
        refresh();
        assertUses(0, ROWS);
    }

    @Test
    void convertedRowsComeFromTheLog() throws IOException {
        t.commit("{'n':-0}");
        commit(1.5, 2);
        assertUses(2, ROWS);
    }

    @Test
    void aTableOfLatestRowsIsNotCached() throws IOException {
        t.settings.put("chronik.iceberg.mode", "latest");
        t.commit("{'n':1}");
        commit(2);
        assertUses(0, ROWS);
    }

    @Test
    void avroNeedsTheSameVersionsAndThePermission() throws Exception {
        String schema = "{'type':'record','name':'R','fields':[{'name':'b','type':'bytes'},{'name':%s,'type':'long'}]}";
        append(subject.encode(SchemaType.AVRO, schema.formatted("'m'"), "{'m':1,'b':'ÿ'}"));
        commit();
        assertUses(1, "SELECT m, b FROM t");

        append(subject.encode(SchemaType.AVRO, schema.formatted("'n','aliases':['m']"), "{'n':2,'b':''}"));
        assertUses(0, "SELECT b FROM t ORDER BY b");
        commit();
        assertUses(2, ROWS);

        produce(3);
        for (int status : List.of(403, 404)) {
            subject.status = status;
            assertUses(0, ROWS);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"[1,3,4] | [1,2,3,4] | 0", "[1,3,4] | [1,3,4] | 0", "[1,2,4] | [1,2,3,4] | 4"})
    void aDeletedVersionMattersIfRecordsWereResolvedThroughIt(String live, String all, int records) throws Exception {
        for (String field : List.of("'m'", "'n','aliases':['m']", "'n'", "'n','default':0")) {
            String schema = "{'type':'record','name':'R','fields':[{'type':'long','name':" + field + "}]}";
            append(subject.encode(SchemaType.AVRO, schema, "{" + field.substring(0, 3) + ":100}"));
        }
        commit();
        assertUses(4, ROWS);

        t.topics.useRegistry(request -> request.path().equals(List.of("subjects", "t-value", "versions"))
                ? RegistryResponse.ok(request.query().containsKey("deleted") ? all : live)
                : subject.respond(request));

        assertUses(records, ROWS);
    }

    @Test
    void rowsThatAnAliasHasRenamedComeFromTheLogOnceItIsGone() throws Exception {
        // Given
        var shared = new MemorySubject("shared");
        RegistryTransport aliased = request -> shared.respond(new RegistryRequest(
                request.method(),
                request.path().stream()
                        .map(step -> step.replace("t-value", "shared"))
                        .toList(),
                request.query(),
                request.body()));
        String schema = "{'type':'record','name':'R','fields':[{'type':'long','name':%s}]}";
        byte[] old = shared.encode(SchemaType.AVRO, schema.formatted("'m'"), "{'m':100}");
        append(old);
        append(shared.encode(SchemaType.AVRO, schema.formatted("'n','aliases':['m']"), "{'n':5}"));
        t.topics.useRegistry(aliased);
        commit();
        assertUses(2, ROWS);

        // When
        t.topics.useRegistry(shared::respond);

        // Then
        assertUses(0, ROWS);
        append(old);
        commit();
        t.topics.useRegistry(aliased);
        assertUses(0, ROWS);
    }

    @Test
    void aSmallCacheKeepsTheNewestFiles() throws IOException {
        commit(1, 2, 3);
        maxBytes = cached.sizeBytes() * 3 / 2;
        commit(4, 5);

        assertUses(2, ROWS);
        assertThat(cachedFiles()).hasSize(1);
    }

    @Test
    void aShortDiskTakesTheOldestFileAndQueriesStayRight() throws IOException {
        commit(1, 2, 3);
        commit(4, 5);

        assertThat(cached.free(1)).isPositive();

        assertUses(0, ROWS);
        maxBytes = cached.sizeBytes();
        refresh();
        assertUses(2, ROWS);
        assertThat(cachedFiles()).hasSize(1);
    }

    @Test
    void queriesSurviveDamageAndAnOutageOfTheStore() throws IOException {
        commit(1);
        commit(2);
        t.store.fail(StoreFailure.Kind.NO_SUCH_OBJECT);
        assertThatThrownBy(this::refresh).isInstanceOf(Failure.class);
        assertUses(2, ROWS);

        Files.write(cachedFiles().getFirst(), new byte[9]);
        assertUses(0, ROWS);
        t.store.heal();
        refresh();
        assertUses(2, ROWS);

        Files.delete(cachedFiles().getFirst());
        t.objects("/data/").forEach(key -> requireNonNull(t.store.objects().get(key))[9]++);
        assertThatThrownBy(this::refresh).hasMessageContaining("checksum");
        assertUses(0, ROWS);
    }

    private void append(byte[] value) {
        t.topics.append("t", 0, new SimpleRecord(1_000, value));
    }

    private void produce(Number... values) {
        for (Number n : values) t.topics.append("t", 0, 1_000, "k" + n, "{\"n\":" + n + "}");
    }

    private void commit(Number... values) throws IOException {
        produce(values);
        t.round();
        refresh();
    }

    private void refresh() throws IOException {
        cached.refresh(t.topic, "t", () -> t.logs().values(), () -> maxBytes);
    }

    private List<Path> cachedFiles() throws IOException {
        try (Stream<Path> files = Files.list(cache)) {
            return files.toList();
        }
    }

    private void assertUses(long records, String sql) throws IOException {
        // A log in memory gets a new id when it is replaced, whereas a restored one keeps its id.
        Path alias = cache.resolveSibling(t.topics.find("t").orElseThrow().id().toString());
        if (Files.exists(cache) && !Files.exists(alias)) Files.createSymbolicLink(alias, cache);
        var copies = new QueryCopies(
                directory.resolve("sql"),
                directory,
                _ -> CopiesRequest.Found.NONE,
                request -> cached.find(
                        new IcebergFiles.Request(t.topic.id(), request.ranges()),
                        () -> t.logs().values()));
        var engine = new TestEngine(t.topics, directory);
        var actual = TestEngine.Result.of(engine.start(SqlQuery.of(sql), copies));
        var expected = engine.run(sql);

        assertThat(actual.lines()).as(sql).isEqualTo(expected.lines());
        assertThat(actual.last().columns()).as(sql).isEqualTo(expected.last().columns());
        assertThat(actual.last().stats().topics())
                .as(sql)
                .isEqualTo(expected.last().stats().topics());
        assertThat(actual.last().stats().parquetRecords()).as(sql).isEqualTo(records);
    }
}
