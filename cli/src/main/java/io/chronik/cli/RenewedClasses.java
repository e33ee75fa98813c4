package io.chronik.cli;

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
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/// A program of its own that the build of the distribution runs on libraries that would make every start longer (ADR
/// 0013). Class files that are older than Java 6 the JVM can neither archive nor check quickly; of a signed jar it
/// reads a digest for each class as soon as anything is looked for. What the classes do stays as it is.
///
/// `RenewedClasses CLASS... DIRECTORY` writes the jar that has each class into the directory, by the same name.
final class RenewedClasses {
    /// The first format whose methods say what is on the stack where.
    private static final int FIRST_WITH_FRAMES = ClassFile.JAVA_6_VERSION;

    /// The oldest that has no other way to be checked than by these.
    private static final int RENEWED = ClassFile.JAVA_8_VERSION;

    private static final Attributes.Name NOTICE = new Attributes.Name("Changed-By-Chronik");

    private static final Pattern SIGNATURE = Pattern.compile("META-INF/[^/]*\\.(SF|RSA|DSA|EC)");

    private final Map<String, byte[]> entries;
    private final ClassFile classFile;

    private RenewedClasses(Map<String, byte[]> entries) {
        this.entries = entries;
        ClassHierarchyResolver own = ClassHierarchyResolver.ofResourceParsing(this::own);
        classFile = ClassFile.of(
                ClassFile.ClassHierarchyResolverOption.of(own.orElse(ClassHierarchyResolver.defaultResolver())),
                ClassFile.StackMapsOption.GENERATE_STACK_MAPS);
    }

    public static void main(String[] args) throws IOException, ReflectiveOperationException {
        Path directory = Files.createDirectories(Path.of(args[args.length - 1]));
        for (int i = 0; i < args.length - 1; i++) {
            Class<?> member = Class.forName(args[i], false, RenewedClasses.class.getClassLoader());
            URL location = member.getProtectionDomain().getCodeSource().getLocation();
            Path jar = Path.of(URI.create(location.toString()));
            renew(jar, directory.resolve(jar.getFileName()));
        }
    }

    static void renew(Path jar, Path renewed) throws IOException {
        Map<String, byte[]> entries = new LinkedHashMap<>();
        try (var in = new ZipInputStream(Files.newInputStream(jar))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                if (!entry.isDirectory() && !SIGNATURE.matcher(entry.getName()).matches())
                    entries.put(entry.getName(), in.readAllBytes());
            }
        }
        new RenewedClasses(entries).write(renewed);
    }

    private void write(Path renewed) throws IOException {
        try (var out = new ZipOutputStream(Files.newOutputStream(renewed))) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                ZipEntry next = new ZipEntry(entry.getKey());
                next.setTime(0);
                out.putNextEntry(next);
                if (entry.getKey().equals(JarFile.MANIFEST_NAME)) {
                    withNotice(entry.getValue()).write(out);
                } else {
                    out.write(entry.getKey().endsWith(".class") ? renewed(entry.getValue()) : entry.getValue());
                }
            }
        }
    }

    /// The Apache licence asks for it.
    private static Manifest withNotice(byte[] bytes) throws IOException {
        Manifest manifest = new Manifest(new ByteArrayInputStream(bytes));
        manifest.getMainAttributes()
                .put(NOTICE, "class files in the format of Java 8 or later, no signature, otherwise as it was");
        manifest.getEntries()
                .values()
                .removeIf(section -> section.keySet().stream()
                        .allMatch(name -> name.toString().endsWith("-Digest")));
        return manifest;
    }

    private byte[] renewed(byte[] bytes) {
        ClassModel model = classFile.parse(bytes);
        if (model.majorVersion() >= FIRST_WITH_FRAMES) return bytes;
        // A body that is handed on whole would keep its missing frames.
        ClassTransform bodies = ClassTransform.transformingMethodBodies((code, element) -> code.with(element));
        ClassTransform version = (builder, element) -> builder.with(withVersion(element));
        return classFile.transformClass(model, bodies.andThen(version));
    }

    private static ClassElement withVersion(ClassElement element) {
        return element instanceof ClassFileVersion ? ClassFileVersion.of(RENEWED, 0) : element;
    }

    private @Nullable ByteArrayInputStream own(ClassDesc type) {
        String name = type.descriptorString();
        byte[] bytes = entries.get(name.substring(1, name.length() - 1) + ".class");
        return bytes == null ? null : new ByteArrayInputStream(bytes);
    }
}
