package io.chronik.log.cleaner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class KeyOffsetsTest {
    private static final int KEYS = 3_000;

    private final KeyOffsets map = new KeyOffsets(KEYS);

    private KeyOffsets at(int key) {
        map.add(ByteBuffer.allocate(Integer.BYTES).putInt(0, key), 0, Integer.BYTES);
        return map;
    }

    @Test
    void aKeyIsTheSameInAnyPiecesAndDiffersFromItsPrefixesAlsoBeyondTheLimit() {
        KeyOffsets small = new KeyOffsets(8);
        for (int length = 0; length < KEYS; length++) {
            small.add(ByteBuffer.allocate(length), 0, length);
            small.put(length);
        }

        for (int length = 0; length < KEYS; length++) {
            small.add(ByteBuffer.allocate(length), 0, length / 3);
            small.add(ByteBuffer.allocate(length), length / 3, length - length / 3);
            assertThat(small.offsetIn(small.find())).isEqualTo(length);
        }
    }

    @Test
    void eachKeyKeepsItsNewestOffsetWhileTheMapGrows() {
        for (int key = 0; key < KEYS; key++) at(key).put(key);
        for (int key = 0; key < KEYS; key += 2) at(key).put(KEYS + key);

        for (int key = 0; key < KEYS; key++)
            assertThat(map.offsetIn(at(key).find())).isEqualTo(key % 2 == 0 ? KEYS + key : key);
        assertThat(map.offsetIn(at(KEYS).find())).isEqualTo(-1);
        assertThat(map.hasRoomFor(0)).isTrue();
        assertThat(map.hasRoomFor(1)).isFalse();
    }
}
