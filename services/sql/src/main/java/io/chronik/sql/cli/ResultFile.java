package io.chronik.sql.cli;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.UUID;

/// A file that gets a result only when the result is complete. Until then the data is in a hidden file beside it.
/// Devices and named pipes are written directly.
final class ResultFile implements AutoCloseable {
    private final Path target;
    private final Path written;
    private final OutputStream out;

    ResultFile(Path file) throws IOException {
        boolean isRegular = Files.isRegularFile(file);
        target = isRegular ? file.toRealPath() : file;
        if (isRegular && !Files.isWritable(file)) throw new AccessDeniedException(file.toString());
        boolean isDirect = !isRegular && Files.exists(file);
        written = isDirect ? target : target.resolveSibling(".chronik-sql-" + UUID.randomUUID() + ".part");
        out = new BufferedOutputStream(
                isDirect
                        ? Files.newOutputStream(written)
                        : Files.newOutputStream(written, StandardOpenOption.CREATE_NEW));
        if (isRegular && Files.getFileAttributeView(target, PosixFileAttributeView.class) != null)
            Files.setPosixFilePermissions(written, Files.getPosixFilePermissions(target));
    }

    OutputStream stream() {
        return out;
    }

    void commit() throws IOException {
        out.close();
        if (!written.equals(target)) Files.move(written, target, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() throws IOException {
        try {
            out.close();
        } finally {
            if (!written.equals(target)) Files.deleteIfExists(written);
        }
    }
}
