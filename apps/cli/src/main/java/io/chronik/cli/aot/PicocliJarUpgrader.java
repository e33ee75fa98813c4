package io.chronik.cli.aot;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.constant.ClassDesc;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/// A build step that converts picocli's class files from the format of Java 5 to that of Java 8, without changing their
/// behaviour. The JVM cannot create an AOT cache with the old format. This is the only third-party jar that the
/// distribution modifies (`docs/design/runtime.md`).
///
/// `PicocliJarUpgrader DIRECTORY` writes the converted jar into the directory, under its original name.
final class PicocliJarUpgrader {
    /// The first format that has stack map frames.
    private static final int FIRST_WITH_FRAMES = ClassFile.JAVA_6_VERSION;

    private static final Attributes.Name NOTICE = new Attributes.Name("Changed-By-Chronik");

    private final Map<String, byte[]> entries;
    private final ClassFile classFile;

    private PicocliJarUpgrader(Map<String, byte[]> entries) {
        this.entries = entries;
        ClassHierarchyResolver own = ClassHierarchyResolver.ofResourceParsing(this::own);
        classFile = ClassFile.of(
                ClassFile.ClassHierarchyResolverOption.of(own.orElse(ClassHierarchyResolver.defaultResolver())),
                ClassFile.StackMapsOption.GENERATE_STACK_MAPS);
    }

    public static void main(String[] args) throws IOException {
        URL location = CommandLine.class.getProtectionDomain().getCodeSource().getLocation();
        Path jar = Path.of(URI.create(location.toString()));
        Path directory = Files.createDirectories(Path.of(args[0]));
        new PicocliJarUpgrader(read(jar)).write(directory.resolve(jar.getFileName()));
    }

    private static Map<String, byte[]> read(Path jar) throws IOException {
        Map<String, byte[]> entries = new LinkedHashMap<>();
        try (var in = new ZipInputStream(Files.newInputStream(jar))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                if (!entry.isDirectory()) entries.put(entry.getName(), in.readAllBytes());
            }
        }
        return entries;
    }

    private void write(Path jar) throws IOException {
        try (var out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                ZipEntry next = new ZipEntry(entry.getKey());
                next.setTime(0);
                out.putNextEntry(next);
                if (entry.getKey().equals(JarFile.MANIFEST_NAME)) {
                    withNotice(entry.getValue()).write(out);
                } else {
                    out.write(entry.getKey().endsWith(".class") ? upgraded(entry.getValue()) : entry.getValue());
                }
            }
        }
    }

    /// The Apache License requires a notice in modified files.
    private static Manifest withNotice(byte[] bytes) throws IOException {
        Manifest manifest = new Manifest(new ByteArrayInputStream(bytes));
        manifest.getMainAttributes().put(NOTICE, "class files in the format of Java 8 or later, otherwise unchanged");
        return manifest;
    }

    private byte[] upgraded(byte[] bytes) {
        ClassModel model = classFile.parse(bytes);
        if (model.majorVersion() >= FIRST_WITH_FRAMES) return bytes;
        // Copy each method instruction by instruction: a body that is copied whole would get no frames.
        ClassTransform bodies = ClassTransform.transformingMethodBodies((code, element) -> code.with(element));
        ClassTransform version = (builder, element) -> builder.with(withVersion(element));
        return classFile.transformClass(model, bodies.andThen(version));
    }

    private static ClassElement withVersion(ClassElement element) {
        return element instanceof ClassFileVersion ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0) : element;
    }

    private @Nullable ByteArrayInputStream own(ClassDesc type) {
        String name = type.descriptorString();
        byte[] bytes = entries.get(name.substring(1, name.length() - 1) + ".class");
        return bytes == null ? null : new ByteArrayInputStream(bytes);
    }
}
