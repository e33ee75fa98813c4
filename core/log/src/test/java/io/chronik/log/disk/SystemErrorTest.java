package io.chronik.log.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.log.disk.linux.LinuxCalls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SystemErrorTest {
    /// The numbers are those of Linux.
    private static String german(int number) {
        return switch (number) {
            case 28 -> "Auf dem Gerät ist kein Speicherplatz mehr verfügbar";
            case 122 -> "Der zugewiesene Plattenplatz (Quota) ist überschritten";
            default -> "";
        };
    }

    private static String musl(int number) {
        return number == 122 ? "Quota exceeded" : "";
    }

    @Test
    void isKnownByTheTextOfTheProcessesLanguage() {
        IOException full = new IOException("Auf dem Gerät ist kein Speicherplatz mehr verfügbar");

        assertThat(SystemError.NO_SPACE.isCauseOf(full, SystemErrorTest::german))
                .isTrue();
        assertThat(SystemError.QUOTA_EXCEEDED.isCauseOf(full, SystemErrorTest::german))
                .isFalse();
    }

    @Test
    void isKnownByTheWordsOfAnotherLibrary() {
        IOException quota = new FileSystemException("/data/x", null, "Quota exceeded");

        assertThat(SystemError.QUOTA_EXCEEDED.isCauseOf(quota, SystemErrorTest::musl))
                .isTrue();
    }

    @Test
    void isFoundBehindOtherExceptions() {
        Throwable wrapped = new IllegalStateException(
                "append failed", new UncheckedIOException(new IOException("No space left on device")));

        assertThat(SystemError.NO_SPACE.isCauseOf(wrapped, number -> "")).isTrue();
    }

    @Test
    void isNotSeenInAnExceptionWithoutAMessage() {
        assertThat(SystemError.NO_SPACE.isCauseOf(new IOException(), number -> ""))
                .isFalse();
    }

    /// Whatever language and library this machine has.
    @Test
    void isWhatJavaThrowsHere() throws IOException {
        Path full = Path.of("/dev/full");
        assumeTrue(Files.exists(full), "needs Linux");
        try (Disk.DiskFile file = new FileDisk().open(full, false)) {
            Throwable thrown = catchThrowable(() -> file.write(ByteBuffer.allocate(10), 0));

            String here = LinuxCalls.here().orElseThrow().errorText(28);
            assertThat(thrown).hasMessage(here);
            assertThat(LogFailure.of("append", (IOException) thrown).diskFull()).isTrue();
        }
    }
}
