package io.chronik.simulator.machine;

import io.chronik.log.SimulatedDisk;
import io.chronik.log.disk.Disk;
import io.chronik.simulator.environment.SeededRandom;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;

/// The machine loses power, often together with all others, and then has a flipped bit among the last records of its
/// commit journal, or has lost a sector or all of it.
record JournalDamage(BadMachine machine, SeededRandom chance) implements MachineFault {
    static final String NAME = "journal";
    private static final int RECENT_BYTES = 16 << 10;

    @Override
    public void start() {
        machine.cluster().every(chance.between(300, 900), chance, this::strike);
    }

    private void strike() {
        if (!machine.node().isUp()
                || !IntStream.range(0, machine.cluster().topics().count()).allMatch(machine::hasSecondCopy)) return;
        machine.cutPower(chance);
        SimulatedDisk disk = machine.node().disk();
        Path file = machine.node().journal();
        if (!disk.exists(file)) return;
        byte[] bytes = disk.content(file);
        int used = bytes.length;
        while (used > 0 && bytes[used - 1] == 0) used--;
        if (used == 0) return;
        int at = used - 1 - chance.below(chance.percent(70) ? Math.min(used, RECENT_BYTES) : used);
        int sector = at - at % Disk.SECTOR_BYTES;
        machine.cluster().trace("%s is damaged at %d", file, at);
        if (chance.percent(60)) bytes[at] ^= (byte) (1 << chance.below(Byte.SIZE));
        else Arrays.fill(bytes, sector, Math.min(used, sector + Disk.SECTOR_BYTES), (byte) 0);
        if (chance.percent(10)) disk.remove(file);
        else disk.replace(file, bytes);
    }
}
