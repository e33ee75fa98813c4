package io.chronik.sql.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.scan.MemoryTopics;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.SchemaType;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class SchemaColumnsTest {
    private final MemoryTopics topics = new MemoryTopics();
    private final MemorySubject subject = new MemorySubject("t-value");

    SchemaColumnsTest() {
        topics.create("t", 1);
    }

    @Test
    void avroVersionsShareTheirColumns() throws Exception {
        String record = "{'type':'record','name':'Order','fields':[{'name':'id','type':'%s'},"
                + "{'name':'price','type':{'type':'bytes','logicalType':'decimal','precision':30,'scale':%d}},"
                + "{'name':'at','type':{'type':'long','logicalType':'timestamp-micros'}},"
                + "{'name':'counts','type':{'type':'map','values':'long'}},%s]}";
        append(
                SchemaType.AVRO,
                record.formatted("int", 2, "{'name':'old','type':['null','Order']}"),
                "{'id':1,'price':'12345678901234567890.12','at':'2026-01-02T03:04:05.000006Z',"
                        + "'counts':{'k':9007199254740993},'old':null}");
        append(
                SchemaType.AVRO,
                record.formatted("long", 3, "{'name':'currency','type':'string','default':'EUR'}"),
                "{'id':9007199254740993,'price':'0.001','at':'1969-12-31T23:59:59Z','counts':{},'currency':'USD'}");
        try (var query = query()) {
            assertThat(query.columns())
                    .isEqualTo("id BIGINT, price DECIMAL(31,3), at TIMESTAMP WITH TIME ZONE,"
                            + " counts MAP(VARCHAR, BIGINT), old JSON, currency VARCHAR");
            assertThat(query.rows("SELECT id, price, \"at\", counts, currency FROM t"))
                    .containsExactly(
                            "1|12345678901234567890.120|2026-01-02 03:04:05.000006+00|{k=9007199254740993}|EUR",
                            "9007199254740993|0.001|1969-12-31 23:59:59+00|{}|USD");
        }
    }

    @Test
    void protobufFieldsThatAreLeftOutHaveTheirDefaults() throws Exception {
        String schema = "syntax='proto3'; message P { uint64 id=1; repeated string tags=2; Inner inner_part=3;"
                + " bytes raw=4; State state=5; message Inner { int32 x=1; } enum State { NEW=0; DONE=1; } }";
        append(
                SchemaType.PROTOBUF,
                schema,
                "{'id':'18446744073709551615','tags':['a'],'inner_part':{},'raw':'AP8=','state':'DONE'}");
        append(SchemaType.PROTOBUF, schema, "{}");
        try (var query = query()) {
            assertThat(query.rows("SELECT id, tags, inner_part.x, hex(raw), state FROM t"))
                    .containsExactly("18446744073709551615|[a]|0|00FF|DONE", "0|[]|null||NEW");
        }
    }

    @Test
    void aRenamedFieldKeepsItsValuesAlsoWhenTheAliasIsGone() throws Exception {
        String record =
                "{'type':'record','name':'R','fields':[{'name':'%s','type':'long','default':0,'aliases':[%s]}]}";
        append(SchemaType.AVRO, record.formatted("amount", ""), "{'amount':100}");
        append(SchemaType.AVRO, record.formatted("total", "'amount'"), "{'total':5}");
        append(SchemaType.AVRO, record.formatted("total", ""), "{'total':1}");
        try (var query = query()) {
            assertThat(query.columns()).isEqualTo("total BIGINT");
            assertThat(query.row("SELECT sum(total), min(_value) FROM t")).isEqualTo("106|{\"amount\":100}");
        }
    }

    @Test
    void aLaterVersionGivesItsLogicalTypesAndDefaults() throws Exception {
        String record =
                "{'type':'record','name':'R','fields':[{'name':'seen','type':%s},{'name':'name','type':'%s'}%s]}";
        append(SchemaType.AVRO, record.formatted("'long'", "string", ""), "{'seen':1000,'name':'é'}");
        append(
                SchemaType.AVRO,
                record.formatted(
                        "{'type':'long','logicalType':'timestamp-millis'}",
                        "bytes",
                        ",{'name':'days','type':{'type':'array','items':{'type':'int','logicalType':'date'}},'default':[1]}"),
                "{'seen':2000,'name':'\\u00c3\\u00a9','days':[]}");
        try (var query = query()) {
            assertThat(query.rows("SELECT seen, decode(name), days FROM t"))
                    .containsExactly("1970-01-01 00:00:01+00|é|[1970-01-02]", "1970-01-01 00:00:02+00|é|[]");
        }
    }

    @Test
    void aRecordGetsNoDefaultOfAnotherBranch() throws Exception {
        String union = "[{'type':'record','name':'Paid','fields':[{'name':'amount','type':'int'}]},"
                + "{'type':'record','name':'Shipped','fields':[{'name':'parcels','type':'int','default':1}]}]";
        append(SchemaType.AVRO, union, "{'amount':5}");
        append(SchemaType.AVRO, union, "{'parcels':2}");
        try (var query = query()) {
            assertThat(query.rows("SELECT amount, parcels FROM t")).containsExactly("5|null", "null|2");
        }
    }

    @Test
    void aJsonSchemaIsCompletedByTheRecords() throws Exception {
        append(
                SchemaType.JSON,
                "{'type':'object','properties':{'a':{'type':'number'},'day':{'type':'string','format':'date'}}}",
                "{'a':1,'extra':true}");
        try (var query = query()) {
            assertThat(query.columns()).isEqualTo("a DOUBLE, day DATE, extra BOOLEAN");
            assertThat(query.row("SELECT a, extra, day FROM t")).isEqualTo("1.0|true|null");
        }
    }

    @Test
    void unknownAndForbiddenSchemasAreCountedButAnOutageIsAnError() throws Exception {
        append(SchemaType.AVRO, "{'type':'record','name':'R','fields':[{'name':'n','type':'long'}]}", "{'n':5}");
        topics.append("t", 0, new SimpleRecord(1L, new byte[] {0, 0, 0, 0, 99, 2}));
        topics.append("t", 0, new SimpleRecord(1L, new byte[] {0, 0, 0, 0, 1, -1}));
        try (var query = query()) {
            assertThat(query.row("SELECT count(*), sum(n) FROM t")).isEqualTo("3|5");
            assertThat(query.stats().undecodableRecords()).isEqualTo(2);
        }

        subject.status = 403;
        try (var query = query()) {
            assertThat(query.columns()).isEmpty();
            assertThat(query.row("SELECT count(_value) FROM t")).isEqualTo("3");
            assertThat(query.stats().undecodableRecords()).isEqualTo(3);
        }

        subject.status = 503;
        try (var query = query()) {
            assertThatThrownBy(query::columns).hasMessageContaining("Cannot read the schemas of the topic t");
        }
    }

    @Test
    void manyUnknownIdsHideNoValue() throws Exception {
        String record = "{'type':'record','name':'R','fields':[{'name':'n','type':'%s'}]}";
        for (int i = 0; i < 600; i++) {
            if (i == 300) append(SchemaType.AVRO, record.formatted("int"), "{'n':1}");
            byte[] binary = ByteBuffer.allocate(8).putInt(1, 100 * (i + 1)).array();
            topics.append("t", 0, new SimpleRecord(1L, binary));
        }
        append(SchemaType.AVRO, record.formatted("long"), "{'n':2}");
        try (var query = query()) {
            assertThat(query.row("SELECT sum(n) FROM t")).isEqualTo("3");
        }
    }

    /// Single quotes stand for double quotes.
    private void append(SchemaType type, String schema, String json) throws InvalidPayloadException {
        topics.append("t", 0, new SimpleRecord(1L, subject.encode(type, schema, json)));
    }

    private TableQueries query() throws SQLException {
        topics.useRegistry(subject::respond);
        return new TableQueries(topics, "t");
    }
}
