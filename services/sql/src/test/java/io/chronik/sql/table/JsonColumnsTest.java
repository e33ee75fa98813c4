package io.chronik.sql.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.MemoryTopics;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.duckdb.DuckDBConnection;
import org.junit.jupiter.api.Test;

class JsonColumnsTest {
    private final MemoryTopics topics = new MemoryTopics();

    JsonColumnsTest() {
        topics.create("t", 1);
    }

    /// Single quotes stand for double quotes.
    private TableQueries over(String... values) throws SQLException {
        for (String value : values) topics.append("t", 0, 1_000, null, value.replace('\'', '"'));
        return new TableQueries(topics, "t");
    }

    @Test
    void fieldsBecomeTypedColumns() throws SQLException {
        try (var query = over(
                "{'id':9007199254740993,'price':2,'ok':true,'day':'2024-02-29','at':'2026-01-31T13:45:00.25+01:00',"
                        + "'local':'2026-01-31 13:45:00','user':{'name':'Zoë','tags':['a','b']},'big':-9223372036854775809}",
                "\uFEFF {\n'price' : 0.1 , 'user':{'born':'1999-12-31'}, 'none':null, 'empty':{} } ")) {
            assertThat(query.columns())
                    .isEqualTo(
                            "id BIGINT, price DOUBLE, ok BOOLEAN, day DATE, at TIMESTAMP WITH TIME ZONE, local TIMESTAMP, "
                                    + "user STRUCT(\"name\" VARCHAR, \"tags\" VARCHAR[], \"born\" DATE), big DECIMAL(38,0), none VARCHAR, empty JSON");
            assertThat(query.rows("SELECT * EXCLUDE (_value) FROM t"))
                    .containsExactly(
                            "0|0|1970-01-01 00:00:01+00|null|{}|9007199254740993|2.0|true|2024-02-29|2026-01-31 12:45:00.25+00|"
                                    + "2026-01-31 13:45:00|{'name': Zoë, 'tags': [a, b], 'born': NULL}|-9223372036854775809|null|null",
                            "0|1|1970-01-01 00:00:01+00|null|{}|null|0.1|null|null|null|null|"
                                    + "{'name': NULL, 'tags': NULL, 'born': 1999-12-31}|null|null|{}");
            assertThat(query.rows("SELECT _value->>'price' FROM t")).containsExactly("2", "0.1");
            assertThat(query.table.columns()).startsWith(TableColumn.FIXED.toArray(TableColumn[]::new));
            assertThat(query.run("SELECT column_type FROM (DESCRIBE t) LIMIT 6"))
                    .isEqualTo(TableColumn.FIXED.stream().map(TableColumn::type).toList());
        }
    }

    @Test
    void progressCanBeReadWhileTheColumnsAreFound() throws SQLException {
        topics.append("t", 0, 1_000, null, "{\"id\":1}");
        for (int round = 0; round < 20; round++) {
            try (var connection = (DuckDBConnection) DriverManager.getConnection("jdbc:duckdb:")) {
                TopicTables tables = new TopicTables(connection, topics);
                TopicTable table = tables.open("t").orElseThrow();

                var columns = CompletableFuture.supplyAsync(table::columns);

                while (!columns.isDone())
                    assertThat(tables.hasReadLongFraction()).isFalse();
                assertThat(columns.join()).extracting(TableColumn::name).contains("id");
            }
        }
    }

    @Test
    void textsOfEveryLengthEqualThoseThatDuckDbParses() throws SQLException {
        Random random = new Random(1);
        List<String> parts = List.of("a", "b", "c", "xyz", "é", "😀", "\\n", "\\\\", "\\u0000");
        String[] values = new String[5_000];
        for (int i = 0; i < values.length; i++) {
            String text = random.ints(i % 1_000 == 7 ? 40_000 : random.nextInt(20), 0, 1 + random.nextInt(parts.size()))
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            values[i] = i % 11 == 0 ? "{}" : "{'n':" + i + ",'l':['" + text + "'],'s':'" + text + "'}";
        }
        try (var query = over(values)) {
            assertThat(query.row("SELECT count(*), count(s), count(n) FROM t WHERE hash(s) = hash(_value->>'s')"
                            + " AND s IS NOT DISTINCT FROM (_value->>'s') AND s IS NOT DISTINCT FROM l[1]"
                            + " AND coalesce(n, _offset) = _offset"))
                    .isEqualTo("5000|4545|4545");
        }
    }

    @Test
    void namesThatClashGetASuffix() throws SQLException {
        try (var query = over("{'ID':1,'id':2,'_offset':3,'':4,'a\\u0062':5,'ab':6,'x\\'y':7,'c1':8,'n\\u0000':9,"
                + "'s':{'A':1,'b':2,'\\');':3},'chronik_scan':{'c1':10}}")) {
            assertThat(
                            query.row(
                                    "SELECT ID_1, id, _offset_1, _offset, field_1, ab, \"x\"\"y\", c1, n__1, s.A, s.b, s.\"\"\");\" FROM t"))
                    .isEqualTo("1|2|3|0|4|6|7|8|9|1|2|3");
        }
    }

