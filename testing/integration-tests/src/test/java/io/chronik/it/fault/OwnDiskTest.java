package io.chronik.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("fault")
class OwnDiskTest {
    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs"})
    void thePowerReturnsAlthoughAnotherNamespaceHasACopyOfTheMount(String kind, @TempDir Path directory)
            throws Exception {
        try (OwnDisk disk = OwnDisk.mount(directory, kind, 400)) {
            assumeTrue(disk.isMounted(), "needs root and " + kind);
            Path file = Files.writeString(
                    disk.root().resolve("file"), "synced", StandardOpenOption.CREATE, StandardOpenOption.SYNC);
            Process other = new ProcessBuilder("unshare", "--mount", "sh", "-c", "echo copied; exec cat").start();
            try {
                assertThat(other.inputReader().readLine()).isEqualTo("copied");

                disk.cutPower();
                disk.mountAgain();

                assertThat(Files.writeString(file, " and more", StandardOpenOption.APPEND))
                        .hasContent("synced and more");
            } finally {
                other.destroyForcibly().waitFor();
            }
        }
    }
}
