package io.chronik.commands.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QueryInputTest {
    @TempDir
    Path directory;

    @Test
    void aFileIsReadInEveryUsualEncoding() throws IOException {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            for (String mark : List.of("", "\ufeff")) {
                Path file = Files.writeString(directory.resolve("q.sql"), mark + "SELECT\r\n'東京';", charset);
                assertThat(QueryInput.read(file)).isEqualTo("SELECT\n'東京';");
            }
        }
    }

    @Test
    void otherInputIsRejectedWithTheReason() throws IOException {
        Path latin = Files.writeString(directory.resolve("latin.sql"), "SELECT 'Zürich'", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> QueryInput.read(latin))
                .hasMessageEndingWith("latin.sql is not text in UTF-8 or UTF-16; save it as UTF-8");
        assertThatThrownBy(() -> QueryInput.read(Path.of("/dev/zero"))).hasMessageContaining("limit of 1 MiB");
        assertThatThrownBy(() -> QueryInput.read(directory.resolve("none")))
                .hasMessageEndingWith("none: no such file or directory");
    }
}
