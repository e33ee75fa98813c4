package io.chronik.schemas.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.Strictness;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each row has the type of a field `v`, a value, and its typed form after encoding, or `!` if it is rejected.
class EncodingTest {
    private static final Map<String, String> AVRO_TYPES = Map.of(
            "DECIMAL", "{'type':'bytes','logicalType':'decimal','precision':38,'scale':2}",
            "FIXED_MONEY", "{'type':'fixed','name':'F','size':5,'logicalType':'decimal','precision':11,'scale':2}",
            "FIXED_ID", "{'type':'fixed','name':'F','size':16,'logicalType':'uuid'}",
            "UUID", "{'type':'string','logicalType':'uuid'}",
            "INSTANT", "{'type':'long','logicalType':'timestamp-millis'}",
            "LOCAL", "{'type':'long','logicalType':'local-timestamp-millis'}",
            "SCALED",
                    "{'type':'bytes','connect.name':'org.apache.kafka.connect.data.Decimal','connect.parameters':{'scale':'2'}}",
            "VARIABLE",
                    "{'type':'record','name':'D','connect.name':'io.debezium.data.VariableScaleDecimal',"
                            + "'fields':[{'name':'scale','type':'int'},{'name':'value','type':'bytes'}]}");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        DECIMAL            | '19,99'                         | !
        DECIMAL            | 'n/a'                           | !
        DECIMAL            | ''                              | !
        DECIMAL            | '£5'                            | !
        DECIMAL            | '19.99\\r\\n'                   | !
        DECIMAL            | '19,99\\u0000'                  | !
        DECIMAL            | '+19.99'                        | 19.99
        DECIMAL            | '1e3'                           | 1000.00
        ['null',DECIMAL]   | '1,234.50'                      | !
        ['null',DECIMAL]   | {'bytes':'19,99'}               | !
        [DECIMAL,'string'] | '19,99'                         | '19,99'
        FIXED_MONEY        | '\\t19,9'                       | !
        FIXED_ID           | 'not-a-valid-uuid'              | !
        ['null',UUID]      | 'n/a'                           | !
        UUID               | '123e4567-e89b-12d3-a456-426614174000' | '123e4567-e89b-12d3-a456-426614174000'
        'float'            | 1e-60                           | !
        'double'           | 1e400                           | !
        'double'           | -0.0                            | -0.0
        'double'           | '1,5'                           | !
        INSTANT            | '2024-03-04 10:00:00Z'          | '2024-03-04T10:00:00Z'
        INSTANT            | '2024-03-04 10:00:00.5+00'      | '2024-03-04T10:00:00.500Z'
        INSTANT            | '2024-03-04T10:00:00+0130'      | '2024-03-04T08:30:00Z'
        INSTANT            | '2024-03-04 10:00:00'           | !
        INSTANT            | '2024-02-30 10:00:00Z'          | !
        LOCAL              | '2024-03-04 10:00:00'           | '2024-03-04T10:00:00'
        LOCAL              | '2024-03-04 10:00:00+01'        | !
        ['null',SCALED]    | 19.9                            | 19.90
        SCALED             | 19.999                          | !
        SCALED             | '19'                            | !
        ['null',VARIABLE]  | -12345678901234567890.120       | -12345678901234567890.120
        VARIABLE           | {'scale':1,'value':'\\u000f'}   | 1.5
        VARIABLE           | '1,5'                           | !
        """)
    void avro(String type, String value, String typed) throws Exception {
        String expanded = type;
        for (var named : AVRO_TYPES.entrySet()) expanded = expanded.replace(named.getKey(), named.getValue());
        assertEncoding(avroRecord(expanded), value, typed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        int    | Date           | '2024-03-04'                 | '2024-03-04'
        int    | Date           | '-infinity'                  | '-infinity'
        int    | Date           | 1                            | '1970-01-02'
        int    | Date           | '04.03.2024'                 | !
        long   | MicroTime      | '24:00:00'                   | '24:00:00'
        long   | MicroTimestamp | '2024-03-04 10:00:00.000001' | '2024-03-04T10:00:00.000001'
        long   | MicroTimestamp | 'infinity'                   | 'infinity'
        long   | Timestamp      | '2024-03-04T10:00:00.0001'   | !
        string | ZonedTimestamp | '2024-03-04 10:00:00+00'     | '2024-03-04T10:00:00Z'
        string | ZonedTimestamp | '2024-03-04T10:00:00.500000Z' | '2024-03-04T10:00:00.500000Z'
        string | ZonedTimestamp | 'yesterday'                  | !
        string | IsoDate        | '2024-03-04'                 | '2024-03-04'
        """)
    void debeziumTimes(String type, String name, String value, String typed) throws Exception {
        assertEncoding(
                avroRecord("['null',{'type':'" + type + "','connect.name':'io.debezium.time." + name + "'}]"),
                value,
                typed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        int64                     | '19,99'                    | !
        int64                     | 1.0000000000000000001      | !
        int64                     | 9007199254740993.0         | 9007199254740993
        float                     | 1e-60                      | !
        double                    | 1e99999999999              | !
        E                         | 7                          | !
        E                         | '2'                        | 'TWO'
        google.protobuf.Timestamp | '2024-03-04 10:00:00.5+00' | '2024-03-04T10:00:00.500Z'
        google.protobuf.Timestamp | '2024-03-04 10:00:00'      | !
        confluent.type.Decimal    | 12345678901234567890.10    | 12345678901234567890.10
        confluent.type.Decimal    | '19,99'                    | !
        """)
    void protobuf(String type, String value, String typed) throws Exception {
        String text =
                "syntax = 'proto2'; import 'google/protobuf/timestamp.proto'; import 'confluent/type/decimal.proto';"
                        + " message R { optional " + type + " v = 1; } enum E { ONE = 1; TWO = 2; }";
        assertEncoding(SchemaSource.of(SchemaType.PROTOBUF, json(text)), value, typed);
    }

    private static SchemaSource avroRecord(String type) {
        return SchemaSource.of(
                SchemaType.AVRO, json("{'type':'record','name':'R','fields':[{'name':'v','type':" + type + "}]}"));
    }

    private static void assertEncoding(SchemaSource source, String value, String typed) throws Exception {
        ParsedSchema schema = SchemaParser.parse(source, Strictness.STRICT);
        String record = json("{'v':" + value + "}");
        if (typed.equals("!")) {
            assertThatThrownBy(() -> schema.codec(List.of()).fromJson(record))
                    .isInstanceOf(InvalidPayloadException.class)
                    .hasMessageMatching("R\\.v: .*|.*number that is too long");
        } else {
            ByteBuffer payload = ByteBuffer.wrap(schema.codec(List.of()).fromJson(record));
            assertThat(schema.typedReader(List.of(), List.of()).toJson(payload)).isEqualTo(json("{'v':" + typed + "}"));
        }
    }

    private static String json(String singleQuoted) {
        return singleQuoted.replace('\'', '"');
    }
}
