package io.chronik.simulator.mutants;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Finds the source file of a [Mutant] in the checkout, in whichever module and package it is, and applies the change.
final class MutantSources {
    /// Modules that the simulation does not run.
    private static final List<String> NOT_SIMULATED = List.of(
            "bench",
            "cli",
            "commands",
            "console",
            "harness",
            "iceberg",
            "junit",
            "postgres",
            "protocol",
            "search",
            "sql");

    private static final List<Path> SOURCES = sources();

    private MutantSources() {}

    static String patched(Mutant mutant) {
        List<Path> files = SOURCES.stream()
                .filter(file -> file.endsWith(mutant.type() + ".java"))
                .toList();
        if (files.size() != 1)
            throw new IllegalStateException(mutant + ": expected one class " + mutant.type() + ", found " + files);
        try {
            String source = Files.readString(files.getFirst());
            int at = source.indexOf(mutant.original());
            if (at < 0 || source.indexOf(mutant.original(), at + 1) >= 0)
                throw new IllegalStateException(mutant + ": its text must occur exactly once in " + mutant.type());
            return source.replace(mutant.original(), mutant.changed());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> sources() {
        Path here = Path.of("").toAbsolutePath();
        Path root = Files.isDirectory(here.resolve("testing")) ? here : here.resolve("../..");
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> modules = Files.walk(root, 2)) {
            for (Path module : modules.toList()) {
                Path java = module.resolve("src/main/java");
                if (!Files.isDirectory(java) || NOT_SIMULATED.stream().anyMatch(module::endsWith)) continue;
                try (Stream<Path> files = Files.walk(java)) {
                    files.forEach(sources::add);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.copyOf(sources);
    }
}
