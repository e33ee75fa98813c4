package io.chronik.schemas.wire;

import static io.chronik.schemas.SchemaType.AVRO;
import static io.chronik.schemas.SchemaType.PROTOBUF;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.schemas.InvalidPayloadException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WireFormatTest {
    private static final UUID GUID = UUID.fromString("00112233-4455-6677-8899-aabbccddeeff");
    private static final String GUID_HEADER = "0100112233445566778899aabbccddeeff";
    private static final byte[] PAYLOAD = {0x7f};

    @Test
    void prefixHasTheIdAndOnlyForProtobufTheMessageIndexes() {
        assertThat(WireFormat.withPrefix(258, AVRO, List.of(), PAYLOAD))
                .asHexString()
                .isEqualTo("00000001027F");
        assertThat(WireFormat.withPrefix(1, PROTOBUF, List.of(), PAYLOAD))
                .asHexString()
                .isEqualTo("0000000001007F");
        assertThat(WireFormat.withPrefix(1, PROTOBUF, List.of(0), PAYLOAD))
                .asHexString()
                .isEqualTo("0000000001007F");
        assertThat(WireFormat.withPrefix(1, PROTOBUF, List.of(1, 64), PAYLOAD))
                .asHexString()
                .isEqualTo("0000000001040280017F");
    }

    @Test
    void prefixIsReadFromThePositionWhichStays() throws Exception {
        ByteBuffer data = bytes("ff0000000102040280017f").position(1);

        Envelope envelope = WireFormat.read(null, data).orElseThrow();

        assertThat(envelope.id()).isEqualTo(new SchemaId.Id(258));
        assertThat(envelope.body(PROTOBUF)).isEqualTo(new Envelope.Body(List.of(1, 64), bytes("7f")));
        assertThat(envelope.body(AVRO)).isEqualTo(new Envelope.Body(List.of(), bytes("040280017f")));
        assertThat(data.position()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "00000000", "0100000001", "00ffffff00"})
    void bytesWithoutAPrefixHaveNoId(String hex) throws Exception {
        assertThat(WireFormat.prefixId(bytes(hex))).isEqualTo(WireFormat.NO_ID);
        assertThat(WireFormat.read(null, bytes(hex))).isEmpty();
    }

    @Test
    void headerTakesPrecedenceOverWhatLooksLikeAPrefix() throws Exception {
        byte[] header = WireFormat.header(GUID, PROTOBUF, List.of(1));

        Envelope envelope =
                WireFormat.read(ByteBuffer.wrap(header), bytes("0000000001")).orElseThrow();

        assertThat(header).asHexString().isEqualToIgnoringCase(GUID_HEADER + "0202");
        assertThat(envelope.id()).isEqualTo(new SchemaId.Guid(GUID));
        assertThat(envelope.body(PROTOBUF)).isEqualTo(new Envelope.Body(List.of(1), bytes("0000000001")));
    }

    @Test
    void headerMayHoldAnId() throws Exception {
        assertThat(WireFormat.read(bytes("0000000007"), bytes("")).orElseThrow().id())
                .isEqualTo(new SchemaId.Id(7));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "010011", "0200112233445566778899aabbccddeeff"})
    void malformedHeaderIsRejected(String hex) {
        assertThatThrownBy(() -> WireFormat.read(bytes(hex), bytes("0000000001")))
                .hasMessageContaining("malformed");
    }

    @ParameterizedTest
    @CsvSource({"'',truncated", "0402,truncated", "01,negative", "feffffff0f,nested", "02feffffff7f,too large"})
    void malformedMessageIndexesAreRejected(String hex, String reason) throws Exception {
        Envelope envelope = WireFormat.read(null, bytes("0000000001" + hex)).orElseThrow();

        assertThatThrownBy(() -> envelope.body(PROTOBUF)).hasMessageContaining(reason);
    }

    @Test
    void randomBytesAreRejectedOrArePathsThatCanBeWrittenAgain() throws Exception {
        Random random = new Random(1);
        for (int i = 0; i < 20_000 * Integer.getInteger("test.scale", 1); i++) {
            byte[] bytes = new byte[random.nextInt(12)];
            for (int at = 0; at < bytes.length; at++) {
                bytes[at] = (byte) (random.nextBoolean() ? random.nextInt() : 2 * random.nextInt(3));
            }
            List<Integer> path;
            try {
                path = MessageIndexes.read(ByteBuffer.wrap(bytes));
            } catch (InvalidPayloadException rejected) {
                continue;
            }
            assertThat(MessageIndexes.read(ByteBuffer.wrap(MessageIndexes.write(path))))
                    .isEqualTo(path.equals(List.of(0)) ? List.of() : path);
        }
    }

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex));
    }
}
