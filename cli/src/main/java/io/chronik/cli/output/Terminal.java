package io.chronik.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;

/// Standard output and standard error, the only ways out of a command. Names, records and messages come from others,
/// and a terminal obeys what it is sent: there they are made visible. A file or a pipe gets every byte as it is.
public enum Terminal {
    OUT(1),
    ERR(2);

    private static final int FILE_TYPE = 0170000;
    private static final int CHARACTER_DEVICE = 0020000;
    private static final Path NOTHING = Path.of("/dev/null");

    private final int number;

    Terminal(int number) {
        this.number = number;
    }

    /// Buffered: flush it.
    public OutputStream stream() {
        OutputStream raw = rawStream();
        return isTerminal() ? new EscapingStream(raw) : raw;
    }

    /// For text.
    public PrintWriter writer() {
        return writer(stream());
    }

    /// For text that is this program's own and may be bold: its help.
    public PrintWriter styledWriter() {
        return writer(rawStream());
    }

    /// Whether somebody reads along.
    public boolean isTerminal() {
        return isTerminal(number);
    }

    /// Whether a person types what a command reads from standard input.
    public static boolean isInputTyped() {
        return isTerminal(0);
    }

    /// A device that takes characters, and not the one that swallows them. The console knows only of standard input and
    /// output together, and a command often has a pipe on one side.
    @SuppressWarnings("SystemConsoleNull") // only some implementations always give one
    private static boolean isTerminal(int number) {
        try {
            Path open = Path.of("/dev/fd", Integer.toString(number));
            int mode = (Integer) Files.getAttribute(open, "unix:mode");
            return (mode & FILE_TYPE) == CHARACTER_DEVICE
                    && !Files.getAttribute(open, "unix:rdev").equals(Files.getAttribute(NOTHING, "unix:rdev"));
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
            Console console = System.console();
            return console != null && console.isTerminal();
        }
    }

    private OutputStream rawStream() {
        return new BufferedOutputStream(new FileOutputStream(this == OUT ? FileDescriptor.out : FileDescriptor.err));
    }

    private static PrintWriter writer(OutputStream stream) {
        return new PrintWriter(new OutputStreamWriter(stream, UTF_8));
    }
}
