package io.chronik.log;

import io.chronik.log.read.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/// The responses of a [CrashSimulation] that have not been sent yet. Each holds a slice while the log goes on, and
/// must then send the bytes that the slice had at first.
final class SimulatedReaders {
    private static final int MAX_HELD = 6;

    private final SimulatedDisk disk;
    private final Random random;
    private final List<Held> held = new ArrayList<>();

    /// `lent` is empty if the response copies its bytes when it is sent.
    private record Held(SimulatedLog of, LogSlice slice, List<ByteBuffer> lent, ByteBuffer expected) {}

    SimulatedReaders(SimulatedDisk disk, Random random) {
        this.disk = disk;
        this.random = random;
    }

    /// Reads somewhere in `log`, and perhaps sends an earlier response.
    void read(SimulatedLog log) throws IOException {
        if (held.size() > random.nextInt(MAX_HELD)) send(held.remove(random.nextInt(held.size())));
        Optional<LogSlice> found = log.readSomewhere();
        if (found.isEmpty()) return;
        LogSlice slice = found.get();
        if (slice.isInMemory()) {
            disk.faults((operation, path) -> {
                throw new AssertionError(operation + " of " + path + " for a slice that is in memory");
            });
        }
        ByteBuffer expected = slice.copy();
        disk.faults(SimulatedDisk.Faults.NONE);
        held.add(new Held(log, slice, random.nextBoolean() ? slice.lend() : List.of(), expected));
    }

    /// Call before `log` is truncated, which only lent bytes outlast.
    void sendCopies(SimulatedLog log) throws IOException {
        for (int i = held.size() - 1; i >= 0; i--) {
            if (held.get(i).of == log && held.get(i).lent.isEmpty()) send(held.remove(i));
        }
    }

    void sendAll() throws IOException {
        while (!held.isEmpty()) send(held.removeLast());
    }

    /// The process is gone.
    void forget() {
        held.clear();
    }

    private void send(Held response) throws IOException {
        try (LogSlice slice = response.slice) {
            ByteBuffer sent = ByteBuffer.allocate(slice.sizeBytes());
            for (ByteBuffer view : response.lent) sent.put(view);
            if (response.lent.isEmpty()) {
                slice.copyTo(sent.limit(random.nextInt(slice.sizeBytes())));
                slice.copyTo(sent.position(), sent.limit(slice.sizeBytes()));
            }
            if (!sent.flip().equals(response.expected)) {
                throw new AssertionError(response.of.id + ": the slice at " + slice.baseOffset() + " has changed");
            }
        }
    }
}
