package io.chronik.commands.output;

import io.chronik.protocol.Json;
import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The `-o text|json` and `--debug` options. Prints a command's result in the chosen format.
public final class Output {
    /// The constants are spelled as users type them.
    public enum Format {
        text,
        json
    }

    /// Prints a result in human-readable form.
    public interface Text {
        void print(PrintWriter out);
    }

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "text|json",
            defaultValue = "text",
            description = "The output format (default: ${DEFAULT-VALUE}).")
    private Format format = Format.text;

    @Option(names = "--debug", description = "Print stack traces and the Kafka client's log.")
    @SuppressWarnings("unused") // ErrorReporter looks for it in the arguments
    private boolean debug;

    public PrintWriter out() {
        return spec.commandLine().getOut();
    }

    public PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /// Prints `result` as one line of JSON, or calls `text`.
    public void show(Object result, Text text) {
        if (isJson()) {
            out().println(Json.line(result));
        } else {
            text.print(out());
        }
        out().flush();
    }

    /// Reports a problem on standard error without ending the command.
    public void warn(String reason) {
        err().println("chronik: " + OneLine.of(reason));
        err().flush();
    }

    public boolean isJson() {
        return format == Format.json;
    }
}
