package io.chronik.host.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// A small file as text. Reading fails with an [IOException] whose message names the file and the cause.
public final class TextFile {
    static final char NO_TEXT = '\ufffd';
    private static final int MOST_BYTES = 16 * 1024 * 1024;

    private TextFile() {}

    /// Reads the whole text. Bytes that cannot be decoded are an error.
    public static String read(Path file) throws IOException {
        return read(file.toString(), open(file));
    }

    /// Like [#read(Path)] for a stream, which it closes. `file` is its name in errors.
    public static String read(String file, InputStream opened) throws IOException {
        String text = readAnyway(file, opened);
        int damaged = text.indexOf(NO_TEXT);
        if (damaged < 0) return text;
        long line = 1
                + text.substring(0, damaged)
                        .chars()
                        .filter(character -> character == '\n')
                        .count();
        throw new IOException(file + ", line " + line + " is not in UTF-8; save the file as UTF-8");
    }

    /// Bytes that cannot be decoded become [#NO_TEXT], so that the caller can decide whether they matter.
    static String readAnyway(Path file) throws IOException {
        return readAnyway(file.toString(), open(file));
    }

    private static String readAnyway(String file, InputStream opened) throws IOException {
        try (opened) {
            byte[] bytes = opened.readNBytes(MOST_BYTES + 1);
            if (bytes.length > MOST_BYTES) throw new IOException("it is larger than 16 MiB");
            return decode(bytes);
        } catch (IOException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    /// Opens the file as a stream. Later read errors do not name the file.
    public static InputStream open(Path file) throws IOException {
        try {
            if (Files.isDirectory(file)) throw new IOException(file + ": it is a directory, not a file");
            return Files.newInputStream(file);
        } catch (FileSystemException e) {
            throw new IOException(file + ": " + cause(file, e), e);
        }
    }

    static String decode(byte[] bytes) throws IOException {
        try (InputStream in = TextInput.utf8(new ByteArrayInputStream(bytes))) {
            return new String(in.readAllBytes(), markless(bytes));
        }
    }

    /// Detects UTF-16 without a byte-order mark: Latin text then has a zero byte in each of its first characters.
    private static Charset markless(byte[] bytes) {
        if (bytes.length < 2 || (bytes[0] == 0) == (bytes[1] == 0)) return StandardCharsets.UTF_8;
        return bytes[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
    }

    private static String cause(Path file, FileSystemException e) {
        if (e instanceof NoSuchFileException) {
            return "there is no such file" + (file.startsWith("~") ? "; write the path without ~" : "");
        }
        if (e instanceof AccessDeniedException) return "permission denied";
        return e.getReason() == null ? "it cannot be read" : e.getReason();
    }
}
