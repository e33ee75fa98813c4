package io.chronik.host.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class LogFileTest {
    private final Path directory;
    private final Path path;

    LogFileTest(@TempDir Path parent) throws IOException {
        directory = Files.createDirectory(parent.resolve("logs"));
        path = directory.resolve("audit");
    }

    @Test
    void aFullFileIsRotatedAndTheOldestIsDropped() throws IOException {
        Logger log = new LogFile(path, 1, 2).logger(LogFileTest.class);

        for (int i = 0; i < 5; i++) log.atInfo().addKeyValue("n", i).log("a\nb");

        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("audit", "audit.1", "audit.2");
        assertThat(path).content().hasLineCount(1).endsWith("\"n\":4}\n");
        assertThat(directory.resolve("audit.2")).content().endsWith("\"n\":2}\n");
        assertThat(Files.getPosixFilePermissions(path)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void anotherProgramCanRenameOrTruncateIt() throws IOException {
        Logger log = new LogFile(path, 0, 1).logger(LogFileTest.class);

        log.info("first");
        Path renamed = Files.move(path, directory.resolve("old"));
        log.info("second");
        Files.writeString(path, "");
        log.info("third");

        assertThat(renamed).content().hasLineCount(1).contains("first");
        assertThat(path).content().hasLineCount(1).startsWith("{").contains("third");
    }

    @Test
    void aLineThatCannotBeWrittenGoesToTheUsualLog() throws IOException {
        // Given
        LogFile file = new LogFile(path, 0, 1);
        Logger log = file.logger(LogFileTest.class);
        ListAppender<ILoggingEvent> usual = new ListAppender<>();
        usual.start();
        var fallback = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(LogFileTest.class);
        fallback.setLevel(ch.qos.logback.classic.Level.ERROR);
        fallback.addAppender(usual);
        Files.move(directory, directory.resolveSibling("gone"));
        // When
        log.atInfo().addKeyValue("who", "ann").log("denied");
        // Then
        assertThat(usual.list.getFirst().getKeyValuePairs()).asString().contains("ann", "fileError");
        assertThat(file.problem()).isPresent();
        Files.createDirectory(directory);
        log.info("back");
        assertThat(file.problem()).isEmpty();
    }
}
