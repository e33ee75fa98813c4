package io.chronik.admin.load;

import io.chronik.protocol.Failure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;

/// Reads a file's characters, and counts its lines, which end with LF, CRLF or CR. Bytes that are not text cause a
/// [Failure] when they are reached.
final class TextCursor {
    static final int END = -1;

    /// The limit of one line or row.
    static final int MAX_CHARS = 16 * 1024 * 1024;

    private static final char BYTE_ORDER_MARK = '\ufeff';
    private static final char END_OF_DOS_TEXT = 0x1a;

    private final FileChannel file;
    private final CharsetDecoder decoder;
    private final ByteBuffer bytes = ByteBuffer.allocate(16 * 1024);
    private final CharBuffer chars = CharBuffer.allocate(16 * 1024).flip();
    private long positionBytes;
    private long line = 1;
    private int previous = END;

    TextCursor(FileChannel file, Charset charset) {
        this.file = file;
        this.decoder = charset.newDecoder();
    }

    /// The number of the line that the next character is in.
    long line() {
        return line;
    }

    int peek() {
        if (!chars.hasRemaining() && !fill()) return END;
        char next = chars.get(chars.position());
        if (next == END_OF_DOS_TEXT && chars.remaining() == 1 && !fill()) return END;
        if (next == 0) {
            throw new Failure("line " + line + " has a zero byte, so the input is not " + decoder.charset()
                    + " text; save it as UTF-8, or name its encoding with --encoding");
        }
        return next;
    }

    int take() {
        int next = peek();
        if (next == END) return END;
        chars.get();
        if (next == '\r' || (next == '\n' && previous != '\r')) line++;
        previous = next;
        return next;
    }

    boolean skip(char expected) {
        return peek() == expected && take() == expected;
    }

    /// Files that were concatenated have a mark at the start of later lines too.
    void skipByteOrderMarks() {
        while (peek() == BYTE_ORDER_MARK) take();
    }

    boolean isAtLineEnd() {
        int next = peek();
        return next == END || next == '\r' || next == '\n';
    }

    void skipLineEnd() {
        if (take() == '\r' && peek() == '\n') take();
    }

    /// The rest of the line, without its ending.
    String takeLine() {
        skipByteOrderMarks();
        StringBuilder text = new StringBuilder();
        while (!isAtLineEnd()) {
            if (text.length() == MAX_CHARS) throw new Failure("line " + line + " is longer than 16 million characters");
            text.append((char) take());
        }
        skipLineEnd();
        return text.toString();
    }

    /// Returns whether there are further characters.
    private boolean fill() {
        int before = chars.remaining();
        chars.compact();
        try {
            while (true) {
                int count = file.read(bytes, positionBytes);
                positionBytes += Math.max(count, 0);
                CoderResult result = decoder.decode(bytes.flip(), chars, count < 0);
                bytes.compact();
                if (chars.position() > before) return true;
                if (result.isError()) {
                    throw new Failure("line " + line + " is not valid " + decoder.charset() + "; save the file as"
                            + " UTF-8, or name its encoding, such as --encoding windows-1252");
                }
                if (count < 0) return false;
            }
        } catch (IOException e) {
            throw new Failure("line " + line + " cannot be read: " + e.getMessage(), e);
        } finally {
            chars.flip();
        }
    }
}
