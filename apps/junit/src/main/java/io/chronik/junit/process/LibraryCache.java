package io.chronik.junit.process;

import io.chronik.junit.bridge.Directories;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// The node's libraries, unpacked from the extension's jar. Each has a directory that is named after its content, and
/// appears by an atomic rename. So versions and concurrent JVMs share the cache without a lock.
record LibraryCache(Path directory) {
    private static final String NESTED = "chronik-node/";
    private static final Duration KEPT_UNUSED = Duration.ofDays(14);

    /// Uses `preferred` if only this user can write to it, since it holds code. Otherwise it uses `temporary`, which
    /// this process has created.
    static LibraryCache in(Path preferred, Path temporary) {
        try {
            if (!preferred.isAbsolute()) return new LibraryCache(temporary);
            var ownerOnly = PosixFilePermissions.fromString("rwx------");
            Files.createDirectories(preferred, PosixFilePermissions.asFileAttribute(ownerOnly));
            var permissions = Files.getPosixFilePermissions(preferred);
            boolean isSafe = Files.getOwner(preferred).equals(Files.getOwner(temporary))
                    && !permissions.contains(PosixFilePermission.GROUP_WRITE)
                    && !permissions.contains(PosixFilePermission.OTHERS_WRITE);
            return new LibraryCache(isSafe && Files.isWritable(preferred) ? preferred : temporary);
        } catch (IOException | UnsupportedOperationException unusable) {
            return new LibraryCache(temporary);
        }
    }

    List<Path> unpack(Path jar) throws IOException {
        List<Path> libraries = new ArrayList<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (entry.getName().startsWith(NESTED) && !entry.isDirectory()) libraries.add(unpack(zip, entry));
            }
        }
        if (libraries.isEmpty()) throw new IOException(jar + " lacks the node's libraries");
        deleteUnused();
        return libraries;
    }

    private Path unpack(ZipFile zip, ZipEntry entry) throws IOException {
        Path home =
                Files.createDirectories(directory.resolve(Long.toHexString(entry.getCrc()) + "-" + entry.getSize()));
        Files.setLastModifiedTime(home, FileTime.from(Instant.now()));
        Path library = home.resolve(new File(entry.getName()).getName());
        if (library.toFile().length() == entry.getSize()) return library;
        Path partial = Files.createTempFile(home, "partial", "");
        try {
            try (var packed = zip.getInputStream(entry);
                    var unpacked = Files.newOutputStream(partial)) {
                packed.transferTo(unpacked);
            }
            return Files.move(partial, library, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private void deleteUnused() throws IOException {
        long oldestMs = Instant.now().minus(KEPT_UNUSED).toEpochMilli();
        try (Stream<Path> homes = Files.list(directory)) {
            homes.filter(home -> home.toFile().lastModified() < oldestMs).forEach(Directories::delete);
        }
    }
}
