package io.chronik.postgres.session;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.postgres.syntax.CopyFormat;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.Replies;
import io.chronik.postgres.wire.Replies.Fields;
import io.chronik.postgres.wire.SqlState;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Sends the result of one `COPY ... TO STDOUT`, with a message for each row. Delimiters and quotes are ASCII, so it
/// can look for them in the bytes of UTF-8.
final class CopyOutput {
    private static final byte[] SIGNATURE = "PGCOPY\n\377\r\n\0".getBytes(ISO_8859_1);
    private static final byte[] END_MARKER = {'\\', '.'};
    private static final String CONTROLS = "\b\f\n\r\t\013";
    private static final String CONTROL_LETTERS = "bfnrtv";

    private final Replies replies;
    private final CopyFormat options;
    private final List<String> names;
    private final boolean isBinary;
    private final byte[] nullText;
    private boolean hasSentData;

    /// Announces the columns.
    CopyOutput(Replies replies, CopyFormat options, List<String> names) throws IOException {
        this.replies = replies;
        this.options = options;
        this.names = names;
        isBinary = options.format() == CopyFormat.Format.BINARY;
        nullText = options.nullText().getBytes(UTF_8);
        Set<String> known = Set.copyOf(names);
        for (String name : options.alwaysQuoted())
            if (!name.equals("*") && !known.contains(name))
                throw new PgError(SqlState.UNDEFINED_COLUMN, "FORCE_QUOTE names " + name + ", which is not a column");
        Fields formats = new Fields().int8(isBinary ? 1 : 0).int16(names.size());
        names.forEach(_ -> formats.int16(isBinary ? 1 : 0));
        replies.send('H', formats);
        if (options.hasHeader()) sendLine(i -> names.get(i).getBytes(UTF_8), Set.of());
    }

    /// @param cells gives each column's value, in PostgreSQL's binary format or its text
    void send(IntFunction<byte @Nullable []> cells) throws IOException {
        if (!isBinary) {
            sendLine(cells, options.alwaysQuoted());
            return;
        }
        Fields data = binaryMessage().int16(names.size());
        for (int i = 0; i < names.size(); i++) data.value(cells.apply(i));
        replies.send('d', data);
    }

    void finish() throws IOException {
        if (isBinary) replies.send('d', binaryMessage().int16(-1));
        replies.send('c');
    }

    /// Clients expect the file's header in one message with the first row. It has no flags and no extension.
    private Fields binaryMessage() {
        Fields data = hasSentData
                ? new Fields()
                : new Fields().raw(SIGNATURE).int32(0).int32(0);
        hasSentData = true;
        return data;
    }

    private void sendLine(IntFunction<byte @Nullable []> cells, Set<String> quoted) throws IOException {
        Fields line = new Fields();
        for (int i = 0; i < names.size(); i++) {
            if (i > 0) line.int8(options.delimiter());
            byte[] cell = cells.apply(i);
            if (cell == null) line.raw(nullText);
            else if (options.format() == CopyFormat.Format.TEXT) writeEscaped(cell, line);
            else if (quoted.contains("*") || quoted.contains(names.get(i)) || needsQuotes(cell))
                writeQuoted(cell, line);
            else line.raw(cell);
        }
        replies.send('d', line.int8('\n'));
    }

    private void writeEscaped(byte[] cell, Fields line) {
        for (byte b : cell) {
            int control = b < ' ' ? CONTROLS.indexOf(b) : -1;
            if (control >= 0 || b == '\\' || b == options.delimiter()) line.int8('\\');
            line.int8(control >= 0 ? CONTROL_LETTERS.charAt(control) : b);
        }
    }

    private boolean needsQuotes(byte[] cell) {
        for (byte b : cell) if (b == options.delimiter() || b == options.quote() || b == '\n' || b == '\r') return true;
        return Arrays.equals(cell, nullText) || (names.size() == 1 && Arrays.equals(cell, END_MARKER));
    }

    private void writeQuoted(byte[] cell, Fields line) {
        line.int8(options.quote());
        for (byte b : cell) {
            if (b == options.quote() || b == options.escape()) line.int8(options.escape());
            line.int8(b);
        }
        line.int8(options.quote());
    }
}
