package io.chronik.sql.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.log.space.DiskSpace;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeLibraryTest {
    @Test
    void anUnsupportedPlatformIsNamed() {
        assertThatThrownBy(() -> NativeLibrary.find("FreeBSD", "riscv64"))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("SQL is not available on FreeBSD (riscv64)")
                .hasMessageContaining("the tar.gz for this CPU");
    }

    @Test
    void aDamagedCopyIsReplaced(@TempDir Path directory) throws IOException {
        Path jar = directory.resolve("driver.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("library"));
            out.write("intact".getBytes(UTF_8));
        }
        URI entry = URI.create("jar:" + jar.toUri() + "!/library");
        Path library = Files.writeString(directory.resolve(System.mapLibraryName("duckdb_java")), "broken");

        NativeLibrary.unpack((JarURLConnection) entry.toURL().openConnection(), directory, DiskSpace.unlimited());

        assertThat(library).hasContent("intact").isExecutable();
    }
}
