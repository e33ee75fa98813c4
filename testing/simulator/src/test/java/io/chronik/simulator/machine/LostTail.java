package io.chronik.simulator.machine;

import io.chronik.log.SimulatedDisk;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.environment.SeededRandom;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/// The machine loses power, often together with all others, and its disk turns out to have dropped the newest
/// bytes that it had reported as synced. What is left looks like a torn tail.
record LostTail(BadMachine machine, SeededRandom chance) implements MachineFault {
    static final String NAME = "lost-tail";

    @Override
    public void start() {
        machine.cluster().every(chance.between(300, 900), chance, this::cutPower);
    }

    private void cutPower() {
        if (!machine.node().isUp()) return;
        Cluster cluster = machine.cluster();
        machine.cutPower(chance);
        for (int index = 0; index < cluster.topics().count(); index++) {
            if (machine.hasSecondCopy(index))
                loseTail(machine.node().disk(), machine.node().directory(index));
        }
    }

    private void loseTail(SimulatedDisk disk, Path directory) {
        List<String> segments = disk.list(directory).stream()
                .filter(name -> name.endsWith(".log"))
                .toList();
        if (segments.isEmpty()) return;
        Path file = directory.resolve(segments.getLast());
        byte[] content = disk.content(file);
        int left = Math.max(0, content.length - (int) chance.between(1, 400));
        machine.cluster().trace("%s loses its bytes from %d on", file, left);
        disk.replace(file, Arrays.copyOf(content, left));
    }
}
