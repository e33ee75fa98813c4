package io.chronik.commands.client;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.protocol.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// Reads a query or a request body from a file or standard input, as an editor on any system may have saved it: in
/// UTF-8 or UTF-16, with or without a byte order mark, and with any line ends.
public final class QueryInput {
    public static final Path STANDARD_INPUT = Path.of("-");

    private static final int MAX_BYTES = 1 << 20;

    private QueryInput() {}

    /// @throws Failure if the input cannot be read, is not text, or is larger than 1 MiB
    public static String read(Path file) {
        String name = file.equals(STANDARD_INPUT) ? "standard input" : file.toString();
        try {
            if (file.equals(STANDARD_INPUT)) return decode(System.in.readNBytes(MAX_BYTES + 1), name);
            try (InputStream in = Files.newInputStream(file)) {
                return decode(in.readNBytes(MAX_BYTES + 1), name);
            }
        } catch (IOException e) {
            throw new Failure("cannot read " + name + ": " + reason(e), e);
        }
    }

    /// Why a file operation failed, without the path that the JDK puts into its messages.
    public static String reason(IOException error) {
        return switch (error) {
            case NoSuchFileException _ -> "no such file or directory";
            case AccessDeniedException _ -> "permission denied";
            case FileSystemException other when other.getReason() != null -> other.getReason();
            default -> String.valueOf(error.getMessage());
        };
    }

    private static String decode(byte[] bytes, String name) {
        if (bytes.length > MAX_BYTES) throw new Failure(name + " is larger than the limit of 1 MiB");
        String notText = name + " is not text in UTF-8 or UTF-16; save it as UTF-8";
        try {
            String text =
                    charset(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            if (text.indexOf(0) >= 0) throw new Failure(notText);
            return (text.startsWith("\ufeff") ? text.substring(1) : text).replace("\r\n", "\n");
        } catch (CharacterCodingException e) {
            throw new Failure(notText, e);
        }
    }

    /// Without a byte order mark, UTF-16 is recognized by the zero byte of its first ASCII character.
    private static Charset charset(byte[] bytes) {
        if (bytes.length < 2) return UTF_8;
        if (bytes[1] == 0 || (bytes[0] == (byte) 0xff && bytes[1] == (byte) 0xfe)) return UTF_16LE;
        return bytes[0] == 0 || (bytes[0] == (byte) 0xfe && bytes[1] == (byte) 0xff) ? UTF_16BE : UTF_8;
    }
}
