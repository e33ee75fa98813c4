package io.chronik.bench.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The objects of a JVM by class, after a full garbage collection.
public record HeapHistogram(List<String> lines) {
    public static HeapHistogram of(long pid) {
        return new HeapHistogram(Jcmd.run(pid, "GC.class_histogram"));
    }

    public long liveBytes() {
        String[] total = lines.getLast().strip().split("\\s+", -1); // "Total  <instances>  <bytes>"
        if (!total[0].equals("Total")) throw new IllegalStateException("jcmd gave no histogram: " + lines);
        // A collector may leave dead space in place, and list it as fillers.
        long fillerBytes = lines.stream()
                .filter(line -> line.contains("jdk.internal.vm.Filler"))
                .mapToLong(line -> Long.parseLong(line.strip().split("\\s+", -1)[2]))
                .sum();
        return Long.parseLong(total[2]) - fillerBytes;
    }

    public void write(Path file) {
        try {
            Files.write(file, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
