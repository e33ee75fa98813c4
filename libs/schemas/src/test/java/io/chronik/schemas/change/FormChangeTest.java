package io.chronik.schemas.change;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.schemas.DataType;
import io.chronik.schemas.FormChange;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.Strictness;
import io.chronik.schemas.TypedReader;
import io.chronik.schemas.formats.SchemaParser;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// In the tables, `>` separates the fields of one version from those of the next. Avro's have no quotes.
class FormChangeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {name:a,type:int} > {name:a,type:double} | {'a':5} | NONE {}
        {name:a,type:long} > {name:a,type:double} | {'a':5} | VALUES {}
        {name:a,type:int} > {name:a,type:[Null,long]},{name:b,type:[Null,int],default:null} | {'a':5} | NONE {}
        {name:a,type:int} > {name:b,aliases:[a],type:int} > {name:c,aliases:[b],type:int} | {'a':5} | NONE {[b]=c}
        {name:a,type:int} > {name:b,type:int,default:1} > {name:c,aliases:[b],type:double,default:1} | {'a':5} | NONE {[b]=c}
        {name:a,type:int} > {name:b,type:int,default:1} > {name:b,type:int,default:2} | {'a':5} | VALUES {}
        {name:a,type:int} > {name:b,type:int,default:1} > {name:b,type:int} | {'a':5} | VALUES {}
        {name:a,type:string} > {name:a,type:bytes} | {'a':'é'} | VALUES {}
        {name:a,type:[Null,R]} > {name:b,aliases:[a],type:[Null,R]} | {'a':{'a':null}} | VALUES {[a]=b}
        {name:a,type:{type:string,connect.name:io.debezium.time.IsoDate}} > {name:a,type:string} | {'a':'2026-01-31'} | VALUES {}
        {name:a,type:{type:record,name:V,connect.name:io.debezium.data.VariableScaleDecimal,fields:[{name:scale,type:int},{name:value,type:bytes}]}} \
            > {name:a,type:{type:record,name:V,fields:[{name:scale,type:int},{name:value,type:bytes}]}} | {'a':19.50} | VALUES {}
        int32 a = 1; string b = 2; > int64 b = 1; string a = 2; optional bool c = 3; | {'a':5} | NONE {[a]=b, [b]=a}
        int32 a = 1; > int32 a = 1; string b = 2; | {'a':5} | DEFAULTS {}
        int32 a = 1; > repeated int32 a = 1; | {} | VALUES {}
        R a = 1; > R b = 1; | {'a':{'a':{}}} | VALUES {[a]=b}
        map<int32,I> m = 1; message I { bool a = 1; } > map<int32,I> m = 1; message I { bool b = 1; } | {'m':{'1':{}}} | NONE {[m, [], a]=b}
        E a = 1; enum E { X = 0; } > E a = 1; enum E { X = 0; Y = 1; } | {'a':0} | DEFAULTS {}
        google.protobuf.Timestamp a = 1; google.protobuf.Int64Value b = 2; > bool c = 3; | {'a':'2026-01-31T00:00:00.120Z','b':0} | DEFAULTS {}
        """)
    void theLastVersionChangesNoMoreThanItMust(String history, String json, String expected) throws Exception {
        List<ParsedSchema> versions = parse(history);
        TypedReader former = reader(versions.subList(0, versions.size() - 1));
        TypedReader current = reader(versions);
        ByteBuffer payload =
                ByteBuffer.wrap(versions.getFirst().codec(List.of()).fromJson(json.replace('\'', '"')));

        FormChange change = current.changeSince(former);

        assertThat(change.extent() + " " + change.renames()).isEqualTo(expected);
        assertThat(former.showsAll(payload)).isTrue();
        ChangeAssertions changes = new ChangeAssertions(new Random(1));
        for (int i = 0; i < 8; i++) {
            changes.check(former, current, payload);
            changes.check(current, former, payload);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {name:a,type:{type:map,values:int}}         | 0402610202620400 | 0402610202610400
        {name:a,type:bytes} > {name:a,type:string}  | 0261             | 02ff
        {name:a,type:int} > {name:a,type:float}     | 80808010         | 82808010
        {name:a,type:[int,long]}                    | 028080808020     | 0202
        int32 a = 1;                                | 0801             | 08011001
        R a = 1;                                    | 0a00             | 0a021001
        bytes a = 1; > string a = 1;                | 0a0161           | 0a01ff
        int32 a = 1; > bool a = 1;                  | 0801             | 0802
        map<int32,bool> a = 1;                      | 0a000a020801     | 0a000a020800
        oneof o { int32 a = 1; int32 b = 2; }       | 1001             | 08011001
        google.protobuf.Any a = 1;                  | 0a080a022f5212020a00 | 0a080a022f5212021001
        """)
    void aPayloadThatSaysMoreThanItsTypedFormIsFound(String history, String shown, String lost) throws Exception {
        TypedReader reader = reader(parse(history));

        assertThat(reader.showsAll(
                        ByteBuffer.wrap(HexFormat.of().parseHex("ff" + shown)).position(1)))
                .isTrue();
        assertThat(reader.showsAll(ByteBuffer.wrap(HexFormat.of().parseHex(lost))))
                .isFalse();
    }

    @Test
    void whatIsNotUnderstoodStays() throws Exception {
        for (String fields : List.of("{name:a,type:int}", "int32 a = 1;")) {
            TypedReader reader = reader(parse(fields));
            for (String json :
                    List.of("", "{", "[1]", "{\"a\":1.50,\"z\":[null]}", "{\"a\":1E+999999999}", "{\"a\":{}}"))
                assertThat(reader.changeSince(reader).apply(json)).isEqualTo(json);
        }
    }

    @Test
    void aNumberThatIsTooLongToConvertKeepsItsDigits() throws Exception {
        List<ParsedSchema> versions = parse("{name:a,type:long} > {name:b,aliases:[a],type:double}");
        FormChange change = reader(versions).changeSince(reader(versions.subList(0, 1)));
        String digits = "7".repeat(ColumnValues.MAX_DIGITS);

        for (String number : List.of(digits, "\"7" + digits + "\"", "1E-" + (ColumnValues.MAX_DIGITS + 1)))
            assertThat(change.apply("{\"a\":" + number + "}")).isEqualTo("{\"b\":" + number + "}");
        // No reader writes this one.
        assertThat(change.apply("{\"a\":7" + digits + "}")).contains("7" + digits);
    }

    @ParameterizedTest
    @ValueSource(ints = {900, 901, 12_001})
    void aDecimalOfAnyScaleIsRenamedWithItsValue(int scale) throws Exception {
        String type = "type:{type:bytes,logicalType:decimal,precision:20000,scale:" + scale + "}}";
        List<ParsedSchema> versions = parse("{name:a," + type + " > {name:b,aliases:[a]," + type);

        new ChangeAssertions(new Random(1))
                .check(reader(versions.subList(0, 1)), reader(versions), ByteBuffer.wrap(new byte[] {2, 7}));
    }

    @ParameterizedTest
    @CsvSource({"499000, NONE", "501000, VALUES"})
    void aChangeThatIsTooLargeToInspectIsAssumedToChangeValues(int parts, FormChange.Extent extent) throws Exception {
        List<ParsedSchema> versions = parse("{name:a,type:int} > {name:a,type:long}");
        var part = (ConvertingChange) reader(versions).changeSince(reader(versions.subList(0, 1)));

        FormChange change = ConvertingChange.of(
                new Conversion.Union(Collections.nCopies(parts, part.root())), DataType.Scalar.UNKNOWN);

        assertThat(change.extent()).isEqualTo(extent);
        assertThat(change.apply("{\"a\":5}")).isEqualTo("{\"a\":5}");
    }

    @Test
    void jsonStaysAsItIsAndLosesOnlyRepeatedNames() throws Exception {
        TypedReader reader =
                reader(List.of(SchemaParser.parse(SchemaSource.of(SchemaType.JSON, "{}"), Strictness.STRICT)));

        assertThat(reader.changeSince(reader).apply("{\"a\":1.0}")).isEqualTo("{\"a\":1.0}");
        assertThat(reader.showsAll(UTF_8.encode("{\"a\": {\"a\":1e2}}"))).isTrue();
        assertThat(reader.showsAll(UTF_8.encode("[{\"a\":1,\"a\":2}]"))).isFalse();
    }

    private static TypedReader reader(List<ParsedSchema> versions) throws InvalidPayloadException {
        return versions.getFirst().typedReader(List.of(), versions.subList(1, versions.size()));
    }

    private static List<ParsedSchema> parse(String history) throws Exception {
        List<ParsedSchema> versions = new ArrayList<>();
        for (String fields : history.split(" > ", -1)) {
            String avro = ("{type:record,name:R,fields:[" + fields + "]}")
                    .replaceAll("\\b(?!null)[A-Za-z.]+", "\"$0\"")
                    .replace("Null", "null");
            String proto =
                    "syntax = \"proto3\"; import \"google/protobuf/any.proto\"; import \"google/protobuf/wrappers.proto\";"
                            + " import \"google/protobuf/timestamp.proto\"; message R { " + fields + " }";
            versions.add(SchemaParser.parse(
                    fields.startsWith("{")
                            ? SchemaSource.of(SchemaType.AVRO, avro)
                            : SchemaSource.of(SchemaType.PROTOBUF, proto),
                    Strictness.STRICT));
        }
        return versions;
    }
}
