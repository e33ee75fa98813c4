package io.chronik.search.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.schemas.connect.ConnectEnvelope;
import io.chronik.search.protocol.IndexSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.junit.jupiter.api.Test;

class RecordMapperTest {
    private static final int SCALE = Integer.getInteger("test.scale", 1);

    private RecordMapper mapper = mapper(List.of());

    @Test
    void kindsFollowFromTheValues() {
        String value = """
                {"n":1,"d":1.5,"big":99999999999999999999,"b":true,"at":"2026-12-27T10:00Z","none":null,
                 "o":[{"s":"x"},{"s":"y"}]}""";

        mapper.map(new RecordAddress(0, 0), 5, new RecordText("k", value, false, List.of(Map.entry("h", "v"))));

        assertThat(mapper.mapping().fields())
                .hasToString("{_headers.h=[TEXT, KEYWORD], _key=[TEXT, KEYWORD], _offset=[LONG], _partition=[LONG],"
                        + " _timestamp=[DATE], at=[DATE], b=[BOOLEAN], big=[DOUBLE], d=[DOUBLE], n=[LONG],"
                        + " o.s=[TEXT, KEYWORD]}");
    }

    @Test
    void fieldThatChangesItsTypeKeepsAllValues() {
        assertThat(fields("{\"a\":1}")).containsExactly("l:a");
        assertThat(fields("{\"a\":\"one\"}")).containsExactly("t:a", "k:a");
        assertThat(fields("{\"a\":{\"b\":1.5}}")).containsExactly("d:a.b");
    }

    @Test
    void valueThatIsNoJsonObjectIsText() {
        for (String value : List.of("plain words", "{\"a\":1", "{\"a\":1} {}", "[".repeat(100) + "}]", ""))
            assertThat(fields(value)).as(value).containsExactly("t:_value", "k:_value");
        assertThat(fields("4711")).containsExactly("l:_value", "t:_value", "k:_value");
    }

    @Test
    void recordCannotForgeItsAddress() {
        MappedRecord record = map("{\"_offset\":7,\"_partition\":\"seven\"}");

        assertThat(record.skippedFields()).isEqualTo(2);
        assertThat(record.fields())
                .extracting(IndexableField::name)
                .containsExactly("l:_partition", "l:_offset", "gap", "t:_overflow", "gap", "t:_overflow");
    }

    @Test
    void tenThousandFieldsLeaveRoomForLaterRecordsAndStaySearchable() {
        MappedRecord wide = map(wide("f", 10_000));

        assertThat(wide.skippedFields()).isEqualTo(9_901);
        assertThat(wide.fields())
                .filteredOn(field -> field.name().startsWith("t:"))
                .hasSize(10_000);
        assertThat(fields("{\"later\":1}")).containsExactly("l:later");
        for (int i = 0; i < 20; i++) map(wide("g" + i + "_", 100));
        assertThat(mapper.mapping().fields()).hasSizeLessThanOrEqualTo(RecordMapper.MAX_FIELDS);
    }

    @Test
    void plainJsonHasItsVectorUnderEitherNameOfARenamedField() {
        var vectors = new IndexSpec.Vectors("old", List.of(), Optional.empty(), "cosine");
        var spec = new IndexSpec("t", Uuid.ONE_UUID, false, "standard", List.of(), Optional.of(vectors));
        mapper = new RecordMapper(
                new NamedFields(spec, Map.of("old", List.of("new", "other"))), Mapping.EMPTY, List.of());

        assertThat(map("{\"new\":[1,2]}").vector()).containsExactly(1, 2);
        assertThat(map("{\"old\":[3,4]}").vector()).containsExactly(3, 4);
        assertThat(map("{\"other\":[5,6]}").vector()).containsExactly(5, 6);
    }

