package io.chronik.tiers.collect;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.owner.OwnerMarker;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StoredFormsTest {
    private static final long[] IDS = {-5, 0, 1, Long.MAX_VALUE};
    private static final String MARKER =
            "owners/000000000000000042-ffffffffffffffff0000000000000002-1-5L6g3nShT-eMCtK--X86sw";

    @Test
    void pinOfVersionOneKeepsItsBytes() throws IOException {
        try (InputStream golden = requireNonNull(getClass().getResourceAsStream("pin-1.hex"))) {
            byte[] bytes =
                    HexFormat.of().parseHex(new String(golden.readAllBytes(), StandardCharsets.US_ASCII).strip());

            assertThat(Pin.decode(bytes, "pins/a")).isEqualTo(IDS);
            assertThat(Pin.encode(IDS)).isEqualTo(bytes);
        }
    }

    @Test
    void truncatedOrChangedPinIsRejected() {
        byte[] pin = Pin.encode(IDS);
        for (int bit = 0; bit < 8 * pin.length; bit++) {
            byte[] changed = pin.clone();
            changed[bit / 8] ^= (byte) (1 << (bit % 8));
            for (byte[] bytes : List.of(changed, Arrays.copyOf(pin, bit / 8))) {
                assertThatThrownBy(() -> Pin.decode(bytes, "pins/a"))
                        .isInstanceOf(StoreFailure.class)
                        .hasMessageContaining("pins/a");
            }
        }
    }

    @Test
    void markerKeepsItsKey() {
        assertThat(OwnerMarker.parse(MARKER))
                .contains(new OwnerMarker(42, new Uuid(-1, 2), 1, "5L6g3nShT-eMCtK--X86sw"));
    }

    @Test
    void changedMarkerNeverAllowsAClusterWithoutAClaimToWrite() {
        Random random = new Random(1);
        for (int i = 0; i < 2_000 * Integer.getInteger("test.scale", 1); i++) {
            char[] key =
                    MARKER.substring(0, 1 + random.nextInt(MARKER.length())).toCharArray();
            key[random.nextInt(key.length)] = (char) random.nextInt(128);

            assertThat(Ownership.of(List.of(new String(key)), Optional.empty(), "s3://b", "other", 0)
                            .state())
                    .isEqualTo(Ownership.State.FOREIGN);
        }
    }

    @Test
    @Tag("slow")
    void idSetHoldsAMillionIds() {
        long[] ids = LongStream.concat(LongStream.range(0, 1_000), new Random(1).longs(1_000_000))
                .toArray();
        IdSet set = new IdSet();

        Arrays.stream(ids).forEach(set::add);
        Arrays.stream(ids).forEach(set::add);

        assertThat(Arrays.stream(ids).allMatch(set::contains)).isTrue();
        assertThat(new Random(2).longs(100_000).noneMatch(set::contains)).isTrue();
        assertThat(set.sorted().length).isEqualTo(ids.length);
    }
}
