package io.chronik.commands.output;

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

/// Standard output and standard error. Commands print only through these. Names, records and messages are
/// untrusted, and a terminal interprets control characters, so they are escaped on a terminal. A file or a pipe
/// receives every byte unchanged.
public enum Terminal {
    OUT(1),
    ERR(2);

    private static final int FILE_TYPE = 0170000;
    private static final int CHARACTER_DEVICE = 0020000;
    private static final int PIPE = 0010000;
    private static final int SOCKET = 0140000;
    private static final int USUAL_WIDTH = 80;
    private static final Path NOTHING = Path.of("/dev/null");

    private final int number;

    Terminal(int number) {
        this.number = number;
    }

    /// The stream is buffered, so the caller must flush it.
    public OutputStream stream() {
        OutputStream raw = rawStream();
        return isTerminal() ? new EscapingStream(raw) : raw;
    }

    /// A UTF-8 writer on [#stream].
    public PrintWriter writer() {
        return writer(stream());
    }

    /// A writer that escapes nothing. Only for text that is trusted, such as the help, or already escaped.
    public PrintWriter styledWriter() {
        return writer(rawStream());
    }

    /// Whether this stream goes to a terminal.
    public boolean isTerminal() {
        return isTerminal(number);
    }

    /// Whether this stream goes to another program.
    public boolean isPipe() {
        try {
            int type =
                    (Integer) Files.getAttribute(Path.of("/dev/fd", Integer.toString(number)), "unix:mode") & FILE_TYPE;
            return type == PIPE || type == SOCKET;
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
            return false;
        }
    }

    /// The width of the terminal, which the launcher passes in `COLUMNS`.
    public static int width() {
        String columns = System.getenv().getOrDefault("COLUMNS", "");
        return columns.matches("[1-9][0-9]{0,3}") ? Integer.parseInt(columns) : USUAL_WIDTH;
    }

    /// Whether standard input is a terminal.
    public static boolean isInputTyped() {
        return isTerminal(0);
    }

    /// Checks for a character device other than /dev/null. `System.console()` is only a fallback, because it
    /// requires both input and output to be terminals, and a command often has a pipe on one side.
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
