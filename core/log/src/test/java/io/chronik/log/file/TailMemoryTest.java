package io.chronik.log.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.SimulatedDisk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TailMemoryTest {
    private static final int BLOCK = 512;
    private static final int PIECE = 8 * BLOCK;

    static TailMemory memory(int bytes) {
        TailLimits limits = new TailLimits(bytes, 1, false, BLOCK, PIECE, 0, 0, 0, 0);
        return new TailMemory(new SimulatedDisk().memory(Path.of("/"), bytes), limits, Runnable::run);
    }

    private record Chunk(int address, int sizeBytes) {}

    @Test
    void aChunkIsAlignedAndUnusedAndIsFoundWheneverOneIsFree() {
        for (int seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            int bytes = random.nextInt(8 * PIECE);
            TailMemory memory = memory(bytes);
            BitSet used = new BitSet();
            List<Chunk> taken = new ArrayList<>();
            for (int step = 0; step < 300; step++) {
                if (!taken.isEmpty() && random.nextInt(5) < 2) {
                    Chunk chunk = taken.remove(random.nextInt(taken.size()));
                    memory.giveBack(chunk.address, chunk.sizeBytes);
                    used.clear(chunk.address, chunk.address + chunk.sizeBytes);
                    continue;
                }
                int size = BLOCK << random.nextInt(4);
                List<Integer> free = freeAddresses(used, bytes, size);
                int address = memory.take(size);
                assertThat(address).as("seed %d", seed).isIn(free.isEmpty() ? List.of(TailMemory.NONE) : free);
                if (address == TailMemory.NONE) continue;
                taken.add(new Chunk(address, size));
                used.set(address, address + size);
                assertThat(memory.usedBytes()).isEqualTo(used.cardinality());
            }
        }
    }

    private static List<Integer> freeAddresses(BitSet used, int bytes, int size) {
        List<Integer> free = new ArrayList<>();
        for (int at = 0; at + size <= bytes; at += size)
            if (used.get(at, at + size).isEmpty()) free.add(at);
        return free;
    }

    @Test
    void memoryIsReleasedOnlyWhenNoChunkIsInUse() {
        TailMemory memory = memory(PIECE);
        int address = memory.take(BLOCK);
        memory.bytes().put(address, (byte) 1);

        assertThat(memory.releaseIfUnused()).isFalse();
        assertThat(memory.bytes().get(address)).isEqualTo((byte) 1);

        memory.giveBack(address, BLOCK);
        assertThat(memory.releaseIfUnused()).isTrue();
        assertThat(memory.bytes().get(address)).isNotEqualTo((byte) 1);
    }
}
