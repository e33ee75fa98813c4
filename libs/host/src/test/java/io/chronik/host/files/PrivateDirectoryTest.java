package io.chronik.host.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateDirectoryTest {
    @Test
    void anOwnDirectoryIsClosedButNotASharedOne(@TempDir Path directory) throws IOException {
        Path lock = Files.createFile(directory.resolve("lock"));

        PrivateDirectory.restrict(chmod(directory, "1777"), lock);
        assertThat(mode(directory)).endsWith("1777");

        PrivateDirectory.restrict(chmod(directory, "755"), lock);
        assertThat(mode(directory)).endsWith("700");
    }

    @Test
    void inAVolumeOnlyTheNodesEntriesAreClosed(@TempDir Path volume, @TempDir Path elsewhere) throws IOException {
        Path logs = chmod(Files.createDirectory(volume.resolve("logs")), "775");
        Files.createSymbolicLink(volume.resolve("link"), chmod(elsewhere, "755"));

        PrivateDirectory.closeEntries(volume, -1);
        assertThat(mode(logs)).endsWith("775");

        PrivateDirectory.closeEntries(volume, Files.getAttribute(logs, "unix:uid"));
        assertThat(mode(logs)).endsWith("700");
        assertThat(mode(elsewhere)).endsWith("755");
    }

    private static Path chmod(Path path, String octal) throws IOException {
        return Files.setAttribute(path, "unix:mode", Integer.parseInt(octal, 8));
    }

    private static String mode(Path path) throws IOException {
        return Integer.toOctalString((int) Files.getAttribute(path, "unix:mode"));
    }
}
