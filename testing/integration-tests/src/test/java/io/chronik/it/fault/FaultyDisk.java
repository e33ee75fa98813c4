package io.chronik.it.fault;

import io.chronik.it.node.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Injects faults between the node and the kernel, with a library that the test compiles and preloads before libc.
/// It affects only segment files, so that a fault hits the partitions and not the metadata.
public final class FaultyDisk {
    private final Path library;
    private final Path control;
    private final Path data;

    private FaultyDisk(Path library, Path control, Path data) {
        this.library = library;
        this.control = control;
        this.data = data;
    }

    public static FaultyDisk compile(Path directory, Path data) {
        Path library = Preloaded.compile("faults", directory);
        FaultyDisk disk = new FaultyDisk(library, directory.resolve("control"), data);
        disk.heal();
        return disk;
    }

    public NodeProcess under(NodeProcess node) {
        return node.environment("LD_PRELOAD", library.toString())
                .environment("FAULT_CONTROL", control.toString())
                .environment("FAULT_PATH", data.toString())
                .environment("FAULT_SUFFIX", ".log");
    }

    void failSync() {
        control("sync 5");
    }

    void failWrites() {
        control("write 5");
    }

    void becomeReadOnly() {
        control("write 30");
    }

    void halveWrites() {
        control("short 0");
    }

    void slowSync(int delayMs) {
        control("slow " + delayMs);
    }

    /// The node sees less free space than its reserve, although writes succeed.
    public void fill() {
        control("full 40");
    }

    public void heal() {
        control("none 0");
    }

    private void control(String line) {
        try {
            Files.writeString(control, line + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
