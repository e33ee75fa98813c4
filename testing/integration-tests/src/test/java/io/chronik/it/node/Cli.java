package io.chronik.it.node;

import io.chronik.cli.Chronik;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;

/// Runs `chronik` commands in the test's JVM, which takes a small part of the CPU time of a process. `consume` and
/// `sql` without `-O` write to the process's standard output, and need [NodeProcess#chronik].
public final class Cli {
    private Cli() {}

    public static Command.Result run(Node node, String... arguments) {
        return run(Stream.concat(Stream.of(arguments), Stream.of("-b", node.bootstrap()))
                .toArray(String[]::new));
    }

    public static Command.Result run(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = Chronik.commandLine(arguments)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments);
        return new Command.Result(exitCode, out.toString(), err.toString());
    }
}
