package io.chronik.sql.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.MemoryTopics;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.schemas.SchemaType;
import io.chronik.sql.table.json.MemberPositions;
import io.chronik.sql.table.scan.LogReads;
import io.chronik.sql.table.scan.TopicSchemas;
import io.chronik.sql.table.scan.TypedValues;
import java.sql.SQLException;
import java.util.List;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Single quotes stand for double quotes.
class DeletesTest {
    private final MemoryTopics topics = new MemoryTopics();
    private final ScannedTopic topic = topics.create("t", 1);

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            true  | null
            true  | {'schema':STRUCT,'payload':null}
            true  | { 'payload' : null, 'schema' : null }
            true  | {'schema':{'type':'string','optional':true},'payload':null}
            true  | {'before':{'id':1},'after':null,'op':'d'}
            true  | {'op':'d','filter':'{}','source':{'version':'1.4.2.Final','connector':'mongodb'}}
            true  | {'schema':STRUCT,'payload':{'before':null,'source':{'connector':'mysql'},'op':'d'}}
            true  | {'schema':null,'payload':{'source':{'connector':'mysql'},'op':'d'}}
            true  | {'schema':STRUCT,'payload':{'id':1,'__deleted':'true'}}
            true  | {'n':NaN,'__deleted':true}
            true  | {'specversion':'1.0','iodebeziumop':'d','data':{}}
            false | 'null'
            false | {}
            false | {'op':'d'}
            false | {'op':'d','source':'web','before':1,'after':null}
            false | {'op':'d','source':{'host':{'connector':1}}}
            false | {'op':'done','source':{'connector':'mysql'}}
            false | {'before':null,'after':{'op':'d','__deleted':true},'source':{'connector':'mysql'},'op':'c'}
            false | {'id':1,'__deleted':'false'}
            false | {'payload':null}
            false | {'schema':'public','payload':null}
            false | {'schema':null,'payload':null,'id':1}
            false | {'schema':null,'payload':{'schema':null,'payload':null}}
            false | {'schema':STRUCT,'payload':{'payload':null}}
            """)
    void aDeleteIsRecognizedByItsShapeWhateverMembersAreWanted(boolean isDelete, String value) {
        for (List<String> wanted : List.of(List.<String>of(), List.of("op", "payload", "__deleted")))
            assertThat(read(value, wanted).isDelete()).isEqualTo(isDelete);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            true  | null
            true  | {'day':19000,'n':{'scale':2,'value':'B54='},'text':'\\ud83d\\ude00'}
            true  | {'day':null,'n':null}
            false | {'day':'2022-01-08'}
            false | {'day':-2147472692}
            false | {'n':{'scale':-2,'value':'AQ=='}}
            false | {'n':{'other':0.12345678901234567890123}}
            false | {'text':'\\ud83d'}
            false | {'schema':'public'}
            false | {'day':1},'payload':{'day':2}
            """)
    void anEnvelopeSaysWhetherItsTypedFormLosesSomething(boolean showsAll, String payload) {
        assertThat(read("{'schema':STRUCT,'payload':" + payload + "}", List.of())
                        .showsAll())
                .isEqualTo(showsAll);
    }

    @Test
    void avroNullDeletes() throws Exception {
        assertDeletes(
                SchemaType.AVRO,
                "['null',{'type':'record','name':'Value','fields':[{'name':'id','type':'int'}]}]",
                "{'id':1}",
                "null");
    }

    @Test
    void aRewrittenAvroRowDeletes() throws Exception {
        assertDeletes(
                SchemaType.AVRO,
                "['null',{'type':'record','name':'Value','fields':[{'name':'__deleted','type':['null','string']}]}]",
                "{'__deleted':'false'}",
                "{'__deleted':'true'}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            AVRO     | {'type':'record','name':'Envelope','fields':[{'name':'op','type':'string'},{'name':'source','type':{'type':'record','name':'Source','fields':[{'name':'connector','type':'string'}]}}]}
            PROTOBUF | syntax = 'proto3'; message Envelope { Source source = 3; string op = 4; message Source { string connector = 2; } }
            """)
    void aChangeEventWithASchemaDeletes(SchemaType type, String schema) throws Exception {
        assertDeletes(
                type, schema, "{'source':{'connector':'mysql'},'op':'c'}", "{'source':{'connector':'mysql'},'op':'d'}");
    }

    @Test
    void aRewrittenProtobufRowDeletes() throws Exception {
        assertDeletes(
                SchemaType.PROTOBUF,
                "syntax = 'proto3'; message Value { string __deleted = 1; }",
                "{'__deleted':'false'}",
                "{'__deleted':'true'}");
    }

    private void assertDeletes(SchemaType type, String schema, String row, String delete) throws Exception {
        MemorySubject subject = new MemorySubject("t-value");
        topics.useRegistry(subject::respond);
        append(subject.encode(type, schema, row), "kept", "gone", "back");
        append(subject.encode(type, schema, delete), "gone", "back");
        append(subject.encode(type, schema, row), "back");
        assertLatestKeys("back", "kept");
    }

    private void assertLatestKeys(String... keys) throws SQLException {
        try (var query = new TableQueries(topics, "t")) {
            assertThat(query.rows("SELECT _key FROM latest")).containsExactlyInAnyOrder(keys);
            assertThat(query.stats().undecodableRecords()).isZero();
        }
    }

    private void append(byte[] value, String... keys) {
        for (String key : keys) topics.append("t", 0, new SimpleRecord(1, key.getBytes(UTF_8), value));
    }

    /// Reads the value twice, because the scanner takes a shortcut for names that it has seen.
    private TypedValues read(String value, List<String> wanted) {
        String struct = "{'type':'struct','optional':true,'fields':["
                + "{'field':'day','type':'int32','name':'io.debezium.time.Date'},"
                + "{'field':'n','type':'struct','name':'io.debezium.data.VariableScaleDecimal'}]}";
        append(value.replace("STRUCT", struct).replace('\'', '"').getBytes(UTF_8), "a", "b", "c");
        var json = new TypedValues(new TopicSchemas(new LogReads(topics), "t"), new MemberPositions(wanted));
        CommittedRecords cursor = topics.read(topic, new PartitionRange(0, 0, 3), 1 << 20);
        assertThat(cursor.next() && json.read(cursor)).isTrue();
        boolean isDelete = json.isDelete();
        assertThat(cursor.next() && json.read(cursor)).isTrue();
        assertThat(json.isDelete()).isEqualTo(isDelete);
        return json;
    }
}
