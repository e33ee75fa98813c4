package io.chronik.host.logging;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/// A private file of JSON lines, with a logger that no log level affects. Thread-safe; logging blocks on the disk.
///
/// The file is opened for each line, so another program can rename or truncate it at any time. A line that cannot be
/// written goes to the usual log as an error.
public final class LogFile {
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");

    private final Path path;
    private final long maxBytes;
    private final int backupCount;
    private volatile @Nullable String problem;

    /// @param maxBytes the size at which the file becomes `NAME.1`; 0 for never
    /// @throws IOException if the file cannot be written
    public LogFile(Path file, long maxBytes, int backupCount) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) throw new IOException("it is not a regular file");
        append(file, new byte[0]);
        if (Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ))
            Files.setPosixFilePermissions(file, OWNER_ONLY);
        this.path = file.toRealPath();
        this.maxBytes = maxBytes;
        this.backupCount = backupCount;
    }

    public Logger logger(Class<?> owner) {
        LoggerContext own = new LoggerContext();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                write(event);
            }
        };
        appender.setContext(own);
        appender.start();
        own.getLogger(owner).addAppender(appender);
        return own.getLogger(owner);
    }

    /// Why the last line could not be written.
    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    private synchronized void write(ILoggingEvent event) {
        StringBuilder line = new StringBuilder();
        new JsonLine().append(event, line);
        byte[] bytes = line.append('\n').toString().getBytes(StandardCharsets.UTF_8);
        try {
            long sizeBytes = path.toFile().length();
            if (maxBytes > 0 && sizeBytes > 0 && sizeBytes + bytes.length > maxBytes) rotate();
            append(path, bytes);
            problem = null;
        } catch (IOException e) {
            problem = e.toString();
            LoggingEventBuilder copy =
                    LoggerFactory.getLogger(event.getLoggerName()).atError();
            if (event.getKeyValuePairs() != null) {
                for (var pair : event.getKeyValuePairs()) copy = copy.addKeyValue(pair.key, pair.value);
            }
            copy.addKeyValue("fileError", e.toString()).log(event.getFormattedMessage());
        }
    }

    /// Rotates only up to the first gap, so that a rotation that keeps failing does not push out more and more files.
    private void rotate() throws IOException {
        int last = 1;
        while (last < backupCount && Files.exists(backup(last))) last++;
        for (int i = last; i > 0; i--)
            Files.move(i == 1 ? path : backup(i - 1), backup(i), StandardCopyOption.ATOMIC_MOVE);
    }

    private Path backup(int number) {
        return Path.of(path + "." + number);
    }

    /// Appends without a channel, which an interrupt would close.
    private static void append(Path file, byte[] line) throws IOException {
        try {
            if (!Files.exists(file)) Files.createFile(file, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
        } catch (FileAlreadyExistsException _) {
            // By logrotate.
        }
        long sizeBytes = file.toFile().length();
        try (FileOutputStream out = new FileOutputStream(file.toFile(), true)) {
            try {
                out.write(line);
            } catch (IOException e) {
                // On a full disk, half a line would also spoil the next one.
                out.getChannel().truncate(sizeBytes);
                throw e;
            }
        }
    }
}
