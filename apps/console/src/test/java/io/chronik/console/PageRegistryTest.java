package io.chronik.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PageRegistryTest {
    private static final ClassLoader CONSOLE = PageRegistry.class.getClassLoader();

    @Test
    void everyListedPageExists() throws IOException {
        assertThat(Pattern.compile("pages/[^\"]+")
                        .matcher(PageRegistry.module(CONSOLE))
                        .results())
                .isNotEmpty()
                .allSatisfy(file -> assertThat(PageRegistry.class.getResource(file.group()))
                        .as(file.group())
                        .isNotNull());
    }

    @Test
    void anotherJarAddsItsPagesToThoseOfTheConsole(@TempDir Path jar) throws IOException {
        // Given
        Path lists = Files.createDirectories(jar.resolve("META-INF/chronik"));
        Files.writeString(lists.resolve("console-pages"), "# A comment\r\n\r\nalerts \r\n");

        try (URLClassLoader jars = new URLClassLoader(new URL[] {jar.toUri().toURL()}, CONSOLE)) {
            // When
            String module = PageRegistry.module(jars);

            // Then
            assertThat(module)
                    .startsWith("import page0 from \"./pages/alerts.js\";\n")
                    .contains("./pages/topics.js", "export default [page0, page1, ");
        }
    }
}
