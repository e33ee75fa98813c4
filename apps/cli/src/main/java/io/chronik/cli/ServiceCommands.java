package io.chronik.cli;

import io.chronik.protocol.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;

/// The commands that optional services have in their own jars. The distribution's list of optional features names them.
final class ServiceCommands {
    private static final String LIST = "/META-INF/chronik/optional-features";
    private static final String COLUMN = " command=";

    private ServiceCommands() {}

    static void addTo(Map<String, Supplier<Object>> commands) {
        try (InputStream list = Objects.requireNonNull(ServiceCommands.class.getResourceAsStream(LIST))) {
            for (String line : new String(list.readAllBytes(), StandardCharsets.UTF_8).split("\n", -1)) {
                int at = line.indexOf(COLUMN);
                if (at < 0 || line.startsWith("#")) continue;
                String name = line.split(" ", 3)[1];
                commands.put(
                        name,
                        () -> load(name, line.substring(at + COLUMN.length()).strip()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A command whose jar is missing or damaged fails when it runs, so that help and the other commands still work.
    static Object load(String name, String className) {
        try {
            return Class.forName(className).getConstructor().newInstance();
        } catch (ReflectiveOperationException | LinkageError cause) {
            Callable<Integer> failing = () -> {
                throw new Failure("cannot load the command " + name + ": " + cause + "; reinstall Chronik");
            };
            CommandSpec spec = CommandSpec.wrapWithoutInspection(failing).name(name);
            spec.parser().unmatchedArgumentsAllowed(true);
            spec.usageMessage().description("Missing from this installation.");
            return spec;
        }
    }
}
