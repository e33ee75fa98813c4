package io.chronik.junit.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibraryCacheTest {
    private final Path root;
    private final LibraryCache cache;

    LibraryCacheTest(@TempDir Path root) {
        this.root = root;
        cache = LibraryCache.in(root.resolve("cache"), root);
    }

    @Test
    void aLibraryIsUnpackedOnceUnlessItIsTruncated() throws IOException {
        Path library = Files.setLastModifiedTime(unpack("one"), FileTime.fromMillis(0));
        assertThat(Files.getLastModifiedTime(unpack("one")).toMillis()).isZero();
        Files.writeString(library, "o");
        assertThat(unpack("one")).hasContent("one");
    }

    @Test
    void anotherBuildStaysUntilItIsLongUnused() throws IOException {
        Path old = unpack("one");
        assertThat(unpack("two")).hasContent("two");
        assertThat(old).hasContent("one");
        Files.setLastModifiedTime(old.resolveSibling("."), FileTime.fromMillis(1000));
        unpack("two");
        assertThat(old).doesNotExist();
    }

    @Test
    void aDirectoryThatOthersCanWriteToIsNotUsed() throws IOException {
        Files.setPosixFilePermissions(root.resolve("cache"), PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThat(LibraryCache.in(root.resolve("cache"), root).directory()).isEqualTo(root);
    }

    private Path unpack(String content) throws IOException {
        Path jar = Files.createTempFile(root, "extension", ".jar");
        try (var zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            zip.putNextEntry(new ZipEntry("chronik-node/library.jar"));
            zip.write(content.getBytes(StandardCharsets.UTF_8));
        }
        return cache.unpack(jar).get(0);
    }
}
