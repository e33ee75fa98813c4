package io.chronik.sql.table.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JsonScannerTest {
    private static final JsonFactory JACKSON = new JsonFactory();
    private static final byte[] SYNTAX = "{}[]\",:\\u0123456789.eE+- \n\ttfn".getBytes(UTF_8);
    private static final List<String> SEEDS = List.of(
            "{\"a\":[1,-0.5e+3,true,false,null],\"b\\u00e9\" : {\"c\":\"é€😀 and a longer text\\n\\\"\"}}",
            " [[],{},\"\",0] ",
            "-9223372036854775808",
            "12345.678",
            "\"\\ud83d\\ude00\\/\"");

    @Test
    void acceptsExactlyWhatJacksonAcceptsAndReadsTheSameNumbers() {
        Random random = new Random(1);
        for (int round = 0; round < 20_000 * Integer.getInteger("test.scale", 1); round++) {
            byte[] seed = SEEDS.get(random.nextInt(SEEDS.size())).getBytes(UTF_8);
            for (int edits = random.nextInt(3); edits > 0; edits--) {
                seed[random.nextInt(seed.length)] =
                        random.nextInt(4) == 0 ? (byte) random.nextInt() : SYNTAX[random.nextInt(SYNTAX.length)];
            }
            // The bytes after a cut stay in the array, as the next record does in a batch.
            int end = random.nextInt(4) == 0 ? random.nextInt(seed.length) : seed.length;
            check(seed, end);
        }
    }

    @Test
    void membersAreFoundWhateverRecordsCameBefore() {
        List<String> wanted = List.of("id", "ie", "country", "a_rather_long_name", "é");
        byte[] usual = """
                {"id":1,"country" :"DE","\\u00e9":{"id":2},"a_rather_long_name":[],"ie":null,"id":3}, padding follows\
                """.getBytes(UTF_8);
        int length = usual.length - ", padding follows".length();
        MemberPositions found = new MemberPositions(wanted);
        Random random = new Random(2);
        for (int round = 0; round < 5_000 * Integer.getInteger("test.scale", 1); round++) {
            byte[] in = usual.clone();
            if (random.nextBoolean()) in[1 + random.nextInt(length - 1)] = SYNTAX[random.nextInt(SYNTAX.length)];
            int end = random.nextInt(4) == 0 ? 1 + random.nextInt(length) : length;

            int objectEnd = JsonScanner.object(in, 0, end, found);

            String text = new String(in, 0, end, UTF_8);
            assertThat(objectEnd).as(text).isEqualTo(JsonScanner.value(in, 0, end));
            if (objectEnd < 0) continue;
            Map<String, Integer> starts = new HashMap<>();
            JsonScanner.forEachMember(in, 0, objectEnd, (name, start, _) -> starts.put(name, start));
            for (int i = 0; i < wanted.size(); i++)
                assertThat(found.has(i) ? found.start(i) : -1)
                        .as(text)
                        .isEqualTo(starts.getOrDefault(wanted.get(i), -1));
        }
    }

    @Test
    void anyByteAtAnyPlaceOfARepeatedRecordIsReadAsJacksonReadsIt() {
        String record = "{\"n\":1029384,\"a_rather_long_name\": \"some plain text\",\"m\":0}";
        byte[] usual = (record + " and the record that follows").getBytes(UTF_8);
        int end = record.length();
        MemberPositions found = new MemberPositions(List.of("n"));
        for (int edit = 256; edit < 256 * end; edit++) {
            byte[] in = usual.clone();
            in[edit / 256] = (byte) edit;
            assertThat(JsonScanner.object(usual, 0, end, found)).isEqualTo(end);

            boolean isValid = JsonScanner.object(in, 0, end, found) == end;

            assertThat(isValid).as(new String(in, UTF_8)).isEqualTo(isValidForJackson(in, end));
            if (isValid && found.has(0) && found.isPlain(0))
                assertThat(JsonNumbers.ofPlain(in, found.start(0), found.end(0)))
                        .isEqualTo(JsonNumbers.toLong(in, found.start(0), found.end(0)));
        }
    }

    @Test
    void namesAndWhiteSpaceThatAreTooLongToRememberAreStillRead() {
        for (int length : List.of(1, 123, 124, 125, 126, 1_000)) {
            String name = "n".repeat(length);
            MemberPositions found = new MemberPositions(List.of(name, "b"));
            for (String first : List.of("a", name, name, name.substring(1) + "x", "a", name)) {
                byte[] in = ("{\"" + first + "\":1," + " ".repeat(length) + "\"b\":2}").getBytes(UTF_8);

                assertThat(JsonScanner.object(in, 0, in.length, found)).isEqualTo(in.length);

                assertThat(found.has(0)).isEqualTo(first.equals(name));
                if (found.has(0)) assertThat(in[found.start(0)]).isEqualTo((byte) '1');
                assertThat(in[found.start(1)]).isEqualTo((byte) '2');
            }
        }
    }

    private static void check(byte[] in, int end) {
        String text = new String(in, 0, end, UTF_8);
        int start = JsonScanner.space(in, 0, end);
        int valueEnd = JsonScanner.value(in, start, end);
        boolean isValid = valueEnd >= 0 && JsonScanner.space(in, valueEnd, end) == end;
        assertThat(isValid).as(text).isEqualTo(isValidForJackson(in, end));
        if (!isValid || in[start] == '"' || in[start] > '9') return;
        assertThat(JsonNumbers.toDouble(in, start, valueEnd)).as(text).isEqualTo(Double.parseDouble(text));
        if (!JsonNumbers.isInteger(in, start, valueEnd)) return;
        assertThat(JsonNumbers.isLong(in, start, valueEnd))
                .as(text)
                .isEqualTo(new BigInteger(text.trim()).bitLength() < 64);
    }

    /// Jackson's own UTF-8 decoder is lenient, so the JDK's decodes first.
    private static boolean isValidForJackson(byte[] in, int end) {
        try (JsonParser parser = JACKSON.createParser(
                UTF_8.newDecoder().decode(ByteBuffer.wrap(in, 0, end)).toString())) {
            if (parser.nextToken() == null) return false;
            parser.skipChildren();
            return parser.nextToken() == null;
        } catch (IOException invalid) {
            return false;
        }
    }
}