    @Test
    void embeddedTextHasNeitherBytesNorTheCopiesInAnEnvelope() {
        var vectors = new IndexSpec.Vectors("e", List.of("note", "payload"), Optional.empty(), "cosine");
        mapper = new RecordMapper(
                new NamedFields(
                        new IndexSpec("t", Uuid.ONE_UUID, false, "standard", List.of(), Optional.of(vectors)),
                        Map.of()),
                Mapping.EMPTY,
                List.of());
        byte[] json = """
                {"schema":{"type":"struct","fields":[{"field":"note","type":"string"},{"field":"blob","type":"bytes"}]},
                 "payload":{"note":"red kettle","blob":"AAAA"}}""".getBytes(StandardCharsets.UTF_8);
        ConnectEnvelope envelope = Objects.requireNonNull(ConnectEnvelope.read(json, 0, json.length));

        var record = new RecordText(null, envelope.json(), false, List.of(), envelope.dataType(), Optional.empty());

        assertThat(mapper.map(new RecordAddress(0, 0), 1, record).embeddedText())
                .isEqualTo("red kettle");
    }

    @Test
    void onlySelectedFieldsAreIndexed() {
        mapper = mapper(List.of("a", "c.d"));

        assertThat(fields("{\"a\":{\"x\":1},\"ab\":1,\"c\":{\"d\":1,\"e\":1}}")).containsExactly("l:a.x", "l:c.d");
    }

    @Test
    void proseLosesItsKeywordUnlessTheTopicAsksForIt() {
        mapper = mapper(List.of("*", "kept.keyword"));

        for (int i = 0; i < 6_000; i++)
            map("{\"lost\":\"a b c d %d\",\"kept\":\"a b c d %d\",\"id\":\"order-%d\"}".formatted(i, i, i));

        assertThat(mapper.mapping().paths(FieldKind.KEYWORD)).containsExactly("id", "kept");
        assertThat(mapper.mapping().prosePaths()).containsExactly("lost");
    }

    @Test
    void luceneAcceptsEveryCorruptRecord() throws IOException {
        String valid = "{\"a\":[1,-2.5e3,true,null,\"2026-02-28T23:59:59.5+01:00\",{\"_key\":\"\\ud800é\"}],\"\":[[]]}";
        String noise = "{}[],:\"\\0.9eE-+TZ_a \ud800";
        Random random = new Random(1);
        try (var writer =
                new IndexWriter(new ByteBuffersDirectory(), new IndexWriterConfig(Analyzers.named("english")))) {
            writer.addDocument(
                    map("{\"a\":".repeat(400) + "\"x\"" + "}".repeat(400)).fields());
            writer.addDocument(map("[".repeat(5_000) + "]".repeat(5_000)).fields());
            writer.addDocument(map("x".repeat(100_000)).fields());
            for (int i = 0; i < 2_000 * SCALE; i++) {
                StringBuilder value = new StringBuilder(valid);
                for (int changes = 1 + random.nextInt(2); changes > 0; changes--)
                    value.setCharAt(random.nextInt(value.length()), noise.charAt(random.nextInt(noise.length())));
                writer.addDocument(map(value.toString()).fields());
            }
            assertThat(writer.getDocStats().numDocs).isEqualTo(3 + 2_000 * SCALE);
        }
    }

    @Test
    void datesAgreeWithJavaTime() {
        Random random = new Random(1);
        for (int i = 0; i < 500 * SCALE; i++) {
            Instant instant =
                    Instant.ofEpochSecond(random.nextLong(-1L << 34, 1L << 36), random.nextInt(1_000_000_000));
            ZoneOffset zone = ZoneOffset.ofTotalSeconds(random.nextInt(-48, 48) * 900);
            assertThat(IsoDates.parse(instant.atOffset(zone).toString())).hasValue(instant);
        }
        for (String text : List.of("2026-02-30", "2026-01-01T25:00", "2026-01-01T10", "2026-01-01 and more"))
            assertThat(IsoDates.parse(text)).as(text).isEmpty();
    }

    private static RecordMapper mapper(List<String> fields) {
        return new RecordMapper(
                new NamedFields(
                        new IndexSpec("t", Uuid.ONE_UUID, false, "standard", fields, Optional.empty()), Map.of()),
                Mapping.EMPTY,
                List.of());
    }

    private static String wide(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "\"" + prefix + i + "\":\"x\"")
                .collect(Collectors.joining(",", "{", "}"));
    }

    private MappedRecord map(String value) {
        return mapper.map(new RecordAddress(0, 0), -1, new RecordText(null, value, false, List.of()));
    }

    /// Without the record's address.
    private List<String> fields(String value) {
        return map(value).fields().stream().skip(2).map(IndexableField::name).toList();
    }
}
