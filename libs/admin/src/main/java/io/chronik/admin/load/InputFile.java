package io.chronik.admin.load;

import io.chronik.protocol.Failure;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/// Text that can be read several times. It is copied to a temporary file, because a pipe can only be read once, and a
/// file can change between the check and the load.
public final class InputFile implements Closeable {
    private final FileChannel copy;
    private final Charset charset;

    private InputFile(FileChannel copy, Charset charset) {
        this.copy = copy;
        this.charset = charset;
    }

    /// @param encoding null for UTF-8, unless the first bytes show another encoding
    /// @throws Failure if the input is not text
    public static InputFile read(InputStream in, @Nullable Charset encoding) throws IOException {
        byte[] start = in.readNBytes(8);
        FileSignature.binaryFormat(start).ifPresent(format -> {
            throw new Failure("the input is " + format);
        });
        Charset charset = charset(FileSignature.charset(start).orElse(null), encoding);
        Path path = Files.createTempFile("chronik-input", null);
        FileChannel copy = FileChannel.open(
                path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        try {
            Channels.newOutputStream(copy).write(start);
            in.transferTo(Channels.newOutputStream(copy));
            return new InputFile(copy, charset);
        } catch (IOException e) {
            copy.close();
            throw new IOException("the input into the temporary file " + path + ": " + e.getMessage(), e);
        }
    }

    private static Charset charset(@Nullable Charset shown, @Nullable Charset given) {
        if (shown == null) return given == null ? StandardCharsets.UTF_8 : given;
        if (given != null && !shown.name().startsWith(given.name())) {
            throw new Failure("the input is in " + shown + ", not in " + given + "; leave out --encoding");
        }
        return shown;
    }

    TextCursor open() {
        return new TextCursor(copy, charset);
    }

    @Override
    public void close() throws IOException {
        copy.close();
    }
}
