package io.chronik.it.connect;

import io.chronik.it.files.OtherClients;
import io.chronik.it.node.Service;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Runs Kafka Connect worker processes.
final class Worker {
    private Worker() {}

    /// `name` is that of its files in `directory`.
    static Service of(String mainClass, Path directory, String name, Map<String, String> settings) {
        OtherClients.install("connect");
        try {
            Path file = directory.resolve(name + ".properties");
            Files.writeString(
                    file,
                    settings.entrySet().stream()
                            .map(entry -> entry.getKey() + "=" + entry.getValue() + "\n")
                            .collect(Collectors.joining()));
            return Service.java(
                    directory.resolve(name + ".log"), OtherClients.classPath("connect"), mainClass, file.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// What they printed last.
    static String tails(List<Service> workers) {
        return workers.stream().map(Service::tail).collect(Collectors.joining("\n----\n"));
    }
}
