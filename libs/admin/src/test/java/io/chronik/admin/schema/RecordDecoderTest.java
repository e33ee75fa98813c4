package io.chronik.admin.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.carrier.BindingRequest;
import io.chronik.protocol.Failure;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import io.chronik.schemas.wire.WireFormat;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecordDecoderTest {
    private static final byte[] NUMBER_21 = {42};

    private final List<RegistryRequest> requests = new ArrayList<>();
    private RegistryTransport registry = _ -> RegistryResponse.ok("{\"schema\":\"\\\"int\\\"\"}");
    private long nowMs;
    private final RecordDecoder decoder = new RecordDecoder(
            new RegistryClient(request -> {
                if (BindingRequest.topicOf(request).isPresent()) return BindingRequest.response(Map.of());
                requests.add(request);
                return registry.send(request);
            }),
            new SchemaCache(),
            () -> nowMs);

    @Test
    void aSchemaIsFetchedOnceInTheContextOfTheTopic() {
        assertThat(json(value(7))).isEqualTo("21");
        assertThat(json(value(7))).isEqualTo("21");

        assertThat(requests)
                .containsExactly(
                        RegistryRequest.of("GET", "schemas", "ids", "7").withParameter("subject", "t-value"));
    }

    @Test
    void plainBytesAndSmallLongsNeedNoRegistry() {
        for (byte[] data : List.of(new byte[0], "hello".getBytes(UTF_8), new byte[] {0, 1}, new byte[8]))
            assertThat(decoder.decode("t", RecordPart.VALUE, null, ByteBuffer.wrap(data)))
                    .isEqualTo(Decoded.PLAIN);
        assertThat(requests).isEmpty();
    }

    @Test
    void anUnknownIdIsLookedUpAgainOnlyAfterAWhile() {
        RegistryTransport working = registry;
        registry = _ -> RegistryResponse.error(40403, "Schema not found");
        assertThat(value(7)).isEqualTo(new Decoded.Undecodable("schema id 7: not in the registry"));
        assertThat(decoder.decode("t", RecordPart.KEY, null, encoded(7, NUMBER_21)))
                .isEqualTo(Decoded.PLAIN);

        registry = working;
        assertThat(value(7)).isInstanceOf(Decoded.Undecodable.class);
        nowMs += SchemaCache.TTL_MS;
        assertThat(json(value(7))).isEqualTo("21");
    }

    @Test
    void binaryValuesWithEverNewIdsNeitherFloodTheRegistryNorHideOtherValues() {
        readUnknownIds(RegistryResponse.ok("{\"maxId\":1}"));

        assertThat(requests).hasSizeLessThan(10);
        assertThat(json(value(1))).isEqualTo("21");
        assertThat(json(value(2))).as("registered since").isEqualTo("21");
    }

    @Test
    void unknownIdsHideNoValuesIfTheRegistryDoesNotTellItsHighestId() {
        readUnknownIds(RegistryResponse.error(405, "Method not allowed"));

        assertThat(json(value(2_000_000))).isEqualTo("21");
    }

    private void readUnknownIds(RegistryResponse maxId) {
        RegistryTransport working = registry;
        registry = request -> request.path().contains("max-id") ? maxId : RegistryResponse.error(40403, "not found");
        for (int id = 1_000_000; id < 1_000_300; id++) assertThat(value(id)).isInstanceOf(Decoded.Undecodable.class);
        registry = working;
    }

    @Test
    void aRegistryThatDoesNotRespondIsLeftAloneAndKnownSchemasKeepWorking() {
        assertThat(json(value(1))).isEqualTo("21");
        nowMs += SchemaCache.TTL_MS;
        registry = _ -> {
            throw new Failure("no response");
        };

        assertThat(json(value(1))).isEqualTo("21");
        assertThat(value(2)).isEqualTo(new Decoded.Undecodable("schema id 2: no response"));
        assertThat(requests).hasSize(2);
    }

    @Test
    void aRevokedPermissionTakesEffect() {
        assertThat(json(value(1))).isEqualTo("21");
        registry = _ -> RegistryResponse.error(40301, "denied");
        nowMs += SchemaCache.TTL_MS;

        assertThat(value(1)).isEqualTo(new Decoded.Undecodable("schema id 1: denied"));
    }

    @Test
    void theLeastRecentlyUsedSchemaIsEvicted() {
        for (int id = 1; id <= SchemaCache.MAX_ENTRIES + 1; id++)
            assertThat(json(value(id))).isEqualTo("21");
        requests.clear();

        assertThat(json(value(2))).isEqualTo("21");
        assertThat(requests).isEmpty();
        assertThat(json(value(1))).isEqualTo("21");
        assertThat(requests).hasSize(1);
    }

    @Test
    void aTruncatedPayloadAndAMalformedHeaderAreExplained() {
        assertThat(decoder.decode("t", RecordPart.VALUE, null, encoded(1, new byte[0])))
                .asString()
                .contains("does not match schema id 1");
        assertThat(decoder.decode("t", RecordPart.VALUE, ByteBuffer.allocate(1), ByteBuffer.wrap(NUMBER_21)))
                .asString()
                .contains("header is malformed");
    }

    private Decoded value(int id) {
        return decoder.decode("t", RecordPart.VALUE, null, encoded(id, NUMBER_21));
    }

    private static ByteBuffer encoded(int id, byte[] payload) {
        return ByteBuffer.wrap(WireFormat.withPrefix(id, SchemaType.AVRO, List.of(), payload));
    }

    private static String json(Decoded decoded) {
        return decoded instanceof Decoded.AsJson json ? json.json() : decoded.toString();
    }
}
