package io.chronik.cli.record;

import io.chronik.admin.load.FileSignature;
import io.chronik.host.text.TextInput;
import io.chronik.protocol.Failure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads one record per line, without the line ending. The last line needs no line ending. Invalid input causes a
/// `Failure` that names the line.
final class LineRecordReader {
    /// A record to produce. A null value is a tombstone.
    @SuppressWarnings("ArrayRecordComponent") // bytes on their way to the producer, never compared
    record Line(byte @Nullable [] key, byte @Nullable [] value) {}

    /// How to interpret the input.
    enum Lines {
        /// Text, possibly with a byte-order mark, in UTF-16, or with Windows line endings. Records are UTF-8
        /// without any of these. Bytes that are not valid text are kept unchanged.
        TEXT,
        /// Bytes. A line feed ends a record, and every other byte is part of one.
        RAW
    }

    /// How a line becomes key and value. An empty `keyDelimiter` means that lines have no key and `fixedKey` is used.
    @SuppressWarnings("ArrayRecordComponent") // constants of one command
    record Syntax(Lines lines, byte[] keyDelimiter, byte @Nullable [] fixedKey, boolean emptyIsNull) {}

    private static final int MOST_BYTES = 128 * 1024 * 1024;
    private static final byte[] END_OF_DOS_TEXT = {0x1a};

    private final InputStream in;
    private final Syntax syntax;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream(1024);
    private final byte[] chunk = new byte[64 * 1024];
    private int position;
    private int limit;
    private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    private long lineNumber;
    private long firstLineOfNoText;

    /// Blocks to read the first bytes, which show the encoding.
    LineRecordReader(InputStream in, Syntax syntax) {
        this.in = syntax.lines == Lines.RAW ? in : text(in);
        this.syntax = syntax;
    }

    private static InputStream text(InputStream in) {
        try {
            return TextInput.utf8(in);
        } catch (IOException e) {
            throw new Failure("cannot read the input: " + e.getMessage(), e);
        }
    }

    /// The next record, or empty at the end of the input.
    Optional<Line> next() {
        while (true) {
            line.reset();
            lineNumber++;
            boolean terminated = readLine();
            byte[] bytes = syntax.lines == Lines.RAW ? line.toByteArray() : withoutReturn(line.toByteArray());
            if (!terminated && isEnd(bytes)) {
                return Optional.empty();
            }
            if (syntax.lines == Lines.TEXT && lineNumber == 1) {
                requireText(bytes);
            }
            if (!terminated && lineNumber == 1) {
                requireLineFeeds(bytes);
            }
            if (syntax.lines == Lines.TEXT && firstLineOfNoText == 0 && !isText(bytes)) {
                firstLineOfNoText = lineNumber;
            }
            if (!isGap(bytes)) {
                return Optional.of(split(bytes));
            }
        }
    }

    /// The number of the line that [#next] returned last.
    long lineNumber() {
        return lineNumber;
    }

    /// The number of the first line so far that is not valid UTF-8, or 0 if there is none. Always 0 for raw input.
    long firstLineOfNoText() {
        return firstLineOfNoText;
    }

    private boolean isText(byte[] bytes) {
        try {
            decoder.decode(ByteBuffer.wrap(bytes));
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }

    private boolean isEnd(byte[] bytes) {
        return bytes.length == 0 || (syntax.lines == Lines.TEXT && Arrays.equals(bytes, END_OF_DOS_TEXT));
    }

    private static void requireText(byte[] firstLine) {
        FileSignature.binaryFormat(firstLine)
                .or(() -> FileSignature.charset(firstLine)
                        .filter(charset -> !charset.equals(StandardCharsets.UTF_8))
                        .map(charset -> "in " + charset + " without a byte-order mark; save it as UTF-8"))
                .ifPresent(format -> {
                    throw new Failure("the input is " + format + ", or pass --raw for binary data");
                });
    }

    /// Some spreadsheets still end lines with a carriage return only, which would turn the whole input into one
    /// record.
    private void requireLineFeeds(byte[] bytes) {
        if (syntax.lines == Lines.TEXT && indexOf(bytes, new byte[] {'\r'}) >= 0) {
            throw new Failure(
                    "line 1 has carriage returns but no line feed; save the text with line feeds, or pass --raw"
                            + " to produce it as one record");
        }
    }

    /// With a key delimiter, a blank line is skipped.
    private boolean isGap(byte[] bytes) {
        if (syntax.keyDelimiter.length == 0 || indexOf(bytes, syntax.keyDelimiter) >= 0) {
            return false;
        }
        for (byte character : bytes) {
            if (character != ' ' && character != '\t') {
                return false;
            }
        }
        return true;
    }

    private static byte[] withoutReturn(byte[] bytes) {
        int last = bytes.length - 1;
        return last >= 0 && bytes[last] == '\r' ? Arrays.copyOf(bytes, last) : bytes;
    }

    /// Returns whether the line ended with a line feed.
    private boolean readLine() {
        while (true) {
            for (int i = position; i < limit; i++) {
                if (chunk[i] == '\n') {
                    line.write(chunk, position, i - position);
                    position = i + 1;
                    return true;
                }
            }
            line.write(chunk, position, limit - position);
            if (line.size() > MOST_BYTES) {
                throw new Failure("line " + lineNumber + " is longer than 128 MiB; separate records with line feeds");
            }
            position = 0;
            limit = readChunk();
            if (limit == 0) {
                return false;
            }
        }
    }

    private int readChunk() {
        try {
            return Math.max(0, in.read(chunk));
        } catch (IOException e) {
            throw new Failure("line " + lineNumber + " cannot be read: " + e.getMessage(), e);
        }
    }

    private Line split(byte[] bytes) {
        int length = syntax.keyDelimiter.length;
        if (length == 0) {
            return new Line(syntax.fixedKey, value(bytes));
        }
        int at = indexOf(bytes, syntax.keyDelimiter);
        if (at < 0) {
            throw new Failure("line " + lineNumber + " has no key delimiter");
        }
        return new Line(Arrays.copyOf(bytes, at), value(Arrays.copyOfRange(bytes, at + length, bytes.length)));
    }

    private byte @Nullable [] value(byte[] bytes) {
        return bytes.length == 0 && syntax.emptyIsNull ? null : bytes;
    }

    private static int indexOf(byte[] bytes, byte[] part) {
        for (int i = 0; i + part.length <= bytes.length; i++) {
            if (Arrays.equals(bytes, i, i + part.length, part, 0, part.length)) {
                return i;
            }
        }
        return -1;
    }
}
