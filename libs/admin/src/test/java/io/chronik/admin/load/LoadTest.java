package io.chronik.admin.load;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.schema.RecordEncoder;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import io.chronik.schemas.DataType;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.protocol.RegistryResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// In the tables, `/` ends a line and `'` is a double quote.
class LoadTest {
    private static final int SCALE = Integer.getInteger("test.scale", 1);
    private static final CsvSettings DETECT =
            new CsvSettings(null, null, 0, List.of(), List.of(), List.of(), null, false);
    private static final String ORDER = json("{'type':'record','name':'Order','fields':[{'name':'id','type':'long'},"
            + "{'name':'zip','type':'string'},{'name':'note','type':['string','null'],'default':'none'},"
            + "{'name':'paid','type':'boolean','default':false},"
            + "{'name':'price','type':{'type':'bytes','logicalType':'decimal','precision':18,'scale':3}},"
            + "{'name':'day','type':['null',{'type':'int','logicalType':'date'}]}]}");

    private final List<String> notices = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiter = '@', quoteCharacter = '`', textBlock = """
        a,b/1,x/2.50,                    @ {'a':1,'b':'x'} {'a':2.50,'b':null}
        a;b/1,5;x,y/1.234,5;''           @ {'a':1.5,'b':'x,y'} {'a':1234.5,'b':''}
        a|b/1,234.5|x/1,234|y            @ {'a':1234.5,'b':'x'} {'a':1234,'b':'y'}
        a;b/1 234,5;-1E-05               @ {'a':1234.5,'b':-1E-05}
        sep=;/a,b;c/1;2                  @ {'a,b':1,'c':2}
        /,/a,b,/1,2,//,,/3,4,/           @ {'a':1,'b':2} {'a':3,'b':4}
        a,b/1,2,/3,4,                    @ {'a':1,'b':2} {'a':3,'b':4}
        a, b, c/1, x, 'y, z'             @ {'a':1,'b':'x','c':'y, z'}
        'a','b'/'1','x/''y'''            @ {'a':1,'b':'x\\n\\'y\\''}
        a,b/1.234,5' disk                @ {'a':1.234,'b':'5\\' disk'}
        a,b/10115,+4930/01067,4940       @ {'a':'10115','b':'+4930'} {'a':'01067','b':'4940'}
        a,b/12E3,1.5E3/7001,2            @ {'a':'12E3','b':1.5E3} {'a':'7001','b':2}
        a,b/9007199254740993,12345678901234567890 @ {'a':9007199254740993,'b':'12345678901234567890'}
        a,b/nan,Nan/-inf,x/1e-07,y       @ {'a':'NaN','b':'Nan'} {'a':'-Infinity','b':'x'} {'a':1e-07,'b':'y'}
        a,b/TRUE,NaN/false,1.5           @ {'a':true,'b':'NaN'} {'a':false,'b':1.5}
        a,b/'{''x'':[1.10]}',[x]         @ {'a':{'x':[1.10]},'b':'[x]'}
        ,a/0,True/1,                     @ {'index':0,'a':true} {'index':1,'a':null}
        '','index'/'x',1                 @ {'level_0':'x','index':1}
        ,,a/x,1,2                        @ {'level_0':'x','level_1':1,'a':2}
        ,0,1/0,5,6                       @ {'index':0,'0':5,'1':6}
        ,a/x,1/y,/z,2                    @ {'index':'x','a':1} {'index':'y','a':null} {'index':'z','a':2}
        ,a,b/,1,2                        @ {'a':1,'b':2}
        ,p,p/,min,max/0,1,2              @ {'index':0,'p_min':1,'p_max':2}
        ,p,q/,min,max/city,,/x,1,2       @ {'city':'x','p_min':1,'q_max':2}
        ,p,p/year,2025,2026/city,,/x,1,  @ {'city':'x','p_2025':1,'p_2026':null}
        ,p,p/,q,q/,r,r/,a,b/0,1,2        @ {'index':0,'p_q_r_a':1,'p_q_r_b':2}
        a/x|y/z/w                        @ {'a':'x|y'} {'a':'z'} {'a':'w'}
        """)
    void tablesLoadWithTheirValues(String csv, String records) throws IOException {
        assertThat(String.join(" ", load(text(csv), DETECT))).isEqualTo(json(records));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '@', quoteCharacter = '`', textBlock = """
        a,b/x,'1,234'            @ line 2, column 'b': '1,234' is ambiguous
        a;b/x;7/x;1.234          @ line 3, column 'b': '1.234' is ambiguous
        a,b/'1,5',1.234          @ line 2, column 'b': '1.234' is ambiguous
        a,b/x,192.168.100.200    @ is ambiguous
        a,b;c/1,2;3              @ choose one with --delimiter
        Sales//a,b,c/1,2,3       @ --header-line 3
        Sales;;/a;b;c/1;2;3      @ --header-line 2
        1,x/2,y                  @ line 1 does not look like a header
        a,b,a/1,2,3              @ two columns are named 'a'
        a,,b/0,1,2               @ line 2, column 2 has a value but no name
        ,p,q/,min,max/0,1,2      @ line 3, column 1 has a value but no name
        ,p,p/,q,q/,r,r/,s,s/,a,b/0,1,2      @ two columns are named 'p'
        ,p,o/,q,q/,r,r/,s,s/,a,b/id,,/0,1,2 @ column 1 has a value but no name
        ,p,p/k,q,q/l,r,r/m,s,s/n,a,b/id,,/0,1,2 @ two columns are named 'p'
        ,,Sales/a,b,c/1,2,3      @ --header-line 2
        ,5,x/1,6,y               @ line 1 does not look like a header
        a,b/1.5,'1,2'            @ column 'b': '1,2' is ambiguous, because line 2, column 'a' has '1.5'
        a;b/1,5;1.2              @ column 'b': '1.2' is ambiguous
        a,b/'1,2',1.5/3,none     @ column 'a': '1,2' is ambiguous
        a/'1,234'/'2,500'/'2,50' @ line 4, column 'a': '2,50' is ambiguous
        a,b/'x/y',2/3            @ line 4 has 1 cell instead of 2
        a,b/1,2/3,4,5/6,7        @ line 3 has 3 cells instead of 2
        a,b,c/1,2,/3,4,5,/6,7,   @ line 3 has 4 cells instead of 3
        a,b/1,2/a,b/3,4          @ line 3 repeats the header
        a,b/1,'x/2,y             @ line 2, column 2: the quote is never closed
        a,b/1,'x'y               @ line 2, column 2: text follows the closing quote
        {'a':1}/{'a':2}          @ --jsonl
        /                        @ the input has no header
        """)
    void whatIsUnclearIsRejectedWithItsCause(String csv, String message) {
        assertThatThrownBy(() -> load(text(csv), DETECT))
                .isInstanceOf(Failure.class)
                .hasMessageContaining(json(message));
    }

    @Test
    void aCommaMoreThanInTheHeaderIsReported() throws IOException {
        assertThat(load(text("id,price,note/1,19,99,/2,5,50,"), DETECT)).hasSize(2);

        assertThat(notices).singleElement().asString().contains("decimal comma");
    }

    @Test
    void aDecimalCommaInAFileOfCommasIsReported() throws IOException {
        assertThat(load(text("a,b/x,'1,2'"), DETECT)).containsExactly(json("{'a':'x','b':1.2}"));

        assertThat(notices).singleElement().asString().contains("--text");
    }

    @Test
    void rowNumbersAreLeftOutIfTheSchemaLacksThem() throws IOException {
        try (InputFile input = InputFile.read(new ByteArrayInputStream(text(",id/0,7")), null)) {
            assertThat(CsvColumns.of(
                            new CsvTable(input, DETECT), DETECT, Map.of("id", DataType.Scalar.LONG), notices::add))
                    .extracting(CsvColumn::name)
                    .containsExactly("", "id");
        }
        assertThat(notices).last().asString().contains("left out");
    }

    @Test
    void encodingsAndLineEndingsDoNotMatter() throws IOException {
        for (String ending : List.of("\n", "\r\n", "\r")) {
            for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
                for (String mark : List.of("", "\ufeff")) {
                    String csv = mark + "id\tname" + ending + ("1\tZoë😀" + ending).repeat(3_000) + "\u001a";
                    assertThat(load(csv.getBytes(charset), DETECT))
                            .hasSize(3_000)
                            .containsOnly(json("{'id':1,'name':'Zoë😀'}"));
                }
            }
        }
    }

    @Test
    void anotherEncodingMustBeNamed() throws IOException {
        Charset windows = Charset.forName("windows-1252");
        byte[] bytes = "a,b\n1,x\n2,5 €".getBytes(windows);

        assertThatThrownBy(() -> load(bytes, DETECT)).hasMessageStartingWith("line 3 is not valid UTF-8");
        try (InputFile input = InputFile.read(new ByteArrayInputStream(bytes), windows)) {
            assertThat(texts(new CsvRecords(input, DETECT, null, null, notices::add)))
                    .endsWith(json("{'a':2,'b':'5 €'}"));
        }
    }

    @Test
    void spreadsheetsAndArchivesAreNamed() {
        assertThatThrownBy(() -> load(HexFormat.of().parseHex("504b030414"), DETECT))
                .hasMessageContaining(".xlsx");
        assertThatThrownBy(() -> load(HexFormat.of().parseHex("1f8b0800"), DETECT))
                .hasMessageContaining("gzip");
    }

    @Test
    void theLastRowDecidesTheTypeOfTheFirst() throws IOException {
        assertThat(load(text("a/" + "1/".repeat(5_000) + "none"), DETECT)).startsWith(json("{'a':'1'}"));
        assertThat(notices).singleElement().asString().startsWith("line 5002, column \"a\"");
    }

    @Test
    void rowsAndCellsThatMaySurpriseAreReported() throws IOException {
        assertThat(load("a,b\n'=x,1\n,\nTotal,1\n".getBytes(UTF_8), DETECT)).hasSize(2);
        assertThat(notices)
                .satisfiesExactly(
                        notice -> assertThat(notice).startsWith("line 2").contains("apostrophe"),
                        notice -> assertThat(notice).startsWith("line 4").contains("totals"),
                        notice -> assertThat(notice).contains("--keep-empty-rows"));
    }

    @Test
    void settingsSettleWhatCannotBeDetected() throws IOException {
        var settings = new CsvSettings(
                ';', DecimalMark.COMMA, 2, List.of("", "id", "sum"), List.of("id"), List.of("-"), "id", false);

        assertThat(load(text("Title/;x;x/0;7;1.234/1;8;-"), settings))
                .containsExactly(json("7={'id':'7','sum':1234}"), json("8={'id':'8','sum':null}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '@', quoteCharacter = '`', textBlock = """
        007;10115;;yes;19,99;2024-03-04 @ {'id':7,'zip':'10115','note':null,'paid':true,'price':19.990,'day':'2024-03-04'}
        1.0;;x;;5;                      @ {'id':1,'zip':'','note':'x','paid':false,'price':5.000,'day':null}
        1;a;x;;n.a.;                    @ line 2, column 'price': 'n.a.' is not a number
        1;a;x;;1,234;                   @ line 2, column 'price': '1,234' is ambiguous
        1.000;a;x;;1.5;                 @ line 2, column 'id': '1.000' is ambiguous
        1.23457E+15;a;x;;1;             @ line 2, column 'id': '1.23457E+15' is not a whole number
        1;a;x;maybe;1;                  @ line 2, column 'paid': 'maybe' is not true or false
        1;a;x;;1;45355                  @ line 2 does not match orders
        ;a;x;;1;                        @ line 2 does not match orders
        """)
    void cellsTakeTheTypeOfTheirField(String row, String expected) throws Exception {
        String version = Json.line(Map.of("subject", "orders", "version", 1, "id", 1, "schema", ORDER));
        RecordEncoder encoder = RecordEncoder.of(
                new RegistryClient(_ -> RegistryResponse.ok(version)), "orders", "1", Optional.empty());

        try (InputFile input =
                InputFile.read(new ByteArrayInputStream(text("id;zip;note;paid;price;day/" + row)), null)) {
            if (expected.startsWith("line")) {
                assertThatThrownBy(() -> new CsvRecords(input, DETECT, null, encoder, notices::add).check())
                        .hasMessageStartingWith(json(expected));
                return;
            }
            byte[] value = new CsvRecords(input, DETECT, null, encoder, notices::add)
                    .open()
                    .next()
                    .orElseThrow()
                    .value();
            assertThat(RegistryClient.parse(SchemaSource.of(SchemaType.AVRO, ORDER))
                            .codec(List.of())
                            .toJson(ByteBuffer.wrap(value).position(5)))
                    .isEqualTo(json(expected));
        }
    }

    @Test
    void jsonLinesAreCheckedAndKeptAsWritten() throws IOException {
        assertThat(jsonLines("\ufeff{'a':1.10}\r\r\n\ufeff [2] \n")).containsExactly(json("{'a':1.10}"), "[2]");
        assertThatThrownBy(() -> jsonLines("[\n{}\n]")).hasMessageContaining("jq -c");
        for (String bad : List.of("{'a':NaN}", "{'a':1,'a':2}", "{} {}", "{'a':'x", "'x")) {
            assertThatThrownBy(() -> jsonLines("{}\n" + bad)).hasMessageStartingWith("line 2 is not valid JSON");
        }
    }

    @Test
    void randomTextComesBackAsItWasWritten() throws IOException {
        Random random = new Random(1);
        for (int i = 0; i < 300 * SCALE; i++) {
            String delimiter = pieces(random, 1, ",", ";", "\t", "|");
            StringBuilder csv = new StringBuilder(String.join(delimiter, "a", "b", "c"));
            List<String> expected = new ArrayList<>();
            for (int rows = 1 + random.nextInt(5); rows > 0; rows--) {
                Map<String, @Nullable String> record = new LinkedHashMap<>();
                for (String name : List.of("a", "b", "c")) {
                    String cell =
                            pieces(random, random.nextInt(5), "\"", ",", ";", "\t", "|", "\r", "\n", " ", "é") + "x";
                    boolean isNull = !name.equals("a") && random.nextInt(5) == 0;
                    boolean quotes =
                            Stream.of(delimiter, "\"", "\r", "\n").anyMatch(cell::contains) || random.nextBoolean();
                    record.put(name, isNull ? null : cell);
                    csv.append(name.equals("a") ? pieces(random, 1, "\n", "\r\n", "\r") : delimiter);
                    if (!isNull) csv.append(quotes ? "\"" + cell.replace("\"", "\"\"") + "\"" : cell);
                }
                expected.add(Json.line(record));
            }
            assertThat(load(csv.toString().getBytes(UTF_8), DETECT))
                    .as("%s", csv)
                    .isEqualTo(expected);
        }
    }

    @Test
    @Tag("slow")
    void randomBytesLoadAsValidJsonOrAreRejected() throws IOException {
        Random random = new Random(1);
        int loaded = 0;
        for (int i = 0; i < 3_000 * SCALE; i++) {
            byte[] csv = (pieces(random, 1, "", "a\n", "a,b\n", "a;b\n")
                            + pieces(
                                    random,
                                    random.nextInt(10),
                                    "\"",
                                    ",",
                                    ";",
                                    "\n",
                                    "\r",
                                    " ",
                                    "0",
                                    "1",
                                    "234",
                                    ".",
                                    "-",
                                    "e",
                                    "[",
                                    "]",
                                    "true",
                                    "sep=",
                                    "\u001a",
                                    "\ufeff"))
                    .getBytes(UTF_8);
            if (csv.length > 0 && random.nextInt(10) == 0) csv[random.nextInt(csv.length)] = (byte) random.nextInt();
            try {
                for (String record : load(csv, DETECT)) {
                    assertThat(JsonSyntax.problem(record)).as(record).isEmpty();
                    loaded++;
                }
            } catch (Failure rejected) {
                assertThat(rejected).hasMessageMatching("(?s)(line|the) .*");
            }
        }
        assertThat(loaded).isGreaterThan(100);
    }

    private List<String> load(byte[] csv, CsvSettings settings) throws IOException {
        try (InputFile input = InputFile.read(new ByteArrayInputStream(csv), null)) {
            return texts(new CsvRecords(input, settings, null, null, notices::add));
        }
    }

    private static List<String> jsonLines(String text) throws IOException {
        try (InputFile input =
                InputFile.read(new ByteArrayInputStream(json(text).getBytes(UTF_8)), null)) {
            return texts(new JsonLines(input, null));
        }
    }

    private static List<String> texts(RecordSource records) {
        List<String> texts = new ArrayList<>();
        RecordSource.Cursor cursor = records.open();
        for (var entry = cursor.next(); entry.isPresent(); entry = cursor.next()) {
            byte[] key = entry.get().key();
            texts.add((key == null ? "" : new String(key, UTF_8) + "=")
                    + new String(entry.get().value(), UTF_8));
        }
        return texts;
    }

    private static String pieces(Random random, int count, String... choices) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < count; i++) text.append(choices[random.nextInt(choices.length)]);
        return text.toString();
    }

    private static byte[] text(String table) {
        return json(table).replace('/', '\n').getBytes(UTF_8);
    }

    private static String json(String singleQuoted) {
        return singleQuoted.replace('\'', '"');
    }
}
