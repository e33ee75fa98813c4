package io.chronik.cli.aot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.reflect.InvocationTargetException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("slow")
class PicocliJarUpgraderTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private Path original;

    @SuppressWarnings("NullAway.Init")
    private Path upgraded;

    @BeforeEach
    void upgrade() throws IOException {
        URL library = CommandLine.class.getProtectionDomain().getCodeSource().getLocation();
        original = Path.of(URI.create(library.toString()));
        PicocliJarUpgrader.main(new String[] {directory.toString()});
        upgraded = directory.resolve(original.getFileName());
    }

    @Test
    void everyClassCanBeArchivedAndNothingElseChanges() throws IOException {
        try (JarFile before = new JarFile(original.toFile());
                JarFile after = new JarFile(upgraded.toFile())) {
            for (JarEntry entry : Collections.list(before.entries())) {
                if (entry.isDirectory() || entry.getName().equals(JarFile.MANIFEST_NAME)) continue;
                byte[] was = before.getInputStream(entry).readAllBytes();
                byte[] is =
                        after.getInputStream(after.getEntry(entry.getName())).readAllBytes();
                if (entry.getName().endsWith(".class") && majorVersion(was) < ClassFile.JAVA_6_VERSION) {
                    assertThat(majorVersion(is)).as(entry.getName()).isEqualTo(ClassFile.JAVA_8_VERSION);
                } else {
                    assertThat(is).as(entry.getName()).isEqualTo(was);
                }
            }
            assertThat(after.getManifest().getMainAttributes().getValue("Changed-By-Chronik"))
                    .isNotNull();
        }
    }

    /// In a class loader of its own, so that the JVM verifies each class.
    @Test
    void theLibraryWorks() throws IOException, ReflectiveOperationException {
        URL[] urls = {upgraded.toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader());
                JarFile jar = new JarFile(upgraded.toFile())) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                String name = entry.getName();
                if (!name.startsWith("picocli/CommandLine") || !name.endsWith(".class")) continue;
                initialize(name.substring(0, name.length() - ".class".length()).replace('/', '.'), loader);
            }
            Object help = loader.loadClass("picocli.CommandLine$Help$Ansi")
                    .getMethod("valueOf", String.class)
                    .invoke(null, "OFF");
            Object text = help.getClass().getMethod("string", String.class).invoke(help, "@|bold x|@");
            assertThat(text).isEqualTo("x");
        } catch (InvocationTargetException e) {
            throw new AssertionError(e.getCause());
        }
    }

    private static void initialize(String name, ClassLoader loader) throws ClassNotFoundException {
        assertThat(Class.forName(name, true, loader).getClassLoader()).isSameAs(loader);
    }

    private static int majorVersion(byte[] classFile) {
        return ((classFile[6] & 0xff) << 8) | (classFile[7] & 0xff);
    }
}