    @Test
    void undecodableRecordsAreCountedOnceEvenInASelfJoin() throws SQLException {
        try (var query = over(
                "{'n':1,'s':{'l':[1,2,3,4,5,6]},'mixed':1}",
                "{'n':2,'mixed':'one'}",
                "{'n':3}",
                "{'n':'many','s':{'l':[true,{}]}}",
                "not json",
                "[1]")) {
            assertThat(query.columns()).isEqualTo("n VARCHAR, s STRUCT(\"l\" JSON[]), mixed VARCHAR");
            assertThat(
                            query.row(
                                    "SELECT max(a.n), sum(len(b.s.l)), max(a.mixed) FROM t a JOIN t b ON a._offset + 1 = b._offset + 1"))
                    .isEqualTo("many|8|one");
            assertThat(query.stats().mismatchedValues()).isZero();
            assertThat(query.stats().undecodableRecords()).isEqualTo(2);
            assertThat(query.stats().notes())
                    .anyMatch(note -> note.contains("offset 4 of t-0") && note.contains("not valid JSON"))
                    .anyMatch(note -> note.contains("text in t (n, mixed)"));
        }
    }

    @Test
    void bytesThatAreNotTextCanBeCastBack() throws SQLException {
        byte[] invalid = {'{', '"', 'a', '"', ':', '"', (byte) 0xC0, (byte) 0x80, '"', '}'};
        Header[] headers = {
            new RecordHeader("h", "old".getBytes(UTF_8)),
            new RecordHeader("none", null),
            new RecordHeader("h", "\"new\"".getBytes(UTF_8)),
            new RecordHeader("bin", new byte[] {-1})
        };
        topics.append("t", 0, new SimpleRecord(-1L, new byte[] {0, 0, 0, 7}, invalid, headers));
        topics.append("t", 0, Long.MAX_VALUE, "\\x00", null);
        try (var query = over("{'a':'\\ud83d\\ude00\\ud800\\n','j':['\\udc00',1,[]]}", "")) {
            assertThat(query.rows("SELECT _key, hex(_key::BLOB), _value IS NULL, a, j, _timestamp IS NULL FROM t"))
                    .containsExactly(
                            "\\x00\\x00\\x00\\x07|00000007|false|null|null|true",
                            "\\x5Cx00|5C783030|true|null|null|true",
                            "null|null|false|😀\uFFFD\n|[\"\uFFFD\", 1, []]|false",
                            "null|null|false|null|null|false");
            assertThat(query.row("SELECT hex(_value::BLOB), _headers['h'], _headers['h#1'], _headers['bin'], "
                            + "map_contains(_headers, 'none') FROM t WHERE _offset = 0"))
                    .isEqualTo("7B2261223A22C080227D|\"new\"|old|\\xFF|true");
            assertThat(query.stats().undecodableRecords()).isEqualTo(2);
        }
    }

    @Test
    void valuesThatAreNotObjectsHaveOneColumn() throws SQLException {
        try (var query = over("[1,2]", " [3] ", "null")) {
            assertThat(query.columns()).isEqualTo("value BIGINT[]");
            assertThat(query.rows("SELECT value FROM t")).containsExactly("[1, 2]", "[3]", "null");
            assertThat(query.stats().undecodableRecords()).isZero();
        }
    }

    @Test
    void tenThousandFieldsLeaveRoomForOthersAndCanBeNamed() throws SQLException {
        String wide = IntStream.range(0, 10_000)
                .mapToObj(i -> "'f" + i + "':" + i)
                .collect(Collectors.joining(",", "{", "}"));
        try (var query = over(wide, "{'a':1,'wide':" + wide + "}")) {
            query.tables.require(Set.of("f9999"));
            assertThat(query.table.columns()).hasSize(TableColumn.FIXED.size() + 1_001);
            query.run("CREATE VIEW t AS " + query.table.select(ScanBounds.ALL, Set.of("a", "f9999", "wide")::contains));
            assertThat(query.run("SELECT sum(a), sum(f9999), max(wide->>'f77') FROM t"))
                    .containsExactly("1|9999|77");
            assertThat(query.stats().notes()).anyMatch(note -> note.contains("more than 1000"));
        }
    }

    @Test
    void deepValuesAreJsonAndTooDeepOnesAreCounted() throws SQLException {
        try (var query = over("{'a':".repeat(100) + "7" + "}".repeat(100), "[".repeat(100_000))) {
            assertThat(query.row("SELECT max(to_json(a)->>'$" + ".a".repeat(99) + "') FROM t"))
                    .isEqualTo("7");
            assertThat(query.stats().undecodableRecords()).isEqualTo(1);
        }
    }
}
