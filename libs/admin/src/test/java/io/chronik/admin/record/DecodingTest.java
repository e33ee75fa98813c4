package io.chronik.admin.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaCache;
import io.chronik.protocol.Json;
import io.chronik.protocol.JsonObject;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.protocol.RegistryResponse;
import io.chronik.schemas.wire.WireFormat;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DecodingTest {
    private static final String SCHEMA = """
            {"type":"record","name":"Order","fields":[{"name":"total","type":"int"},
             {"name":"status","type":{"type":"enum","name":"Status","symbols":["OPEN","PAID"]}}]}""";
    private static final byte[] PAID_21 = {42, 2};
    private static final byte[] OPEN_1 = {2, 0};
    private static final UUID GUID = new UUID(1, 2);

    private final RegistryClient client = new RegistryClient(request ->
            request.path().contains("9") || request.path().contains("subjects")
                    ? RegistryResponse.error(40403, "not found")
                    : RegistryResponse.ok(
                            request.path().contains("versions")
                                            || request.path().containsAll(List.of("guids", "ids"))
                                    ? "[]"
                                    : Json.line(Map.of("schema", SCHEMA))));
    private final Decoding decoding = new Decoding(new RecordDecoder(client, new SchemaCache(), () -> 0), "orders");
    private final Header[] idHeader = {
        new RecordHeader(WireFormat.VALUE_HEADER, WireFormat.header(GUID, SchemaType.AVRO, List.of()))
    };
    private final MemoryLog log = new MemoryLog(0)
            .add(
                    Compression.NONE,
                    new SimpleRecord(0, null, prefixed(1, PAID_21)),
                    new SimpleRecord(0, prefixed(1, PAID_21), prefixed(1, OPEN_1)),
                    new SimpleRecord(0, null, PAID_21, idHeader),
                    new SimpleRecord(0, null, prefixed(9, PAID_21)),
                    new SimpleRecord(0, null, "plain".getBytes(UTF_8)));

    /// None of the terms occurs in the stored bytes.
    @ParameterizedTest
    @CsvSource({"value.status=PAID,0 2", "value.total>20,0 2", "key.total=21,1", "paid,0 1 2", "/OP.N/,1"})
    void filtersMatchTheDecodedJsonInBothDirections(String filter, String offsets) {
        for (boolean backwards : List.of(false, true)) {
            assertThat(search(filter, backwards, 100, decoding))
                    .extracting(record -> Long.toString(record.offset()))
                    .containsExactlyInAnyOrder(offsets.split(" ", -1));
        }
        assertThat(search(filter, false, 100, Decoding.NONE)).isEmpty();
    }

    @Test
    void numbersInQuotesAreComparedAsNumbers() {
        String schema = "syntax = \"proto3\"; message M { int64 n = 1; }";
        RegistryClient protobuf = new RegistryClient(
                _ -> RegistryResponse.ok(Json.line(Map.of("schemaType", "PROTOBUF", "schema", schema))));
        Decoding how = new Decoding(new RecordDecoder(protobuf, new SchemaCache(), () -> 0), "orders");
        log.add(
                Compression.NONE,
                new SimpleRecord(WireFormat.withPrefix(1, SchemaType.PROTOBUF, List.of(), new byte[] {8, 9})),
                new SimpleRecord(WireFormat.withPrefix(1, SchemaType.PROTOBUF, List.of(), new byte[] {8, 100})),
                new SimpleRecord("{\"n\":\"100\"}".getBytes(UTF_8)));

        assertThat(search("value.n>20", false, 100, how))
                .extracting(FoundRecord::offset)
                .containsExactly(6L, 7L);
    }

    @Test
    void aDecodedValueIsCutAsJsonAndKeepsItsStoredSize() {
        assertThat(Json.line(search("", false, 9, decoding).getFirst().value()))
                .isEqualTo("{\"size\":7,\"text\":\"{\\\"total\\\":\",\"cut\":true,"
                        + "\"schema\":{\"type\":\"AVRO\",\"id\":1},\"decodedSize\":28}");
    }

    @Test
    void otherRecordsAreShownAsWithoutDecoding() {
        List<FoundRecord> raw = search("", false, 100, Decoding.NONE);
        List<FoundRecord> decoded = search("", false, 100, decoding);

        assertThat(decoded.get(4)).isEqualTo(raw.get(4));
        assertThat(Json.line(decoded.get(3).value()))
                .isEqualTo(Json.line(raw.get(3).value())
                        .replace("}", ",\"schemaError\":\"schema id 9: not in the registry\"}"));
    }

    @Test
    void aPrintedRecordIsEncodedAgainToTheSameBytes() {
        String value = "\"value\":\"{\\\"total\\\":21,\\\"status\\\":\\\"PAID\\\"}\"";
        String header = Json.line(Map.of(
                "key",
                WireFormat.VALUE_HEADER,
                "value",
                HexFormat.of().formatHex(idHeader[0].value()),
                "valueEncoding",
                "hex"));

        assertThat(valueOf("{" + value + ",\"valueSchema\":{\"id\":1}}")).isEqualTo(prefixed(1, PAID_21));
        assertThat(valueOf("{" + value + ",\"valueSchema\":{\"guid\":\"" + GUID + "\"},\"headers\":[" + header + "]}"))
                .isEqualTo(PAID_21);
    }

    private byte[] valueOf(String json) {
        return Utils.toArray(
                NewRecord.of(JsonObject.parse(json), 0, client).record().value());
    }

    private List<FoundRecord> search(String filter, boolean backwards, int shownBytes, Decoding how) {
        Search.Query query = new Search.Query(Filter.parse(filter), backwards, 10, shownBytes, how);
        return Search.page(List.of(new Search.OffsetRange(log, 0, log.end)), query, (_, _) -> true)
                .records();
    }

    private static byte[] prefixed(int id, byte[] payload) {
        return WireFormat.withPrefix(id, SchemaType.AVRO, List.of(), payload);
    }
}
